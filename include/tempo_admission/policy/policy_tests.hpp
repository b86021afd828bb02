// A file of tests for a policy. Knows nothing of how a test is run.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::policy {

struct ExpectedError {
  std::string code;
  std::optional<std::string> path = {};  // nullopt: any
};

// One write and its expected result. Objects are JSON.
struct PolicyTest {
  std::string name;
  Position position;
  std::string object;      // empty for a deletion
  std::string old_object;  // empty for a creation
  std::string user = "anyone";
  std::vector<std::string> groups;
  std::optional<std::vector<std::string>> config_maps;  // nullopt: the webhook may not read any
  std::optional<std::chrono::sys_days> date;
  std::vector<ExpectedError> denied;
  std::map<std::string, std::optional<std::string>> annotations;  // nullopt: absent
  bool is_selected = true;
};

struct PolicyTests {
  std::optional<Mode> mode;  // in which the webhook must run
  Position mode_position;
  std::vector<PolicyTest> tests;
};

struct TestObject {
  std::string kind;
  std::string json;
};

// Gets the name of a file, or the object itself.
using ReadObject = std::function<Result<TestObject>(const yaml::Node& written)>;

// Error: every mistake, with its position.
[[nodiscard]] Result<PolicyTests, Diagnostics> load_policy_tests(std::string_view yaml,
                                                                 const ReadObject& read_object);

// JSON Schema (draft 2020-12) of such a file.
[[nodiscard]] std::string_view policy_tests_schema();

// Explains to the author of a test why no rule has selected this write.
[[nodiscard]] std::string why_unselected(const Policy& policy,
                                         const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
