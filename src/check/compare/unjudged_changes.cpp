#include "check/compare/unjudged_changes.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "check/input/subject.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/policy/unknown_values.hpp"

namespace tempo_admission::check {
namespace {

std::vector<std::string> lines_affecting_stored_traces(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    std::string line = lower_case(without_blanks_around(take_line(text)));
    if (policy::may_affect_stored_traces(line)) lines.push_back(std::move(line));
  }
  return lines;
}

// Returns true if none of Tempo's files was read, because the chart is a custom one or the files
// are not in the input.
bool has_no_known_files(const ResolvedInstallation& resolved) {
  return resolved.setup.texts.empty();
}

// Returns the unchecked files, as a map from the path relative to the root to the file's name.
std::map<std::string, std::string> collect_unchecked_files(const State& state) {
  std::map<std::string, std::string> files;
  for (const std::string& file : state.unjudged) files.emplace(state.name_of(file), file);
  for (const ResolvedInstallation& resolved : state.installed.tempos) {
    if (resolved.setup.gaps.empty()) continue;
    for (const Gap& gap : resolved.setup.gaps)
      if (gap.has_unread_settings) files.emplace(state.name_of(gap.place.file), gap.place.file);
    for (const std::string& file : source_files_of(resolved)) {
      const std::string name = state.name_of(file);
      if (has_no_known_files(resolved) || is_encrypted(state.read(name).value_or("")))
        files.emplace(name, file);
    }
  }
  return files;
}

}  // namespace

std::set<std::string> source_files_of(const ResolvedInstallation& resolved) {
  const discovery::Installation& installation = resolved.installation;
  std::set<std::string> files{installation.place.file};
  if (installation.release)
    for (std::string& file : files_of(*installation.release)) files.insert(std::move(file));
  if (installation.recipe)
    for (std::string& file : files_of(installation.recipe->release)) files.insert(std::move(file));
  for (const Gap& gap : resolved.setup.gaps)
    if (!gap.place.file.empty()) files.insert(gap.place.file);
  return files;
}

std::vector<std::string> find_unchecked_files_with_risky_changes(const State& before,
                                                                 const State& after) {
  std::map<std::string, std::string> files = collect_unchecked_files(after);
  for (const auto& [name, file] : collect_unchecked_files(before)) files.emplace(name, name);
  std::vector<std::string> changed;
  for (const auto& [name, file] : files) {
    const auto old_text = before.read(name);
    const auto new_text = after.read(name);
    if (old_text && new_text &&
        lines_affecting_stored_traces(*old_text) != lines_affecting_stored_traces(*new_text))
      changed.push_back(file);
  }
  return changed;
}

}  // namespace tempo_admission::check
