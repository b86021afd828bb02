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
void add_entries(Member entry, Value& values, TenantFile& file) {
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
  const std::string written = "tenantsByName." + entry.key;
  const auto next_path = [&](const std::string& list) {
    return list + '[' + std::to_string(items_at(values, list).size()) + ']';
  };
  const Value empty = made({}, NodeKind::mapping);
  const auto expiration = take(entry.value, "expiration");
  for (const char* scope : {"write", "read"}) {
    std::string name = scope + ('-' + lower_case(entry.key));
    std::ranges::replace(name, '_', '-');
    Value policy = with(empty, "name", made(name));
    append(policy, "realms", with(empty, "tenant", made(entry.key)));
    append(policy, "scopes", made(std::string("traces:") + scope));
    file.written_paths[next_path("access_policies")] = written;
    file.written_paths[next_path("tokens")] = written + '.' + scope;
    append(values, "access_policies", std::move(policy));
    Value token = take(entry.value, scope).value_or(empty);
    if (expiration && find_member(token, "expiration") == nullptr) {
      token = with(token, "expiration", *expiration);
      file.written_paths[next_path("tokens") + ".expiration"] = written + ".expiration";
    }
    append(values, "tokens", with(with(token, "name", made(name)), "access_policy", made(name)));
  }
  file.written_paths[next_path("tenants")] = written;
  append(values, "tenants", with(entry.value, "name", made(entry.key)));
}

