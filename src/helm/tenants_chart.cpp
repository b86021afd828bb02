#include "helm/tenants_chart.hpp"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "helm/object_metadata.hpp"
#include "helm/passage.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/tenants_chart.hpp"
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

// Returns the values that tempo-tenants receives (null if none), and their key in an umbrella
// chart. `chart` is used if the release does not specify a chart.
std::pair<const Value*, std::string> locate_tenants_chart_values(const ReleaseValues& values,
                                                                 std::string_view chart) {
  const Release& release = values.release;
  if (!release.chart.name.empty()) chart = base_name(release.chart.name);
  if (!release.subchart.empty())
    return {chart == tenants_chart ? find_path(values.merged, release.subchart) : nullptr,
            release.subchart};
  const Value& merged = values.merged;
  const auto subchart = std::ranges::find_if(merged.members, is_for_tenants_chart);
  if (subchart != merged.members.end()) return {&subchart->value, subchart->key};
  const bool looks_like_declaration =
      has_declaration(merged) || (chart.empty() && has_form_of_declaration(merged));
  const bool is_for_chart = is_in_table(chart) ? chart == tenants_chart : looks_like_declaration;
  return {is_for_chart && merged.source ? &merged : nullptr, ""};
}

std::optional<Value> extract_member(Value& mapping, const std::string& key) {
  const auto found = std::ranges::find(mapping.members, key, &Member::key);
  if (found == mapping.members.end()) return std::nullopt;
  Value value = std::move(found->value);
  mapping.members.erase(found);
  return value;
}

// Expands one `tenantsByName` entry into a tenant, two access policies and two tokens, as
// templates/_declaration.tpl does. Generated values get the position of the tenant's name. Unknown
// fields are kept, so that they are reported later.
void expand_tenant_entry(Member entry, Value& values, TenantFile& file) {
  const auto make_value = [&](yaml::Scalar text, NodeKind kind = NodeKind::scalar) {
    return Value{kind, std::move(text), {}, {}, entry.written, entry.value.text};
  };
  const auto with_member = [&](Value mapping, const char* key, Value value) {
    mapping.members.push_back({key, entry.written, std::move(value)});
    return mapping;
  };
  const auto append = [&](Value& mapping, const char* key, Value item) {
    if (find_member(mapping, key) == nullptr) mapping.members.push_back({key, entry.written, {}});
    Value& list = *find_member(mapping, key);
    if (is_null(list)) list = make_value({}, NodeKind::sequence);
    list.items.push_back(std::move(item));
  };
  const std::string source_path = "tenantsByName." + entry.key;
  const auto next_path = [&](const std::string& list) {
    return list + '[' + std::to_string(items_at(values, list).size()) + ']';
  };
  const Value empty = make_value({}, NodeKind::mapping);
  const auto expiration = extract_member(entry.value, "expiration");
  for (const char* scope : {"write", "read"}) {
    std::string name = scope + ('-' + lower_case(entry.key));
    std::ranges::replace(name, '_', '-');
    Value policy = with_member(empty, "name", make_value(name));
    append(policy, "realms", with_member(empty, "tenant", make_value(entry.key)));
    append(policy, "scopes", make_value(std::string("traces:") + scope));
    file.written_paths[next_path("access_policies")] = source_path;
    file.written_paths[next_path("tokens")] = source_path + '.' + scope;
    append(values, "access_policies", std::move(policy));
    Value token = extract_member(entry.value, scope).value_or(empty);
    if (expiration && find_member(token, "expiration") == nullptr) {
      token = with_member(token, "expiration", *expiration);
      file.written_paths[next_path("tokens") + ".expiration"] = source_path + ".expiration";
    }
    append(values, "tokens",
           with_member(with_member(token, "name", make_value(name)), "access_policy",
                       make_value(name)));
  }
  file.written_paths[next_path("tenants")] = source_path;
  append(values, "tenants", with_member(entry.value, "name", make_value(entry.key)));
}

