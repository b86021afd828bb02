// Which files are judged together: those that say something about each other's objects. What a
// group needs is forgotten after it, so memory does not grow with the number of files.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {

// What is kept of a file until the groups are known.
struct FileTraits {
  FileTraits(std::string name, const std::vector<ObjectMark>& marks);

  std::string file;
  std::set<std::string> releases;    // "NAMESPACE/INSTANCE"
  std::vector<std::uint64_t> names;  // hashes of what its objects are called, sorted
  bool reaches_further = false;
  bool has_texts = false;   // that Tempo may read
  bool runs_tempo = false;  // and so says how it reads them
};

// Files belong together if they have objects of one release: of one namespace, and with one label
// app.kubernetes.io/instance; objects without the label belong to every release of their namespace.
// Where an object is defined twice, the files are of several clusters. Their directories, or the
// files themselves, get groups of their own if none needs to know another one's workloads.
// Returns indices of `files`: the groups by their first file, and files in their order.
[[nodiscard]] std::vector<std::vector<std::size_t>> group_files(
    const std::vector<FileTraits>& files);

}  // namespace tempo_admission::discovery
