// The files among which references are followed, and what is known of them.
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
  // Borrows all. `files` are the names of all files, whether or not they were examined.
  Repository(std::span<const FileFacts> examined, std::vector<std::string_view> files,
             Documents& parsed)
      : facts(examined), names(std::move(files)), documents(parsed) {
    for (const FileFacts& one : facts) {
      by_file_.emplace(one.file, &one);
      for (const ConfigObject& store : one.declared.config_objects)
        config_objects.add(store.name, store.origin.place, store);
    }
  }

  // They have no file if it was not examined.
  [[nodiscard]] const FileFacts& facts_of(std::string_view file) const {
    static const FileFacts none;
    const auto found = by_file_.find(file);
    return found == by_file_.end() ? none : *found->second;
  }

  // The first of these files that the directory has; empty if it has none.
  [[nodiscard]] std::string find_first_file(std::string_view directory,
                                            std::initializer_list<std::string_view> files) const {
    for (const std::string_view name : files)
      if (auto file = names.from(directory, name); !file.empty()) return file;
    return {};
  }

  // Empty unless kustomize makes the entry of one of the files.
  [[nodiscard]] std::string source_of(const Entry& entry) const {
    return entry.generated_from.empty()
               ? ""
               : names.from(directory_of(entry.place.file), entry.generated_from);
  }

  std::span<const FileFacts> facts;
  FileNames names;
  Documents& documents;
  Nearest<const ConfigObject> config_objects;  // as they are written

 private:
  std::map<std::string_view, const FileFacts*> by_file_;
};

}  // namespace tempo_admission::discovery