// Expands `tenantsByName` into the lists `tenants`, `access_policies` and `tokens`. Like the chart,
// this refuses a null entry, which could mean either "use the defaults" or "remove the tenant".
void expand_tenants_by_name(Value& values, const Texts& texts, TenantFile& file) {
  const auto expect_mapping = [&](const Value* value) {
    if (value == nullptr || value->kind == NodeKind::mapping) return true;
    file.changes.push_back(diagnostic(code::declared_wrong_type,
                                      texts.place(value->source, value->text),
                                      "expected a mapping in tenantsByName",
                                      "write {} for the defaults, or set status: inactive"));
    return false;
  };
  Value map = extract_member(values, "tenantsByName").value_or(Value());
  if (is_null(map) || !expect_mapping(&map)) return;
  std::ranges::sort(map.members, {}, &Member::key);
  for (const Member& entry : map.members)
    if (expect_mapping(&entry.value) && expect_mapping(find_member(entry.value, "write")) &&
        expect_mapping(find_member(entry.value, "read")))
      expand_tenant_entry(entry, values, file);
}

// Renders tenants.yaml as templates/configmap.yaml does.
TenantFile render_declared_tenants_file(Value values, const Texts& texts) {
  TenantFile file;
  file.kind = TenantFile::Kind::declared_tenants;
  file.backend = text_at(values, "backend");
  if (file.backend.empty()) file.backend = "gateway";
  std::erase_if(values.members, std::not_fn(is_declared_list));
  if (Value* entries = find_member(values, "tenantsByName"))
    for (Member& entry : entries->members) extract_member(entry.value, "limits");
  Passage passage(texts);
  const bool can_be_written = passage.pass(values, "");
  file.changes = passage.take_changes();
  expand_tenants_by_name(values, texts, file);
  yaml::WrittenValue yaml_text = can_be_written ? yaml::write_as_go(values) : yaml::WrittenValue();
  file.origin = origin_of(yaml_text, texts);
  file.text = std::move(yaml_text.text);
  file.position = values.members.empty() ? texts.place(values.source, values.text)
                                         : texts.place(values.members.front().written,
                                                       values.members.front().value.text);
  return file;
}

// Returns whether the release is pinned to a chart before 0.7, which has a default for
// `networkPolicy.enabled`.
bool has_network_policy_default(std::string_view version) {
  version.remove_prefix(std::min(version.find_first_not_of("v=~^ "), version.size()));
  const auto numbers = names_in_path(version);
  return numbers.size() > 1 && numbers[0] == "0" && numbers[1].size() == 1 && numbers[1] < "7" &&
         numbers[1] >= "0";
}

// Reports what templates/_access_checks.tpl refuses. `values` must be all values of the release.
void check_network_policy_is_chosen(const Value& values, const Release& release, TenantFile& file) {
  const Value* enabled = find_path(values, "networkPolicy.enabled");
  if (file.backend != "gateway" || (enabled != nullptr && !is_null(*enabled)) ||
      has_network_policy_default(release.chart.version))
    return;
  file.changes.push_back(diagnostic(
      code::values_not_rendered, file.position, "Helm fails: 'networkPolicy.enabled' is not set",
      "set it to true so that every client needs a token, or to false while clients still reach "
      "Tempo without the gateway"));
}

// Every tenant gets a copy of `limits.common`, so a small file could cause unbounded work. The
// total size of those copies is therefore limited to four times the capacity of a ConfigMap.
constexpr std::size_t max_inherited_bytes = 4U << 20U;

void drop_nulls(Value& value) {
  std::erase_if(value.members, [](const Member& member) { return is_null(member.value); });
  for (Member& member : value.members) drop_nulls(member.value);
}

