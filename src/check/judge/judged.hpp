// What the second step gives: every finding and verdict, with positions in what was judged, and
// not yet in the user's files.
#pragma once

#include <map>
#include <string>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"

namespace tempo_admission::check {

// What is found in one reading. The position of a finding with a key is in the text of that key;
// that of one without is in the source.
struct Answer {
  const Reading* reading = nullptr;
  CheckResult result = {};
  std::map<std::string, std::string> texts = {};  // by key, of those that have findings
  const helm::TenantFile* form = nullptr;  // of a chart's tempo.yaml, the one that was judged
};

struct Judgement {
  const View* view = nullptr;
  std::vector<Answer> answers = {};  // none for a subject that nobody has anything to say about
};

struct Verdict {
  const Batch* batch = nullptr;
  std::vector<Judgement> judgements = {};  // one for each view
};

// Borrows what was resolved.
struct Judged {
  std::vector<Verdict> verdicts;
  CheckRun run;  // all but the results
};

}  // namespace tempo_admission::check
