#include "helm/duplicate_keys.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

// Adds the path of each setting in `dropped` that is missing or different in `kept`. `kept` may be
// null.
void collect_dropped_setting_paths(const Value& dropped, const Value* kept, const std::string& path,
                                   std::vector<std::string>& paths) {
  if (dropped.kind != NodeKind::mapping) {
    if (!is_null(dropped) &&
        (kept == nullptr || yaml::write_as_go(dropped).text != yaml::write_as_go(*kept).text))
      paths.push_back(in_quotes(path));
    return;
  }
  std::map<std::string_view, const Value*> kept_by_key;
  if (kept != nullptr)
    for (const Member& member : kept->members) kept_by_key[member.key] = &member.value;
  for (const Member& member : dropped.members)
    collect_dropped_setting_paths(member.value, kept_by_key[member.key],
                                  path_below(path, member.key), paths);
}

std::vector<std::string> dropped_setting_paths(const Member& member, const yaml::LostEntry& lost) {
  std::vector<std::string> paths;
  collect_dropped_setting_paths(lost.value, &member.value, "", paths);
  return paths;
}

// Builds the finding for an entry that Helm drops because its key is repeated. The message lists
// the dropped keys but not their values, which may be credentials.
Diagnostic diagnose_dropped_duplicate(const Member& member, const yaml::LostEntry& lost,
                                      const Texts& texts) {
  const std::string key = in_quotes(member.key);
  if (lost.loss == yaml::Loss::merged)
    return diagnostic(code::values_lost_value, texts.place(lost.key, lost.value.text),
                      "Helm drops this " + key + ": the '<<' below replaces it",
                      "move the '<<' line above this key");
  Diagnostic finding =
      diagnostic(code::values_lost_value, texts.place(lost.later_key, lost.value.text),
                 "duplicate key " + key +
                     (lost.loss == yaml::Loss::either ? ": Helm keeps one of the two, at random"
                                                      : ": Helm drops the one above"),
                 "remove one of them");
  if (lost.loss == yaml::Loss::either || lost.value.kind != NodeKind::mapping) return finding;
  if (const auto paths = dropped_setting_paths(member, lost); !paths.empty()) {
    finding.message += ", and with it " + first_few(paths, 3);
    finding.hint = "merge the two blocks into one";
  }
  return finding;
}

// Keyed by position to remove repeats, because aliases can lead to the same mapping many times.
using FindingsByPosition = std::map<Position, Diagnostic>;

// Searches a values tree for duplicate keys. Each `parent` path is empty or ends with a dot.
struct DuplicateSearch {
  const Texts& texts;
  // If not empty, only keys above or below these paths are searched, and duplicates that lose no
  // setting are not reported.
  std::span<const std::string> roots = {};
  FindingsByPosition findings = {};

  void search(const Value& value, const std::string& parent) {
    for (const Value& item : value.items) search(item, parent);
    for (const Member& member : value.members) search(member, parent);
  }

  void search(const Member& member, const std::string& parent) {
    if (member.lost.empty() && member.value.kind == NodeKind::scalar) return;
    const std::string path = parent + member.key + '.';
    const auto overlaps_root = [&](const std::string& root) {
      return path.starts_with(root) || root.starts_with(path);
    };
    const bool has_roots = !roots.empty();
    if (has_roots && std::ranges::none_of(roots, overlaps_root)) return;
    for (const yaml::LostEntry& lost : member.lost) {
      if (has_roots && dropped_setting_paths(member, lost).empty()) continue;
      Diagnostic finding = diagnose_dropped_duplicate(member, lost, texts);
      if (has_roots) finding.path = parent + member.key;
      findings.emplace(finding.position, finding);
    }
    search(member.value, path);
  }
};

Diagnostics find_all_duplicates(const auto& part, const Texts& texts) {
  DuplicateSearch duplicates{.texts = texts};
  duplicates.search(part, "");
  Diagnostics findings;
  for (auto& [position, finding] : duplicates.findings) findings.push_back(std::move(finding));
  return findings;
}

void erase_already_reported(const TenantFile& file, FindingsByPosition& findings) {
  for (const Diagnostic& change : file.changes)
    if (change.code == code::values_lost_value.code) findings.erase(change.position);
}

}  // namespace

Diagnostics duplicate_keys_in(const Value& value, const Texts& texts) {
  return find_all_duplicates(value, texts);
}

Diagnostics duplicate_keys_in(const Member& member, const Texts& texts) {
  return find_all_duplicates(member, texts);
}

void add_duplicate_keys(const ReleaseValues& values, std::vector<std::string> roots,
                        const Texts& texts, TenantFiles& result) {
  if (result.has_tenants_chart) roots.push_back(values.root + values.release.subchart);
  // If no chart was recognized, only keys that start with "tempo" are searched.
  roots.push_back(values.root + (roots.empty() ? "tempo" : "global."));
  DuplicateSearch duplicates{.texts = texts, .roots = roots};
  duplicates.search(values.merged, values.root);
  FindingsByPosition& findings = duplicates.findings;
  for (const TenantFile& file : result.files) erase_already_reported(file, findings);
  for (const PossibleConfigs& renderings : result.configs)
    erase_already_reported(renderings.back(), findings);
  for (auto& [position, finding] : findings) {
    if (!result.configs.empty())
      result.configs.back().back().changes.push_back(std::move(finding));
    else if (!result.files.empty())
      result.files.front().changes.push_back(std::move(finding));
    else  // The dropped block may have held all of the Tempo settings in these values.
      result.unread.push_back({finding.path, position, finding.message});
  }
}

}  // namespace tempo_admission::helm
