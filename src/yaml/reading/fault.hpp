// This room's diagnostics: stable codes and our own wording. Knows nothing of libyaml's state.
#pragma once

#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "yaml/reading/event_reader.hpp"
#include "yaml/source_text.hpp"

namespace tempo_admission::yaml {

// A file of this depth exceeds a limit of ours, or go-yaml's, which then rejects it.
[[nodiscard]] Diagnostic too_deep(std::size_t depth, Position position, std::string message);

// libyaml's error, worded for the user.
[[nodiscard]] Diagnostic syntax_fault(const ReaderFault& fault, std::string_view text,
                                      Position position);

// An encoding error or a forbidden character; go-yaml rejects the file.
[[nodiscard]] Diagnostic unreadable_fault(const Unreadable& unreadable, Position position);

}  // namespace tempo_admission::yaml
