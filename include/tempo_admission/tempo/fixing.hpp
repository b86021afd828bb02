// Helpers for callers that fix files with the edits that findings suggest.
#pragma once

#include <cstddef>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::tempo {

// A value for `max_diagnostics` that is large enough to list every finding.
inline constexpr std::size_t no_findings_cap = 1'000'000;

// Drops the edits that --fix would apply. Call this if the Tempo release is not known to this
// program, because the file may be correct for that release.
inline void withhold_edits(Diagnostic& diagnostic) {
  if (diagnostic.edits.empty()) return;
  diagnostic.edits.clear();
  diagnostic.no_edits_because =
      "this version of Tempo is not known here, so an edit may break the file";
}

}  // namespace tempo_admission::tempo
