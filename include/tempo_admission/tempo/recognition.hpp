// Which of Tempo's files a text is, by the names of its outer keys. Knows nothing of file names,
// labels, or whether Tempo loads the file. Pure: any thread may call this.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tempo_admission::tempo {

inline constexpr std::size_t max_recognition_bytes = 64U << 10;

struct Recognition {
  enum class Kind : std::uint8_t { other, config, overrides };

  // `other`: files of Loki, Mimir and Grafana, manifests, values of Tempo's charts, and the rest.
  Kind kind = Kind::other;
  // The text has keys that no other product has. If not, it only has the form of such a file, like
  // `server: {}` or a tenant without limits, and its name or its place must decide.
  bool is_evident = false;

  friend bool operator==(const Recognition&, const Recognition&) = default;
};

// Reads the first document without parsing it, so a file with a syntax error is recognized too.
// Takes linear time, and looks at no more than `max_recognition_bytes` of UTF-8 besides lines of
// comments.
// `overrides.defaults` alone has the form of both kinds, and is taken for the `expected` one.
[[nodiscard]] Recognition recognize(std::string_view text,
                                    Recognition::Kind expected = Recognition::Kind::config);

}  // namespace tempo_admission::tempo