// The chart refuses null, which could mean both "with the defaults" and "remove it".
void expand_short_form(Value& values, const Texts& texts, TenantFile& file) {
  const auto is_mapping = [&](const Value* value) {
    if (value == nullptr || value->kind == NodeKind::mapping) return true;
    file.changes.push_back(diagnostic(code::declared_wrong_type,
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
      add_entries(entry, values, file);
}

// As templates/configmap.yaml does it.
TenantFile rendered_declaration(Value values, const Texts& texts) {
  TenantFile file;
  file.kind = TenantFile::Kind::declared_tenants;
  file.backend = text_at(values, "backend");
  if (file.backend.empty()) file.backend = "gateway";
  std::erase_if(values.members, std::not_fn(is_declared_list));
  if (Value* entries = find_member(values, "tenantsByName"))
    for (Member& entry : entries->members) take(entry.value, "limits");
  Passage passage(texts);
  const bool can_be_written = passage.pass(values, "");
  file.changes = passage.take_changes();
  expand_short_form(values, texts, file);
  yaml::WrittenValue written = can_be_written ? yaml::write_as_go(values) : yaml::WrittenValue();
  file.origin = origin_of(written, texts);
  file.text = std::move(written.text);
  file.position = values.members.empty() ? texts.place(values.source, values.text)
                                         : texts.place(values.members.front().written,
                                                       values.members.front().value.text);
  return file;
}

// Every tenant gets a copy of the common limits, so a small file could ask for any amount of work.
// A ConfigMap holds a quarter of this.
constexpr std::size_t max_inherited_bytes = 4U << 20U;

void drop_nulls(Value& value) {
  std::erase_if(value.members, [](const Member& member) { return is_null(member.value); });
  for (Member& member : value.members) drop_nulls(member.value);
}

// As templates/_limits.tpl does it, with the refusals of values.schema.json.
class LimitsRenderer {
 public:
  LimitsRenderer(const Value& values, const Settings& settings, const Texts& texts)
      : values_(values), texts_(texts), passage_(texts, settings.takes_text) {
    read_settings();
    for (const Member& tenant : members_at(values, "limits.otherTenants"))
      if (is_mapping(&tenant)) add_own(tenant.key, tenant);
    for (const Member& entry : members_at(values, "tenantsByName")) {
      const Member* limits = member_at(entry.value, "limits");
      if (is_mapping(limits))
        add_own(entry.key, *limits);
      else
        own_.try_emplace(entry.key);
    }
  }

  [[nodiscard]] std::size_t inherited_bytes() const {
    return own_.size() * yaml::write_as_go(common_.value).text.size();
  }

  [[nodiscard]] TenantFile render() && {
    Value file;
    Value& blocks = make_member(file, "overrides").value;
    blocks.kind = NodeKind::mapping;
    for (auto& [tenant, own] : own_) {
      // A block is written where the tenant's own limits are, or else where the common ones are.
      Member block = common_;
      if (own.value.kind == NodeKind::mapping) lay_over(block, std::move(own));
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
    write(file);
    return std::move(file_);
  }

 private:
  void refuse(const Member& member, std::string message, std::string hint) {
    file_.changes.push_back(diagnostic(code::values_not_rendered, texts_.place(member),
                                       "Helm fails: " + std::move(message), std::move(hint)));
  }

  // Refuses what is neither a mapping nor null.
  bool is_mapping(const Member* member) {
    if (member == nullptr || is_null(member->value)) return false;
    if (member->value.kind == NodeKind::mapping) return true;
    refuse(*member, in_quotes(member->key) + " must be a mapping", "write its fields below it");
    return false;
  }

  void read_settings() {
    if (!is_mapping(member_at(values_, "limits"))) return;
    for (const Member& setting : members_at(values_, "limits")) {
      if (is_one_of(setting.key, {"annotations", "common", "otherTenants"})) {
        if (is_mapping(&setting) && setting.key == "common") lay_over(common_, passed(setting));
      } else if (!is_one_of(setting.key, {"configMap", "tempoConfigMap", "tempoVersion"})) {
        refuse(setting, "unknown key " + in_quotes(setting.key) + " in 'limits'",
               "use configMap, common, otherTenants, annotations, tempoConfigMap or tempoVersion; "
               "limits for all go in 'common'");
      } else if (!is_text(&setting.value) && !is_null(setting.value)) {
        refuse(setting, in_quotes(setting.key) + " must be a string", "quote it");
      }
    }
  }

  // The limits as the template gets them. Helm may have changed their key, too.
  Member passed(const Member& limits, const std::string& tenant = {}) {
    Value holder{.kind = NodeKind::mapping, .members = {limits}};
    if (!passage_.pass_limits(holder.members.front(), tenant)) can_be_written_ = false;
    drop_nulls(holder);
    return std::move(holder.members.front());
  }

  static void lay_over(Member& lower, Member upper) {
    overlay(lower.value, std::move(upper.value), Nulls::replace);
    lower.written = upper.written;
  }

  void add_own(const std::string& tenant, const Member& limits) {
    lay_over(own_[tenant], passed(limits, tenant));
  }

  void write(const Value& file) {
    for (Diagnostic& change : passage_.take_changes()) file_.changes.push_back(std::move(change));
    yaml::WrittenValue written = can_be_written_ ? yaml::write_as_go(file) : yaml::WrittenValue();
    file_.origin = origin_of(written, texts_);
    file_.text = std::move(written.text);
  }

  const Value& values_;
  const Texts& texts_;
  Passage passage_;
  bool can_be_written_ = true;
  Member common_;
  std::map<std::string, Member> own_;  // by tenant; null for an entry without limits
  TenantFile file_;
};

// As templates/limits.yaml does it.
void add_limits(const Value& values, const Settings& settings, const Release& release,
                const std::string& path, const Texts& texts, TenantFiles& result) {
  LimitsRenderer renderer(values, settings, texts);
  if (const Member* common = member_at(values, "limits.common");
      common != nullptr && renderer.inherited_bytes() > max_inherited_bytes)
    return result.unread.push_back(
        {path, texts.place(*common), "is too large to repeat for every tenant; shorten it"});
  TenantFile file = std::move(renderer).render();
  file.path = path;
  file.object = plan_tenants_chart_object(release, file);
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
  const auto [own, holder] = values_for_chart(values, settings.chart.name);
  result.has_tenants_chart =
      own != nullptr || base_name(values.release.chart.name) == tenants_chart;
  if (own == nullptr) return;
  // A base or a copy of the chart leaves the declaration to its overlays.
  const bool may_lack_lists = !values.release.is_complete;
  if ((may_lack_lists || settings.is_search) && !declares_something(*own)) return;
  TenantFile file = rendered_declaration(*own, texts);
  file.path = values.root + (holder.empty() ? "tenants" : holder);
  file.object = plan_tenants_chart_object(values.release, file);
  if (may_lack_lists && items_at(*own, "tenants").empty() && !has_short_form(*own))
    result.unread.push_back(
        {file.path, file.position, "has no tenants; name all its values files with --values"});
  else
    result.files.push_back(std::move(file));
  add_limits(*own, settings, values.release, values.root + path_below(holder, "limits"), texts,
             result);
}

const Value* find_tenants_chart_values(const ReleaseValues& values) {
  return values_for_chart(values, "").first;
}

std::string limits_config_map_name(const ReleaseValues& values) {
  const Value* own = find_tenants_chart_values(values);
  return std::string(own == nullptr ? "" : string_of(find_path(*own, "limits.configMap")));
}

}  // namespace tempo_admission::helm
