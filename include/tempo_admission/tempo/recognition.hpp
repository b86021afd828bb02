// Recognizes a tempo.yaml or an overrides file by its outer keys. It does not consider file names,
// labels, or whether Tempo can load the file. Pure, so any thread may call it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tempo_admission::tempo {

inline constexpr std::size_t max_recognition_bytes = 64U << 10;

struct Recognition {
  enum class Kind : std::uint8_t { other, config, overrides };

  // `other` covers everything else, such as Loki or Mimir files, manifests and Helm values.
  Kind kind = Kind::other;
  // True if the file has keys that only Tempo has. Otherwise only its structure fits, as with
  // `server: {}` or a tenant without limits, and the caller must decide by its name or location.
  bool is_evident = false;

  friend bool operator==(const Recognition&, const Recognition&) = default;
};

// Guesses whether the text is a tempo.yaml or an overrides file. A file with only
// `overrides.defaults` could be either, and gets the `expected` kind. The first YAML document is
// scanned but not parsed, so a file with a syntax error is recognized too. Takes linear time, and
// reads at most `max_recognition_bytes` of UTF-8, not counting comment lines.
[[nodiscard]] Recognition recognize(std::string_view text,
                                    Recognition::Kind expected = Recognition::Kind::config);

}  // namespace tempo_admission::tempo
