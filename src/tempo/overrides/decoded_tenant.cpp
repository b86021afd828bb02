#include "tempo/overrides/decoded_tenant.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>

#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/tempo_fields.hpp"

namespace tempo_admission::tempo {

using yaml::GoNode;
using yaml::NodeKind;

namespace {

constexpr std::uint64_t for_shown_node = 1000;  // instructions
bool has_entries(const FieldSpec& spec) {
  return spec.type == FieldType::section || spec.type == FieldType::sections || is_map(spec.type);
}

// An unknown name has a price of its own, and a refused field saves what its rules would cost.
bool is_paid_for(const Fault& fault) {
  return fault.kind == Fault::Kind::unknown_field ||
         (fault.kind == Fault::Kind::wrong_type && fault.slot.of == Slot::Of::field &&
          fault.message.empty());
}

}  // namespace

DecodedTenant::DecodedTenant(const OverridesSettings& settings, DecodedFile& file, Report& report)
    : settings_(settings),
      file_(file),
      report_(report),
      row_(*overrides_fields().root().first()),
      fields_(file.tenant_fields()),
      decoding_(*this, *settings.yaml.effort, tenants_tariff),
      reader_(overrides_fields(), settings.version, decoding_) {}

void DecodedTenant::decode(const RawTenant& raw, const Path& path, Tenant& tenant) {
  tenant_ = &tenant;
  is_emptied_ = raw.is_emptied;
  values_.clear();
  flat_key_ = {};
  if (!raw.is_marked)
    reader_.read_raw(row_, fields_, raw.block, path);
  else if (charge_strings(raw.block))
    tenant.placeholders.push_back(placeholder({}, raw.block));
}

bool DecodedTenant::mentions(const FieldSpec& spec) const {
  return std::ranges::any_of(values_,
                             [&](const auto& value) { return value.spec->order == spec.order; });
}

void DecodedTenant::store(const Slot& slot, GoNode node, const yaml::GoView& view) {
  const FieldSpec* const spec = schema_.of(*slot.row);
  if (spec == nullptr) {  // only an extension knows its fields
    report_.versions().decides(settings_.version, slot.row->versions);
    return;
  }
  report_.versions().note_field(settings_.version, spec->versions);
  if (!slot.is_in_collection) store_field(*spec, slot, node, view);
  if (slot.of == Slot::Of::field) refused_list_ = {};
  // A reference among the scalars of a list or a map is a part of its value.
  if (view.is_marked && (slot.of == Slot::Of::field || spec->type == FieldType::sections))
    tenant_->placeholders.push_back(placeholder(spec->path, node));
}

[[gnu::always_inline]] inline void DecodedTenant::store_field(const FieldSpec& spec,
                                                              const Slot& slot, GoNode node,
                                                              const yaml::GoView& view) {
  if (spec.is_flat && !flat_key_) flat_key_ = slot.owner;
  if (has_entries(spec) || view.is_null)
    tenant_->written_keys.push_back(
        {spec.path, position_of(has_entries(spec) ? slot.owner : node)});
  if (view.is_null) {
    std::erase_if(values_, [&](const WrittenValue& value) { return slot.row->holds(*value.row); });
    return;
  }
  if (view.size > 0 && !decoding_.charge(view.size * for_kept_byte)) return;
  if (spec.type != FieldType::section && (node.kind() == NodeKind::scalar || charge_strings(node)))
    keep(spec, *slot.row, node);
}

inline void DecodedTenant::keep(const FieldSpec& spec, const FieldRow& row, GoNode node) {
  if (values_.empty() || values_.back().spec->order < spec.order)
    return values_.push_back({&spec, &row, node});
  const auto kept = std::ranges::lower_bound(values_, spec.order, {},
                                             [](const auto& value) { return value.spec->order; });
  if (kept->spec->order != spec.order) {
    values_.insert(kept, {&spec, &row, node});
    return;
  }
  if (is_map(spec.type) && kept->node.kind() == NodeKind::mapping) {
    if (node.kind() != NodeKind::mapping) return;
    kept->before.push_back(kept->node);
  }
  *kept = {&spec, &row, node, std::move(kept->before)};
}

void DecodedTenant::refuse(Fault&& fault, const Path& path) {
  if (!is_paid_for(fault) && !decoding_.charge(for_tenant_fault)) return;
  const FieldSpec* const spec = fault.slot.row == nullptr ? nullptr : schema_.of(*fault.slot.row);
  if (spec != nullptr && fault.kind == Fault::Kind::wrong_type)
    return refuse_value(*spec, fault, path);
  if (spec != nullptr && fault.kind == Fault::Kind::unknown_field)
    return refuse_name(*spec, fault, path);
  // A map that is written twice is one mistake: its entries are not compared with their copies.
  if (fault.kind == Fault::Kind::duplicate_field)
    std::erase_if(values_, [&](const WrittenValue& value) {
      return is_map(value.spec->type) && fault.slot.row->holds(*value.row);
    });
  refuse_structure(report_, fault, path);
}

void DecodedTenant::refuse_name(const FieldSpec& section, const Fault& fault, const Path& path) {
  constexpr std::size_t max_searches = 30;  // for the nearest name
  // Instructions, measured with callgrind, rounded up.
  constexpr std::uint64_t for_name = 6'000;
  constexpr std::uint64_t for_thorough_search = 1'800'000;
  constexpr std::uint64_t for_quick_search = 40'000;
  constexpr std::string_view doing = "describing what is wrong";
  Effort& effort = *settings_.yaml.effort;
  if (!effort.spend(steps_of(for_name), doing)) return;  // which is an error of its own
  const auto search = unknown_names_ < max_searches ? Search::thorough : Search::quick;
  const Format format = file_.is_flat() ? Format::legacy : Format::scoped;
  const yaml::GoEntry entry{fault.node, fault.value};
  const UnknownKey unknown_key{section, fault.mapping, entry, settings_.version, format, search};
  const auto unknown = explain_unknown(unknown_key);
  ++unknown_names_;
  report_.versions().note_field(settings_.version, unknown.versions);
  const bool may_be_new = is_later(settings_.fit) &&
                          effort.spend(steps_of(for_quick_search), doing) &&
                          may_be_new_field(unknown_key, unknown);
  const FindingInfo info =
      settings_.fit == Fit::older && unknown.versions.empty()
          ? code::overrides_older_field
          : about_name(unknown.code, may_be_new,
                       section.path.empty() ? NewName::section : NewName::field);
  const auto words = [&] {
    const auto cost = search == Search::quick ? for_quick_search : for_thorough_search;
    return effort.spend(steps_of(cost), doing) ? unknown.words() : Message{"unknown field", ""};
  };
  report_.add(info, position_of(entry.key), path, words);
  if (!report_.stops_tempo(info, path)) note_unknown(section, entry);
}

void DecodedTenant::note_unknown(const FieldSpec& section, const yaml::GoEntry& entry) {
  constexpr std::size_t max_name_bytes = 100;
  if (!entry.value || (entry.value.kind() == NodeKind::scalar && entry.value.is_null())) return;
  if (!decoding_.charge(entry.value.weight() * for_shown_node) || !charge_strings(entry.value))
    return;
  Field& field = tenant_->unknown_fields.emplace_back();
  field.path = section.path.substr(0, section.path.find('['));
  field.path.append(field.path.empty() ? "" : ".")
      .append(entry.key.as_string().substr(0, max_name_bytes));
  field.value.value = flow_text(entry.value);
  field.value.position = position_of(entry.key);
}

void DecodedTenant::refuse_value(const FieldSpec& spec, const Fault& fault, const Path& path) {
  const Slot& slot = fault.slot;
  const bool is_of_scalars = slot.of == Slot::Of::item && spec.type != FieldType::sections;
  if (is_of_scalars && std::exchange(refused_list_, slot.owner) == slot.owner) return;
  const bool is_part = slot.of != Slot::Of::field && spec.type != FieldType::sections;
  auto position = position_of(fault.node);
  // An item is reported at its list, unless it is on another line.
  if (is_of_scalars && position_of(slot.owner).line == position.line)
    position = position_of(slot.owner);
  report_.add(code::overrides_wrong_type, position, path, [&] {
    return fault.is_too_long
               ? long_value_message(fault.node)
               : wrong_type_message(spec, is_part ? Part::item : Part::whole, fault.node);
  });
  const std::size_t unread_before = tenant_->unread_fields.size();
  note_unread(spec, slot, path);
  if (tenant_->unread_fields.size() > unread_before) keep_if_lifted(fault.node, position, path);
}

// Keeps the value of the last unread field, so that limits still apply to it.
void DecodedTenant::keep_if_lifted(GoNode value, Position position, const Path& path) {
  if (report_.stops_tempo(code::overrides_wrong_type, path) ||
      !decoding_.charge(value.weight() * for_shown_node) || !charge_strings(value))
    return;
  tenant_->unknown_fields.push_back(
      {tenant_->unread_fields.back(), lifted_value(flow_text(value), position)});
}

void DecodedTenant::note_unread(const FieldSpec& spec, const Slot& slot, const Path& path) {
  // Neither the tenant itself nor a field inside a list has a path that a policy could name.
  if (spec.path.empty() || spec.path.find('[') != std::string_view::npos) return;
  if (slot.of == Slot::Of::entry)
    tenant_->unread_fields.push_back(std::string(spec.path) + "." + std::string(path.name));
  else if (slot.of == Slot::Of::field || spec.type != FieldType::sections)
    tenant_->unread_fields.emplace_back(spec.path);
}

// What a marked key brings is a part of what is unknown: with another value, it is another change.
// store() has seen marked values, and go-yaml v3 refuses one after "<<".
void DecodedTenant::leave_open(const Opening& opening, const Path& /*path*/) {
  if (!opening.value || !decoding_.charge(opening.value.weight() * for_shown_node)) return;
  if (!charge_strings(opening.node) || !charge_strings(opening.value)) return;
  Field field = placeholder(schema_.of(*opening.block)->path, opening.node);
  std::get<std::string>(field.value.value) += ": " + flow_text(opening.value);
  tenant_->placeholders.push_back(std::move(field));
}

// Tempo looks at the inline map once the whole file is decoded.
bool DecodedTenant::take_extension(const GoType& /*block*/, std::string_view key) {
  const auto& known = settings_.extensions;
  if (std::ranges::find(known, key) == known.end()) return is_emptied_;
  tenant_->unread_fields.emplace_back(key);
  return true;
}

// At any depth. The walk itself was paid for with the tenants.
bool DecodedTenant::charge_strings(GoNode value) {
  std::uint64_t bytes = 0;
  std::vector<GoNode> open;
  const auto visit = [&](GoNode node) {
    if (node.kind() == NodeKind::scalar)
      bytes += node.as_string().size();
    else
      open.push_back(node);
  };
  for (visit(value); !open.empty();) {
    const GoNode node = open.back();
    open.pop_back();
    const bool is_mapping = node.kind() == NodeKind::mapping;
    for (std::size_t i = 0, size = node.size(); i < size; ++i) {
      const auto entry = is_mapping ? node.entry(i) : yaml::GoEntry{{}, node.item(i)};
      if (is_mapping) bytes += unpaid_bytes(entry.key.as_string());
      visit(entry.value);
    }
  }
  return decoding_.charge(bytes * for_kept_byte);
}

}  // namespace tempo_admission::tempo
