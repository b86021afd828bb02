#include <algorithm>
#include <utility>
#include <vector>

#include "tempo/findings/foreign_fields.hpp"
#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/findings/name_contrast.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using FieldSpecs = std::vector<const FieldSpec*>;

constexpr std::size_t max_names_shown = 12;

// "forwarder" for "forwarders": a typo, even if another section has a field with that name.
bool is_slip(const UnknownKey& key) {
  const auto& section = key.own_section();
  return std::any_of(section.children.begin(), section.children.end(), [&](const FieldSpec& child) {
    return child.known_to(key.version) && takes_kind_of(child, key.entry.value) &&
           differs_by_last_letter(child.name, key.name());
  });
}

// " in 'global'", for a field that belongs in this section; "" if the key is there.
std::string place_beside(const UnknownKey& key, std::string_view section) {
  if (section == key.section.path) return {};
  return section.empty() ? " directly in the tenant" : " in " + quoted_excerpt(section);
}

std::vector<std::string_view> names_in_section(const UnknownKey& key) {
  std::vector<std::string_view> names;
  for (const auto& child : key.own_section().children)
    if (child.known_to(key.version)) names.push_back(child.name);
  return names;
}

Message without_near_field(const UnknownKey& key, const std::string& message) {
  if (key.is_in_tenant() && is_scoped_tenant(key.entry.value))
    return {message,
            "the limits are one level too deep: keep either " + quoted_excerpt(key.name()) +
                " or the key above it as the tenant's name, remove the other line, and indent the "
                "rest one level less"};
  const auto names = names_in_section(key);
  return {message, names.size() <= max_names_shown ? "supported fields: " + joined(names) : ""};
}

// "in 'ingestion'", "in a tenant".
std::string place_of(const FieldSpec& section) {
  return section.name.empty() ? "in a tenant" : "in " + quoted_excerpt(section.name);
}

Message version_message(const UnknownKey& key, const FieldSpec& field) {
  const Version first = field.versions.first();
  const auto version = std::string(to_string(key.version));
  if (key.version < first) return later_field_message(key.name(), version, first);
  const bool is_back = field.known_to(known_versions.back());
  auto words = removed_field_message(
      key.name(), key.version, exact_name(is_back ? minor_of(key.version) : field.versions.end()));
  words.hint += " for Tempo " + version;  // true before the upgrade, and in a comment afterwards
  return words;
}

Message retired_message(const UnknownKey& key, const RetiredField& retired) {
  auto words = removed_field_message(key.name(), key.version, retired.removed);
  // What replaced it needs another number, which only people can choose.
  words.is_obsolete = retired.successor.empty();
  const auto* successor = Schema::compiled_in().find(retired.successor);
  if (retired.successor.empty() || successor == nullptr)
    words.hint += "; no field replaces it";
  else
    words.hint += "; it counted " + std::string(retired.unit) + ", and " +
                  quoted_excerpt(name_in(key.format, *successor)) +
                  ", which replaced it, counts bytes";
  return words;
}

bool can_be_renamed(const UnknownKey& key, const FieldSpec& meant) {
  if (key.entry.merged) return false;
  const auto value = key.entry.value;
  return value.kind() != yaml::NodeKind::scalar || read_value(meant, value).has_value();
}

std::optional<yaml::Move> move_to(const UnknownKey& key, const FieldSpec& field) {
  if (!can_be_renamed(key, field)) return std::nullopt;
  std::string from(key.section.path);
  from += from.empty() ? "" : ".";
  return yaml::Move{from + std::string(key.name()), std::string(name_in(key.format, field))};
}

// Two fields of one section may get the same hint: what each of them says must fit the other.
std::string hint_to_move(const UnknownKey& key, const FieldSpec& field) {
  const auto path = name_in(key.format, field);
  if (!parent_of(path).empty()) return move_hint(key.name(), path);
  return "move it beside " + quoted_excerpt(names_in_path(key.section.path).front());
}

std::string places_of(const FieldSpecs& fields, Format format) {
  std::string places;
  for (const auto* field : fields) {
    const auto parent = parent_of(name_in(format, *field));
    places += places.empty() ? "" : " or ";
    places += parent.empty() ? "directly in the tenant" : "in " + quoted_excerpt(parent);
  }
  return places;
}

