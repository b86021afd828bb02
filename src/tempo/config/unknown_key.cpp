// Explains a key that a version of Tempo does not know in tempo.yaml. Knows nothing of codes or
// positions.
#include "tempo/config/config_findings.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/config/decoded_config.hpp"
#include "tempo/config/field_places.hpp"
#include "tempo/config/gone_fields.hpp"
#include "tempo/findings/foreign_fields.hpp"
#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/findings/name_contrast.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::size_t max_listed = 12;
constexpr std::string_view overrides = "overrides";

std::string place_words(std::string_view block) {
  return block.empty() ? "at the top" : "in " + quoted_excerpt(block);
}

// "cache.caches[2].redis" as "cache.caches.redis".
std::string without_items(std::string_view path) {
  std::string plain;
  bool is_inside = false;
  for (const char c : path) {
    is_inside = is_inside || c == '[';
    if (!is_inside) plain += c;
    is_inside = is_inside && c != ']';
  }
  return plain;
}

Message gone_words(std::string_view name, std::string_view removed, const GoneField* gone,
                   Version version) {
  auto words = removed_field_message(name, version, removed);
  if (gone == nullptr) return words;
  if (!gone->advice.empty()) words.hint = gone->advice;
  for (const std::string_view path : gone->advice_paths)
    if (!path.empty()) words.hint_paths.emplace_back(path);
  if (gone->successor.empty() || config_fields().find(gone->successor, version) == nullptr)
    return words;
  const bool is_renamed = parent_of(gone->successor) == parent_of(gone->path);
  const auto successor = is_renamed ? last_of(gone->successor) : gone->successor;
  words.hint = "it is called " + quoted_excerpt(successor) + " now";
  if (!is_renamed) {
    words.hint_paths = {std::string(successor)};
    words.move = yaml::Move{std::string(gone->path), std::string(gone->successor)};
    return words;
  }
  words.fix = yaml::ScalarFix{std::string(name), std::string(successor)};
  words.is_obsolete = false;
  return words;
}

// True if the part of a block that would move has a key that no version knows: the move would
// spread the error.
bool has_unknown_key_in_part(const ConfigFault& fault, const yaml::Move& move, Version version) {
  if (move.part.empty() || fault.value.kind() != NodeKind::mapping) return false;
  const Fields known = Fields::of(*config_fields().find(move.to, version));
  // No real block has more entries than this, and nobody has paid for looking at them.
  constexpr std::size_t max_entries = 32;
  if (fault.value.size() > max_entries) return true;
  for (std::size_t i = 0; i < fault.value.size(); ++i) {
    const auto part = fault.value.entry(i);
    if (part.key.as_string() != move.part || part.value.kind() != NodeKind::mapping) continue;
    for (std::size_t k = 0; k < part.value.size(); ++k)
      if (k == max_entries || known.find_any(part.value.entry(k).key.as_string()) == nullptr)
        return true;
    return false;
  }
  return false;
}

// A field that came with `first`, which may be a later patch of the same minor.
Message later_words(std::string_view name, std::string_view path, Version first, Version version) {
  const auto running =
      minor_of(first) == minor_of(version) ? exact_name(version) : std::string(to_string(version));
  auto words = later_field_message(name, running, first);
  const auto gone = gone_fields();
  const auto old = std::ranges::find(gone, path, &GoneField::successor);
  if (old == gone.end() || config_fields().find(old->path, version) == nullptr) return words;
  return {words.message, "it is called " + quoted_excerpt(last_of(old->path)) + " in this version"};
}

// A field that another version has, or had.
std::optional<Message> version_words(const ConfigFault& fault, Version version) {
  const auto name = fault.node.as_string();
  const auto path = without_items(fault.path);
  const bool is_known = !name.starts_with('<') && fault.fields.find_any(name) != nullptr;
  const auto* gone = find_gone_field(path);
  const auto gone_message = [&](std::string_view removed) {
    auto words = gone_words(name, removed, gone, version);
    if (!words.move) words.move = new_places_of(path, version);
    if (words.move && has_unknown_key_in_part(fault, *words.move, version)) words.move.reset();
    if (fault.path != path) words.move.reset();  // inside a list
    return words;
  };
  if (!is_known) {
    if (gone == nullptr || gone->path != path) return std::nullopt;
    return gone_message(gone->removed);
  }
  const VersionSet versions = fault.fields.versions_with(name);
  const VersionSet later = versions & VersionSet::since(version);
  if (!later.empty()) return later_words(name, path, later.first(), version);
  Message words = gone_message(exact_name(versions.end()));
  if (!is_gone(versions, version))
    words.message = "only Tempo " + list_of(versions) + " has the field " + quoted_excerpt(name);
  return words;
}

// A mapping that has fields of a tenant, in whatever format.
bool looks_like_limits(GoNode node) {
  if (node.kind() != NodeKind::mapping) return false;
  const auto& schema = Schema::compiled_in();
  for (std::size_t i = 0; i < node.size(); ++i) {
    const auto name = node.entry(i).key.as_string();
    if (schema.scoped().child(name) != nullptr || schema.legacy().child(name) != nullptr)
      return true;
  }
  return false;
}

