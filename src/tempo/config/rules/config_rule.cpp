#include "tempo/config/rules/config_rule.hpp"

#include <charconv>
#include <variant>

#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

using From = ConfigValue::From;

std::optional<std::int64_t> parse_number(std::string_view text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

bool is_scalar(const ConfigValue& value) {
  return value.node && value.node.kind() == yaml::NodeKind::scalar;
}

}  // namespace

std::vector<std::string_view> ConfigReading::targets() const {
  if (settings_.targets.empty()) return {text("target")};
  return {settings_.targets.begin(), settings_.targets.end()};
}

std::string ConfigReading::in_form(std::string_view path) const {
  constexpr std::string_view block = "overrides.";
  const bool is_flat = values_.has_legacy_overrides() && path.starts_with(block);
  return std::string(path).insert(is_flat ? block.size() : 0, is_flat ? "<legacy>." : "");
}

bool ConfigReading::has_disabled_overrides() const {
  return version() >= Version::v3_0 && values_.has_legacy_overrides() &&
         !settings_.legacy_overrides && !flag("overrides.<legacy>.enable_legacy_overrides");
}

std::optional<std::int64_t> ConfigReading::duration(std::string_view path) const {
  const auto value = values_.at(path);
  if (value.from == From::zero) return 0;
  if (value.from == From::default_value) return parse_go_duration(value.text);
  if (!is_scalar(value)) return std::nullopt;
  const auto scalar = value.node.value();
  const auto* const text = std::get_if<std::string>(&scalar);
  return text != nullptr ? parse_go_duration(*text) : go_int(scalar);
}

std::optional<std::int64_t> ConfigReading::number(std::string_view path) const {
  const auto value = values_.at(path);
  if (value.from == From::zero) return 0;
  if (value.from == From::default_value) return parse_number(value.text);
  return is_scalar(value) ? go_int(value.node.value()) : std::nullopt;
}

bool ConfigReading::flag(std::string_view path) const {
  const auto value = values_.at(path);
  if (value.from == From::default_value) return value.text == "true";
  if (!is_scalar(value)) return false;
  const auto scalar = value.node.value();
  const auto* const flag = std::get_if<bool>(&scalar);
  return flag != nullptr && *flag;
}

std::string_view ConfigReading::text(std::string_view path) const {
  const auto value = values_.at(path);
  if (value.from == From::default_value) return value.text == "\"\"" ? "" : value.text;
  return is_scalar(value) ? value.node.as_string() : std::string_view();
}

yaml::GoNode ConfigReading::node(std::string_view path) const {
  const auto value = values_.at(path);
  return value.from == From::file ? value.node : yaml::GoNode();
}

std::vector<yaml::GoNode> ConfigReading::items(std::string_view path, std::uint64_t cost) const {
  std::vector<yaml::GoNode> all;
  const auto list = node(path);
  if (!list || list.kind() != yaml::NodeKind::sequence ||
      !settings_.yaml.effort->spend(steps_of(list.size() * cost), "reading the configuration"))
    return all;
  all.reserve(list.size());
  for (std::size_t i = 0; i < list.size(); ++i) all.push_back(list.item(i));
  return all;
}

std::optional<std::int64_t> ConfigReading::default_number(std::string_view path) const {
  const auto value = values_.at(path);
  return value.row != nullptr ? parse_number(value.row->default_value) : std::nullopt;
}

void ConfigReading::warn(const FindingInfo& code, std::initializer_list<std::string_view> paths,
                         const Message& message) const {
  for (const auto path : paths) {
    const auto node = values_.at(path).node;
    if (!node) continue;
    return report_.add(code, position_of(node), Path{.name = path}, [&] { return message; });
  }
}

std::string_view target_of(const TempoContainer& container, const ConfigReading& reading) {
  const auto flag = container.value_of("target");
  return flag.empty() ? reading.text("target") : flag;
}

std::string path_in_file(std::string_view path) {
  std::string name(path);
  constexpr std::string_view inner = "<legacy>.";
  if (const auto at = name.find(inner); at != std::string::npos) name.erase(at, inner.size());
  return name;
}

void check_config_values(const ConfigReading& reading) {
  check_storage_values(reading);
  check_component_values(reading);
  check_columns(reading);
  check_fatal_defaults(reading);
  check_default_limits(reading);
}

}  // namespace tempo_admission::tempo
