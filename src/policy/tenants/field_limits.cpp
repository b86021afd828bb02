#include "policy/tenants/field_limits.hpp"

#include <algorithm>
#include <array>
#include <compare>
#include <optional>
#include <utility>
#include <variant>

#include "policy/model/limit_value.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/tenants/broken_bounds.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {
namespace {

constexpr const char* not_checkable =
    "depends on the environment (${...}), so the policy's limit cannot be checked";

constexpr std::array<std::pair<std::string_view, ZeroMeans>, 23> meanings = {{
    {"ingestion.rate_limit_bytes", ZeroMeans::nothing},
    {"ingestion.burst_size_bytes", ZeroMeans::nothing},
    {"ingestion.max_traces_per_user", ZeroMeans::unlimited},
    {"ingestion.max_global_traces_per_user", ZeroMeans::unlimited},
    {"global.max_bytes_per_trace", ZeroMeans::unlimited},
    {"read.max_bytes_per_tag_values_query", ZeroMeans::unlimited},
    {"read.max_blocks_per_tag_values_query", ZeroMeans::unlimited},
    {"metrics_generator.max_active_series", ZeroMeans::unlimited},
    {"metrics_generator.max_active_entities", ZeroMeans::unlimited},
    {"metrics_generator.max_cardinality_per_label", ZeroMeans::unlimited},
    {"compaction.block_retention", ZeroMeans::global},
    {"compaction.compaction_window", ZeroMeans::global},
    {"read.max_search_duration", ZeroMeans::global},
    {"read.max_metrics_duration", ZeroMeans::global},
    {"metrics_generator.collection_interval", ZeroMeans::global},
    // The tenant is spread over every instance, as it is without shuffle sharding.
    {"ingestion.tenant_shard_size", ZeroMeans::unlimited_if_written},
    {"metrics_generator.ring_size", ZeroMeans::unlimited_if_written},
    // Of tempo.yaml, from Tempo's reference of its configuration ("0 disables").
    {"distributor.max_attribute_bytes", ZeroMeans::unlimited_if_written},
    {"query_frontend.search.max_duration", ZeroMeans::unlimited_if_written},
    {"query_frontend.search.max_result_limit", ZeroMeans::unlimited_if_written},
    {"query_frontend.search.max_spans_per_span_set", ZeroMeans::unlimited_if_written},
    {"query_frontend.metrics.max_duration", ZeroMeans::unlimited_if_written},
    {"query_frontend.metrics.max_response_series", ZeroMeans::unlimited_if_written},
}};

// How a number compares with 0; any other value is unordered.
std::partial_ordering sign_of(const tempo::FieldValue& value) {
  const auto number = number_in(value);
  return number ? *number <=> 0.0L : std::partial_ordering::unordered;
}

const std::vector<std::string>* list_in(const tempo::FieldValue& value) {
  return std::get_if<std::vector<std::string>>(&value.value);
}

// Numbers, switches and the placeholder for a secret need no quotation marks.
std::string shown(const tempo::FieldValue& value) {
  const auto* text = std::get_if<std::string>(&value.value);
  return text != nullptr && *text == value.text && !value.secret ? in_fitting_quotes(*text)
                                                                 : value.text;
}

// `allowed` and `forbidden` are such lists.
struct ValueList {
  const std::vector<tempo::FieldValue>& values;
  bool has_good_values;

