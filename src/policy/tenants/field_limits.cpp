#include "policy/tenants/field_limits.hpp"

#include <algorithm>
#include <array>
#include <compare>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

#include "policy/model/limit_value.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "policy/tenants/tenant_findings.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view not_checkable =
    "depends on the environment (${...}), so the limit cannot be checked";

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
  return std::visit(
      [](const auto& held) -> std::partial_ordering {
        using Value = std::decay_t<decltype(held)>;
        if constexpr (std::is_arithmetic_v<Value> && !std::is_same_v<Value, bool>)
          return held <=> Value{0};
        else
          return std::partial_ordering::unordered;
      },
      value.value);
}

std::string supported_values(const Limit& limit) {
  std::string list;
  for (const auto& allowed : limit.allowed) list += (list.empty() ? "" : ", ") + allowed.text;
  return "supported values: " + list;
}

bool allows_zero(const Limit& limit) {
  const auto equals_zero = [](const tempo::FieldValue& value) { return sign_of(value) == 0; };
  return limit.allowed.empty() || std::ranges::any_of(limit.allowed, equals_zero);
}

// Hands findings on until no more are wanted.
class Faults {
 public:
  explicit Faults(const LimitReport& report) : report_(report) {}
  [[nodiscard]] bool is_done() const { return is_done_; }
  void add(Diagnostic what) {
    if (!is_done_) is_done_ = !report_(std::move(what));
  }

 private:
  const LimitReport& report_;
  bool is_done_ = false;
};

// Judges one value that is set.
class ValueCheck {
 public:
  ValueCheck(const Limit& limit, const std::string& tenant, const std::string& path,
             const tempo::FieldValue& value, Faults& out)
      : limit_(limit), tenant_(tenant), path_(path), value_(value), out_(out) {}

  void run() {
    if (limit_.forbidden) return note(code::tenants_forbidden_field, "must not be set");
    if (value_.has_placeholder)
      check_placeholder();
    else
      check_range_and_list();
    check_pattern();
  }

 private:
  // The value is unknown, so no bound holds for it. A pattern is about the text as written.
  void check_placeholder() {
    if (limit_.refuses_placeholder(value_))
      note(code::tenants_placeholder, std::string(not_checkable));
  }

  // A 0 that selects Tempo's own setting is not the tenant's choice.
  void check_range_and_list() {
    if (sign_of(value_) == 0 && zero_means(limit_.path) == ZeroMeans::global) return;
    if (!is_without_limit()) check_range();
    check_allowed();
  }

  // True if the number means "no limit", and the range has been judged for that.
  bool is_without_limit() {
    const auto sign = sign_of(value_);
    if (!(sign <= 0)) return false;
    const auto meaning = zero_means(limit_.path);
    if (meaning != ZeroMeans::unlimited && meaning != ZeroMeans::unlimited_if_written) return false;
    if (limit_.max) {
      note(code::tenants_unlimited, "is " + value_.text + ", which means unlimited; at most " +
                                        limit_.max->text + " is allowed");
      return true;
    }
    return sign == 0;
  }

  // NaN is outside every range.
  void check_range() {
    if (limit_.min && !(compare(value_, *limit_.min) >= 0))
      note(code::tenants_below_minimum,
           "is " + value_.text + "; at least " + limit_.min->text + " is required");
    if (limit_.max && !(compare(value_, *limit_.max) <= 0))
      note(code::tenants_above_maximum,
           "is " + value_.text + "; at most " + limit_.max->text + " is allowed");
  }

  [[nodiscard]] bool is_allowed(const tempo::FieldValue& value) const {
    return std::any_of(limit_.allowed.begin(), limit_.allowed.end(),
                       [&](const auto& allowed) { return compare(allowed, value) == 0; });
  }

  [[nodiscard]] bool is_allowed_item(const std::string& item) const {
    return std::any_of(limit_.allowed.begin(), limit_.allowed.end(), [&](const auto& allowed) {
      const auto* list = std::get_if<std::vector<std::string>>(&allowed.value);
      return list && std::find(list->begin(), list->end(), item) != list->end();
    });
  }

  void check_allowed() {
    if (limit_.allowed.empty()) return;
    std::string wrong;
    if (const auto* items = list_items())
      wrong = holds_but_for(*items, [&](const auto& item) { return is_allowed_item(item); });
    else if (!is_allowed(value_))
      wrong = "is " + value_.text;
    if (!wrong.empty())
      note(code::tenants_value_not_allowed, wrong + "; " + supported_values(limit_));
  }

  [[nodiscard]] const std::vector<std::string>* list_items() const {
    return std::get_if<std::vector<std::string>>(&value_.value);
  }

  // "contains x, y": the items that are not allowed; empty if all are.
  template <class IsGood>
  [[nodiscard]] std::string holds_but_for(const std::vector<std::string>& items,
                                          IsGood&& is_good) const {
    std::string bad;
    for (const auto& item : items)
      if (!is_good(item)) bad += (bad.empty() ? "contains " : ", ") + item;
    return bad.empty() || !value_.secret ? bad : "is " + value_.text;
  }

  [[nodiscard]] bool fits_pattern(std::string_view text) const {
    return re2::RE2::FullMatch(re2::StringPiece(text.data(), text.size()), *limit_.pattern);
  }

  void check_pattern() {
    if (!limit_.pattern) return;
    std::string wrong;
    const auto* text = std::get_if<std::string>(&value_.value);
    if (const auto* items = list_items())
      wrong = holds_but_for(*items, [&](const auto& item) { return fits_pattern(item); });
    else if (!fits_pattern(text ? *text : value_.text))
      wrong = value_.has_placeholder && !value_.secret ? "has ${...}" : "is " + value_.text;
    if (!wrong.empty())
      note(code::tenants_pattern_mismatch,
           wrong + ", which does not match " + limit_.pattern->pattern());
  }

