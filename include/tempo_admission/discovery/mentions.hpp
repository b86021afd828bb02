// Finds Tempo in a file that is not examined, without knowing the file's language.
#pragma once

#include <optional>
#include <string>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"

namespace tempo_admission::discovery {

// Returns the first line of a deployment file that names Tempo's chart or image. The file is read
// only if its name fits such a file.
[[nodiscard]] std::optional<Place> mention_of_tempo(const std::string& file, const ReadFile& read);

}  // namespace tempo_admission::discovery
