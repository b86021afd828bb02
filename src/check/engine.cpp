#include "check/engine.hpp"

#include <utility>
#include <vector>
#include "check/judge/judge.hpp"
#include "check/place/place.hpp"
#include "check/resolve/parts.hpp"
#include "check/resolve/resolve.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

CheckRun check_texts(const policy::Policy& policy, const CheckOptions& options,
                     std::vector<NamedText> texts) {
  const ResolvedInputs resolved = resolve(policy, options, std::move(texts));
  CheckRun run = place(judge(policy, options, resolved));
  if (options.include_installation_parts)
    run.parts = collect_partial_installations(policy, resolved);
  return run;
}

}  // namespace tempo_admission::check
