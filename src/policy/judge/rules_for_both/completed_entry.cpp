#include "policy/judge/rules_for_both/completed_entry.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/judge/rules_for_both/lost_settings.hpp"
#include "policy/judge/tenant_rules/binding_limits.hpp"
#include "policy/model/limit_value.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/max_change.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

using OptionalValue = std::optional<tempo::FieldValue>;  // nullopt stands for an omitted field.

constexpr const char* not_allowed_by_policy = "the policy does not allow it";

// Returns the positive numbers that the limits name, with the nearest to `value` first. An omitted
// quota is unlimited, so the largest number is the nearest to that.
std::vector<tempo::FieldValue> numbers_in_limits(const FieldLimits& limits,
                                                 const OptionalValue& value) {
  std::vector<tempo::FieldValue> numbers;
  for (const Limit* limit : limits.refusing) {
    numbers.insert(numbers.end(), limit->allowed.begin(), limit->allowed.end());
    for (const auto& bound : {limit->min, limit->max})
      if (bound) numbers.push_back(*bound);
  }
  std::erase_if(numbers, [](const auto& number) { return !(number_in(number) > 0); });
  for (tempo::FieldValue& number : numbers) number.text = format_for_overrides_file(number);
  const long double wanted = value ? number_in(*value).value_or(0) : 0;
  std::ranges::stable_sort(numbers, {}, [wanted](const tempo::FieldValue& bound) {
    const long double number = number_in(bound).value_or(0);
    return wanted > 0 ? std::max(number - wanted, wanted - number) : -number;
  });
  return numbers;
}

class EntryCompleter {
 public:
  EntryCompleter(const IncompleteEntry& incomplete, BindingLimits& limits)
      : incomplete_(incomplete), limits_(limits) {
    result_.entry = incomplete.entry;
  }

  CompletedEntry complete() && {
    std::erase_if(result_.entry.fields,
                  [this](const tempo::Field& field) { return is_forbidden(field.path); });
    for (const LostSetting& setting : incomplete_.lost) add(setting);
    // The fields come before the limits, because it depends on the processors whether the limits of
    // the metrics-generator apply.
    std::vector<std::string> paths;
    for (const tempo::Field& field : result_.entry.fields) paths.push_back(field.path);
    for (const std::string& path : limits_.limited_paths()) paths.push_back(path);
    for (const std::string& path : paths) fit_to_limits(path);
    if (shortens_retention(value_at(retention_field)) ||
        (incomplete_.needs_all_defaults && !result_.left_out.empty()))
      result_.is_admissible = false;
    return std::move(result_);
  }

 private:
  [[nodiscard]] bool is_forbidden(std::string_view path) {
    return std::ranges::any_of(limits_.of(result_.entry, path).refusing,
                               [path](const Limit* limit) { return forbids(*limit, path); });
  }

  [[nodiscard]] OptionalValue value_at(std::string_view path) const {
    const tempo::Field* field = result_.entry.field(path);
    return field == nullptr ? OptionalValue() : field->value;
  }

  static void set_value(tempo::Tenant& entry, std::string_view path, const OptionalValue& value) {
    std::erase_if(entry.fields, [path](const tempo::Field& field) { return field.path == path; });
    if (value) entry.fields.push_back({std::string(path), *value});
  }

  [[nodiscard]] std::optional<long double> retention_with(const OptionalValue& value) const {
    if (value && number_in(*value) != 0) return number_in(*value);
    return incomplete_.fallback_retention;
  }

  [[nodiscard]] bool shortens_retention(const OptionalValue& value) const {
    return incomplete_.current_retention && retention_with(value) < *incomplete_.current_retention;
  }

  // Returns whether the limits, which are those on `path`, admit the entry with this value.
  [[nodiscard]] bool admits(const FieldLimits& limits, std::string_view path,
                            const OptionalValue& value) const {
    tempo::Tenant entry = result_.entry;
    set_value(entry, path, value);
    const TenantFields fields(entry);
    for (std::size_t index = 0; index < limits.refusing.size(); ++index) {
      const Limit& limit = *limits.refusing[index];
      if (breaks(limit, entry, fields)) return false;
      // A limit of the policy's section `retention` also holds for an entry that sets none.
      const auto retention = retention_with(value);
      if (limits.written[index]->path != retention_path || !retention) continue;
      if ((limit.min && retention < number_in(*limit.min)) ||
          (limit.max && retention > number_in(*limit.max)))
        return false;
    }
    return true;
  }

