// Reads the facts of one file. Knows nothing of other files. Pure: any thread may call these.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {

// False for most files that are not Tempo's and have none of the `words`, without parsing them.
// `path` is the file's name below the directory that is searched.
[[nodiscard]] bool may_concern_tempo(std::string_view path, std::string_view text,
                                     std::span<const std::string> words);

// A file that somebody named is Tempo's, so less evidence is needed for its kind; without any, it
// is taken for manifests.
enum class Chosen : bool { by_search, by_name };

struct FileText {
  std::string_view file;
  std::string_view path;  // as for may_concern_tempo()
  std::string_view text;  // UTF-8
  Chosen chosen = Chosen::by_search;
};

[[nodiscard]] FileFacts examine_file(const FileText& file);

// The same for a file whose kind the user has said: only what it says about others.
[[nodiscard]] FileFacts extract_references(const std::string& file, Documents& documents);

// Whether another program has to fill in the file before it means anything.
[[nodiscard]] bool is_template_file(const std::string& file, Documents& documents);

}  // namespace tempo_admission::discovery
