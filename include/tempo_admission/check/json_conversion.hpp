// YAML and JSON files as values, the former as kubectl reads it (yaml/value.hpp), and values as
// JSON. Knows nothing of Kubernetes.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::check {

// Error: the position of what JSON cannot represent, or the limit exceeded.
[[nodiscard]] Result<yaml::Value, Diagnostic> value_of(const yaml::Node& node,
                                                       yaml::ConversionLimits limits = {});
// For values that were built, not read: nothing remembers where they were written.
[[nodiscard]] yaml::Value value_of(const nlohmann::json& json);

// Returns the text of a member, or "" if it is missing or not a string.
[[nodiscard]] std::string text_of(const yaml::Value& object, std::string_view key);

// Valid JSON whatever the strings hold: what is not UTF-8 is replaced.
[[nodiscard]] std::string json_text(const yaml::Value& value);

// Reads JSON that the YAML reader cannot: surrogate pairs, keys of more than 1024 bytes. The same
// limits hold, checked before anything is built. Error: where a limit is exceeded or the JSON ends.
[[nodiscard]] Result<nlohmann::json, Diagnostic> parse_json(std::string_view text,
                                                            yaml::ConversionLimits limits = {});

}  // namespace tempo_admission::check