constexpr std::string_view tenants_file =
    "write tenants in the file that overrides.per_tenant_override_config names; with a Helm chart, "
    "in the value per_tenant_overrides";

// What the per-tenant file would say of this key in one of its sections.
Message words_in(const FieldSpec& section, const ConfigFault& fault, Version version, Format format,
                 Search search) {
  const yaml::GoEntry entry{fault.node, fault.value, false};
  const UnknownKey key{.section = section,
                       .mapping = fault.mapping,
                       .entry = entry,
                       .version = version,
                       .format = format,
                       .search = search,
                       .is_in_config = true};
  return explain_unknown(key).words();
}

// Old names of limits in the flat form: what is near to them may do the opposite.
std::optional<Message> flat_limit_words(const ConfigFault& fault, Version version, Search search) {
  const auto name = fault.node.as_string();
  const bool is_flat = fault.fields.find_any("max_bytes_per_trace") != nullptr;
  if (!is_flat || (find_retired_field(name) == nullptr && find_foreign_field(name) == nullptr))
    return std::nullopt;
  return words_in(Schema::compiled_in().scoped(), fault, version, Format::legacy, search);
}

// The section of a tenant that this key of the defaults is in; null for a key elsewhere.
const FieldSpec* section_of_defaults(const ConfigFault& fault) {
  static const FieldSpec root = [] {
    FieldSpec spec = Schema::compiled_in().scoped();
    spec.name = "defaults";
    return spec;
  }();
  const auto block = parent_of(fault.path);
  if (block == defaults_block) return &root;
  if (!block.starts_with(defaults_prefix)) return nullptr;
  const FieldSpec* section =
      Schema::compiled_in().find(without_items(block.substr(defaults_prefix.size())));
  return section != nullptr ? section : &root;
}

// The block of overrides has defaults only; people write tenants and limits into it.
std::optional<Message> overrides_words(const ConfigFault& fault, Version version, Search search) {
  const auto name = fault.node.as_string();
  const auto block = parent_of(fault.path);
  if (name == "per_tenant_overrides")
    return Message{
        "'per_tenant_overrides' is a value of the Helm charts, not a field of tempo.yaml",
        std::string(tenants_file)};
  if (const FieldSpec* section = section_of_defaults(fault))
    return words_in(*section, fault, version, Format::scoped, search);
  if (block != overrides) return std::nullopt;
  if (auto words = flat_limit_words(fault, version, search)) return words;
  const auto& schema = Schema::compiled_in();
  if (const auto* section = schema.scoped().child(name); section != nullptr)
    return Message{.message = quoted_excerpt(name) + " belongs in 'overrides.defaults'",
                   .hint = "move it into 'defaults'",
                   .move = yaml::Move{std::string(fault.path),
                                      std::string(defaults_block) + '.' + std::string(name)},
                   .detail = Detail::belongs_in_defaults};
  if (const auto* flat = schema.legacy().child(name); flat != nullptr && !flat->path.empty())
    return Message{.message = quoted_excerpt(name) +
                              " belongs to the legacy format, but the scoped format is used here",
                   .hint = move_hint(name, "defaults." + std::string(flat->path)),
                   .detail = Detail::belongs_in_defaults};
  if (!looks_like_limits(fault.value)) return std::nullopt;
  return Message{
      quoted_excerpt(name) + " looks like a tenant, but tempo.yaml holds only the default limits",
      std::string(tenants_file)};
}

// Says where a limit of tenants is set for all of them, if this version has such a limit.
void add_place_of_limit(const FieldSpec* limit, GoNode value, Version version, Message& words) {
  if (limit == nullptr || !limit->known_to(version)) return;
  const std::string path = std::string(defaults_prefix).append(limit->path);
  if (!works_at(path, value, version)) return;
  words.hint_paths = {path};
  words.hint = "it belongs to the limits of tenants: set '" + words.hint_paths.back() + "'";
  if (version >= Version::v3_0 || limit->legacy_path.empty()) return;
  words.hint_paths.push_back("overrides." + std::string(limit->legacy_path));
  words.hint += ", or in the legacy format '" + words.hint_paths.back() + "'";
}

void add_other_places(std::vector<std::string> paths, Message& words) {
  // The internal server has the same fields as the main one, but few installations enable it.
  if (!paths.empty() && is_at_or_below(paths.front(), "internal_server"))
    std::ranges::reverse(paths);
  for (const std::string& path : paths)
    words.hint += (words.hint.empty() ? "move it to " : " or ") + in_quotes(path);
  words.hint_paths = std::move(paths);
}

std::vector<std::string_view> names_of(const ConfigFault& fault, Version version) {
  std::vector<std::string_view> names;
  for (auto* row = fault.fields.first(); row != nullptr; row = fault.fields.next(*row))
    if (row->known_to(version) && !row->name.starts_with('<')) names.push_back(row->name);
  return names;
}

