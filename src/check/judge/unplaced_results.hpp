// The output of judge(), which runs the rules. Its positions still refer to the contents that were
// checked, such as a ConfigMap key. place() later maps them to the user's files.
#pragma once

#include <map>
#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/kube/json_patch.hpp"

namespace tempo_admission::check {

// The findings for one input. If a finding has a ConfigMap key, its position refers to the contents
// of that key. Otherwise it refers to the source file.
struct InputResult {
  const CheckInput* input = nullptr;
  CheckResult result = {};
  std::map<std::string, std::string> texts = {};  // the contents of each key with findings
  // The generated tempo.yaml that was checked, or null if no chart or operator generates it.
  const helm::TenantFile* rendered_config = nullptr;
  // The patch that the rules in `audit` or `warn` mode would apply if they were enforced.
  std::vector<kube::PatchOp> would_patch = {};
};

struct GroupResult {
  const InputGroup* group = nullptr;
  // Inputs to which no rule applies have no result.
  std::vector<InputResult> input_results = {};
};

struct BatchResult {
  const Batch* batch = nullptr;
  std::vector<GroupResult> group_results = {};  // one for each group
};

// Points into the `ResolvedInputs`, which must outlive it.
struct ResultsBeforeSourceMapping {
  std::vector<BatchResult> batch_results;
  CheckRun run;  // everything except `report.results`
};

}  // namespace tempo_admission::check
