// What `check --base` leaves out of a report: the findings that the files had before a change.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>
#include "app/files/base_tree.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/failing_probes.hpp"

namespace tempo_admission::app {

// Borrows the tree.
class OldFindings {
 public:
  // What was not judged is left out only where it would fail the run.
  enum class Gaps : bool { kept, left_out };

  OldFindings(const BaseTree& tree, Gaps gaps) : tree_(tree), gaps_(gaps) {}

  void add(const CheckReport& of_base);
  // Says which installation of the base each of today's is, and which errors are reported however
  // old they are. Call it after the last add().
  void follow(const std::vector<check::InstallationPair>& pairs, check::PlacesByError refusals,
              check::PlacesByError improvements, check::GuardedProbes probes);

  // Each old finding excuses one that is equal, in the same installation. A result that had only
  // such findings goes with them.
  void leave_out(CheckReport& report);

  [[nodiscard]] std::size_t count() const { return count_; }  // of those that were left out

 private:
  [[nodiscard]] bool is_among(const check::PlacesByError& errors, const Diagnostic& what,
                              const std::string& installation) const;
  using Side = BaseTree::Side;

  [[nodiscard]] std::string name_of(const std::string& file, Side side,
                                    std::initializer_list<std::string_view> words) const;
  [[nodiscard]] std::string name_of(const CheckResult& result, const ReportedFinding& found,
                                    Side side) const;
  [[nodiscard]] bool take(const std::string& name, const std::string& installation);
  [[nodiscard]] bool is_old(const CheckResult& result, ReportedFinding& found);
  void escalate_if_failing_probe(const CheckResult& result, ReportedFinding& found) const;

  const BaseTree& tree_;
  Gaps gaps_;
  // By the name of a finding, the places of the installations that had it; "" for none.
  std::map<std::string, std::multiset<std::string>> base_findings_;
  // By the place of one of today's installations, that of the base; "" if it is new.
  std::map<std::string, std::string> base_location_of_;
  std::set<std::string> paired_base_locations_;  // places in the base
  check::PlacesByError improvements_;
  check::PlacesByError refusals_;
  check::GuardedProbes probes_;
  std::size_t count_ = 0;
};

}  // namespace tempo_admission::app