// Renders the tenants' limits into an overrides file, as templates/_limits.tpl does. Also reports
// the values that the chart's values.schema.json refuses.
class LimitsRenderer {
 public:
  LimitsRenderer(const Value& values, const Settings& settings, const Texts& texts)
      : values_(values), texts_(texts), passage_(texts, settings.takes_text) {
    read_settings();
    for (const Member& tenant : members_at(values, "limits.otherTenants"))
      if (expect_mapping(&tenant)) add_tenant_limits(tenant.key, tenant);
    for (const Member& entry : members_at(values, "tenantsByName")) {
      const Member* limits = member_at(entry.value, "limits");
      if (expect_mapping(limits))
        add_tenant_limits(entry.key, *limits);
      else
        limits_by_tenant_.try_emplace(entry.key);
    }
  }

  [[nodiscard]] std::size_t total_bytes_of_copied_common_limits() const {
    return limits_by_tenant_.size() * yaml::write_as_go(common_.value).text.size();
  }

  [[nodiscard]] TenantFile render() && {
    Value file;
    Value& blocks = make_member(file, "overrides").value;
    blocks.kind = NodeKind::mapping;
    for (auto& [tenant, tenant_limits] : limits_by_tenant_) {
      // A tenant's entry gets the source position of its own limits, or else of `limits.common`.
      Member block = common_;
      if (tenant_limits.value.kind == NodeKind::mapping)
        overlay_member(block, std::move(tenant_limits));
      block.key = tenant;
      if (!block.value.members.empty()) blocks.members.push_back(std::move(block));
    }
    file_.is_empty = blocks.members.empty();
    if (const Member* key = nearest_member(values_, "limits.configMap"))
      file_.position = texts_.place(*key);
    else if (!file_.is_empty)
      file_.position = texts_.place(blocks.members.front());
    file_.config_map = string_of(find_path(values_, "limits.configMap"));
    file_.tempo.label = file_.tempo.image_tag =
        string_of(find_path(values_, "limits.tempoVersion"));
    write_file_text(file);
    return std::move(file_);
  }

 private:
  void report_helm_failure(const Member& member, std::string message, std::string hint) {
    file_.changes.push_back(diagnostic(code::values_not_rendered, texts_.place(member),
                                       "Helm fails: " + std::move(message), std::move(hint)));
  }

  // Returns whether the member is a mapping. If it is not, reports an error, unless the member is
  // missing or null.
  bool expect_mapping(const Member* member) {
    if (member == nullptr || is_null(member->value)) return false;
    if (member->value.kind == NodeKind::mapping) return true;
    report_helm_failure(*member, in_quotes(member->key) + " must be a mapping",
                        "write its fields below it");
    return false;
  }

  void read_settings() {
    if (!expect_mapping(member_at(values_, "limits"))) return;
    for (const Member& setting : members_at(values_, "limits")) {
      if (is_one_of(setting.key, {"annotations", "common", "otherTenants"})) {
        if (expect_mapping(&setting) && setting.key == "common")
          overlay_member(common_, apply_helm_conversions(setting));
      } else if (!is_one_of(setting.key, {"configMap", "tempoConfigMap", "tempoVersion"})) {
        report_helm_failure(
            setting, "unknown key " + in_quotes(setting.key) + " in 'limits'",
            "use configMap, common, otherTenants, annotations, tempoConfigMap or tempoVersion; "
            "limits for all go in 'common'");
      } else if (!is_text(&setting.value) && !is_null(setting.value)) {
        report_helm_failure(setting, in_quotes(setting.key) + " must be a string", "quote it");
      }
    }
  }

  // Returns a tenant's limits as the template receives them, after Helm's YAML conversions. The
  // conversions may also change the member's key.
  Member apply_helm_conversions(const Member& limits, const std::string& tenant = {}) {
    Value wrapper{.kind = NodeKind::mapping, .members = {limits}};
    if (!passage_.pass_limits(wrapper.members.front(), tenant)) can_be_written_ = false;
    drop_nulls(wrapper);
    return std::move(wrapper.members.front());
  }

  static void overlay_member(Member& lower, Member upper) {
    overlay(lower.value, std::move(upper.value), Nulls::replace);
    lower.written = upper.written;
  }

