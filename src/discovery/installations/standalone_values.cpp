#include "discovery/installations/standalone_values.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <vector>

#include "discovery/installations/draft.hpp"
#include "discovery/text/file_names.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {
namespace {

using Directories = std::multiset<std::string_view>;

// Returns whether the file may be a layer of Tempo's values. A typical top-level key is enough,
// because a base layer with only one or two settings is not classified as `Content::values`.
bool may_be_values_for_tempo(const FileFacts& facts) {
  const auto is_chart_key = [](std::string_view key) {
    return is_one_of(key, {"ingester", "tempo", "tempo-distributed"});
  };
  return facts.content == Content::values ||
         (facts.content == Content::other && std::ranges::any_of(facts.keys, is_chart_key));
}

bool is_under_base_or_common_directory(std::string_view directory) {
  for (; !directory.empty(); directory = parent_of(directory))
    if (is_one_of(name_of(directory.substr(0, directory.size() - 1)),
                  {"base", "common", "default", "defaults", "shared"}))
      return true;
  return false;
}

// Returns whether a second values file is in `directory`, above it or below it. `directories` has
// the directory of every values file, so it contains `directory` at least once.
bool has_second_values_file_nearby(std::string_view directory, const Directories& directories) {
  const auto found = directories.lower_bound(directory);
  if (found == directories.end()) return true;
  // In sorted order, a directory is followed by its duplicates and then by its subdirectories.
  const auto next = std::next(found);
  if (next != directories.end() && next->starts_with(directory)) return true;
  while (!directory.empty()) {
    directory = parent_of(directory);
    if (directories.contains(directory)) return true;
  }
  return false;
}

}  // namespace

void mark_standalone_values_files(std::vector<InstallationDraft>& drafts,
                                  const Repository& repository) {
  Directories directories;
  for (const FileFacts& facts : repository.facts)
    if (may_be_values_for_tempo(facts)) directories.insert(directory_of(facts.file));
  if (directories.size() > 1 && std::ranges::any_of(directories, is_under_base_or_common_directory))
    return;
  for (InstallationDraft& draft : drafts) {
    Installation& installation = draft.installation;
    if (installation.tool != Tool::values || !installation.release) continue;
    installation.release->is_only_values_file =
        draft.scope == nullptr && installation.gaps.empty() &&
        !has_second_values_file_nearby(directory_of(installation.place.file), directories);
  }
}

}  // namespace tempo_admission::discovery
