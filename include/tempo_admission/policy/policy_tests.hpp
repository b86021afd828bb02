// Users can test their policy without a cluster, with the command `policy test`. They list writes
// and the expected answers in a YAML file, which this header loads:
//
//   tests:
//   - name: a Service gets its owner
//     object: service.yaml
//     annotations: {example.com/owner: tracing}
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

// A test expects the webhook to refuse its write with this error.
struct ExpectedError {
  std::string code;  // For example, "change/loses-traces".
  // The path of the field that has the error. If this is nullopt, any path matches.
  std::optional<std::string> path = {};
};

struct PolicyTest {
  std::string name;
  Position position;  // The test starts at this line and column of its file.

  // The following members describe the write.

  std::string object;      // This is the new object as JSON, or "" for a deletion.
  std::string old_object;  // This is the old object as JSON, or "" for a creation.
  std::string user = "anyone";
  std::vector<std::string> groups;
  // The test pretends that the cluster has these ConfigMaps, each given as JSON. With nullopt, it
  // pretends that the webhook has no right to read ConfigMaps.
  std::optional<std::vector<std::string>> config_maps;
  std::optional<std::chrono::sys_days> date;  // The write happens on this day, by default today.

  // The following members describe the expected answer.

  // The write must be refused with these errors. If there are none, the write must be allowed.
  std::vector<ExpectedError> denied;
  // The object must end up with these annotations. The value nullopt means "must be absent".
  std::map<std::string, std::optional<std::string>> annotations;
  // If this is true, some rule of the policy must apply to the write. Otherwise no rule may apply.
  bool is_selected = true;
};

// Holds the contents of one file of tests.
struct PolicyTests {
  // The file may demand that the webhook is set to a certain mode, such as `enforce`.
  std::optional<Mode> mode;
  Position mode_position;
  std::vector<PolicyTest> tests;
};

// Holds a Kubernetes object that a test uses.
struct TestObject {
  std::string kind;
  std::string json;
};

// A test either contains an object inline, or refers to a file such as service.yaml. This callback
// must turn either form of YAML node into the object.
using ReadObject = std::function<Result<TestObject>(const yaml::Node& object_or_file_name)>;

// Parses a file of tests. On failure, returns every mistake in the file with its position.
[[nodiscard]] Result<PolicyTests, Diagnostics> load_policy_tests(std::string_view yaml,
                                                                 const ReadObject& read_object);

// Returns the JSON Schema (draft 2020-12) for a file of tests.
[[nodiscard]] std::string_view policy_tests_schema();

// Explains to the author of a test why no rule of the policy applies to this write.
[[nodiscard]] std::string explain_why_not_selected(const Policy& policy,
                                                   const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