// The nearest name that takes the value, else the nearest.
std::optional<std::string_view> nearest_field(const ConfigFault& fault, Version version,
                                              Search search) {
  const auto name = fault.node.as_string();
  auto names = names_of(fault, version);
  if (search == Search::quick)
    std::erase_if(names, [&](std::string_view known) { return !is_one_slip(name, known); });
  const auto nearest = nearest_name(name, names);
  if (search == Search::quick || (nearest && is_one_slip(name, *nearest))) return nearest;
  std::vector<std::string_view> fitting;
  for (auto* row = fault.fields.first(); row != nullptr; row = fault.fields.next(*row))
    if (row->known_to(version) && !row->name.starts_with('<') && takes(*row, fault.value))
      fitting.push_back(row->name);
  const auto nearest_fitting = nearest_name(name, fitting);
  return nearest_fitting ? nearest_fitting : nearest;
}

void add_nearest_field(const ConfigFault& fault, std::string_view nearest, Message& words) {
  const auto name = fault.node.as_string();
  if (const auto hint = contrast_hint(name, nearest)) {
    words = {words.message, *hint};
    return;
  }
  words.hint = "did you mean " + quoted_excerpt(nearest) + "?";
  // At the top of the file, a name is a whole path.
  if (parent_of(fault.path).empty()) words.hint_paths = {std::string(nearest)};
  // Another field may do the opposite.
  if (is_one_slip(name, nearest))
    words.fix = yaml::ScalarFix{std::string(name), quoted_if_needed(nearest)};
}

// A tenant, a limit or a section of limits that is written beside `defaults`.
bool is_of_tenants(const ConfigFault& fault, Version version) {
  const auto name = fault.node.as_string();
  if (name == "per_tenant_overrides") return true;
  if (parent_of(fault.path) != overrides || fault.fields.find("defaults", version).row == nullptr)
    return false;
  const auto* limit = Schema::compiled_in().scoped().child(name);
  if (limit == nullptr) limit = Schema::compiled_in().legacy().child(name);
  return limit != nullptr ? limit->known_to(version) : is_scoped_tenant(fault.value);
}

// Other programs' files about Tempo are often called tempo.yaml too.
struct ForeignFile {
  std::string_view top_key;
  std::string_view description;
};

constexpr auto foreign_files = std::to_array<ForeignFile>({
    {"datasources", "a Grafana data source"},
    {"providers", "a Grafana dashboard provider"},
    {"groups", "a file of alert rules"},
});

std::optional<Message> foreign_file_words(const ConfigFault& fault) {
  const auto* const file = std::ranges::find(foreign_files, fault.path, &ForeignFile::top_key);
  if (file == foreign_files.end()) return std::nullopt;
  return Message{"unknown field " + in_quotes(file->top_key) + " at the top: this looks like " +
                     std::string(file->description) + ", and not like Tempo's configuration",
                 "if Tempo does not read this file, rename its key, for example to tempo-" +
                     std::string(file->top_key) + ".yaml"};
}

}  // namespace

// The defaults are a tenant's limits, so the rule for tenants decides there.
bool may_be_new_field(const ConfigFault& fault, Version version) {
  const auto name = fault.node.as_string();
  const VersionSet having = fault.fields.versions_with(name);
  const auto path = without_items(fault.path);
  const auto* gone = having.empty() ? find_gone_field(path) : nullptr;
  if (is_gone(having, version) || (gone != nullptr && gone->path == path)) return false;
  if (const FieldSpec* section = section_of_defaults(fault)) {
    const yaml::GoEntry entry{fault.node, fault.value, false};
    const UnknownKey key{*section, fault.mapping, entry, version, Format::scoped, Search::quick};
    if (!may_be_new_field(key, explain_unknown(key))) return false;
  }
  return !is_of_tenants(fault, version) && may_be_new_name(name, names_of(fault, version));
}

Message unknown_key_words(const ConfigFault& fault, const ConfigSettings& settings, Search search) {
  const Version version = settings.version;
  if (auto words = version_words(fault, version)) return *std::move(words);
  if (auto words = foreign_file_words(fault)) return *std::move(words);
  if (auto words = overrides_words(fault, version, search)) return *std::move(words);
  const auto name = fault.node.as_string();
  const auto block = parent_of(fault.path);
  Message words{"unknown field " + quoted_excerpt(name) + ' ' + place_words(block), ""};
  const auto& limits = Schema::compiled_in();
  // Both places have a section metrics_generator, so that a name near this one says little.
  add_place_of_limit(limits.find(without_items(fault.path)), fault.value, version, words);
  if (!words.hint.empty()) return words;
  if (const auto nearest = nearest_field(fault, version, search)) {
    add_nearest_field(fault, *nearest, words);
    return words;
  }
  add_other_places(other_places(without_items(block), name, fault.value, settings), words);
  if (!words.hint.empty()) return words;
  if (const auto* flat = limits.legacy().child(name); flat != nullptr)
    add_place_of_limit(limits.find(flat->path), fault.value, version, words);
  const auto names = names_of(fault, version);
  if (words.hint.empty() && names.size() <= max_listed && !names.empty())
    words.hint = "supported fields: " + joined(names);
  return words;
}

}  // namespace tempo_admission::tempo
