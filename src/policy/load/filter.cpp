#include "policy/load/filter.hpp"

#include <algorithm>
#include <array>

#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_glob = 256;
constexpr std::size_t max_rule_name = 63;

void note_fault(const Result<void>& checked, const Location& location, LoadReport& report) {
  if (!checked) report.error(location, code::policy_bad_selector, checked.error().message);
}

void read_match_labels(const Location& location, LoadReport& report,
                       kube::LabelSelector& selector) {
  for (const auto& [key, key_location, value_location] : read_map(location, report)) {
    note_fault(kube::check_label_key(key), key_location, report);
    auto value = read_string(value_location, report);
    if (!value) continue;
    note_fault(kube::check_label_value(*value), value_location, report);
    selector.requirements.push_back({key, kube::SelectorOperator::in, {std::move(*value)}});
  }
}

std::vector<std::string> read_label_values(const Location& location, LoadReport& report) {
  std::vector<std::string> values;
  for (const auto& item : read_list(location, report)) {
    auto value = read_string(item, report);
    if (!value) continue;
    note_fault(kube::check_label_value(*value), item, report);
    values.push_back(std::move(*value));
  }
  return values;
}

void read_expression(const Location& location, LoadReport& report, kube::LabelSelector& selector) {
  const Section section(location, {"key", "operator", "values"}, report);
  const auto key_location = section.require("key");
  const auto operator_location = section.require("operator");
  const auto values_location = section.find("values");
  kube::SelectorRequirement requirement;
  if (key_location) {
    requirement.key = read_string(*key_location, report).value_or("");
    note_fault(kube::check_label_key(requirement.key), *key_location, report);
  }
  if (values_location) requirement.values = read_label_values(*values_location, report);
  const auto op = operator_location ? read_string(*operator_location, report) : std::nullopt;
  if (!op) return;
  const auto parsed = kube::parse_selector_operator(*op);
  if (!parsed) {
    report.error(
        *operator_location, code::policy_bad_selector,
        parsed.error().message + did_you_mean(*op, {"In", "NotIn", "Exists", "DoesNotExist"}));
    return;
  }
  requirement.op = *parsed;
  const bool wants_values =
      *parsed == kube::SelectorOperator::in || *parsed == kube::SelectorOperator::not_in;
  if (wants_values != !requirement.values.empty())
    report.error(values_location.value_or(location), code::policy_bad_selector,
                 *op + (wants_values ? " needs at least one value" : " takes no values"));
  selector.requirements.push_back(std::move(requirement));
}

kube::LabelSelector read_selector(const Location& location, LoadReport& report) {
  kube::LabelSelector selector;
  const Section section(location, {"matchLabels", "matchExpressions"}, report);
  if (const auto labels = section.find("matchLabels")) read_match_labels(*labels, report, selector);
  if (const auto expressions = section.find("matchExpressions"))
    for (const auto& item : read_list(*expressions, report))
      read_expression(item, report, selector);
  return selector;
}

std::optional<kube::ChartRange> read_chart(const Location& location, LoadReport& report) {
  const auto text = read_string(location, report);
  if (!text) return std::nullopt;
  auto range = kube::parse_chart_range(*text);
  if (range) return std::move(*range);
  report.error(location, code::policy_bad_value, range.error().message,
               "for example \"tempo-distributed >=1.21.1 <4\"");
  return std::nullopt;
}

void read_operations(const Location& location, LoadReport& report, ObjectFilter& filter) {
  constexpr std::array operations = {kube::Operation::create, kube::Operation::update,
                                     kube::Operation::remove};
  for (const auto& item : read_list(location, report))
    if (const auto word = read_choice(item, {"CREATE", "UPDATE", "DELETE"}, report))
      filter.operations.set(static_cast<std::size_t>(operations[*word]));
  if (filter.operations.none() && location.node.kind() == yaml::NodeKind::sequence &&
      location.node.size() == 0)
    report.error(location, code::policy_bad_value, "must contain at least one operation");
}

