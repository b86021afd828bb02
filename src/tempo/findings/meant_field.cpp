#include "tempo/findings/meant_field.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "tempo/findings/foreign_fields.hpp"
#include "tempo/findings/name_contrast.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::size_t longest_shown_value = 60;
// Of a mapping that is searched, to bound the work.
constexpr std::size_t max_entries = 100;

struct Candidate {
  std::string_view name;
  const FieldSpec* spec;
};
using Candidates = std::vector<Candidate>;
using NearNames = std::vector<std::string_view>;

// "policy" of "policies"
bool is_singular_of(std::string_view a, std::string_view b) {
  return a.ends_with('y') && b.ends_with("ies") &&
         a.substr(0, a.size() - 1) == b.substr(0, b.size() - 3);
}

bool is_near(std::string_view a, std::string_view b) {
  const std::array candidates = {b};
  return is_singular_of(a, b) || is_singular_of(b, a) || nearest_name(a, candidates).has_value();
}

// Word by word: "max_search_bytes_per_trace" is near "max_bytes_per_trace", and another field.
bool has_same_words(std::string_view a, std::string_view b) {
  const auto words_a = words_of(a);
  const auto words_b = words_of(b);
  return std::equal(words_a.begin(), words_a.end(), words_b.begin(), words_b.end(), is_near);
}

// "rate_limit" of "rate_limit_bytes". One word alone may mean anything.
bool is_part_of(std::string_view part, std::string_view name) {
  const auto words = words_of(part);
  const auto all = words_of(name);
  if (words.size() < 2 || words.size() >= all.size()) return false;
  return std::search(all.begin(), all.end(), words.begin(), words.end()) != all.end();
}

// "max_series" and "max_active_series", "rate_limit_strategy" and "rate_strategy"; "retention" of
// "block_retention": words are missing on one side.
bool is_shortened(std::string_view a, std::string_view b) {
  constexpr std::size_t long_word = 8;
  auto words = words_of(a);
  auto all = words_of(b);
  if (words.size() > all.size()) std::swap(words, all);
  if (words.empty() || words.size() == all.size() || words.back() != all.back()) return false;
  if (words.size() == 1) return words.front().size() >= long_word && all.size() == 2;
  auto next = words.begin();
  for (const auto& word : all)
    if (next != words.end() && *next == word) ++next;
  return next == words.end() && words.front() == all.front();
}

// Every name of a field in any version and format, and those that mean something else: retired, or
// of another product.
const NearNames& all_names() {
  static const NearNames names = [] {
    const auto& known = Schema::compiled_in().names();
    NearNames all(known.begin(), known.end());
    for (const auto& field : retired_fields()) all.push_back(field.name);
    for (const auto& field : foreign_fields()) all.push_back(field.name);
    std::sort(all.begin(), all.end());
    return all;
  }();
  return names;
}

// The only name that differs by one slip; "" if none does, nullopt if several do.
std::optional<std::string_view> one_slip_away(std::string_view written) {
  std::string_view only;
  for (const auto name : all_names()) {
    if (name == written || !is_one_slip(written, name)) continue;
    if (!only.empty()) return std::nullopt;
    only = name;
  }
  return only;
}

// nullopt also if two names are equally near.
std::optional<std::string_view> single_nearest(std::string_view written, Search search) {
  const auto slip = one_slip_away(written);
  if (!slip || !slip->empty()) return slip;
  if (search == Search::quick || Schema::compiled_in().has_name(written)) return std::nullopt;
  static const NearNames reversed(all_names().rbegin(), all_names().rend());
  const auto first = nearest_name(written, all_names());
  if (!first || !has_same_words(written, *first)) return std::nullopt;
  return first == nearest_name(written, reversed) ? first : std::nullopt;
}

// nullptr if two fields have the name.
const FieldSpec* only_field(const Candidates& candidates, std::string_view name) {
  const FieldSpec* only = nullptr;
  for (const auto& [other, spec] : candidates) {
    if (other != name) continue;
    if (only != nullptr && only != spec) return nullptr;
    only = spec;
  }
  return only;
}

// True if the key can take the name of this child of its section.
bool is_possible(const FieldSpec& child, const UnknownKey& key) {
  return child.known_to(key.version) && takes_kind_of(child, key.entry.value) &&
         !key.is_taken(child.name);
}

// The only field of the section with these words, whatever the version; nullptr if the words are
// those of a name that means something else.
const FieldSpec* only_longer(const UnknownKey& key) {
  const auto only_child = [&key](auto is_alike) -> const FieldSpec* {
    const FieldSpec* only = nullptr;
    for (const auto& child : key.own_section().children) {
      if (!is_alike(key.name(), child.name)) continue;
      if (only != nullptr) return nullptr;
      only = &child;
    }
    return only;
  };
  const FieldSpec* only = only_child(is_part_of);
  if (only == nullptr) only = only_child(is_shortened);
  if (only == nullptr || !is_possible(*only, key)) return nullptr;
  const auto& others = all_names();
  const auto has_words = [&](std::string_view other) { return has_same_words(key.name(), other); };
  return std::any_of(others.begin(), others.end(), has_words) ? nullptr : only;
}

