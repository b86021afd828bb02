#include "discovery/file_names.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "discovery/trees.hpp"

namespace tempo_admission::discovery {

std::string shortest_path(std::string_view path) {
  const std::string root = path.starts_with('/') ? "/" : "";
  std::vector<std::string_view> names;
  for (const std::string_view name : split(path, '/')) {
    if (name == ".." && !names.empty() && names.back() != "..")
      names.pop_back();
    else if (!name.empty() && name != ".")
      names.push_back(name);
  }
  return root + joined(names, "/");
}

FileNames::FileNames(std::vector<std::string_view> files) : files_(std::move(files)) {
  std::ranges::sort(files_);
  for (const std::string_view file : files_)
    if (file.find("./") != file.npos || file.find("//") != file.npos)
      if (auto shortest = shortest_path(file); shortest != file)
        longer_.emplace(std::move(shortest), file);
}

std::string FileNames::from(std::string_view directory, std::string_view path) const {
  if (path.starts_with('/')) return {};
  auto file = shortest_path(std::string(directory).append(path));
  if (std::ranges::binary_search(files_, std::string_view(file))) return file;
  const auto found = longer_.find(file);
  return found == longer_.end() ? std::string() : std::string(found->second);
}

std::string FileNames::from_root(std::string_view directory, std::string_view path) const {
  if (path.starts_with('/')) path.remove_prefix(1);
  for (std::size_t end = 0;; end = directory.find('/', end) + 1) {
    auto file = from(directory.substr(0, end), path);
    if (!file.empty() || end == directory.size()) return file;
  }
}

std::span<const std::string_view> FileNames::below(std::string_view start) const {
  const auto first = std::ranges::lower_bound(files_, start);
  return {first, std::partition_point(first, files_.end(),
                                      [&](auto file) { return file.starts_with(start); })};
}

}  // namespace tempo_admission::discovery
