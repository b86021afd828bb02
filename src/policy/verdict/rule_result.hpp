// What one rule of the policy has found in a ConfigMap.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

// Findings that FindingCollector has weighed.
struct WeighedFindings {
  std::vector<Finding> findings = {};
  std::vector<SuppressedFinding> suppressed = {};
  std::size_t suppressed_count = 0;  // This includes those that are not listed.
  Excused excused = {};              // These are the violations for which neither list has room.
};

// The verdict on some files of an object.
struct TempoVerdict {
  bool has_files = false;
  std::optional<bool> accepts = true;                      // would Tempo load them?
  std::optional<bool> runs = true;                         // and run with them?
  tempo::VersionSet loaded_by = tempo::VersionSet::all();  // if several versions may run
  bool has_disputed_stop = false;  // another version would not be stopped by the same

  void note_versions(const tempo::FileResult& file) {
    loaded_by = loaded_by & file.loaded_by;
    has_disputed_stop = has_disputed_stop || file.versions.has_disputed_stop;
  }
  void add(std::optional<bool> accepts_file, std::optional<bool> runs_with_file) {
    has_files = true;
    accepts = tempo::joint_answer(accepts, accepts_file);
    runs = tempo::joint_answer(runs, runs_with_file);
  }
  void add(const TempoVerdict& other) {
    if (other.has_files) add(other.accepts, other.runs);
    loaded_by = loaded_by & other.loaded_by;
    has_disputed_stop = has_disputed_stop || other.has_disputed_stop;
  }
};

struct RuleResult {
  RuleHit hit;
  WeighedFindings weighed = {};
  std::vector<TenantChange> changes = {};
  bool lacks_changes = false;  // A file could not be compared, so `changes` is incomplete.
  TempoVerdict verdict = {};
  // This is the version of Tempo for which the rule has read the files, if that matters.
  std::optional<tempo::Version> tempo_version = {};
  VersionSource tempo_version_from = VersionSource::fallback;
  tempo::Fit tempo_fit = tempo::Fit::exact;
};

}  // namespace tempo_admission::policy
