// What callers that fix files need of findings. Knows nothing of how edits are applied.
#pragma once

#include <cstddef>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::tempo {

// As max_diagnostics: every finding is listed.
inline constexpr std::size_t no_findings_cap = 1'000'000;

// For a finding about a Tempo whose version is not known here: the file may be right as it is.
inline void withhold_edits(Diagnostic& what) {
  if (what.edits.empty()) return;
  what.edits.clear();
  what.no_edits_because = "this version of Tempo is not known here, so an edit may break the file";
}

}  // namespace tempo_admission::tempo
