#include "tempo/config/start/start_rule.hpp"

#include <algorithm>
#include <string>

#include "tempo/config/start/start_flags.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
ConfigValue StartReport::written(std::string_view path) const {
  auto value = reading_.values().at(reading_.in_form(path));
  // A null can clear the pointer through which the flag would set the field.
  if (value.from == ConfigValue::From::file && is_left_to_flag(path, reading_)) return {};
  const bool is_written =
      value.from == ConfigValue::From::file || value.from == ConfigValue::From::zero;
  return is_written && !has_env_syntax(value.node) ? value : ConfigValue{};
}

std::string_view StartReport::first_written(std::string_view first, std::string_view second) const {
  if (is_left_to_flag(first, reading_) || is_left_to_flag(second, reading_)) return {};
  if (written(first).row != nullptr) return first;
  return written(second).row != nullptr ? second : std::string_view();
}

Position StartReport::place_for(std::string_view path) const {
  for (const auto wanted : {path, std::string_view("target")})
    if (const auto place = reading_.values().place_for(reading_.in_form(wanted)); place.known())
      return place;
  return {1, 1};
}

void StartReport::add(const FindingInfo& code, std::string_view path, const ConfigValue& value,
                      const Message& message) {
  if (value.from != ConfigValue::From::zero)
    return add(code, Path{.name = path}, value.node, message);
  const auto null = value.node.identity();
  if (std::find(nulls_.begin(), nulls_.end(), null) != nulls_.end()) return;
  nulls_.push_back(null);
  add(code, Path{.name = path}, value.node,
      {message.message,
       "remove the key: without a value, it erases the defaults of all its fields"});
}

void StartReport::add(const FindingInfo& code, const Path& path, yaml::GoNode node,
                      const Message& message) {
  reading_.report().add(code, position_of(node), path, [&] { return message; });
}

void StartReport::add_for(VersionSet versions, FindingInfo code, std::string_view path,
                          const ConfigValue& value, Message message) {
  const auto holds = versions.holds_for(reading_.version());
  if (holds == VersionSet::Holds::never) return;
  if (holds == VersionSet::Holds::always) {
    note_stop(versions);
  } else {
    code.effect = Effect::warning;
    message.message.insert(
        0, "Tempo " + list_of(versions & VersionSet::of(reading_.version())) + ": ");
  }
  add(code, path, value, message);
}

void check_config_start(const ConfigReading& reading) {
  const StartScene scene(reading);
  StartReport found(reading, scene);
  check_start_numbers(found);
  check_start_pairs(found);
  check_start_overrides(found);
  check_start_endpoints(found);
  check_start_addresses(found);
  check_start_clients(found);
  check_start_queues(found);
  check_start_names(found);
  check_start_lists(found);
}

}  // namespace tempo_admission::tempo
