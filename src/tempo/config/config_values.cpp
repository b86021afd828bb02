#include "tempo/config/config_values.hpp"

#include <algorithm>
#include <functional>

#include "tempo/schema/field_value.hpp"
#include "tempo/schema/tempo_fields.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::less<const FieldRow*> is_before;

}  // namespace

ConfigValues::ConfigValues(Version version, const std::vector<Stored>& stored,
                           bool has_legacy_overrides)
    : version_(version), has_legacy_overrides_(has_legacy_overrides) {
  values_.reserve(stored.size());
  for (std::uint32_t order = 0; order < stored.size(); ++order) {
    const auto& [row, node, is_null] = stored[order];
    (is_null ? nulls_ : values_).push_back({row, node, order});
  }
  std::sort(values_.begin(), values_.end(), [](const Value& a, const Value& b) {
    return a.row == b.row ? a.order > b.order : is_before(a.row, b.row);
  });
}

const ConfigValues::Value* ConfigValues::null_of(const FieldRow& row) const {
  const auto last = std::find_if(nulls_.rbegin(), nulls_.rend(),
                                 [&](const Value& null) { return null.row->holds(row); });
  return last == nulls_.rend() ? nullptr : &*last;
}

ConfigValue ConfigValues::at(std::string_view path) const {
  const FieldRow* row = find_config_field(path, version_);
  if (row == nullptr) return {};
  const auto found = std::lower_bound(
      values_.begin(), values_.end(), row,
      [](const Value& value, auto* wanted) { return is_before(value.row, wanted); });
  const bool is_written = found != values_.end() && found->row == row;
  const Value* null = null_of(*row);
  if (null != nullptr && (!is_written || null->order > found->order))
    return {ConfigValue::From::zero, null->node, {}, row};
  if (is_written) return {ConfigValue::From::file, found->node, {}, row};
  return {ConfigValue::From::default_value, {}, row->default_value, row};
}

std::vector<yaml::GoNode> ConfigValues::parts_of(std::string_view path) const {
  std::vector<yaml::GoNode> parts;
  const FieldRow* row = find_config_field(path, version_);
  if (row == nullptr) return parts;
  const Value* null = null_of(*row);
  for (const auto& value : std::ranges::equal_range(values_, row, is_before, &Value::row))
    if (null == nullptr || value.order > null->order) parts.push_back(value.node);
  return parts;
}

Position ConfigValues::place_for(std::string_view path) const {
  while (!path.empty()) {
    if (const auto node = at(path).node) return position_of(node);
    const auto dot = path.rfind('.');
    path = path.substr(0, dot == path.npos ? 0 : dot);
  }
  return {};
}

bool ConfigValues::mentions(std::string_view path) const {
  const FieldRow* row = find_config_field(path, version_);
  const auto is_inside = [&](const Value& value) { return row->holds(*value.row); };
  return row != nullptr && (std::any_of(values_.begin(), values_.end(), is_inside) ||
                            std::any_of(nulls_.begin(), nulls_.end(), is_inside));
}

}  // namespace tempo_admission::tempo
