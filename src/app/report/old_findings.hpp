// Removes from the report of `check --base` the findings that already existed before the change.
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

// `tree` must outlive this object.
class OldFindings {
 public:
  // Whether to also remove the notices about inputs that could not be checked, if the base had them
  // too. They are removed only with `--fail-on not-judged`, where they would fail the run.
  enum class Gaps : bool { kept, left_out };

  OldFindings(const BaseTree& tree, Gaps gaps) : tree_(tree), gaps_(gaps) {}

  void add(const CheckReport& base_report);
  // Records which installation of the base corresponds to each current one. Also records which
  // findings need special treatment:
  // - `refusals`: errors that block the change, and so are reported even if they are old;
  // - `improvements`: errors of a tenant that the change only improves, which become warnings;
  // - `probes`: installations in which a newly failing kubelet probe becomes an error.
  // Call this after the last add().
  void follow(const std::vector<check::InstallationPair>& pairs, check::PlacesByError refusals,
              check::PlacesByError improvements, check::GuardedProbes probes);

  // Removes the old findings from `report`. Each finding of the base cancels one equal finding in
  // the same installation. A result is removed too if all of its findings were old.
  void leave_out(CheckReport& report);

  [[nodiscard]] std::size_t count() const { return count_; }  // the number of removed findings

 private:
  [[nodiscard]] bool is_error_listed_for_installation(const check::PlacesByError& errors,
                                                      const Diagnostic& diagnostic,
                                                      const std::string& installation) const;
  using Side = BaseTree::Side;

  [[nodiscard]] std::string finding_match_key(const std::string& file, Side side,
                                              std::initializer_list<std::string_view> parts) const;
  [[nodiscard]] std::string finding_match_key(const CheckResult& result,
                                              const ReportedFinding& reported, Side side) const;
  [[nodiscard]] bool remove_matching_base_finding(const std::string& key,
                                                  const std::string& installation);
  [[nodiscard]] bool is_old(const CheckResult& result, ReportedFinding& reported);
  void raise_failing_kubelet_probe_to_error(const CheckResult& result,
                                            ReportedFinding& reported) const;

  const BaseTree& tree_;
  Gaps gaps_;
  // Maps a finding's identity key to the locations of the base installations that had it. The
  // location is "" for a finding outside any installation.
  std::map<std::string, std::multiset<std::string>> base_findings_;
  // Maps the location of each current installation to its location in the base, or to "" if it is
  // new.
  std::map<std::string, std::string> base_location_of_;
  std::set<std::string> paired_base_locations_;  // of the base installations that still exist
  check::PlacesByError improvements_;
  check::PlacesByError refusals_;
  check::GuardedProbes probes_;
  std::size_t count_ = 0;
};

}  // namespace tempo_admission::app