  // `is_it` tells whether a listed value is the one in question.
  [[nodiscard]] bool admits(const auto& is_it) const {
    return values.empty() || std::ranges::any_of(values, is_it) == has_good_values;
  }
  [[nodiscard]] std::string demand() const {
    std::vector<std::string> texts;
    for (const tempo::FieldValue& value : values) {
      const auto* items = list_in(value);
      if (items == nullptr || items->empty() || value.secret)
        texts.push_back(shown(value));
      else
        for (const std::string& item : *items) texts.push_back(in_fitting_quotes(item));
    }
    return (has_good_values ? "the policy allows only " : "the policy forbids ") + joined(texts);
  }
};

std::array<ValueList, 2> value_lists_of(const Limit& limit) {
  return {{{.values = limit.allowed, .has_good_values = true},
           {.values = limit.forbidden_values, .has_good_values = false}}};
}

std::optional<std::string> demand_against_zero(const Limit& limit) {
  for (const ValueList& list : value_lists_of(limit))
    if (!list.admits([](const auto& listed) { return sign_of(listed) == 0; })) return list.demand();
  return std::nullopt;
}

// What is wrong with a value that is set: findings, and the rest of their sentences about it.
struct Complaint {
  const FindingInfo* info;
  std::string text;
  std::vector<std::string> quoted_values = {};
};
using Complaints = std::vector<Complaint>;

// NaN is outside every range.
void check_range(const Limit& limit, const tempo::FieldValue& value, Complaints& out) {
  const auto sign = sign_of(value);
  const auto meaning = sign <= 0 ? zero_means(limit.path) : ZeroMeans::zero;
  if (meaning == ZeroMeans::unlimited || meaning == ZeroMeans::unlimited_if_written) {
    if (limit.max)
      out.emplace_back(&code::tenants_unlimited,
                       "is " + value.text + ", which means unlimited" + but_at_most(*limit.max));
    if (limit.max || sign == 0) return;
  }
  const auto beside = [&](const tempo::FieldValue& bound) {
    return value.secret ? value.text : in_unit_of(bound, number_in(value).value_or(0), value.text);
  };
  if (limit.min && !(compare(value, *limit.min) >= 0))
    out.emplace_back(&code::tenants_below_minimum,
                     "is " + beside(*limit.min) + but_at_least(*limit.min));
  if (limit.max && !(compare(value, *limit.max) <= 0))
    out.emplace_back(&code::tenants_above_maximum,
                     "is " + beside(*limit.max) + but_at_most(*limit.max));
}

// "contains 'x', 'y'": the items of the list that are not good; empty if all are.
template <class IsGood>
std::string bad_items(const tempo::FieldValue& list, const IsGood& is_good) {
  std::string bad;
  for (const auto& item : *list_in(list))
    if (!is_good(item)) bad += (bad.empty() ? "contains " : ", ") + in_fitting_quotes(item);
  return bad.empty() || !list.secret ? bad : "is " + list.text;
}

// The string itself, or those items of a list that are not good; nothing of a secret.
template <class IsGood>
std::vector<std::string> quoted_values_of(const tempo::FieldValue& value, const IsGood& is_good) {
  if (value.secret) return {};
  if (!list_in(value)) return {value.text};
  std::vector<std::string> items = *list_in(value);
  std::erase_if(items, is_good);
  return items;
}

void check_listed_values(const Limit& limit, const tempo::FieldValue& value, Complaints& out) {
  for (const ValueList& list : value_lists_of(limit)) {
    if (list.values.empty()) continue;
    const auto is_good_item = [&](const std::string& item) {
      return list.admits(
          [&](const auto& listed) { return list_in(listed) && is_one_of(item, *list_in(listed)); });
    };
    std::string wrong;
    if (list_in(value))
      wrong = bad_items(value, is_good_item);
    else if (value.is_lifted ||
             !list.admits([&](const auto& listed) { return compare(listed, value) == 0; }))
      wrong = "is " + shown(value);
    // The demand of a list of allowed values quotes the good items too.
    const auto is_unquoted = [&](const std::string& item) {
      return !list.has_good_values && is_good_item(item);
    };
    if (!wrong.empty())
      out.emplace_back(&code::tenants_value_not_allowed, wrong + ", but " + list.demand(),
                       quoted_values_of(value, is_unquoted));
  }
}

void check_pattern(const re2::RE2& pattern, const tempo::FieldValue& value, Complaints& out) {
  const auto fits = [&](const std::string& text) { return re2::RE2::FullMatch(text, pattern); };
  std::string wrong;
  const auto* text = std::get_if<std::string>(&value.value);
  if (list_in(value))
    wrong = bad_items(value, fits);
  else if (!fits(text ? *text : value.text))
    wrong = value.has_placeholder && !value.secret ? "has ${...}" : "is " + shown(value);
  if (!wrong.empty())
    out.emplace_back(&code::tenants_pattern_mismatch,
                     wrong + ", which does not match the policy's pattern " +
                         in_fitting_quotes(pattern.pattern()),
                     value.has_placeholder && !list_in(value) ? std::vector<std::string>()
                                                              : quoted_values_of(value, fits));
}

// No bound holds for a value from the environment; a pattern is about the text as written. A 0 that
// selects Tempo's own setting is not the tenant's choice.
Complaints check_value(const Limit& limit, const tempo::FieldValue& value) {
  if (limit.forbidden)
    return {{&code::tenants_forbidden_field, "is set, but the policy forbids that field"}};
  Complaints out;
  if (value.has_placeholder) {
    if (limit.refuses_placeholder(value))
      out.emplace_back(&code::tenants_placeholder, not_checkable);
  } else if (sign_of(value) != 0 || zero_means(limit.path) != ZeroMeans::global) {
    check_range(limit, value, out);
    check_listed_values(limit, value, out);
  }
  if (limit.pattern) check_pattern(*limit.pattern, value, out);
  return out;
}

// Judges one tenant by one limit.
class LimitCheck {
 public:
  LimitCheck(const Limit& limit, const tempo::Tenant& tenant, const TenantFields& fields,
             const LimitReport& report)
      : limit_(limit), tenant_(tenant), fields_(fields), report_(report) {}