  void add_tenant_limits(const std::string& tenant, const Member& limits) {
    overlay_member(limits_by_tenant_[tenant], apply_helm_conversions(limits, tenant));
  }

  void write_file_text(const Value& file) {
    for (Diagnostic& change : passage_.take_changes()) file_.changes.push_back(std::move(change));
    yaml::WrittenValue yaml_text = can_be_written_ ? yaml::write_as_go(file) : yaml::WrittenValue();
    file_.origin = origin_of(yaml_text, texts_);
    file_.text = std::move(yaml_text.text);
  }

  const Value& values_;
  const Texts& texts_;
  Passage passage_;
  bool can_be_written_ = true;
  Member common_;
  std::map<std::string, Member> limits_by_tenant_;  // a YAML null if the tenant has no limits
  TenantFile file_;
};

// Adds the overrides file with the tenants' limits, as templates/limits.yaml renders it.
void add_limits(const Value& values, const Settings& settings, const Release& release,
                const std::string& path, const Texts& texts, TenantFiles& result) {
  LimitsRenderer renderer(values, settings, texts);
  if (const Member* common = member_at(values, "limits.common");
      common != nullptr && renderer.total_bytes_of_copied_common_limits() > max_inherited_bytes)
    return result.unread.push_back(
        {path, texts.place(*common), "is too large to repeat for every tenant; shorten it"});
  TenantFile file = std::move(renderer).render();
  file.path = path;
  file.object = predict_tenants_chart_config_map(release, file);
  for (const Member& annotation : members_at(values, "limits.annotations"))
    file.object.annotations[annotation.key] = text_at(annotation.value, "");
  if (file.config_map.empty() && file.is_empty && file.changes.empty()) return;
  if (file.config_map.empty() && !file.is_empty) {
    if (!release.is_complete)
      return result.unread.push_back(
          {path, file.position,
           "has no limits.configMap; name all its values files with --values"});
    file.changes.push_back(diagnostic(code::values_not_rendered, file.position,
                                      "Helm fails: tenants have limits, but no ConfigMap gets them",
                                      "set limits.configMap, and mount it in Tempo"));
  }
  result.files.push_back(std::move(file));
}

}  // namespace

void add_files_of_tenants_chart(const ReleaseValues& values, const Settings& settings,
                                const Texts& texts, TenantFiles& result) {
  const auto [chart_values, subchart_key] =
      locate_tenants_chart_values(values, settings.chart.name);
  result.has_tenants_chart =
      chart_values != nullptr || base_name(values.release.chart.name) == tenants_chart;
  if (chart_values == nullptr) return;
  // Incomplete values, such as a base or a copy of the chart, may have no tenants because an
  // overlay declares them.
  const bool may_lack_lists = !values.release.is_complete;
  if ((may_lack_lists || settings.is_search) && !declares_something(*chart_values)) return;
  TenantFile file = render_declared_tenants_file(*chart_values, texts);
  file.path = values.root + (subchart_key.empty() ? "tenants" : subchart_key);
  file.object = predict_tenants_chart_config_map(values.release, file);
  // Only a directory search can show that no further values file exists.
  if (settings.is_search && values.release.is_complete)
    check_network_policy_is_chosen(*chart_values, values.release, file);
  if (may_lack_lists && items_at(*chart_values, "tenants").empty() &&
      !has_short_form(*chart_values))
    result.unread.push_back(
        {file.path, file.position, "has no tenants; name all its values files with --values"});
  else
    result.files.push_back(std::move(file));
  add_limits(*chart_values, settings, values.release,
             values.root + path_below(subchart_key, "limits"), texts, result);
}

const Value* find_tenants_chart_values(const ReleaseValues& values) {
  return locate_tenants_chart_values(values, "").first;
}

std::string limits_config_map_name(const ReleaseValues& values) {
  const Value* chart_values = find_tenants_chart_values(values);
  return std::string(
      chart_values == nullptr ? "" : string_of(find_path(*chart_values, "limits.configMap")));
}

}  // namespace tempo_admission::helm
