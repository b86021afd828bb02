// What the second step gives: every finding and verdict, with positions in what was judged, and
// not yet in the user's files.
#pragma once

#include <map>
#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/kube/json_patch.hpp"

namespace tempo_admission::check {

// What is found in one input. The position of a finding with a key is in the text of that key;
// that of one without is in the source.
struct InputResult {
  const CheckInput* input = nullptr;
  CheckResult result = {};
  std::map<std::string, std::string> texts = {};  // by key, of those that have findings
  // The rendering of a chart's tempo.yaml that was judged.
  const helm::TenantFile* rendered_config = nullptr;
  std::vector<kube::PatchOp> would_patch = {};  // by rules that are not enforced
};

struct GroupResult {
  const InputGroup* group = nullptr;
  // An input that no rule concerns has no result.
  std::vector<InputResult> input_results = {};
};

struct BatchResult {
  const Batch* batch = nullptr;
  std::vector<GroupResult> group_results = {};  // one for each group
};

// Borrows what was resolved.
struct UnplacedResults {
  std::vector<BatchResult> batch_results;
  CheckRun run;  // all but the results
};

}  // namespace tempo_admission::check
