#include "tempo/config/config_findings.hpp"

#include <algorithm>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/types/type_reader.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

// The defaults of tenants may be shown as in a tenant.
bool is_limit_with_safe_text(std::string_view path) {
  if (!path.starts_with(defaults_prefix)) return false;
  const auto* const limit = Schema::compiled_in().find(path.substr(defaults_prefix.size()));
  return limit != nullptr && limit->has_safe_text;
}

Message wrong_type_words(const ConfigFault& fault) {
  if (!fault.message.empty()) {
    Message words = Message{fault.message, fault.hint}.quoting({fault.quoted_value});
    // Whatever the type, a reference that is not expanded has the same hint.
    if (has_env_syntax(fault.node))
      words.hint = wrong_type_message({}, Part::whole, fault.node).hint;
    return words;
  }
  if (fault.path.empty())
    return {"tempo.yaml must be a mapping of fields", "write 'key: value' lines"};
  FieldSpec spec;
  spec.name = last_of(fault.path);
  spec.type = field_type(*fault.slot.type);
  spec.has_safe_text = is_limit_with_safe_text(fault.path);
  return wrong_type_message(spec, Part::whole, fault.node);
}

void report_unknown_field(const ConfigFault& fault, const ConfigSettings& settings, Search search,
                          Report& report) {
  // In braces a comma ends a value, so the rest of a credential becomes a key without one.
  const std::size_t keys = fault.value.is_null() ? fault.mapping.size() : 0;
  for (std::size_t i = 0; i < keys && i < 64; ++i) {  // no block with a credential has more
    const auto key = fault.mapping.entry(i).key;
    const auto at = position_of(fault.node);
    if (key != fault.node && position_of(key).line == at.line &&
        is_credential_name(key.as_string()))
      return report.add(code::config_unknown_field, at, Path{.name = key.as_string()}, [] {
        return Message{"unknown field beside a credential: it may be a part of that credential",
                       "quote the credential: inside {...}, a comma ends an unquoted value"};
      });
  }
  const VersionSet having = fault.fields.versions_with(fault.node.as_string());
  report.versions().note_field(settings.version, having);
  const bool may_be_new = is_later(settings.fit) && may_be_new_field(fault, settings.version);
  const FindingInfo info = having.empty() && settings.fit == Fit::older
                               ? code::config_older_field
                               : about_name(code::config_unknown_field, may_be_new, NewName::field);
  report.add(info, position_of(fault.node), Path{.name = fault.path}, [&] {
    constexpr std::uint64_t for_search = 280'000;  // instructions: it looks at all fields
    if (!settings.yaml.effort->spend(steps_of(for_search), "describing what is wrong"))
      return Message{"unknown field " + quoted_excerpt(fault.node.as_string()), ""};
    return unknown_key_words(fault, settings, search).quoting({fault.node.as_string()});
  });
}

// True if other versions read the value with another type, or check less of it.
bool has_other_readers(const ConfigFault& fault, Version version) {
  const Slot& slot = fault.slot;
  if (slot.type == nullptr || slot.row == nullptr) return false;
  if (find_own_type(slot.type->name, version) != find_own_type(slot.type->name)) return true;
  if (slot.row->versions == VersionSet::all()) return false;
  return std::ranges::any_of(known_versions, [&](Version other) {
    const FieldRow* const row = find_config_field(fault.path, other);
    return row != nullptr && row->type != slot.row->type;
  });
}

void report_fault(const ConfigFault& fault, const ConfigSettings& settings, Search search,
                  Report& report) {
  const Path path{.name = fault.path};
  const Position position = position_of(fault.node);
  switch (fault.kind) {
    case Fault::Kind::unknown_field:
      return report_unknown_field(fault, settings, search, report);
    case Fault::Kind::duplicate_field:
    case Fault::Kind::duplicate_key:
      return report.add(code::config_duplicate_key, position, path, [&] {
        return Message{"duplicate key " + quoted_excerpt(fault.node.as_string()),
                       "combine them, or keep one"};
      });
    case Fault::Kind::wrong_type:
      return report.add(
          about_name(code::config_wrong_type, fault.may_be_new_name), position, path, [&] {
            return fault.is_too_long ? long_value_message(fault.node) : wrong_type_words(fault);
          });
    case Fault::Kind::refused_block:
      return report.add(
          about_name(code::config_invalid_block, fault.may_be_new_name), position, path,
          [&] { return Message{fault.message, fault.hint}.quoting({fault.quoted_value}); });
    default:
      return report.add(yaml_fault(fault, path));
  }
}

}  // namespace

void report_faults(const std::vector<ConfigFault>& faults, const ConfigSettings& settings,
                   Report& report) {
  constexpr std::size_t max_searches = 20;
  constexpr std::uint64_t for_limit_search = 1'800'000;  // instructions: as in an overrides file
  const auto is_disputed = [&](const ConfigFault& fault) {
    return fault.kind != Fault::Kind::unknown_field && has_other_readers(fault, settings.version);
  };
  if (std::ranges::any_of(std::span(faults).first(std::min(faults.size(), max_searches)),
                          is_disputed))
    report.versions().has_disputed_stop = true;
  std::size_t searches = 0;
  for (const auto& fault : faults) {
    bool is_thorough = fault.kind == Fault::Kind::unknown_field && ++searches <= max_searches;
    if (is_thorough && fault.path.starts_with(defaults_prefix))
      is_thorough =
          settings.yaml.effort->spend(steps_of(for_limit_search), "describing what is wrong");
    report_fault(fault, settings, is_thorough ? Search::thorough : Search::quick, report);
  }
}

}  // namespace tempo_admission::tempo
