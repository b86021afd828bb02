// Records, while a file is checked for one Tempo version, which other versions would give the same
// result. Code that depends on the version must test it through these methods.
#pragma once

#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Tracks which Tempo versions would give the same result as `version`, the one being checked. Each
// bool method returns whether `set` contains `version`, and records that the result depends on it.
// Call them last in a condition, because each call may force the file to be checked again for other
// versions.
struct VersionNotes {
  VersionSet same_findings = VersionSet::all();
  // The versions that agree with the checked version on whether the file loads.
  VersionSet same_verdict = VersionSet::all();
  // The versions that know every field of the file. All others reject it.
  VersionSet knowing_all_fields = VersionSet::all();
  // True if an error prevents the checked version from running, but not every version.
  bool has_disputed_stop = false;

  // Tests the version. Use this if the answer determines only whether a finding is reported.
  bool is_among(Version version, VersionSet set) {
    same_findings = same_findings & (set.contains(version) ? set : ~set);
    return set.contains(version);
  }
  // Tests the version. Use this if the answer may also determine whether Tempo loads the file.
  bool decides(Version version, VersionSet set) {
    same_verdict = same_verdict & (set.contains(version) ? set : ~set);
    return is_among(version, set);
  }
  // Tests the version. Use this for an error that prevents just the versions in `set` from running.
  bool stops(Version version, VersionSet set) {
    has_disputed_stop = has_disputed_stop || (set.contains(version) && set != VersionSet::all());
    return decides(version, set);
  }
  // Records that the file has a field that only `versions_with_field` know.
  void note_field(Version version, VersionSet versions_with_field) {
    if (versions_with_field == VersionSet::all()) return;
    knowing_all_fields = knowing_all_fields & versions_with_field;
    stops(version, ~versions_with_field);
  }
};

}  // namespace tempo_admission::tempo
