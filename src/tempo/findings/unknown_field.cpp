#include <algorithm>
#include <vector>

#include "tempo/findings/messages.hpp"
#include "tempo/findings/name_contrast.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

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

std::string hint_without_near_field(const UnknownKey& key) {
  if (key.is_in_tenant() && is_scoped_tenant(key.entry.value))
    return "there is a level too many: one of " + quoted_excerpt(key.name()) +
           " and the line above it is the tenant; remove the other line, and indent the "
           "rest one level less";
  std::vector<std::string_view> names;
  for (const auto& child : key.own_section().children)
    if (child.known_to(key.version)) names.push_back(child.name);
  return names.size() <= max_names_shown ? "supported fields: " + joined(names) : "";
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

std::string place_of(const FieldSpec& section) {
  return section.name.empty() ? "in a tenant" : "in " + quoted_excerpt(section.name);
}

std::string move_hint(std::string_view name, std::string_view path) {
  const auto new_name = last_of(path);
  return "move it into " + quoted_excerpt(parent_of(path)) +
         (new_name == name ? "" : " as " + quoted_excerpt(new_name));
}

std::string version_note(const FieldSpec& spec, Version version) {
  if (version < spec.versions.first()) return "since " + exact_name(spec.versions.first());
  return "removed in " +
         exact_name(spec.known_to(known_versions.back()) ? minor_of(version) : spec.versions.end());
}

UnknownField::UnknownField(const UnknownKey& key) : key_(key) {
  const auto& schema = Schema::compiled_in();
  const auto name = key.name();
  other_version_ = key.section.child(name);
  if (other_version_ == nullptr && key.is_in_tenant()) other_version_ = schema.legacy().child(name);
  if (other_version_ != nullptr) return;
  if ((retired_ = find_retired_field(name)) != nullptr) return;
  if (is_slip(key)) return;
  if (schema.has_name(name)) elsewhere_ = fields_named(key);
  if (!elsewhere_.empty()) return;
  setting_ = find_config_setting(key.section.path, name);
  if (setting_ == nullptr) foreign_ = find_foreign_field(name);
}

const FindingInfo& UnknownField::code() const {
  if (other_version_ != nullptr || retired_ != nullptr)
    return code::overrides_field_of_other_version;
  if (!elsewhere_.empty() || setting_ != nullptr) return code::overrides_misplaced_field;
  return foreign_ == nullptr ? code::overrides_unknown_field : code::overrides_foreign_field;
}

Message UnknownField::words() const {
  if (other_version_ != nullptr) return version_message();
  if (retired_ != nullptr) return retired_message();
  if (!elsewhere_.empty()) return misplaced_message();
  if (setting_ != nullptr) return config_message();
  return foreign_ == nullptr ? unknown_message() : foreign_message();
}

Message UnknownField::version_message() const {
  const auto version = std::string(to_string(key_.version));
  Message words{"Tempo " + version + " has no field " + quoted_excerpt(key_.name()) + " (" +
                    version_note(*other_version_, key_.version) + ")",
                "remove it"};
  if (key_.version < versions().first()) {
    words.hint += ", or upgrade to " + exact_name(versions().first()) + " first";
  } else {
    words.hint += " for Tempo " + version;  // true before the upgrade, and in a comment afterwards
    words.is_obsolete = true;
  }
  return words;
}

Message UnknownField::retired_message() const {
  Message words{"Tempo " + std::string(to_string(key_.version)) + " has no field " +
                    quoted_excerpt(key_.name()) + " (removed in " + std::string(retired_->removed) +
                    ")",
                "remove it"};
  // What replaced it needs another number, which only people can choose.
  words.is_obsolete = retired_->successor.empty();
  const auto* successor = Schema::compiled_in().find(retired_->successor);
  if (retired_->successor.empty() || successor == nullptr)
    words.hint += "; no field replaces it";
  else
    words.hint += "; it counted " + std::string(retired_->unit) + ", and " +
                  quoted_excerpt(name_in(key_.format, *successor)) +
                  ", which replaced it, counts bytes";
  return words;
}

Message UnknownField::config_message() const {
  Message words{quoted_excerpt(key_.name()) + " belongs in tempo.yaml, not in a tenant",
                "set " + std::string(setting_->path) + " there"};
  if (!setting_->hint.empty()) words.hint += "; " + std::string(setting_->hint);
  return words;
}

std::string UnknownField::places_of_elsewhere() const {
  std::string places;
  for (const auto* field : elsewhere_) {
    const auto parent = parent_of(name_in(key_.format, *field));
    places += places.empty() ? "" : " or ";
    places += parent.empty() ? "directly in the tenant" : "in " + quoted_excerpt(parent);
  }
  return places;
}

Message UnknownField::misplaced_message() const {
  const auto& field = *elsewhere_.front();
  const auto own_name = last_of(name_in(key_.format, field));
  Message words{quoted_excerpt(key_.name()) + " belongs " + places_of_elsewhere() + ", not " +
                    place_of(key_.section),
                ""};
  if (own_name != key_.name())
    words.message = quoted_excerpt(key_.name()) + (key_.format == Format::legacy
                                                       ? " is a field of the scoped format"
                                                       : " is a field of the old flat format");
  if (elsewhere_.size() > 1) return words;
  const bool is_same_place = parent_of(name_in(key_.format, field)) == key_.section.path;
  const bool is_set = is_same_place && key_.is_taken(own_name);
  if (!is_set) words.move = move_to(field);
  words.shows_secrets = !may_show(field, key_.entry.value);
  if (is_set)
    words.hint = "remove it: " + quoted_excerpt(own_name) + " is set as well";
  else
    words.hint = is_same_place ? "write " + renamed_yaml(key_, field) : hint_to_move(field);
  if (key_.name() == "max_bytes_per_trace" && key_.section.name == "ingestion")
    words.hint += "; tempo-operator's ingestion.maxBytesPerTrace is known to write it here";
  return words;
}

// Two fields of one section may get the same hint: what each of them says must fit the other.
std::string UnknownField::hint_to_move(const FieldSpec& field) const {
  const auto path = name_in(key_.format, field);
  if (!parent_of(path).empty()) return move_hint(key_.name(), path);
  return "move it beside " + quoted_excerpt(names_in_path(key_.section.path).front());
}

std::optional<yaml::Move> UnknownField::move_to(const FieldSpec& field) const {
  if (!can_be_renamed(field)) return std::nullopt;
  std::string from(key_.section.path);
  from += from.empty() ? "" : ".";
  return yaml::Move{from + std::string(key_.name()), std::string(name_in(key_.format, field))};
}

Message UnknownField::foreign_message() const {
  Message words{quoted_excerpt(key_.name()) + " is a " + std::string(foreign_->product) +
                    " limit; Tempo has no such field",
                ""};
  if (const auto* field = Schema::compiled_in().find(foreign_->counterpart);
      !foreign_->counterpart.empty() && field != nullptr)
    words.hint = "the closest Tempo limit is " + std::string(name_in(key_.format, *field)) + " (" +
                 std::string(foreign_->unit) + ")";
  return words;
}

bool UnknownField::can_be_renamed(const FieldSpec& meant) const {
  if (key_.entry.merged) return false;
  const auto value = key_.entry.value;
  return value.kind() != yaml::NodeKind::scalar || read_value(meant, value).has_value();
}

Message UnknownField::unknown_message() const {
  Message words{"unknown field " + quoted_excerpt(key_.name()) + " " + place_of(key_.section), ""};
  const auto meant = find_meant_field(key_);
  if (meant.spec == nullptr) return {words.message, hint_without_near_field(key_)};
  const auto path = name_in(key_.format, *meant.spec);
  const auto name = last_of(path);
  if (const auto hint = contrast_hint(key_.name(), name)) return {words.message, *hint};
  // Whole, unlike quoted(): it is there to be copied.
  words.hint = "did you mean '" + std::string(name) + '\'';
  if (!meant.is_here) words.hint += place_beside(key_, parent_of(path));
  words.hint += '?';
  if (!meant.is_typo && meant.spec->unit == FieldValue::Unit::bytes)
    words.hint += " it counts bytes";
  if (meant.is_here && meant.is_typo && can_be_renamed(*meant.spec))
    words.fix = {std::string(key_.entry.key.source().text()), std::string(name)};
  return words;
}

}  // namespace tempo_admission::tempo
