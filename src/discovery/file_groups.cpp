#include "tempo_admission/discovery/file_groups.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <numeric>
#include <span>

namespace tempo_admission::discovery {
namespace {

using Group = std::vector<std::size_t>;
using Traits = std::span<const FileTraits>;

// By any one of their files.
std::map<std::size_t, Group> groups_of_releases(Traits files) {
  Group leaders(files.size());
  std::iota(leaders.begin(), leaders.end(), 0);
  const auto leader_of = [&](std::size_t file) {
    while (leaders[file] != file) file = leaders[file] = leaders[leaders[file]];
    return file;
  };
  std::set<std::string> shared;  // namespaces with objects of no release
  for (const FileTraits& file : files)
    for (const std::string& release : file.releases)
      if (release.ends_with('/')) shared.insert(release);
  const bool is_all_one = std::ranges::any_of(files, &FileTraits::reaches_further);
  std::map<std::string, std::size_t> first;  // by release, or by shared namespace
  for (std::size_t file = 0; file < files.size(); ++file) {
    for (const std::string& release : files[file].releases) {
      const auto whole = release.substr(0, release.find('/') + 1);
      const auto key = is_all_one ? "" : shared.contains(whole) ? whole : release;
      leaders[leader_of(file)] = leader_of(first.try_emplace(key, file).first->second);
    }
  }
  std::map<std::size_t, Group> groups;
  for (std::size_t file = 0; file < files.size(); ++file) groups[leader_of(file)].push_back(file);
  return groups;
}

bool defines_twice(const Group& group, Traits files) {
  std::vector<std::uint64_t> names;
  for (const std::size_t file : group)
    names.insert(names.end(), files[file].names.begin(), files[file].names.end());
  std::ranges::sort(names);
  return std::ranges::adjacent_find(names) != names.end();
}

// Divides it by the part of the paths at `depth`, unless that takes a text from all readers.
void add_parts(const Group& group, std::ptrdiff_t depth, Traits files, std::vector<Group>& groups) {
  if (group.size() == 1 || !defines_twice(group, files)) return groups.push_back(group);
  std::map<std::filesystem::path, Group> parts;
  for (const std::size_t file : group) {
    const std::filesystem::path path(files[file].file);
    const auto name = std::ranges::next(path.begin(), depth, path.end());
    parts[name == path.end() ? path : *name].push_back(file);
  }
  const auto has = [&](const Group& part, bool FileTraits::* trait) {
    return std::ranges::any_of(part, [&](std::size_t file) { return files[file].*trait; });
  };
  const auto lacks_readers = [&](const auto& part) {
    return has(part.second, &FileTraits::has_texts) && !has(part.second, &FileTraits::runs_tempo);
  };
  if (has(group, &FileTraits::runs_tempo) && std::ranges::any_of(parts, lacks_readers))
    return groups.push_back(group);
  for (const auto& [name, part] : parts) add_parts(part, depth + 1, files, groups);
}

}  // namespace

FileTraits::FileTraits(std::string name, const std::vector<ObjectMark>& marks)
    : file(std::move(name)) {
  for (const ObjectMark& mark : marks) {
    releases.insert(mark.namespace_name + '/' + mark.release);
    if (mark.reaches_further) reaches_further = true;
    if (mark.kind == "ConfigMap" || mark.kind == "Secret") has_texts = true;
    if (mark.runs_tempo) runs_tempo = true;
    if (!mark.name.empty())
      names.push_back(
          std::hash<std::string>()(mark.kind + '/' + mark.namespace_name + '/' + mark.name));
  }
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
}

std::vector<Group> group_files(const std::vector<FileTraits>& files) {
  std::vector<Group> groups;
  for (const auto& [leader, group] : groups_of_releases(files)) add_parts(group, 0, files, groups);
  std::ranges::sort(groups);
  return groups;
}

}  // namespace tempo_admission::discovery
