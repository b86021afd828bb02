#include "tempo/overrides/decoded_file.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/strict_reader.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::string_view root_key = "overrides";

// Instructions per node of a tenant: its field, rules and finding; measured with callgrind, rounded
// up.
constexpr std::uint64_t for_tenant_node = 900;
constexpr std::uint64_t for_tenant = 4000;

// True for a mapping of tenants. One tenant's entry has sections and limits as its keys instead.
bool holds_tenants(GoNode value) {
  if (value.kind() != NodeKind::mapping || value.size() == 0) return false;
  const auto& schema = Schema::compiled_in();
  const auto is_field = [&](GoNode key) {
    return schema.scoped().child(key.as_string()) != nullptr ||
           schema.legacy().child(key.as_string()) != nullptr;
  };
  const auto first = value.entry(0);
  return !is_field(first.key) && first.value.kind() == NodeKind::mapping &&
         (first.value.size() == 0 || is_field(first.value.entry(0).key));
}

std::string root_hint(GoNode root, std::string_view name, GoNode value) {
  constexpr std::array<std::string_view, 1> known = {root_key};
  const auto& schema = Schema::compiled_in();
  if (name == "defaults")
    return "set defaults in tempo.yaml under overrides:, or write \"*\" under overrides: here, for "
           "all tenants that are not listed";
  if (schema.scoped().child(name) != nullptr || schema.legacy().child(name) != nullptr)
    return "move it below a tenant's name, as in 'overrides.team-a." + std::string(name) + "'";
  if (const auto nearest = nearest_name(name, known))
    return "did you mean '" + std::string(*nearest) + "'?";
  if (is_config_section(name)) return "this looks like a tempo.yaml: use check --config";
  if (holds_tenants(value) || name == "tenants")
    return root.size() == 1 ? "rename it to overrides:"
                            : "move its tenants under overrides:, and remove this key";
  return value.kind() == NodeKind::mapping ? "if it is a tenant, put it under overrides:"
                                           : "the only key of this file is overrides:";
}

// For a misspelled "overrides" alone: beside another one it would be a duplicate.
std::optional<yaml::ScalarFix> root_fix(GoNode root, GoNode key, GoNode value) {
  constexpr std::array<std::string_view, 1> known = {root_key};
  if (root.size() != 1 || value.kind() != NodeKind::mapping) return std::nullopt;
  if (!nearest_name(key.as_string(), known)) return std::nullopt;
  return yaml::ScalarFix{std::string(key.source().text()), std::string(root_key)};
}

// Only a key beside the tenants can be new, and not if it is a tenant or one of its limits.
bool may_be_new_root_key(GoNode root, std::string_view name, GoNode value) {
  constexpr std::array<std::string_view, 2> known = {root_key, "defaults"};
  return root.size() > 1 && !is_scoped_tenant(value) && !Schema::compiled_in().has_name(name) &&
         may_be_new_name(name, known);
}

void refuse_root_key(GoNode root, GoNode key, GoNode value, Report& report) {
  const auto info = about_name(code::overrides_unknown_field,
                               may_be_new_root_key(root, key.as_string(), value), NewName::section);
  report.add(info, position_of(key), Path{.name = key.as_string()}, [&] {
    return Message{"unknown key " + quoted_excerpt(key.as_string()) + " next to overrides",
                   root_hint(root, key.as_string(), value), root_fix(root, key, value)};
  });
}

std::string found_instead_of_tenants(GoNode found) {
  if (found.kind() == NodeKind::sequence) return "a list";
  const auto text = found.as_string();
  return is_plain_value(text) ? quoted_excerpt(text) : "a string";
}

void refuse_tenants(GoNode tenants, Report& report) {
  report.add(code::overrides_wrong_type, position_of(tenants), Path{.name = root_key}, [&] {
    return Message{
        "overrides must be a mapping of tenants, not " + found_instead_of_tenants(tenants),
        "for example overrides: {\"team-a\": {ingestion: {rate_limit_bytes: 15000000, "
        "burst_size_bytes: 20000000}}}"};
  });
}

bool is_only_in(const FieldSpec& format, const FieldSpec& other, GoNode key, Version version) {
  const auto* const spec = format.child(key.as_string());
  return spec != nullptr && spec->known_to(version) && other.child(spec->name) == nullptr;
}

