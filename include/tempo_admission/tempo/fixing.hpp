// Helpers for callers that fix files with the edits that findings suggest.
#pragma once

#include <cstddef>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::tempo {

// A value for `max_diagnostics` that is large enough to list every finding.
inline constexpr std::size_t no_findings_cap = 1'000'000;

// Drops the suggested edits. Call it if Tempo's version is unknown, as the file may be correct.
inline void withhold_edits(Diagnostic& diagnostic) {
  if (diagnostic.edits.empty()) return;
  diagnostic.edits.clear();
  diagnostic.no_edits_because =
      "this version of Tempo is not known here, so an edit may break the file";
}

}  // namespace tempo_admission::tempo
