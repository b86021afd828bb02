#include "app/testing/coverage.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <span>
#include <vector>

#include "app/policy_source.hpp"
#include "app/testing/expectations.hpp"
#include "tempo_admission/admission/test_run.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/policy_parts.hpp"

namespace tempo_admission::app {
namespace {

using policy::PolicyPart;

// Finds the parts of a policy (rules, limits and so on) that the tests cover, by bisection. It
// removes many parts at once and reruns the tests. Only the tests whose outcome changed are run
// again for each half. A test depends on few parts, so it runs a logarithmic number of times.
class CoverageSearch {
 public:
  CoverageSearch(const policy::Policy& tested, const ReadyPolicy& ready,
                 std::chrono::sys_seconds now)
      : tested_(tested), ready_(ready), now_(now) {}

  void search(std::span<const PolicyPart* const> parts, std::vector<const FinishedTest*> tests) {
    if (parts.empty() || tests.empty()) return;
    const policy::Policy weakened = copy_policy_without_parts(tested_, parts);
    if (parts.size() == 1) {
      const auto notices_part_removal = [&](const FinishedTest* run) {
        return test_detects_removal(*run, *parts.front(), weakened);
      };
      if (std::ranges::any_of(tests, notices_part_removal)) exercised_.insert(parts.front());
      return;
    }
    std::erase_if(tests, [&](const FinishedTest* run) {
      return admission::run_test(weakened, run->test, now_) == run->outcome;
    });
    search(parts.first(parts.size() / 2), tests);
    search(parts.subspan(parts.size() / 2), tests);
  }

  [[nodiscard]] bool is_exercised(const PolicyPart& part) const {
    return exercised_.contains(&part);
  }

 private:
  [[nodiscard]] bool test_detects_removal(const FinishedTest& run, const PolicyPart& part,
                                          const policy::Policy& weakened) const {
    const auto outcome = admission::run_test(weakened, run.test, now_);
    if (!outcome || !part.can_fail_test) return outcome != run.outcome;
    return unmet_expectations(run.test, *outcome, ready_) !=
           unmet_expectations(run.test, run.outcome, ready_);
  }

  const policy::Policy& tested_;
  const ReadyPolicy& ready_;
  std::chrono::sys_seconds now_;
  std::set<const PolicyPart*> exercised_;
};

}  // namespace

Lines list_untested_policy_parts(const policy::Policy& tested, const ReadyPolicy& ready,
                                 const std::vector<FinishedTest>& tests,
                                 std::chrono::sys_seconds now) {
  const std::vector<PolicyPart> parts = list_removable_policy_parts(tested, ready.extends, now);
  std::vector<const FinishedTest*> runs;
  runs.reserve(tests.size());
  for (const FinishedTest& run : tests) runs.push_back(&run);

  // Exceptions, such as a higher maximum for one tenant, are searched separately. If an exception
  // were removed together with the restriction that it relaxes, no test would notice.
  std::vector<const PolicyPart*> restrictions;
  std::vector<const PolicyPart*> exceptions;
  for (const PolicyPart& part : parts)
    (part.is_exception ? exceptions : restrictions).push_back(&part);
  CoverageSearch coverage(tested, ready, now);
  coverage.search(restrictions, runs);
  coverage.search(exceptions, runs);

  Lines names;
  for (const PolicyPart& part : parts)
    if (!coverage.is_exercised(part) && !is_one_of(part.summarized_by, names))
      names.push_back(part.name);
  return names;
}

}  // namespace tempo_admission::app