// `limits` are those that have the setting's name. Only the writer knows whether one was meant.
Message config_message(const UnknownKey& key, const ConfigSetting& setting,
                       const FieldSpecs& limits) {
  const std::string name = quoted_excerpt(key.name());
  const std::string path(setting.path);
  Message words = key.is_in_config ? Message{name + " is not one of the default limits",
                                             "set it from the top of tempo.yaml, as " + path}
                                   : Message{name + " belongs in tempo.yaml, not in a tenant",
                                             "set " + path + " there"};
  if (!setting.hint.empty()) words.hint += "; " + std::string(setting.hint);
  if (!limits.empty())
    words.hint += "; another setting of this name is " + places_of(limits, key.format);
  return words;
}

// Empty unless tempo.yaml has another setting of the field's name.
std::string other_place_of(const FieldSpec& field) {
  const ConfigSetting* other = config_setting_named_like(field.path);
  return other == nullptr ? ""
                          : "another setting of this name is " + std::string(other->path) +
                                ", from the top of tempo.yaml";
}

// `elsewhere` has the fields with this name in other places.
Message misplaced_message(const UnknownKey& key, const FieldSpecs& elsewhere) {
  const auto& field = *elsewhere.front();
  const auto own_name = last_of(name_in(key.format, field));
  Message words{quoted_excerpt(key.name()) + " belongs " + places_of(elsewhere, key.format) +
                    ", not " + place_of(key.section),
                ""};
  if (own_name != key.name())
    words.message = quoted_excerpt(key.name()) +
                    (key.format == Format::legacy
                         ? " is a field of the scoped format, but the legacy one is used here"
                         : " is a field of the legacy format, but the scoped one is used here");
  if (key.name() == last_of(field.path)) words.hint = other_place_of(field);
  if (elsewhere.size() > 1 || !words.hint.empty()) return words;
  const bool is_same_place = parent_of(name_in(key.format, field)) == key.section.path;
  const bool is_set = is_same_place && key.is_taken(own_name);
  if (!is_set) words.move = move_to(key, field);
  words.shows_secrets = !may_show(field, key.entry.value);
  if (is_set)
    words.hint = "remove it: " + quoted_excerpt(own_name) + " is set as well";
  else
    words.hint = is_same_place ? "write " + renamed_yaml(key, field) : hint_to_move(key, field);
  if (key.name() == "max_bytes_per_trace" && key.section.name == "ingestion")
    words.hint += "; tempo-operator's ingestion.maxBytesPerTrace is known to write it here";
  return words;
}

Message foreign_message(const UnknownKey& key, const ForeignField& foreign) {
  Message words{quoted_excerpt(key.name()) + " is a " + std::string(foreign.product) +
                    " limit; Tempo has no such field",
                ""};
  if (const auto* field = Schema::compiled_in().find(foreign.counterpart);
      !foreign.counterpart.empty() && field != nullptr)
    words.hint = "the closest Tempo limit is " + std::string(name_in(key.format, *field)) + " (" +
                 std::string(foreign.unit) + ")";
  return words;
}

Message unknown_message(const UnknownKey& key) {
  Message words{"unknown field " + quoted_excerpt(key.name()) + " " + place_of(key.section), ""};
  const auto meant = find_meant_field(key);
  if (meant.spec == nullptr) return without_near_field(key, words.message);
  const auto path = name_in(key.format, *meant.spec);
  const auto name = last_of(path);
  if (const auto hint = contrast_hint(key.name(), name)) return {words.message, *hint};
  // Whole, unlike quoted(): it is there to be copied.
  words.hint = "did you mean '" + std::string(name) + '\'';
  if (!meant.is_here) words.hint += place_beside(key, parent_of(path));
  words.hint += '?';
  if (const auto other = other_place_of(*meant.spec); !meant.is_here && !other.empty())
    words.hint += ' ' + other;
  if (!meant.is_typo && meant.spec->unit == FieldValue::Unit::bytes)
    words.hint += " it counts bytes";
  if (meant.is_here && meant.is_typo && can_be_renamed(key, *meant.spec))
    words.fix = {std::string(key.entry.key.source().text()), std::string(name)};
  return words;
}

}  // namespace

