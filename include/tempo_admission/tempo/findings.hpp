// The result of checking one file, whatever its kind. Knows nothing of the file's content.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/version_notes.hpp"

namespace tempo_admission::tempo {

// A finding without a message, because there are too many.
struct UnlistedFinding {
  std::string_view code;  // from the catalog
  Position position;
  std::uint32_t tenant = no_tenant;
  Severity severity = Severity::warning;
  bool tempo_rejects = false;
  Fatal tempo_fatal = Fatal::never;
  Lift lift = Lift::impossible;
  bool is_repeat = false;  // of a listed finding, by an alias: it is not counted again

  // As Diagnostic::stops_tempo().
  [[nodiscard]] bool stops_tempo() const { return tempo_rejects || tempo_fatal != Fatal::never; }
};

// A kind of file that has content for its callers derives from this.
struct FileResult {
  // True if Tempo loads the file. nullopt: one of our limits stopped the reading, the answer
  // depends on the environment or on an unknown release, or Tempo does not read this kind of file.
  std::optional<bool> tempo_accepts;
  // True if Tempo loads the file and does not exit because of it; nullopt if unknown.
  std::optional<bool> tempo_runs;
  bool is_complete = true;           // false if one of our limits stopped the reading
  Diagnostics diagnostics;           // in the order of the file
  std::size_t more_diagnostics = 0;  // found, but beyond max_diagnostics
  // The findings beyond max_diagnostics, and those that an alias repeats for another tenant, for
  // callers that change severities or ignore some findings.
  std::vector<UnlistedFinding> unlisted;
  std::size_t node_count = 0;  // of the YAML, as written
  VersionNotes versions = {};
  VersionSet loaded_by = {};  // if several versions may run: those that are known to load the file
};

// The answer for two files or processes that must both work: false if either is false, else unknown
// if either is unknown.
[[nodiscard]] constexpr std::optional<bool> joint_answer(std::optional<bool> a,
                                                         std::optional<bool> b) {
  if (a == false || b == false) return false;
  return a == b ? a : std::nullopt;
}

// The answer if it is not known which of two applies: unknown unless they agree.
[[nodiscard]] constexpr std::optional<bool> agreed_answer(std::optional<bool> a,
                                                          std::optional<bool> b) {
  return a == b ? a : std::nullopt;
}

}  // namespace tempo_admission::tempo