  // The retention is left out if the entry keeps traces longer without it, unless the policy
  // refuses that longer time.
  [[nodiscard]] bool should_copy_retention(const tempo::FieldValue& value) {
    if (value.has_placeholder || shortens_retention(value)) return false;
    if (incomplete_.needs_all_defaults || !incomplete_.fallback_retention)
      return incomplete_.is_refused;
    return number_in(value) >= *incomplete_.fallback_retention ||
           !admits(limits_.of(result_.entry, retention_field), retention_field, std::nullopt);
  }

  void add(const LostSetting& setting) {
    const tempo::Field& field = setting.field;
    if (is_forbidden(field.path)) {
      result_.left_out.push_back({field.path, not_allowed_by_policy});
    } else if (field.path == retention_field && !should_copy_retention(field.value)) {
      result_.left_out.push_back({field.path, "it may shorten the retention"});
    } else {
      result_.added.push_back(setting);
      if (!setting.is_credential) result_.entry.fields.push_back(field);
    }
  }

  [[nodiscard]] bool is_comparable(const LostSetting& setting) const {
    const tempo::FieldValue& value = setting.field.value;
    // A secret value that is not a list is only a digest.
    const bool is_list = std::holds_alternative<std::vector<std::string>>(value.value);
    return setting.source >= ValueSource::built_in ||
           (incomplete_.may_use_values && !value.has_placeholder && (is_list || !value.secret));
  }

  // Returns the list with only its admitted items. If none is, it returns nullopt, except for the
  // processors, which a new entry may not omit.
  [[nodiscard]] OptionalValue admitted_part_of_list(const FieldLimits& limits,
                                                    std::string_view path,
                                                    const tempo::FieldValue& value) const {
    constexpr std::size_t max_items = 16;
    const auto* items = std::get_if<std::vector<std::string>>(&value.value);
    if (items == nullptr || items->size() > max_items) return std::nullopt;
    tempo::FieldValue list = value;
    std::vector<std::string> admitted_items;
    for (const std::string& item : *items) {
      list.value = std::vector{item};
      if (admits(limits, path, list)) admitted_items.push_back(item);
    }
    if (admitted_items.empty() && path != processors_field) return std::nullopt;
    list.value = admitted_items;
    return list;
  }

  // Returns the value that the limits admit in place of `value`, or nullopt if there is none.
  [[nodiscard]] OptionalValue replacement(const FieldLimits& limits, const std::string& path,
                                          const OptionalValue& value) const {
    std::vector<tempo::FieldValue> candidates = numbers_in_limits(limits, value);
    if (const OptionalValue list = value ? admitted_part_of_list(limits, path, *value) : value)
      candidates.push_back(*list);
    for (const tempo::FieldValue& candidate : candidates)
      if (admits(limits, path, candidate) &&
          (path != retention_field || !shortens_retention(candidate)))
        return candidate;
    return std::nullopt;
  }

  void fit_to_limits(const std::string& path) {
    const FieldLimits limits = limits_.of(result_.entry, path);
    if (limits.refusing.empty()) return;
    const auto added = std::ranges::find_if(
        result_.added, [&](const LostSetting& setting) { return setting.field.path == path; });
    const bool is_added = added != result_.added.end();
    if (is_added && !is_comparable(*added)) {
      result_.has_unchecked_value = true;
      return;
    }
    const OptionalValue value = value_at(path);
    if (admits(limits, path, value)) return;
    const OptionalValue fitting = replacement(limits, path, value);
    set_value(result_.entry, path, fitting);
    if (is_added) result_.added.erase(added);
    // The policy's own finding tells the user about a value that the user wrote.
    if (value && !is_added)
      result_.is_admissible &= fitting.has_value();
    else if (fitting)
      result_.added.push_back({.field = {path, *fitting}, .source = ValueSource::policy});
    else
      result_.is_admissible &= admits(limits, path, std::nullopt);
    if (is_added && !fitting) result_.left_out.push_back({path, not_allowed_by_policy});
  }

  const IncompleteEntry& incomplete_;
  BindingLimits& limits_;
  CompletedEntry result_;
};

}  // namespace

CompletedEntry complete_entry(const IncompleteEntry& incomplete, BindingLimits& limits) {
  return EntryCompleter(incomplete, limits).complete();
}

}  // namespace tempo_admission::policy
