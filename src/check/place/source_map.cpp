#include "check/place/source_map.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/tempo/scoped_edit.hpp"
#include "tempo_admission/yaml/nested_entries.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::check {
namespace {

// Sorted "a.b: 1" as nested entries: in braces, or else on lines that begin with `start`.
std::string nested_fields(std::span<const std::string_view> fields, const std::string& start,
                          std::size_t step) {
  const bool is_flow = !start.starts_with('\n');
  const auto line = [&](std::size_t depth) { return start + std::string(depth * step, ' '); };
  std::string text;
  std::vector<std::string_view> open;
  for (const auto field : fields) {
    auto names = names_in_path(field.substr(0, field.find(':')));
    names.pop_back();
    auto depth = static_cast<std::size_t>(std::ranges::mismatch(open, names).in1 - open.begin());
    if (!text.empty()) text += is_flow ? std::string(open.size() - depth, '}') + ", " : line(depth);
    for (; depth < names.size(); ++depth)
      text.append(names[depth]) += is_flow ? ": {" : ':' + line(depth + 1);
    text += field.substr(field.rfind('.', field.find(':')) + 1);
    open = std::move(names);
  }
  return text.append(is_flow ? open.size() : 0, '}');
}

bool is_about_flat_tenants(const Diagnostic& what) {
  return is_one_of(what.code,
                   {code::overrides_legacy_deprecated.code, code::overrides_legacy_format.code,
                    code::overrides_mixed_formats.code});
}

}  // namespace

void SourceMap::build_default_edits(const yaml::TextOrigin& origin, ReportedFinding& found) {
  if (!blocks_) blocks_.emplace(file_);
  std::map<Position, std::vector<std::string_view>> below;
  for (const Edit& wanted : found.finding.what.edits)
    if (const auto key = origin.in_file(wanted.begin)) below[*key].push_back(wanted.replacement);
  found.edits_in_file.clear();
  for (const auto& [key, fields] : below) {
    const auto add = [&, at = key](const std::string& entry) {
      return add_entry(file_, *blocks_, at, entry, yaml::Anchors::edited);
    };
    const auto empty = add("");
    if (empty.empty() || origin.is_quoted || file_.line(1).starts_with('{'))
      continue;  // JSON stays
    const std::string& start = empty.front().replacement;
    found.edits_in_file.emplace_back(
        add(nested_fields(fields, start, start.size() - key.column)).front());
    found.in_file = key;  // of merged values, one round edits the file that the finding is in
  }
}

// A chart writes the tenants anew, so each is converted where the values have it.
void SourceMap::build_tenant_conversion_edits(const yaml::TextOrigin& origin,
                                              const LineIndex& rendered, ReportedFinding& found) {
  constexpr std::uint32_t tenant_column = 3;
  if (!blocks_) blocks_.emplace(file_);
  for (std::size_t i = 0; i < found.edits_in_file.size(); ++i) {
    auto line = found.finding.what.edits[i].begin.line;
    while (line > 1 && rendered.line(line).find_first_not_of(' ') >= tenant_column) --line;
    if (const auto key = origin.in_file({line, tenant_column}))
      found.edits_in_file[i] = tempo::scoped_edit(file_, *blocks_, *key, tempo::LimitsOf::tenant);
  }
}

ReportedFinding SourceMap::locate(policy::Finding finding, std::string_view text) {
  ReportedFinding found{.finding = std::move(finding), .in_file = {}, .excerpt = {}};
  const std::string& key = found.finding.key;
  const Diagnostic& what = found.finding.what;
  const auto own_text = [&]() -> Text& { return texts_.try_emplace(key, text).first->second; };
  // A finding about an annotation has no key, and the annotation's path.
  if (const auto place = subject_.keys.find(key.empty() ? what.path : key);
      place != subject_.keys.end())
    (key.empty() ? found.in_file : found.key_in_file) = place->second;
  found.edits_in_file.resize(what.edits.size());
  if (const auto origin = origins_.find(key); origin != origins_.end()) {
    if (what.position.known()) found.in_file = origin->second.in_file(what.position);
    if (what.code == code::configmap_defaults_lost.code && !what.edits.empty())
      build_default_edits(origin->second, found);
    else if (is_about_flat_tenants(what) && !origin->second.spots.empty())
      build_tenant_conversion_edits(origin->second, own_text().lines, found);
    else
      for (std::size_t i = 0; i < what.edits.size(); ++i)
        found.edits_in_file[i] =
            edit_in_file(what.edits[i], own_text().lines, origin->second, file_);
  }
  found.excerpt = found.in_file ? excerpts_.of(found.in_file->line, found.finding)
                                : own_text().excerpts.of(what.position.line, found.finding);
  return found;
}

ReportedFinding SourceMap::in_file(policy::Finding finding) {
  ReportedFinding found{.finding = std::move(finding), .in_file = {}, .excerpt = {}};
  const Diagnostic& what = found.finding.what;
  if (what.position.known()) {
    found.in_file = what.position;
    found.excerpt = excerpts_.of(what.position.line, found.finding);
  }
  found.edits_in_file.assign(what.edits.begin(), what.edits.end());
  return found;
}

}  // namespace tempo_admission::check
