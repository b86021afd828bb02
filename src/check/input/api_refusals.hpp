// Why an API server would refuse an object before any webhook sees it: a misspelled kind or field,
// a quoted port, or too much data. Knows nothing of rules.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::check {

// Corrects a kind, apiVersion or top-level field that is one typo away from those of an object that
// `check` judges, so that the object is judged as it was meant. Returns an error for each, with its
// position and edit in the file, which `lines` indexes.
[[nodiscard]] std::vector<Diagnostic> correct_spelling(yaml::Value& object, const LineIndex& lines);

// Makes a number of each quoted port of a Service, and returns an error for each.
[[nodiscard]] std::vector<Diagnostic> unquote_ports(yaml::Value& object, const LineIndex& lines);

// The size of a ConfigMap or Secret as the API server counts it: the bytes of its values, after
// base64 is decoded, without the keys. 0 for other kinds.
[[nodiscard]] std::size_t data_bytes(const yaml::Value& object);

// The error for an object with that much data; nullopt if it fits.
[[nodiscard]] std::optional<Diagnostic> refuse_size(std::size_t bytes, Position position);

}  // namespace tempo_admission::check
