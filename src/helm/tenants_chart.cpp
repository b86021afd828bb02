#include "helm/tenants_chart.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "helm/passage.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/scalar.hpp"
#include "tempo_admission/yaml/value.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::Member;
using yaml::NodeKind;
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

std::optional<Value> take(Value& mapping, const std::string& key) {
  const auto found = std::ranges::find(mapping.members, key, &Member::key);
  if (found == mapping.members.end()) return std::nullopt;
  Value value = std::move(found->value);
  mapping.members.erase(found);
  return value;
}

// Adds the five entries of a short form to the lists, as templates/_declaration.tpl does. What the
// chart makes up is placed at the tenant's name. A field that it does not know stays, to be judged.
void add_entries(Member entry, Value& values) {
  const auto made = [&](yaml::Scalar text, NodeKind kind = NodeKind::scalar) {
    return Value{kind, std::move(text), {}, {}, entry.written, entry.value.text};
  };
  const auto with = [&](Value mapping, const char* key, Value value) {
    mapping.members.push_back({key, entry.written, std::move(value)});
    return mapping;
  };
  const auto append = [&](Value& mapping, const char* key, Value item) {
    if (find_member(mapping, key) == nullptr) mapping.members.push_back({key, entry.written, {}});
    Value& list = *find_member(mapping, key);
    if (is_null(list)) list = made({}, NodeKind::sequence);
    list.items.push_back(std::move(item));
  };
  const Value empty = made({}, NodeKind::mapping);
  const auto expiration = take(entry.value, "expiration");
  for (const char* scope : {"write", "read"}) {
    std::string name = scope + ('-' + lower_case(entry.key));
    std::ranges::replace(name, '_', '-');
    Value policy = with(empty, "name", made(name));
    append(policy, "realms", with(empty, "tenant", made(entry.key)));
    append(policy, "scopes", made(std::string("traces:") + scope));
    append(values, "access_policies", std::move(policy));
    Value token = take(entry.value, scope).value_or(empty);
    if (expiration && find_member(token, "expiration") == nullptr)
      token = with(token, "expiration", *expiration);
    append(values, "tokens", with(with(token, "name", made(name)), "access_policy", made(name)));
  }
  append(values, "tenants", with(entry.value, "name", made(entry.key)));
}

// The chart refuses null, which could mean both "with the defaults" and "remove it".
void expand_short_form(Value& values, const Texts& texts, Diagnostics& findings) {
  const auto is_mapping = [&](const Value* value) {
    if (value == nullptr || value->kind == NodeKind::mapping) return true;
    findings.push_back(diagnostic(code::declared_wrong_type,
                                  texts.place(value->source, value->text),
                                  "expected a mapping in tenantsByName",
                                  "write {} for the defaults, or set status: inactive"));
    return false;
  };
  Value map = take(values, "tenantsByName").value_or(Value());
  if (is_null(map) || !is_mapping(&map)) return;
  std::ranges::sort(map.members, {}, &Member::key);
  for (const Member& entry : map.members)
    if (is_mapping(&entry.value) && is_mapping(find_member(entry.value, "write")) &&
        is_mapping(find_member(entry.value, "read")))
      add_entries(entry, values);
}

// As templates/configmap.yaml does it.
TenantFile rendered_declaration(Value values, const Texts& texts) {
  TenantFile file;
  file.kind = TenantFile::Kind::declared_tenants;
  file.backend = text_at(values, "backend");
  if (file.backend.empty()) file.backend = "gateway";
  std::erase_if(values.members, std::not_fn(is_declared_list));
  Passage passage(texts);
  const bool can_be_written = passage.pass(values, "");
  file.changes = passage.take_changes();
  expand_short_form(values, texts, file.changes);
  yaml::WrittenValue written = can_be_written ? yaml::write_as_go(values) : yaml::WrittenValue();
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
  if (may_lack_lists && items_at(*own, "tenants").empty() && !has_short_form(*own))
    result.unread.push_back(
        {file.path, file.position, "has no tenants; name all its values files with --values"});
  else
    result.files.push_back(std::move(file));
}

}  // namespace tempo_admission::helm
