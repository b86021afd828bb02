// Combines the results for one file of several Tempo versions, one of which reads it. Knows
// nothing of the file.
#pragma once

#include <bitset>
#include <compare>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Lower if a version fits a file better: fewer findings stop it, or it stops deeper in the file.
using Misfit = std::pair<std::ptrdiff_t, std::ptrdiff_t>;
[[nodiscard]] Misfit misfit_of(const FileResult& result);

class AnyVersion {
 public:
  // Turns `result`, which is that of each of the newest versions, into the combined one; it must
  // outlive this.
  AnyVersion(const std::vector<Version>& newest, FileResult& result);
  // Takes the findings of `result`, which each of these versions has. All versions are ascending
  // within a call, and calls go from the newest to the oldest.
  void add(const std::vector<Version>& versions, FileResult& result);
  // Completes the combined result; call it once.
  void finish();

 private:
  using Location = std::pair<Position, std::string_view>;  // with the path of an entry
  using Versions = std::bitset<static_cast<std::size_t>(newest_release) + 1>;  // indexed by Version
  struct Entry {
    Diagnostic what;
    Versions versions = {};
  };

  // `misfit` compares that of the version with the least so far.
  Entry& entry_for(Diagnostic&& what, Version version, std::strong_ordering misfit);
  void take_diagnostics(const std::vector<Version>& versions, FileResult& result);
  [[nodiscard]] static std::string prefix_of(const Entry& entry);
  void settle(Entry& entry, bool is_stopped_by_all) const;

  FileResult& combined_;
  std::deque<Entry> entries_;  // never moved: by_location_ borrows from them
  std::map<Location, std::vector<Entry*>> by_location_;  // one entry for each code
  std::vector<Version> versions_;
  std::size_t stopping_versions_ = 0;
  Version best_ = default_version;  // the newest with the lowest misfit
  std::optional<Misfit> least_misfit_;
};

}  // namespace tempo_admission::tempo
