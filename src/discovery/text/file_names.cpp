#include "discovery/text/file_names.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include <algorithm>
#include <vector>
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/kustomization.hpp"
#include "tempo_admission/discovery/nearest.hpp"

namespace tempo_admission::discovery {
namespace {

std::vector<std::string_view> directories_of(std::string_view file) {
  auto names = split(directory_of(file), '/');
  std::erase(names, ".");
  return names;
}

}  // namespace

std::string normalize_path(std::string_view path) {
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
      if (auto normalized = normalize_path(file); normalized != file)
        by_normalized_name_.emplace(std::move(normalized), file);
}

std::string FileNames::resolve(std::string_view directory, std::string_view path) const {
  if (path.starts_with('/')) return {};
  auto file = normalize_path(std::string(directory).append(path));
  if (std::ranges::binary_search(files_, std::string_view(file))) return file;
  const auto found = by_normalized_name_.find(file);
  if (found != by_normalized_name_.end()) return std::string(found->second);
  const auto is_hidden = [](std::string_view name) {
    return name.starts_with('.') && name != "..";
  };
  if (std::ranges::any_of(split(file, '/'), is_hidden))
    missing_hidden_paths_.insert(std::move(file));
  return {};
}

std::string FileNames::resolve_from_root(std::string_view directory, std::string_view path) const {
  if (path.starts_with('/')) path.remove_prefix(1);
  for (std::size_t end = 0;; end = directory.find('/', end) + 1) {
    auto file = resolve(directory.substr(0, end), path);
    if (!file.empty() || end == directory.size()) return file;
  }
}

std::span<const std::string_view> FileNames::files_with_prefix(std::string_view prefix) const {
  const auto first = std::ranges::lower_bound(files_, prefix);
  return {first, std::partition_point(first, files_.end(),
                                      [&](auto file) { return file.starts_with(prefix); })};
}

std::size_t path_closeness(std::string_view a, std::string_view b) {
  constexpr std::ptrdiff_t score_per_common_parent =
      1000;  // exceeds the number of components in any path
  const auto first = directories_of(a);
  const auto second = directories_of(b);
  const auto [rest, other] = std::ranges::mismatch(first, second);
  const auto shared = std::count_if(rest, first.end(), [&, from = other](std::string_view name) {
    return std::find(from, second.end(), name) != second.end();
  });
  return static_cast<std::size_t>((rest - first.begin()) * score_per_common_parent +
                                  (first == second ? score_per_common_parent / 2 : shared));
}

bool are_in_nested_directories(std::string_view a, std::string_view b) {
  const auto first = directories_of(a);
  const auto second = directories_of(b);
  const auto [rest, other] = std::ranges::mismatch(first, second);
  return rest == first.end() || other == second.end();
}

bool has_template_ending(std::string_view file) {
  const auto name = name_of(file);
  return has_any_word(name, {".template.", ".tmpl.", ".tpl."}) ||
         std::ranges::any_of(
             Words{".gotmpl", ".j2", ".jinja", ".jinja2", ".template", ".tftpl", ".tmpl", ".tpl"},
             [&](auto ending) { return name.ends_with(ending); });
}

bool may_have_commands(std::string_view file) {
  return std::ranges::any_of(Words{".tf", ".sh", ".bash", ".zsh", ".mk", "akefile", "ustfile"},
                             [&](auto ending) { return file.ends_with(ending); });
}

bool is_kustomization(std::string_view file) {
  return is_one_of(name_of(file), kustomization_names);
}

}  // namespace tempo_admission::discovery
