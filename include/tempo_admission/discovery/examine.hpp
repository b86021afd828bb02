// Extracts the `FileFacts` of a single file, without looking at other files. These functions are
// pure and may be called from any thread.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {

// Decides cheaply, without parsing, whether a file is worth examining. Accepts files that may be
// related to Tempo or contain one of `words`, and rejects most others. `path` is relative to the
// directory being searched.
[[nodiscard]] bool may_concern_tempo(std::string_view path, std::string_view text,
                                     std::span<const std::string> words);

// Whether a directory search found the file, or the user named it. A named file is assumed to
// belong to Tempo, so weaker signs are enough to classify it. With no signs at all, it is treated
// as Kubernetes manifests.
enum class Chosen : bool { by_search, by_name };

struct FileToExamine {
  std::string_view file;
  std::string_view path;  // relative to the directory being searched
  std::string_view text;  // UTF-8
  Chosen chosen = Chosen::by_search;
};

[[nodiscard]] FileFacts examine_file(const FileToExamine& file);

// Like examine_file(), but for a file whose kind the user has specified. Extracts only the objects
// that the file declares and its references to other files.
[[nodiscard]] FileFacts extract_declarations_and_references(const std::string& file,
                                                            Documents& documents);

// Returns whether the file is a template that another program must render before it can be read.
[[nodiscard]] bool is_template_file(const std::string& file, Documents& documents);

}  // namespace tempo_admission::discovery
