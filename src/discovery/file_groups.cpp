#include "tempo_admission/discovery/file_groups.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <iterator>
#include <map>
#include <numeric>
#include <utility>

namespace tempo_admission::discovery {

FileTraits::FileTraits(std::string file, const std::vector<ObjectMark>& marks)
    : file_(std::move(file)) {
  for (const ObjectMark& mark : marks) {
    releases_.insert(mark.namespace_name + '/' + mark.release);
    if (mark.reaches_further) reaches_further_ = true;
    if (mark.kind == "ConfigMap" || mark.kind == "Secret") has_texts_ = true;
    if (mark.runs_tempo) runs_tempo_ = true;
    if (!mark.name.empty())
      names_.push_back(
          std::hash<std::string>()(mark.kind + '/' + mark.namespace_name + '/' + mark.name));
  }
  std::ranges::sort(names_);
  names_.erase(std::unique(names_.begin(), names_.end()), names_.end());
}

class Grouping {
 public:
  explicit Grouping(const std::vector<FileTraits>& files) : files_(files), leaders_(files.size()) {
    std::iota(leaders_.begin(), leaders_.end(), 0);
  }

  std::vector<std::vector<std::size_t>> groups() {
    join_releases();
    std::map<std::size_t, Group> joined;
    for (std::size_t file = 0; file < files_.size(); ++file)
      joined[leader_of(file)].push_back(file);
    for (auto& [leader, group] : joined) split(std::move(group));
    std::ranges::sort(groups_);
    return std::move(groups_);
  }

 private:
  using Group = std::vector<std::size_t>;

  std::size_t leader_of(std::size_t file) {
    while (leaders_[file] != file) file = leaders_[file] = leaders_[leaders_[file]];
    return file;
  }

  void join(std::size_t a, std::size_t b) {
    const std::size_t one = leader_of(a);
    const std::size_t other = leader_of(b);
    leaders_[std::max(one, other)] = std::min(one, other);
  }

  void join_releases();
  [[nodiscard]] bool defines_twice(const Group& group) const;
  [[nodiscard]] std::vector<Group> parts_of(const Group& group, std::size_t depth) const;
  [[nodiscard]] bool knows_its_readers(const Group& part) const;
  void split(Group group);

  const std::vector<FileTraits>& files_;
  std::vector<std::size_t> leaders_;
  std::vector<Group> groups_;
};

void Grouping::join_releases() {
  const auto namespace_of = [](const std::string& release) {
    return release.substr(0, release.find('/') + 1);
  };
  std::set<std::string> shared;  // namespaces with objects of no release
  for (const FileTraits& file : files_)
    for (const std::string& release : file.releases_)
      if (release.ends_with('/')) shared.insert(release);
  std::map<std::string, std::size_t> first;  // by release, or by shared namespace
  for (std::size_t file = 0; file < files_.size(); ++file) {
    for (const std::string& release : files_[file].releases_) {
      const auto whole = namespace_of(release);
      join(file, first.try_emplace(shared.contains(whole) ? whole : release, file).first->second);
    }
  }
  const auto far =
      std::ranges::find_if(files_, [](const auto& file) { return file.reaches_further_; });
  if (far == files_.end()) return;
  for (std::size_t file = 0; file < files_.size(); ++file)
    if (!files_[file].releases_.empty())
      join(file, static_cast<std::size_t>(std::distance(files_.begin(), far)));
}

bool Grouping::defines_twice(const Group& group) const {
  std::vector<std::uint64_t> names;
  for (const std::size_t file : group)
    std::ranges::copy(files_[file].names_, std::back_inserter(names));
  std::ranges::sort(names);
  return std::ranges::adjacent_find(names) != names.end();
}

// By the next part of their paths.
std::vector<std::vector<std::size_t>> Grouping::parts_of(const Group& group,
                                                         std::size_t depth) const {
  std::map<std::filesystem::path, Group> parts;
  for (const std::size_t file : group) {
    const std::filesystem::path path(files_[file].file_);
    const auto length = static_cast<std::size_t>(std::distance(path.begin(), path.end()));
    const auto part =
        depth < length ? *std::next(path.begin(), static_cast<std::ptrdiff_t>(depth)) : path;
    parts[part].push_back(file);
  }
  std::vector<Group> list;
  for (auto& [name, part] : parts) list.push_back(std::move(part));
  return list;
}

bool Grouping::knows_its_readers(const Group& part) const {
  const auto any = [&](bool FileTraits::* has) {
    return std::ranges::any_of(part, [&](std::size_t file) { return files_[file].*has; });
  };
  return !any(&FileTraits::has_texts_) || any(&FileTraits::runs_tempo_);
}

void Grouping::split(Group group) {
  const bool has_readers =
      std::ranges::any_of(group, [&](std::size_t file) { return files_[file].runs_tempo_; });
  std::vector<std::pair<Group, std::size_t>> todo;
  todo.emplace_back(std::move(group), 0);
  while (!todo.empty()) {
    auto [files, depth] = std::move(todo.back());
    todo.pop_back();
    std::vector<Group> parts;
    if (files.size() > 1 && defines_twice(files)) parts = parts_of(files, depth);
    const bool are_whole = std::ranges::all_of(
        parts, [&](const Group& part) { return !has_readers || knows_its_readers(part); });
    if (parts.empty() || !are_whole) {
      groups_.push_back(std::move(files));
      continue;
    }
    for (Group& part : parts) todo.emplace_back(std::move(part), depth + 1);
  }
}

std::vector<std::vector<std::size_t>> group_files(const std::vector<FileTraits>& files) {
  return Grouping(files).groups();
}

}  // namespace tempo_admission::discovery