bool is_item_field(const FieldSpec& spec) {
  return spec.path.find("[]") != std::string_view::npos;
}

// A section that is misplaced as a whole has only fields of its own.
bool is_made_of(const FieldSpec& section, const UnknownKey& key) {
  const auto value = key.entry.value;
  if (value.kind() != NodeKind::mapping || value.size() == 0 || value.size() > max_entries)
    return false;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const auto* child = section.child(value.entry(i).key.as_string());
    if (child == nullptr || !child->known_to(key.version)) return false;
  }
  return true;
}

void add_sections(const FieldSpec& parent, const UnknownKey& key, Candidates& candidates) {
  for (const auto& child : parent.children) {
    if (child.type != FieldType::section) continue;
    if (is_made_of(child, key)) candidates.push_back({child.name, &child});
    add_sections(child, key, candidates);
  }
}

// Each field of a tenant in any version, under its names in both formats.
Candidates fields_elsewhere(const UnknownKey& key) {
  const auto& schema = Schema::compiled_in();
  Candidates candidates;
  for (const auto* row : schema.rows()) {
    if (is_item_field(*row) || !takes_kind_of(*row, key.entry.value)) continue;
    const auto* flat = row->legacy_path.empty() ? nullptr : schema.legacy().child(row->legacy_path);
    const auto* spec = key.format == Format::legacy && flat != nullptr ? flat : row;
    candidates.push_back({row->name, spec});
    if (flat != nullptr) candidates.push_back({flat->name, spec});
  }
  if (key.format == Format::scoped) add_sections(schema.scoped(), key, candidates);
  return candidates;
}

bool is_mapping(FieldType type) {
  return type == FieldType::section || is_map(type);
}

bool is_any_list(FieldType type) {
  return type == FieldType::sections || type == FieldType::strings || type == FieldType::floats;
}

// The value of a key that nobody knows may be anything: text of it is not repeated.
std::string value_text(const UnknownKey& key, const FieldSpec& spec) {
  const auto value = key.entry.value;
  const bool is_known = key.name() == spec.name || key.name() == spec.legacy_path;
  const bool is_plain = value.kind() == NodeKind::scalar && is_plain_value(value.text());
  if (!is_plain && !(is_known && may_show(spec, value))) return "...";
  auto text = flow_text(value);
  return text.size() > longest_shown_value ? "..." : text;
}

}  // namespace

const FieldSpec& UnknownKey::own_section() const {
  if (!is_in_tenant() || format == Format::scoped) return section;
  return Schema::compiled_in().legacy();
}

bool UnknownKey::is_taken(std::string_view other) const {
  if (mapping.size() > max_entries) return true;
  for (std::size_t i = 0; i < mapping.size(); ++i)
    if (const auto taken = mapping.entry(i); !taken.merged && taken.key.as_string() == other)
      return true;
  return false;
}

bool takes_kind_of(const FieldSpec& spec, GoNode value) {
  if (spec.type == FieldType::any || (value.kind() == NodeKind::scalar && value.is_null()))
    return true;
  if (is_mapping(spec.type)) return value.kind() == NodeKind::mapping;
  if (!is_any_list(spec.type)) return value.kind() == NodeKind::scalar;
  if (value.kind() != NodeKind::sequence) return false;
  const bool has_mappings = value.size() > 0 && value.item(0).kind() == NodeKind::mapping;
  return value.size() == 0 || has_mappings == (spec.type == FieldType::sections);
}

MeantField find_meant_field(const UnknownKey& key) {
  const auto near = single_nearest(key.name(), key.search);
  if (const auto* here = near ? key.own_section().child(*near) : nullptr)
    return is_possible(*here, key) ? MeantField{here, true, true} : MeantField{};
  if (const auto* longer = key.search == Search::thorough ? only_longer(key) : nullptr)
    return {longer, true, false};
  if (!near || is_item_field(key.section)) return {};
  const auto* spec = only_field(fields_elsewhere(key), *near);
  if (spec == nullptr || !spec->known_to(key.version)) return {};
  return {spec, false, true};
}

std::vector<const FieldSpec*> fields_named(const UnknownKey& key) {
  std::vector<const FieldSpec*> fields;
  for (const auto& [name, spec] : fields_elsewhere(key))
    if (name == key.name() && spec->known_to(key.version) &&
        std::find(fields.begin(), fields.end(), spec) == fields.end())
      fields.push_back(spec);
  return fields;
}

std::string_view name_in(Format format, const FieldSpec& spec) {
  return format == Format::legacy && !spec.legacy_path.empty() ? spec.legacy_path : spec.path;
}

std::string renamed_yaml(const UnknownKey& key, const FieldSpec& spec) {
  return std::string(last_of(name_in(key.format, spec))) + ": " + value_text(key, spec);
}

}  // namespace tempo_admission::tempo
