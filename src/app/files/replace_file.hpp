// Replaces the content of a file, or leaves it as it is.
#pragma once

#include <sys/stat.h>

#include <string>

#include "app/input_file.hpp"
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::app {

// Error: the file is a symbolic link, has hard links or is no regular file.
[[nodiscard]] Result<struct stat> status_if_replaceable(const std::string& file);

// Writes a new file beside the old one and renames it, so that a reader sees either. Mode and,
// where the user may set them, owner and group are kept. Error, with the file as it was: it is not
// replaceable, does not hold `before.bytes()` any more, or cannot be written.
[[nodiscard]] Result<void> replace_file(const NamedText& before, const std::string& text);

}  // namespace tempo_admission::app