  // Returns false if no more findings are wanted.
  bool run() {
    if (!limit_.allowed_fields.empty()) return check_unlisted_fields();
    is_set_ = limit_.is_section ? check_section() : check_values();
    if (!check_placeholders() && !is_set_) check_absent();
    return goes_on_;
  }

 private:
  // A map is set by its entries, which are fields of their own.
  bool check_unlisted_fields() {
    constexpr std::size_t max_named = 4;
    const auto check_listed = [&](const std::string& path, Position position) {
      if (goes_on_ && forbids(limit_, path))
        note(path, position, code::tenants_forbidden_field,
             "is set, but the policy allows only " + first_few(limit_.allowed_fields, max_named));
    };
    for (const auto* fields : {&tenant_.fields, &tenant_.unknown_fields})
      for (const tempo::Field& field : *fields)
        if (!field.value.is_map) check_listed(field.path, field.value.position);
    for (const std::string& path : tenant_.unread_fields) check_listed(path, tenant_.position);
    for (const tempo::Field& open : tenant_.placeholders) {
      if (!open.path.empty() && !tempo::is_known_section(open.path))
        check_listed(open.path, open.value.position);
      else if (forbids(limit_, open.path))
        note(open.path.empty() ? limit_.allowed_fields.front() : open.path, open.value.position,
             code::tenants_placeholder, not_checkable);
    }
    return goes_on_;
  }

  bool check_values() {
    if (!tempo::is_header_path(limit_.path)) {
      const auto* field = fields_.find(limit_.path);
      if (!field) field = tenant_.lifted_value_at(limit_.path);
      if (field) check(*field);
      return field != nullptr;
    }
    // Each spelling of a header counts: Go keeps one of them, and which one is left to chance.
    const auto spellings = fields_.at_or_below(limit_.path);
    for (const auto* field : spellings) check(*field);
    return !spellings.empty();
  }

  // A section is set if anything in it is.
  bool check_section() {
    const auto set = fields_.at_or_below(limit_.path);
    if (limit_.forbidden && !set.empty()) check(*set.front());
    return !set.empty();
  }

  void check(const tempo::Field& field) {
    for (const auto& [info, what, quoted_values] : check_value(limit_, field.value))
      note(field.path, field.value.position, *info, what, quoted_values);
  }

  // True if the environment provides the field, or may. A section that is set stays so, whatever
  // the environment adds to it.
  bool check_placeholders() {
    const auto placeholders = fields_.placeholders_of(limit_.path);
    for (const auto* placeholder : placeholders) {
      if (!goes_on_) return true;
      const bool is_inside = placeholder->path.size() >= limit_.path.size();
      if (is_inside && limit_.is_section && is_set_) continue;
      if (is_inside && (limit_.forbidden || !limit_.is_section)) {
        check(*placeholder);
      } else if (!limit_.placeholders_allowed) {
        note(limit_.path, placeholder->value.position, code::tenants_placeholder, not_checkable);
      }
    }
    return !placeholders.empty();
  }

  void check_absent() {
    if (limit_.required)
      return note_absent(code::tenants_required_field, "is not set, but the policy requires it");
    if (limit_.forbidden) return;
    const auto null = limit_.zero ? fields_.null_at(limit_.path) : std::nullopt;
    if (!null) return check_unwritten();
    tempo::Field field{limit_.path, shown_as_null(*limit_.zero)};
    field.value.position = *null;
    check(field);
  }

  void check_unwritten() {
    const auto meaning = zero_means(limit_.path);
    if (meaning != ZeroMeans::unlimited && meaning != ZeroMeans::nothing) return;
    is_idle_ = is_cap_of_generator(limit_.path) && makes_no_metrics(tenant_);
    if (is_idle_ && !limit_.may_gain_processors) return;
    if (const auto demand = demand_against_zero(limit_))
      return note_absent(code::tenants_value_not_allowed,
                         "is not set, which means 0, but " + *demand);
    if (meaning == ZeroMeans::unlimited && limit_.max)
      return note_absent(code::tenants_unlimited,
                         "is not set, which means unlimited" + but_at_most(*limit_.max));
    if (meaning == ZeroMeans::nothing && limit_.min && sign_of(*limit_.min) > 0)
      note_absent(code::tenants_below_minimum,
                  "is not set, which means 0" + but_at_least(*limit_.min));
  }

  // A field whose value could not be read is not absent.
  void note_absent(const FindingInfo& info, const std::string& what) {
    if (!fields_.is_unread(limit_.path))
      note(limit_.path, fields_.nearest_key(limit_.path), info, what);
  }

