// Finds the mistakes for which an API server refuses an object before any webhook sees it: a
// misspelled kind or field, a quoted port, or too much data.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::check {

// Corrects a kind, apiVersion or top-level field that is one typo away from that of a supported
// object, so that the object can still be checked. Returns an error, with a position and an edit,
// for each correction. `lines` indexes the object's file.
[[nodiscard]] std::vector<Diagnostic> correct_spelling(yaml::Value& object, const LineIndex& lines);

// Converts each quoted port of a Service to a number, and returns an error for each.
[[nodiscard]] std::vector<Diagnostic> unquote_ports(yaml::Value& object, const LineIndex& lines);

// Returns the size of a ConfigMap or Secret as the API server counts it: the total size of its
// values after base64 decoding, without the keys. Returns 0 for other kinds.
[[nodiscard]] std::size_t data_bytes(const yaml::Value& object);

// Returns an error if `bytes` exceeds the API server's size limit for a ConfigMap or Secret.
[[nodiscard]] std::optional<Diagnostic> refuse_size(std::size_t bytes, Position position);

}  // namespace tempo_admission::check
