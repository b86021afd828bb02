// The files that references can resolve to, with their facts and parsed documents.
#pragma once

#include <initializer_list>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/nearest.hpp"

namespace tempo_admission::discovery {

class Repository {
 public:
  // Borrows all arguments. `files` lists every file, including those that were not examined.
  Repository(std::span<const FileFacts> examined, std::vector<std::string_view> files,
             Documents& parsed)
      : facts(examined), names(std::move(files)), documents(parsed) {
    for (const FileFacts& file_facts : facts) {
      by_file_.emplace(file_facts.file, &file_facts);
      for (const ConfigObject& config_object : file_facts.declared.config_objects)
        config_objects.add(config_object.name, config_object.origin.place, config_object);
    }
  }

  // Returns the file's facts. For a file that was not examined, returns empty facts, which callers
  // recognize by the empty `file` member.
  [[nodiscard]] const FileFacts& facts_of(std::string_view file) const {
    static const FileFacts none;
    const auto found = by_file_.find(file);
    return found == by_file_.end() ? none : *found->second;
  }

  // Returns the first of `files` that exists in `directory`, or an empty string.
  [[nodiscard]] std::string find_first_file(std::string_view directory,
                                            std::initializer_list<std::string_view> files) const {
    for (const std::string_view name : files)
      if (auto file = names.resolve(directory, name); !file.empty()) return file;
    return {};
  }

  // Returns the file from which kustomize generates the entry. Returns an empty string if the entry
  // is not generated from a file, or if the file is missing.
  [[nodiscard]] std::string source_file_of(const Entry& entry) const {
    return entry.generated_from.empty()
               ? ""
               : names.resolve(directory_of(entry.place.file), entry.generated_from);
  }

  std::span<const FileFacts> facts;
  FileNames names;
  Documents& documents;
  ClosestFileIndex<const ConfigObject> config_objects;  // as defined in the files, before kustomize

 private:
  std::map<std::string_view, const FileFacts*> by_file_;
};

}  // namespace tempo_admission::discovery