  void note(const FindingInfo& info, const std::string& what) {
    out_.add(tenant_fault(info, path_ + " " + what, tenant_ + "." + path_, value_.position,
                          limit_.reason));
  }

  const Limit& limit_;
  const std::string& tenant_;
  const std::string& path_;
  const tempo::FieldValue& value_;
  Faults& out_;
};

// Judges one tenant by one limit.
class LimitCheck {
 public:
  LimitCheck(const Limit& limit, const tempo::Tenant& tenant, const TenantFields& fields,
             Faults& out)
      : limit_(limit), tenant_(tenant), fields_(fields), out_(out) {}

  void run() {
    is_set_ = limit_.is_section ? check_section() : check_values();
    if (!check_placeholders() && !is_set_) check_absent();
  }

 private:
  bool check_values() {
    if (!tempo::is_header_path(limit_.path)) {
      const auto* field = fields_.find(limit_.path);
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
    ValueCheck(limit_, tenant_.name, field.path, field.value, out_).run();
  }

  // True if the environment provides the field, or may. A section that is set stays so, whatever
  // the environment adds to it.
  bool check_placeholders() {
    const auto placeholders = fields_.placeholders_of(limit_.path);
    for (const auto* placeholder : placeholders) {
      if (out_.is_done()) return true;
      const bool is_inside = placeholder->path.size() >= limit_.path.size();
      if (is_inside && limit_.is_section && is_set_) continue;
      if (is_inside && (limit_.forbidden || !limit_.is_section)) {
        check(*placeholder);
      } else if (!limit_.placeholders_allowed) {
        note_at(placeholder->value.position, code::tenants_placeholder, std::string(not_checkable));
      }
    }
    return !placeholders.empty();
  }

  void check_absent() {
    if (limit_.required) return note_absent(code::tenants_required_field, "must be set");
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
    if (!allows_zero(limit_))
      return note_absent(code::tenants_value_not_allowed,
                         "is not set, which means 0; " + supported_values(limit_));
    if (meaning == ZeroMeans::unlimited && limit_.max)
      return note_absent(code::tenants_unlimited, "is not set, which means unlimited; at most " +
                                                      limit_.max->text + " is allowed");
    if (meaning == ZeroMeans::nothing && limit_.min && sign_of(*limit_.min) > 0)
      note_absent(code::tenants_below_minimum,
                  "is not set, which means 0; at least " + limit_.min->text + " is required");
  }

  // A field whose value could not be read is not absent.
  void note_absent(const FindingInfo& info, const std::string& what) {
    if (!fields_.is_unread(limit_.path)) note_at(fields_.nearest_key(limit_.path), info, what);
  }

  void note_at(Position position, const FindingInfo& info, const std::string& what) {
    out_.add(tenant_fault(info, limit_.path + " " + what, tenant_.name + "." + limit_.path,
                          position, limit_.reason));
  }

  const Limit& limit_;
  const tempo::Tenant& tenant_;
  const TenantFields& fields_;
  Faults& out_;
  bool is_set_ = false;
};

bool limits_names(const TextRule& rule) {
  const auto& names = rule.names;
  return names.charset != NameCharset::any || names.min_length > 0 || names.max_length ||
         names.pattern || !names.reserved.empty() || !names.allow.empty() || !names.deny.empty() ||
         names.wildcard == WildcardTenant::forbidden || rule.max_tenants;
}

bool is_for(const Limit& limit, const tempo::Tenant& tenant) {
  if (tenant.name_has_placeholder) return true;  // it may become any name
  const bool is_chosen = limit.tenants.empty() || matches_any(limit.tenants, tenant.name);
  return is_chosen && !matches_any(limit.except, tenant.name);
}

}  // namespace

ZeroMeans zero_means(std::string_view path) {
  constexpr std::string_view in_config = "overrides.defaults.";  // of tempo.yaml
  if (path.starts_with(in_config)) path.remove_prefix(in_config.size());
  for (const auto& [known, meaning] : meanings)
    if (known == path) return meaning;
  return ZeroMeans::zero;
}

tempo::FieldValue shown_as_null(tempo::FieldValue zero) {
  zero.text = zero.text.empty() ? "null" : "null (" + zero.text + ")";
  return zero;
}

Diagnostics check_hidden_tenants(const TextRule& rule) {
  const auto is_checked = [](const Limit& limit) { return !limit.placeholders_allowed; };
  std::string unknown;
  if (std::any_of(rule.limits.begin(), rule.limits.end(), is_checked)) unknown = "limits";
  if (limits_names(rule)) unknown += unknown.empty() ? "names" : " and names";
  if (unknown.empty()) return {};
  return {tenant_fault(
      code::tenants_placeholder,
      "the tenants depend on the environment (${...}), so " + unknown + " cannot be checked",
      "overrides", {})};
}

bool check_limits(const std::vector<Limit>& limits, const tempo::Tenant& tenant,
                  const LimitReport& report) {
  if (tenant.is_null || limits.empty()) return true;  // already reported as empty
  const TenantFields fields(tenant);
  Faults faults(report);
  for (const auto& limit : limits) {
    if (is_for(limit, tenant)) LimitCheck(limit, tenant, fields, faults).run();
    if (faults.is_done()) return false;
  }
  return true;
}

}  // namespace tempo_admission::policy
