// What a command takes from outside: files, standard input and the time.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/options.hpp"

namespace tempo_admission::app {

inline constexpr std::size_t input_limit_bytes = 256U << 20;

// regular: for files that a running server reads again. Anything else is an error, so that reading
// never waits for the writer of a FIFO.
enum class FileKind : bool { any, regular };

// "-" is standard input. Blocks until the end of the file; signals are still delivered. Error:
// "FILE: why", also if it is larger than max_bytes.
[[nodiscard]] Result<std::string> read_input(const std::string& file,
                                             std::size_t max_bytes = input_limit_bytes,
                                             FileKind kind = FileKind::any);

// Why read_input() would refuse a regular file, without reading it; nullopt if it would not.
[[nodiscard]] std::optional<std::string> why_unreadable(const std::string& file);

using check::NamedText;

// Like read_input(), and decodes the file. This is the only place where bytes become text.
[[nodiscard]] Result<NamedText> read_text(const std::string& file,
                                          std::size_t max_bytes = input_limit_bytes,
                                          FileKind kind = FileKind::any);

// The current time, for the rooms that have no clock.
[[nodiscard]] inline std::chrono::sys_seconds now_in_seconds() {
  return std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
}

}  // namespace tempo_admission::app
