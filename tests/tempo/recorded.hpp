// What was recorded from real Tempos, read from tests/tempo/data. Knows nothing of what is tested.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// One JSON value per line. Each file is read once.
[[nodiscard]] const std::vector<nlohmann::json>& recorded_lines(std::string_view file);

// "accept", or "reject: " and Tempo's words. A patch has its own verdict only where it differs from
// that of its minor.
[[nodiscard]] std::string verdict_of(const nlohmann::json& recorded, Version version);

// True if Tempo accepted the file. Its check of a remote-write queue counts as a part of the start.
[[nodiscard]] bool counts_as_loaded(const nlohmann::json& recorded, Version version);

// The file of a recorded case: `yaml`, or `yaml_base64` if it is not valid UTF-8.
[[nodiscard]] std::string file_of(const nlohmann::json& recorded);

}  // namespace tempo_admission::tempo
