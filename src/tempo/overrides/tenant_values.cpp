#include "tempo/overrides/tenant_values.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include "tempo/findings/path.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

class TenantValues {
 public:
  TenantValues(const OverridesSettings& settings, LimitsOf whose, Tenant& tenant, Report& report)
      : settings_(settings),
        whose_(whose),
        tenant_(tenant),
        report_(report),
        path_{.name = tenant.name} {}

  void add(const WrittenValue& written) {
    const FieldSpec& spec = *written.spec;
    const GoNode node = written.node;
    if (settings_.expand_env && has_env_reference(node)) return;  // a placeholder already
    if (is_map(spec.type) && node.kind() == NodeKind::mapping) return add_map(written);
    if (spec.type == FieldType::sections && node.kind() == NodeKind::sequence)
      return add_checked(written, blocks_value(spec, node));
    if (auto value = read_value(spec, node)) return add_checked(written, *std::move(value));
    if (has_open_item(node)) tenant_.placeholders.push_back(placeholder(spec.path, node));
  }

 private:
  void add_checked(const WrittenValue& written, FieldValue&& value) {
    const FieldSpec& spec = *written.spec;
    const Path path = path_.below(spec.is_flat ? spec.name : spec.path);
    const Reading reading{settings_,    report_, tenant_.name,   path,
                          written.node, value,   written.before, whose_};
    check_number(spec, reading);
    check_rules(spec, reading);
    value.has_placeholder = settings_.expand_env && has_open_item(written.node);
    tenant_.fields.emplace_back(std::string(spec.path), std::move(value));
  }

  // The list of its keys, then each entry as a field.
  void add_map(const WrittenValue& written) {
    const FieldSpec& map = *written.spec;
    std::vector<std::string> keys;
    std::vector<Field> fields;
    const auto entries = entries_of(written.node, written.before);
    keys.reserve(entries.size());
    fields.reserve(entries.size());
    for (const auto& entry : entries) {
      const auto name = entry.key.as_string();
      keys.emplace_back(map.type == FieldType::secrets ? redacted_header_name(name) : name);
      if (has_env_reference(entry.key))
        tenant_.placeholders.push_back(placeholder(map.path, entry.key));
      auto path = std::string(map.path) + "." + keys.back();
      if (auto value = read_entry(map, entry.value)) {
        value->has_placeholder = has_env_reference(entry.value);
        fields.push_back({std::move(path), *std::move(value)});
      } else if (has_env_reference(entry.value)) {
        tenant_.placeholders.push_back(placeholder(path, entry.value));
      }
    }
    auto whole = list_value(std::move(keys), position_of(written.node));
    whole.is_map = true;
    add_checked(written, std::move(whole));
    // Large maps make the costliest reviews, and growth would leave freed blocks in the heap.
    tenant_.fields.reserve(tenant_.fields.capacity() + fields.size());
    std::ranges::move(fields, std::back_inserter(tenant_.fields));
  }

  const OverridesSettings& settings_;
  LimitsOf whose_;
  Tenant& tenant_;
  Report& report_;
  Path path_;
};

}  // namespace

Field placeholder(std::string_view path, GoNode node) {
  Field field{std::string(path.substr(0, path.find("[]"))), {}};
  field.value.value = node.kind() == NodeKind::scalar ? std::string(node.text()) : flow_text(node);
  field.value.has_placeholder = true;
  field.value.position = position_of(node);
  return field;
}

void add_values(std::span<const WrittenValue> values, const OverridesSettings& settings,
                LimitsOf whose, Tenant& tenant, Report& report) {
  tenant.fields.reserve(values.size());
  TenantValues typed(settings, whose, tenant, report);
  for (const auto& value : values)
    if (!settings.yaml.effort->is_spent()) typed.add(value);
}

}  // namespace tempo_admission::tempo