  void note(const std::string& path, Position position, const FindingInfo& info,
            const std::string& what, const std::vector<std::string>& quoted_values = {}) {
    constexpr std::size_t max_compared_bytes = 1024;
    if (!goes_on_) return;
    Diagnostic fault = tenant_fault(info, path + " " + what, tenant_.name + "." + path, position);
    fault.quoted_values = quoted_values;
    fault.hint = bound_to_write(limit_, fault);
    add_reason(fault, reason_for_tenant(limit_, tenant_.name));
    if (const auto* field = fields_.find(path); field != nullptr && !field->value.secret)
      fault.offending_value = field->value.text.substr(0, max_compared_bytes);
    if (is_idle_) fault.detail = Detail::may_gain_processors;
    add_scope_of_bound(limit_, tenant_.name, fault);
    goes_on_ = report_(fault);
  }

  const Limit& limit_;
  const tempo::Tenant& tenant_;
  const TenantFields& fields_;
  const LimitReport& report_;
  bool goes_on_ = true;
  bool is_set_ = false;
  bool is_idle_ = false;  // it omits a cap of the generator, and has no processors
};

bool limits_names(const TextRule& rule) {
  const auto& names = rule.names;
  return names.charset != NameCharset::any || names.min_length > 0 || names.max_length ||
         names.pattern || !names.reserved.empty() || !names.allow.empty() || !names.deny.empty() ||
         names.wildcard == WildcardTenant::forbidden || rule.max_tenants;
}

}  // namespace

bool is_for(const Limit& limit, const tempo::Tenant& tenant) {
  if (tenant.name_has_placeholder) return true;  // it may become any name
  const bool is_chosen = limit.tenants.empty() || matches_any(limit.tenants, tenant.name);
  return is_chosen && !matches_any(limit.except, tenant.name);
}

ZeroMeans zero_means(std::string_view path) {
  constexpr std::string_view in_config = "overrides.defaults.";  // of tempo.yaml
  if (path.starts_with(in_config)) path.remove_prefix(in_config.size());
  for (const auto& [known, meaning] : meanings)
    if (known == path) return meaning;
  return ZeroMeans::zero;
}

bool is_cap_of_generator(std::string_view path) {
  return path.starts_with("metrics_generator.") && zero_means(path) == ZeroMeans::unlimited;
}

bool makes_no_metrics(const tempo::Tenant& tenant) {
  constexpr std::string_view path = "metrics_generator.processors";
  if (may_be_set(tenant, path) || is_one_of(path, tenant.unread_fields)) return false;
  const tempo::Field* processors = tenant.field(path);
  return processors == nullptr ||
         (list_in(processors->value) != nullptr && list_in(processors->value)->empty());
}

tempo::FieldValue shown_as_null(tempo::FieldValue zero) {
  zero.text = zero.text.empty() ? "null" : "null (" + zero.text + ")";
  return zero;
}

Diagnostics check_hidden_tenants(const TextRule& rule, const std::vector<Limit>& limits) {
  const auto is_checked = [](const Limit& limit) { return !limit.placeholders_allowed; };
  std::string unknown;
  if (std::ranges::any_of(limits, is_checked)) unknown = "limits";
  if (limits_names(rule)) unknown += unknown.empty() ? "names" : " and names";
  if (unknown.empty()) return {};
  return {tenant_fault(code::tenants_placeholder,
                       "the tenants depend on the environment (${...}), so " + unknown +
                           " cannot be checked against the policy",
                       "overrides", {})};
}

bool forbids(const Limit& limit, std::string_view path) {
  const auto covers_it = [path](const std::string& listed) {
    return is_at_or_below(path, listed) || is_same_path(path, listed);
  };
  if (limit.allowed_fields.empty()) return limit.forbidden && covers_it(limit.path);
  return std::ranges::none_of(limit.allowed_fields, covers_it);
}

bool breaks(const Limit& limit, const tempo::Tenant& tenant, const TenantFields& fields) {
  const LimitReport stop_at_first = [](const Diagnostic&) { return false; };
  return !LimitCheck(limit, tenant, fields, stop_at_first).run();
}

bool check_limits(const std::vector<Limit>& limits, const tempo::Tenant& tenant, Effort& effort,
                  const LimitReport& report) {
  if (tenant.is_null || limits.empty()) return true;  // already reported as empty
  const TenantFields fields(tenant);
  BrokenBounds bounds(effort);
  for (const Limit& limit : limits) {
    if (!is_for(limit, tenant)) continue;
    const LimitReport report_unless_bound = [&](Diagnostic fault) {
      if (!is_about_bound(fault)) return report(std::move(fault));
      bounds.add(limit, std::move(fault));
      return true;
    };
    if (!LimitCheck(limit, tenant, fields, report_unless_bound).run()) return false;
  }
  return std::ranges::all_of(bounds.strictest(), report, &BrokenBound::fault);
}

}  // namespace tempo_admission::policy