// Most rules ask for this label, so the other requirements rule an object out sooner.
void ask_for_tempo_last(ObjectFilter& filter) {
  auto& requirements = filter.selector.requirements;
  const auto found = std::ranges::find_if(requirements, [](const auto& requirement) {
    return requirement.key == name_label && requirement.op == kube::SelectorOperator::in &&
           std::ranges::find(requirement.values, "tempo") != requirement.values.end();
  });
  filter.asks_for_tempo = found != requirements.end();
  if (filter.asks_for_tempo) std::rotate(found, found + 1, requirements.end());
}

bool is_rule_name(std::string_view name) {
  constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyz0123456789";
  return !name.empty() && name.size() <= max_rule_name &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") == name.npos &&
         letters.find(name.front()) != letters.npos && letters.find(name.back()) != letters.npos;
}

ObjectFilter read_filter(const Section& rule,
                         std::initializer_list<kube::Operation> default_operations) {
  ObjectFilter filter;
  LoadReport& report = rule.report();
  if (const auto location = rule.require("selector"))
    filter.selector = read_selector(*location, report);
  ask_for_tempo_last(filter);
  if (const auto location = rule.find("namespaces"))
    filter.namespaces = read_strings(*location, report, glob_fault);
  if (const auto location = rule.find("names"))
    filter.names = read_strings(*location, report, glob_fault);
  if (const auto location = rule.find("chart")) filter.chart = read_chart(*location, report);
  if (const auto location = rule.find("skipWhenLabel"))
    filter.skip_when_label = read_value_globs(*location, kube::check_label_key, report);
  if (const auto location = rule.find("operations"))
    read_operations(*location, report, filter);
  else
    for (const auto operation : default_operations)
      filter.operations.set(static_cast<std::size_t>(operation));
  return filter;
}

}  // namespace

std::string glob_fault(std::string_view glob) {
  if (glob.size() > max_glob)
    return "a glob must be at most " + std::to_string(max_glob) + " bytes long";
  if (glob.find_first_of("[]{}\\") != glob.npos)
    return "a glob supports only '*' and '?'; '[', '{' and '\\' never match a name";
  return {};
}

std::vector<LabelGlobs> read_value_globs(const Location& location,
                                         Result<void> (*check)(std::string_view),
                                         LoadReport& report) {
  std::vector<LabelGlobs> all;
  for (const auto& [key, key_location, value] : read_map(location, report)) {
    note_fault(check(key), key_location, report);
    if (value.node.kind() == yaml::NodeKind::sequence) {
      all.push_back({key, read_strings(value, report, glob_fault)});
    } else if (auto glob = read_string(value, report)) {
      all.push_back({key, {std::move(*glob)}});
    }
  }
  return all;
}

std::optional<Mode> read_mode(const Location& location, LoadReport& report) {
  const auto word = read_choice(location, {"off", "audit", "warn", "enforce"}, report);
  return word ? std::optional(static_cast<Mode>(*word)) : std::nullopt;
}

void read_rule(const Section& section, const InheritedMode& inherited,
               std::initializer_list<kube::Operation> default_operations, Rule& rule) {
  LoadReport& report = section.report();
  if (const auto location = section.require("name")) {
    rule.name = read_string(*location, report).value_or("");
    if (!rule.name.empty() && !is_rule_name(rule.name))
      report.error(*location, code::policy_bad_value,
                   "must be at most 63 of a-z 0-9 - _ . with a letter or digit at both ends");
  }
  if (const auto location = section.find("reason"))
    rule.reason = read_string(*location, report).value_or("");
  Mode mode = inherited.mode;
  if (const auto location = section.find("mode"))
    mode = read_mode(*location, report).value_or(mode);
  rule.mode = under_ceiling(mode, inherited.ceiling);
  rule.filter = read_filter(section, default_operations);
}

}  // namespace tempo_admission::policy
