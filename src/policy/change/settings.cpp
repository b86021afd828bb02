#include "policy/change/settings.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>
#include "policy/change/keeping.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

// The last keys of the values that may decide a loss, in Tempo's charts and in tempo.yaml, and of
// the mappings around them.
// clang-format off
constexpr auto keys_of_retention = std::to_array<std::string_view>({
    "backendScheduler", "backendWorker", "backend_worker", "block_retention", "compaction",
    "compaction_disabled", "compactor", "defaults", "overrides", "per_tenant_override_config",
    "per_tenant_overrides", "provider", "retention"});
constexpr auto keys_of_storage = std::to_array<std::string_view>({
    "azure", "backend", "bucket", "bucket_name", "container_name", "endpoint", "endpoint_suffix",
    "gcs", "local", "minio", "path", "persistence", "prefix", "s3", "storage",
    "storage_account_name", "trace"});
constexpr auto keys_of_multitenancy = std::to_array<std::string_view>({
    "auth_enabled", "multitenancyEnabled", "multitenancy_enabled"});
constexpr auto keys_of_everything = std::to_array<std::string_view>({
    "config", "image", "structuredConfig", "tag", "tempo", "version"});
// clang-format on

// A switch is named by its mapping: "persistence" for persistence.enabled.
std::string_view last_key_of(std::string_view path) {
  for (const std::string_view suffix : {".enabled", ".disabled"})
    if (path.ends_with(suffix)) path.remove_suffix(suffix.size());
  return path.substr(path.rfind('.') + 1);
}

// A missing file or a variable shows where it matters.
bool may_decide(const Gap& gap, std::string_view field) {
  if (gap.lack == Lack::file || gap.lack == Lack::variable) return false;
  const std::string_view path = gap.only_value;
  const std::string_view key = last_key_of(path);
  if (path.empty() || is_one_of(key, keys_of_everything) || path.find("extraArgs") != path.npos)
    return true;
  const auto has_both = [&](const auto& keys) {
    return is_one_of(key, keys) && is_one_of(last_key_of(field), keys);
  };
  return has_both(keys_of_retention) || has_both(keys_of_storage) || has_both(keys_of_multitenancy);
}

bool is_users(const ConfigLayer& layer, Position position) {
  if (layer.text == nullptr) return true;
  return layer.text->is_written || layer.text->in_users_file(position).known();
}

bool is_around(const tempo::Field& block, std::string_view field) {
  return block.path.empty() || is_at_or_below(field, block.path);
}

// "the variable KEEP" for "${KEEP:-720h}" and for "$(KEEP)".
std::string first_variable_in(std::string_view text) {
  constexpr std::size_t max_name_bytes = 64;
  const auto start = text.find_first_not_of("${(", text.find('$'));
  if (start == text.npos) return "a variable";
  const std::string_view rest = text.substr(start, max_name_bytes);
  const auto is_in_name = [](char c) { return is_letter_or_digit(c) || c == '_'; };
  const std::string name(rest.begin(), std::ranges::find_if_not(rest, is_in_name));
  return name.empty() ? "a variable" : "the variable " + name;
}

std::string text_of_value(const tempo::FieldValue& value) {
  return std::visit(
      [](const auto& held) {
        using Held = std::decay_t<decltype(held)>;
        if constexpr (std::is_arithmetic_v<Held>)
          return std::to_string(held);
        else if constexpr (std::is_same_v<Held, std::string>)
          return held;
        else
          return joined(held);
      },
      value.value);
}

}  // namespace

Settings::Settings(const Setup& setup, std::vector<ConfigLayer> layers, tempo::Version version,
                   std::string without_config)
    : setup_(setup), layers_(std::move(layers)), version_(version) {
  const auto is_whole = [](const ConfigLayer& one) { return !one.text || one.text->is_whole; };
  if (layers_.empty())
    doubt_about_all_ = std::move(without_config);
  else if (std::ranges::none_of(layers_, is_whole))
    doubt_about_all_ = "only a part of tempo.yaml is known";
}

const std::string& Settings::doubt_about(std::string_view field) const {
  for (const Gap& gap : setup_.gaps)
    if (may_decide(gap, field)) return gap.reason;
  return doubt_about_all_;
}