// True if a key of the tenant exists in the first format only.
bool has_key_of(const FieldSpec& format, const FieldSpec& other, GoNode tenant, Version version) {
  return std::ranges::any_of(entries_of(tenant), [&](const yaml::GoEntry& entry) {
    return is_only_in(format, other, entry.key, version);
  });
}

// Since 3.0 a flat name lands in the tenant's inline map, and counts only if it is there at the
// end. Each merged mapping starts that map anew, and the first of a list is merged last.
bool has_flat_key(const RawTenant& tenant, Version version) {
  const auto& schema = Schema::compiled_in();
  if (version < Version::v3_0)
    return has_key_of(schema.legacy(), schema.scoped(), tenant.block, version);
  for (GoNode next = tenant.block; !tenant.is_emptied && next.kind() == NodeKind::mapping;) {
    const GoNode mapping = std::exchange(next, {});
    for (std::size_t i = 0; i < mapping.size(); ++i) {
      const auto entry = mapping.entry(i);
      if (is_only_in(schema.legacy(), schema.scoped(), entry.key, version)) return true;
      if (entry.key.is_merge_key()) next = entry.value;
    }
    if (next.kind() == NodeKind::sequence && next.size() > 0) next = next.item(0);
  }
  return false;
}

}  // namespace

void refuse_duplicate(Report& report, GoNode key, const Path& path) {
  const auto position = position_of(key);
  // If the keys are equal as written, the yaml room has already reported them.
  if (report.locate(code::overrides_duplicate_key, position, path)) return;
  report.add(code::overrides_duplicate_key, position, path, [&] {
    Message words = duplicate_message(key);
    words.names_tenant = path.parent == nullptr;
    return words;
  });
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

DecodedFile::DecodedFile(GoNode root, const OverridesSettings& settings, Report& report)
    : settings_(settings), report_(report), root_(root) {
  Decoding decoding(*this, *settings.yaml.effort, tenants_tariff);
  StrictReader(overrides_fields(), settings.version, decoding).read_root(root);
  is_cut_short_ = decoding.is_over();
}

FileFormat DecodedFile::format() {
  if (format_) return *format_;
  const auto& schema = Schema::compiled_in();
  const auto has_flat = [&](const RawTenant& tenant) {
    return has_flat_key(tenant, settings_.version);
  };
  const auto has_scoped = [&](const RawTenant& tenant) {
    return has_key_of(schema.scoped(), schema.legacy(), tenant.block, settings_.version);
  };
  if (std::ranges::none_of(tenants_, has_flat)) return format_.emplace(FileFormat::scoped);
  return format_.emplace(std::ranges::any_of(tenants_, has_scoped) ? FileFormat::mixed
                                                                   : FileFormat::legacy);
}

// Without merges no key is lost, so the format need not be known.
Fields DecodedFile::tenant_fields() {
  const bool is_scoped = !root_.has_distinct_keys() && format() == FileFormat::scoped;
  return is_scoped ? scoped_tenant_fields() : Fields::of(*overrides_fields().root().first());
}

void DecodedFile::store(const Slot& slot, GoNode node, const yaml::GoView& view) {
  if (slot.of == Slot::Of::entry)
    return tenants_.push_back({slot.owner, node, view.is_null, view.is_marked});
  while (view.is_null && emptied_ < tenants_.size()) tenants_[emptied_++].is_emptied = true;
  if (node.kind() != NodeKind::mapping) return;
  Effort& effort = *settings_.yaml.effort;
  if (!effort.spend(steps_of(node.weight() * for_tenant_node + node.size() * for_tenant),
                    tenants_tariff.doing))
    return report_.add(yaml::too_costly(effort, position_of(node)));
  if (tenants_.empty()) tenants_.reserve(node.size());
}

void DecodedFile::refuse(Fault&& fault, const Path& path) {
  switch (fault.kind) {
    case Fault::Kind::unknown_field:
      if (has_env_reference(fault.value)) return leave_open({.node = fault.value}, path);
      return refuse_root_key(root_, fault.node, fault.value, report_);
    case Fault::Kind::wrong_type:
      hides_tenants_ |= settings_.lifts(code::overrides_wrong_type.code, {}, root_key);
      return refuse_tenants(fault.node, report_);
    case Fault::Kind::duplicate_key:
      tenants_.back().is_duplicate = true;
      return;
    default:
      return refuse_structure(report_, fault, path);
  }
}

void DecodedFile::leave_open(const Opening& /*opening*/, const Path& /*path*/) {
  hides_tenants_ = true;
}

}  // namespace tempo_admission::tempo
