// Searches for mentions of Tempo in files of any language, without parsing them.
#pragma once

#include <optional>
#include <string>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"

namespace tempo_admission::discovery {

// Returns the first line that mentions Tempo's chart or image, or nullopt if there is none. The
// file is read only if its name suggests that it deploys something.
[[nodiscard]] std::optional<Place> mention_of_tempo(const std::string& file, const ReadFile& read);

}  // namespace tempo_admission::discovery
