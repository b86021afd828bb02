#include "tempo/overrides/tenant_faults.hpp"

#include <cstdint>
#include <string_view>

#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {

using yaml::GoNode;

void refuse_duplicate(Report& report, GoNode key, const Path& path) {
  const auto position = position_of(key);
  // If the keys are equal as written, the yaml room has already reported them.
  if (report.locate(code::overrides_duplicate_key, position, path)) return;
  report.add(code::overrides_duplicate_key, position, path, [&] { return duplicate_message(key); });
}

void refuse_structure(Report& report, const Fault& fault, const Path& path) {
  if (fault.kind == Fault::Kind::duplicate_field || fault.kind == Fault::Kind::duplicate_key) {
    const bool is_in_any = fault.slot.type == nullptr;  // then `path` ends at the field
    return refuse_duplicate(report, fault.node,
                            is_in_any ? path.below(fault.node.as_string()) : path);
  }
  // What both versions of go-yaml refuse, the yaml room has reported.
  if (fault.kind == Fault::Kind::too_deep || !report.tempo_rejects())
    report.add(yaml_fault(fault, path));
}

void TenantFaults::refuse_name(const FieldSpec& section, Format format, const Fault& fault,
                               const Path& path) {
  // Instructions, measured with callgrind, rounded up.
  constexpr std::uint64_t for_name = 6'000;
  constexpr std::uint64_t for_thorough_search = 1'800'000;
  constexpr std::uint64_t for_quick_search = 40'000;
  constexpr std::string_view doing = "describing what is wrong";
  Effort& effort = *settings_.yaml.effort;
  if (!effort.spend(steps_of(for_name), doing)) return;  // which is an error of its own
  const auto search = unknown_names_ < max_searches ? Search::thorough : Search::quick;
  const yaml::GoEntry entry{fault.node, fault.value};
  const UnknownKey unknown_key{section, fault.mapping, entry, settings_.version, format, search};
  const auto unknown = explain_unknown(unknown_key);
  ++unknown_names_;
  report_.versions().note_field(settings_.version, unknown.versions);
  const FindingInfo* info = &unknown.code;
  if (settings_.is_newer && info != &code::overrides_field_of_other_version)
    info = &code::overrides_newer_field;
  if (settings_.is_older && unknown.versions.empty()) info = &code::overrides_older_field;
  report_.add(*info, position_of(entry.key), path, [&] {
    const auto cost = search == Search::quick ? for_quick_search : for_thorough_search;
    return effort.spend(steps_of(cost), doing) ? unknown.words() : Message{"unknown field", {}};
  });
}

void TenantFaults::refuse_value(const FieldSpec& spec, const Fault& fault, const Path& path) {
  const bool is_part = fault.slot.of != Slot::Of::field && spec.type != FieldType::sections;
  auto position = position_of(fault.node);
  // An item is reported at its list, unless it is on another line.
  if (is_part && fault.slot.of == Slot::Of::item)
    if (const auto list = position_of(fault.slot.owner); list.line == position.line)
      position = list;
  if (fault.is_too_long)
    return report_.add(code::overrides_wrong_type, position, path,
                       [&] { return long_value_message(fault.node); });
  report_.add(code::overrides_wrong_type, position, path, [&] {
    return wrong_type_message(spec, is_part ? Part::item : Part::whole, fault.node);
  });
}

}  // namespace tempo_admission::tempo
