// A tenant's field with its value as Tempo stores it. Knows nothing of files or versions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::tempo {

// The value after merge keys and aliases have been applied. Owns its strings.
struct FieldValue {
  // Durations are std::int64_t nanoseconds. A list of mappings is the list of their YAML texts. A
  // map is the list of its keys; each entry is a Field of its own ("PATH.KEY").
  std::variant<bool, std::int64_t, std::uint64_t, double, std::string, std::vector<std::string>>
      value;
  enum class Unit : std::uint8_t { none, bytes, duration } unit = Unit::none;
  bool secret = false;  // only `text` may be shown; it is "<redacted>"
  bool is_map = false;
  // Tempo replaces ${NAME} in it before it decodes the file: the value is unknown here.
  bool has_placeholder = false;
  // It has the wrong type for all known releases, and a suppression has lifted that error.
  bool is_lifted = false;
  std::string
      text;  // for display: durations as written, numbers canonical; list items are joined by ","
  Position position;  // of the value
};

// Returns a value of which only `identity` is known, to tell whether it changes. It is within no
// bound, because a string cannot be compared with a number.
[[nodiscard]] inline FieldValue lifted_value(std::string identity, Position position) {
  return {.value = std::move(identity),
          .secret = true,
          .is_lifted = true,
          .text = "a value that this program cannot read",
          .position = position};
}

// One field that a tenant sets.
struct Field {
  std::string path;  // scoped, without the tenant: "ingestion.rate_limit_bytes", also where a
                     // legacy name was written
  FieldValue value;
};

// "50MB", "5MiB" or "1.5Gi" in bytes; nullopt for a bare number, and for what may mean bits.
[[nodiscard]] std::optional<std::int64_t> read_size(std::string_view text);

// Reads one value of one field, outside of any file.
// `scalar` is the YAML that an overrides file would contain; for a list, one item is enough. The
// field may exist in any known version (is_known_field()). Error: what the field takes instead.
[[nodiscard]] Result<FieldValue> read_field_text(std::string_view scoped_path,
                                                 std::string_view scalar);

}  // namespace tempo_admission::tempo
