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

// Formats sorted fields such as "a.b: 1" as nested YAML. If `start` begins with a newline, the
// result is in block style: `start` separates the lines, and each level is indented by `step` more
// spaces. Otherwise the result is in flow style, such as "a: {b: 1}".
std::string format_nested_fields(std::span<const std::string_view> fields, const std::string& start,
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

bool is_about_legacy_tenant_format(const Diagnostic& diagnostic) {
  return is_one_of(diagnostic.code,
                   {code::overrides_legacy_deprecated.code, code::overrides_legacy_format.code,
                    code::overrides_mixed_formats.code});
}

}  // namespace

void SourceMap::build_edits_restoring_default_limits(const yaml::TextOrigin& origin,
                                                     ReportedFinding& reported) {
  if (!blocks_) blocks_.emplace(file_);
  std::map<Position, std::vector<std::string_view>> fields_by_key;
  for (const Edit& edit : reported.finding.what.edits)
    if (const auto key = origin.in_file(edit.begin))
      fields_by_key[*key].push_back(edit.replacement);
  reported.edits_in_file.clear();
  for (const auto& [key, fields] : fields_by_key) {
    const auto add = [&, parent = key](const std::string& entry) {
      return add_entry(file_, *blocks_, parent, entry, yaml::Anchors::edited);
    };
    const auto empty = add("");
    if (empty.empty() || origin.is_quoted || file_.line(1).starts_with('{'))
      continue;  // leave JSON and quoted strings unchanged
    const std::string& start = empty.front().replacement;
    reported.edits_in_file.emplace_back(
        add(format_nested_fields(fields, start, start.size() - key.column)).front());
    // Point the finding at this edit. If several values files are merged, each round of --fix edits
    // only the file that the finding points at.
    reported.in_file = key;
  }
}

// Builds the edits that convert tenants from Tempo's legacy flat format to the scoped one. A chart
// reformats the tenants when it renders them, so each edit is recomputed from the tenant's text in
// the Helm values.
void SourceMap::build_legacy_tenant_conversion_edits(const yaml::TextOrigin& origin,
                                                     const LineIndex& rendered,
                                                     ReportedFinding& reported) {
  constexpr std::uint32_t tenant_column = 3;
  if (!blocks_) blocks_.emplace(file_);
  for (std::size_t i = 0; i < reported.edits_in_file.size(); ++i) {
    auto line = reported.finding.what.edits[i].begin.line;
    while (line > 1 && rendered.line(line).find_first_not_of(' ') >= tenant_column) --line;
    if (const auto key = origin.in_file({line, tenant_column}))
      reported.edits_in_file[i] =
          tempo::scoped_edit(file_, *blocks_, *key, tempo::LimitsOf::tenant);
  }
}

ReportedFinding SourceMap::locate(policy::Finding finding, std::string_view text) {
  ReportedFinding reported{.finding = std::move(finding), .in_file = {}, .excerpt = {}};
  const std::string& key = reported.finding.key;
  const Diagnostic& diagnostic = reported.finding.what;
  const auto indexed_text = [&]() -> Text& { return texts_.try_emplace(key, text).first->second; };
  // A finding about an annotation has no ConfigMap key, and is looked up by its path.
  if (const auto place = subject_.keys.find(key.empty() ? diagnostic.path : key);
      place != subject_.keys.end())
    (key.empty() ? reported.in_file : reported.key_in_file) = place->second;
  reported.edits_in_file.resize(diagnostic.edits.size());
  if (const auto origin = origins_.find(key); origin != origins_.end()) {
    if (diagnostic.position.known()) reported.in_file = origin->second.in_file(diagnostic.position);
    if (diagnostic.code == code::configmap_defaults_lost.code && !diagnostic.edits.empty())
      build_edits_restoring_default_limits(origin->second, reported);
    else if (is_about_legacy_tenant_format(diagnostic) && !origin->second.spots.empty())
      build_legacy_tenant_conversion_edits(origin->second, indexed_text().lines, reported);
    else
      for (std::size_t i = 0; i < diagnostic.edits.size(); ++i)
        reported.edits_in_file[i] =
            edit_in_file(diagnostic.edits[i], indexed_text().lines, origin->second, file_);
  }
  reported.excerpt = reported.in_file
                         ? excerpts_.of(reported.in_file->line, reported.finding)
                         : indexed_text().excerpts.of(diagnostic.position.line, reported.finding);
  return reported;
}

ReportedFinding SourceMap::wrap_finding_with_file_position(policy::Finding finding) {
  ReportedFinding reported{.finding = std::move(finding), .in_file = {}, .excerpt = {}};
  const Diagnostic& diagnostic = reported.finding.what;
  if (diagnostic.position.known()) {
    reported.in_file = diagnostic.position;
    reported.excerpt = excerpts_.of(diagnostic.position.line, reported.finding);
  }
  reported.edits_in_file.assign(diagnostic.edits.begin(), diagnostic.edits.end());
  return reported;
}

}  // namespace tempo_admission::check