// The text takes in the variables that it names, so that it changes with them.
Setting Settings::from_environment(std::string text, Position position) const {
  const bool names_variables = text.find('$') != text.npos;
  std::string values;
  std::string of_any_name;
  for (const TempoContainer& container : setup_.containers) {
    for (const auto& [name, value] : container.environment) {
      if (name == "*")
        of_any_name = value;
      else if (!names_variables || text.find(name) != text.npos)
        values.append(name).append("=").append(value).append("\n");
    }
    if (!values.empty()) break;
  }
  std::string missing = "the value comes from " + first_variable_in(text);
  text += values.empty() || !names_variables ? values + of_any_name : values;
  return {.text = std::move(text), .missing = std::move(missing), .position = position};
}

Setting Settings::of_value(const tempo::FieldValue& value) const {
  if (value.has_placeholder) return from_environment(text_of_value(value), value.position);
  Setting setting{.position = value.position};
  if (const auto* number = std::get_if<std::int64_t>(&value.value))
    setting.number = std::max<std::int64_t>(*number, 0);
  else if (const auto* is_on = std::get_if<bool>(&value.value))
    setting.number = *is_on ? 1 : 0;
  else
    setting.text = text_of_value(value);
  return setting;
}

std::optional<Setting> Settings::in_layer(const ConfigLayer& layer, std::string_view field) const {
  for (const tempo::Field& block : *layer.placeholders)
    if (is_around(block, field))
      return from_environment(text_of_value(block.value), block.value.position);
  for (const auto* fields : {layer.fields, layer.zeroed}) {
    const auto found = std::ranges::find(*fields, field, &tempo::Field::path);
    if (found == fields->end()) continue;
    Setting setting = of_value(found->value);
    // What a chart writes by itself gives way to values that are not known.
    if (setting.is_known() && !is_users(layer, setting.position))
      setting.missing = doubt_about(field);
    return setting;
  }
  return std::nullopt;
}

std::optional<Setting> Settings::written(std::string_view field) const {
  for (auto layer = layers_.rbegin(); layer != layers_.rend(); ++layer) {
    auto setting = in_layer(*layer, field);
    if (!setting) continue;
    setting->field = field;
    setting->layer = layer->text;
    return setting;
  }
  return std::nullopt;
}

std::optional<Setting> Settings::written(const tempo::Tenant& tenant,
                                         std::string_view field) const {
  if (const tempo::Field* own = tenant.field(field)) return of_value(own->value);
  for (const tempo::Field& open : tenant.placeholders)
    if (is_around(open, field))
      return from_environment(text_of_value(open.value), open.value.position);
  if (std::ranges::find(tenant.unread_fields, field) == tenant.unread_fields.end())
    return std::nullopt;
  return Setting{.missing = "Tempo cannot read the value", .position = tenant.position};
}

std::optional<Setting> Settings::by_flag(std::string_view field, std::string_view flag) const {
  const auto zero = tempo::config_zero(field);
  const bool is_switch = zero && std::holds_alternative<bool>(zero->value);
  for (const TempoContainer& container : setup_.containers) {
    const auto is_it = [&](const std::string& argument) { return go_flag_name(argument) == flag; };
    if (std::ranges::none_of(container.arguments, is_it)) continue;
    if (is_switch) return Setting{.number = container.enables(flag) ? 1 : 0};
    const std::string text(container.value_of(flag));
    if (text.find('$') != text.npos) return from_environment(text, {});
    const auto value = tempo::read_config_text(field, text);
    if (!value) return Setting{.text = text, .missing = "Tempo cannot read the value of its flag"};
    Setting setting = of_value(*value);
    setting.position = {};
    return setting;
  }
  return std::nullopt;
}

Setting Settings::effective(std::string_view field, std::string_view flag) const {
  std::optional<Setting> setting = flag.empty() ? std::nullopt : by_flag(field, flag);
  if (setting)
    setting->flag = flag;
  else
    setting = written(field);
  if (!setting) {
    const auto usual = has_config() ? tempo::config_default(field, version_) : std::nullopt;
    setting = usual ? of_value(usual->value) : Setting();
    setting->missing = doubt_about(field);
  }
  setting->field = field;
  return *std::move(setting);
}

}  // namespace tempo_admission::policy