bool is_scoped_tenant(yaml::GoNode block) {
  constexpr std::size_t max_keys = 100;
  if (block.kind() != yaml::NodeKind::mapping || block.size() == 0) return false;
  for (std::size_t i = 0; i < std::min(block.size(), max_keys); ++i) {
    const auto entry = block.entry(i);
    const auto* child = Schema::compiled_in().scoped().child(entry.key.as_string());
    if (child == nullptr) return false;
    const bool is_block = entry.value.kind() == yaml::NodeKind::mapping;
    if (child->type == FieldType::section && !is_block) return false;
  }
  return true;
}

std::string did_you_mean(std::string_view name, const std::vector<std::string_view>& candidates) {
  const auto nearest = nearest_name(name, candidates);
  if (nearest) return "did you mean '" + std::string(*nearest) + "'?";
  return "supported values: " + joined(candidates);
}

std::optional<yaml::ScalarFix> nearest_fix(std::string_view name,
                                           const std::vector<std::string_view>& candidates) {
  const auto nearest = nearest_name(name, candidates);
  if (!nearest) return std::nullopt;
  return yaml::ScalarFix{std::string(name), quoted_if_needed(*nearest)};
}

Message later_field_message(std::string_view name, const std::string& running, Version first) {
  return {.message = "Tempo " + running + " has no field " + quoted_excerpt(name) + " (since " +
                     exact_name(first) + ")",
          .hint = "remove it, or upgrade to " + exact_name(first) + " first",
          .detail = Detail::advises_removal};
}

Message removed_field_message(std::string_view name, Version version, std::string_view removed) {
  return {.message = "Tempo " + std::string(to_string(version)) + " has no field " +
                     quoted_excerpt(name) + " (removed in " + std::string(removed) + ")",
          .hint = "remove it",
          .is_obsolete = true};
}

std::string move_hint(std::string_view name, std::string_view path) {
  const auto new_name = last_of(path);
  return "move it into " + quoted_excerpt(parent_of(path)) +
         (new_name == name ? "" : " as " + quoted_excerpt(new_name));
}

UnknownField explain_unknown(const UnknownKey& key) {
  const auto& schema = Schema::compiled_in();
  const auto name = key.name();
  const auto* other = key.section.child(name);  // the same field in another version
  if (other == nullptr && key.is_in_tenant()) other = schema.legacy().child(name);
  if (other != nullptr)
    return {code::overrides_field_of_other_version,
            [&key, other] { return version_message(key, *other); }, other->versions};
  if (const auto* retired = find_retired_field(name))
    return {code::overrides_field_of_other_version,
            [&key, retired] { return retired_message(key, *retired); }};
  // A name that lacks its colon looks like a value in its line.
  const auto as_unknown = [&key] { return unknown_message(key).quoting({key.name()}); };
  if (is_slip(key)) return {code::overrides_unknown_field, as_unknown};
  auto fields = schema.has_name(name) ? fields_named(key) : FieldSpecs();
  if (const auto* setting = find_config_setting(key.section.path, name))
    return {code::overrides_misplaced_field, [&key, setting, fields = std::move(fields)] {
              return config_message(key, *setting, fields);
            }};
  if (!fields.empty())
    return {code::overrides_misplaced_field,
            [&key, fields = std::move(fields)] { return misplaced_message(key, fields); }};
  if (const auto* foreign = find_foreign_field(name))
    return {code::overrides_foreign_field,
            [&key, foreign] { return foreign_message(key, *foreign); }};
  return {code::overrides_unknown_field, as_unknown};
}

bool may_be_new_field(const UnknownKey& key, const UnknownField& unknown) {
  if (is_gone(unknown.versions, key.version) || find_retired_field(key.name()) != nullptr)
    return false;
  // Processors take over each other's names: service graphs got `filter_policies`.
  if (!key.section.path.starts_with("metrics_generator.processor.") &&
      Schema::compiled_in().has_name(key.name()) && !fields_named(key).empty())
    return false;
  return may_be_new_name(key.name(), names_in_section(key));
}

}  // namespace tempo_admission::tempo
