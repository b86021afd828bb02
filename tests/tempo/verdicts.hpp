// What each Tempo that tests/go_yaml rebuilds makes of a text, as a line for that program.
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <string_view>

#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// These minor versions have a model in tests/go_yaml, and verdicts for the generated files.
inline constexpr std::span<const Version> recent_versions(std::ranges::find(known_versions,
                                                                            Version::v2_9),
                                                          known_versions.end());

// For each version "accept", "unknown", or "reject:" and the first code, each followed by a
// space. `judge` takes the text and the version.
template <class Judge>
[[nodiscard]] std::string verdicts(std::string_view text, const Judge& judge) {
  std::string words;
  for (const auto version : recent_versions) {
    const auto judgement = judge(text, version);
    std::string word = !judgement.tempo_accepts ? "unknown" : "accept";
    if (judgement.tempo_accepts == false) {
      word = "reject:";
      for (const auto& diagnostic : judgement.diagnostics) {
        if (!diagnostic.tempo_rejects) continue;
        word += diagnostic.code;
        break;
      }
    }
    words += word + ' ';
  }
  return words;
}

}  // namespace tempo_admission::tempo
