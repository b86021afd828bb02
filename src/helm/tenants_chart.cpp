#include "helm/tenants_chart.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

#include "helm/passage.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::Member;
using yaml::Value;

bool is_for_tenants_chart(const Member& member) {
  return has_declaration(member.value) ||
         (member.key == tenants_chart && declares_something(member.value));
}

// The values that the chart gets, or null, and their key in an umbrella chart. `chart` counts where
// the release names none.
std::pair<const Value*, std::string> values_for_chart(const ReleaseValues& values,
                                                      std::string_view chart) {
  const Release& release = values.release;
  if (!release.chart.name.empty()) chart = base_name(release.chart.name);
  if (!release.subchart.empty())
    return {chart == tenants_chart ? find_path(values.merged, release.subchart) : nullptr,
            release.subchart};
  const Value& own = values.merged;
  const auto subchart = std::ranges::find_if(own.members, is_for_tenants_chart);
  if (subchart != own.members.end()) return {&subchart->value, subchart->key};
  const bool is_evident = has_declaration(own) || (chart.empty() && has_form_of_declaration(own));
  const bool is_for_chart = is_in_table(chart) ? chart == tenants_chart : is_evident;
  return {is_for_chart && own.source ? &own : nullptr, ""};
}

// As templates/configmap.yaml does it.
TenantFile rendered_declaration(Value values, const Texts& texts) {
  TenantFile file;
  file.kind = TenantFile::Kind::declared_tenants;
  file.backend = text_at(values, "backend");
  if (file.backend.empty()) file.backend = "gateway";
  std::erase_if(values.members, std::not_fn(is_declared_list));
  Passage passage(texts);
  yaml::WrittenValue written;
  if (passage.pass(values, "")) written = yaml::write_as_go(values);
  file.changes = passage.take_changes();
  file.text = std::move(written.text);
  auto& spots = file.origin.emplace().spots;
  for (const auto& [position, source, text] : written.starts)
    spots[position] = texts.place(source, text);
  file.position = values.members.empty() ? texts.place(values.source, values.text)
                                         : texts.place(values.members.front().written,
                                                       values.members.front().value.text);
  return file;
}

}  // namespace

void add_declaration(const ReleaseValues& values, const Settings& settings, const Texts& texts,
                     TenantFiles& result) {
  const auto [own, holder] = values_for_chart(values, settings.chart.name);
  if (own == nullptr) return;
  // A base or a copy of the chart leaves the declaration to its overlays.
  const bool may_lack_lists = !values.release.is_complete;
  if ((may_lack_lists || settings.is_search) && !declares_something(*own)) return;
  TenantFile file = rendered_declaration(*own, texts);
  file.path = values.root + (holder.empty() ? "tenants" : holder);
  if (may_lack_lists && items_at(*own, "tenants").empty())
    result.unread.push_back(
        {file.path, file.position, "has no tenants; name all its values files with --values"});
  else
    result.files.push_back(std::move(file));
}

}  // namespace tempo_admission::helm
