// This header reads a file of tests for a policy. It knows nothing of how a test is run.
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
  std::optional<std::string> path = {};  // Without a value, any path matches.
};

// A test is one write and its expected result. Objects are JSON.
struct PolicyTest {
  std::string name;
  Position position;
  std::string object;      // This is empty for a deletion.
  std::string old_object;  // This is empty for a creation.
  std::string user = "anyone";
  std::vector<std::string> groups;
  // These ConfigMaps are stored. Without a value, the webhook may not read any.
  std::optional<std::vector<std::string>> config_maps;
  std::optional<std::chrono::sys_days> date;
  std::vector<ExpectedError> denied;
  // An annotation whose value is nullopt must be absent.
  std::map<std::string, std::optional<std::string>> annotations;
  bool is_selected = true;
};

struct PolicyTests {
  std::optional<Mode> mode;  // The webhook must run in this mode.
  Position mode_position;
  std::vector<PolicyTest> tests;
};

struct TestObject {
  std::string kind;
  std::string json;
};

// This callback gets the name of a file, or the object itself.
using ReadObject = std::function<Result<TestObject>(const yaml::Node& written)>;

// Returns the tests, or else every mistake, with its position.
[[nodiscard]] Result<PolicyTests, Diagnostics> load_policy_tests(std::string_view yaml,
                                                                 const ReadObject& read_object);

// Returns the JSON Schema (draft 2020-12) of such a file.
[[nodiscard]] std::string_view policy_tests_schema();

// Explains to the author of a test why no rule has selected this write.
[[nodiscard]] std::string why_unselected(const Policy& policy,
                                         const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
