// What the reading of a file for one version shows about the other versions. Knows nothing of the
// file: whoever acts on the version asks through this.
#pragma once

#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Each question returns whether `version`, which reads the file, is in the set. Ask last, when the
// answer matters: each one may cost the caller another reading of the file.
struct VersionNotes {
  VersionSet same_findings = VersionSet::all();
  VersionSet same_verdict = VersionSet::all();        // they load the file exactly if this one does
  VersionSet knowing_all_fields = VersionSet::all();  // the others refuse a field of the file
  bool has_disputed_stop = false;  // something stops this version, and would not stop another

  // The answer decides on a finding.
  bool is_among(Version version, VersionSet set) {
    same_findings = same_findings & (set.contains(version) ? set : ~set);
    return set.contains(version);
  }
  // The answer may also decide whether Tempo loads the file.
  bool decides(Version version, VersionSet set) {
    same_verdict = same_verdict & (set.contains(version) ? set : ~set);
    return is_among(version, set);
  }
  // The caller has found something that stops exactly the versions of the set.
  bool stops(Version version, VersionSet set) {
    has_disputed_stop = has_disputed_stop || (set.contains(version) && set != VersionSet::all());
    return decides(version, set);
  }
  // The file has a field that only these versions know.
  void note_field(Version version, VersionSet having) {
    if (having == VersionSet::all()) return;
    knowing_all_fields = knowing_all_fields & having;
    stops(version, ~having);
  }
};

}  // namespace tempo_admission::tempo
