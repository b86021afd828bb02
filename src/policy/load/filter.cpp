// Reads what every rule has: its name and mode, and which objects it selects.
#include "policy/load/rule_readers.hpp"

#include <algorithm>

#include "policy/load/name_globs.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_glob = 256;

// Adds the value to the requirement, unless it is not a string.
bool read_label_value(const Location& location, kube::SelectorRequirement& requirement) {
  const auto value = read_string(location);
  if (!value) return false;
  location.check(kube::check_label_value(*value), code::policy_bad_selector);
  requirement.values.push_back(*value);
  return true;
}

void read_expression(const Location& location, kube::LabelSelector& selector) {
  const Section section(location, {"key", "operator", "values"});
  kube::SelectorRequirement requirement;
  if (const auto* key = section.require("key")) {
    requirement.key = read_string(*key).value_or("");
    key->check(kube::check_label_key(requirement.key), code::policy_bad_selector);
  }
  const auto* operator_location = section.require("operator");
  const auto* values = section.find("values");
  if (values)
    for (const auto& item : read_list(*values)) read_label_value(item, requirement);
  const auto op = operator_location ? read_string(*operator_location) : std::nullopt;
  if (!op) return;
  const auto parsed = kube::parse_selector_operator(*op);
  if (!parsed) {
    operator_location->error(
        code::policy_bad_selector,
        parsed.error().message + did_you_mean(*op, {"In", "NotIn", "Exists", "DoesNotExist"}));
    return;
  }
  requirement.op = *parsed;
  const bool wants_values =
      *parsed == kube::SelectorOperator::in || *parsed == kube::SelectorOperator::not_in;
  if (wants_values != !requirement.values.empty())
    (values ? *values : location)
        .error(code::policy_bad_selector,
               *op + (wants_values ? " needs at least one value" : " takes no values"));
  selector.requirements.push_back(std::move(requirement));
}

kube::LabelSelector read_selector(const Location& location) {
  kube::LabelSelector selector;
  const Section section(location, {"matchLabels", "matchExpressions"});
  if (const auto labels = section.find("matchLabels"))
    for (const auto& [key, key_location, value] : read_map(*labels)) {
      key_location.check(kube::check_label_key(key), code::policy_bad_selector);
      kube::SelectorRequirement wanted{key, kube::SelectorOperator::in, {}};
      if (read_label_value(value, wanted)) selector.requirements.push_back(std::move(wanted));
    }
  if (const auto expressions = section.find("matchExpressions"))
    for (const auto& item : read_list(*expressions)) read_expression(item, selector);
  return selector;
}

std::optional<kube::ChartRange> read_chart(const Location& location) {
  const auto text = read_string(location);
  if (!text) return std::nullopt;
  auto range = kube::parse_chart_range(*text);
  if (range) return std::move(*range);
  return location.bad_value(range.error().message, "for example \"tempo-distributed >=1.21.1 <4\"");
}

std::bitset<kube::operation_count> read_operations(const Location& location) {
  std::bitset<kube::operation_count> operations;
  for (const auto& item : read_list(location))  // in the order of kube::Operation
    if (const auto word = read_choice(item, {"CREATE", "UPDATE", "DELETE"})) operations.set(*word);
  if (location.is_empty_list()) location.bad_value("must contain at least one operation");
  return operations;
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
  return kube::check_label_value(name) && std::ranges::none_of(name, is_upper);
}

}  // namespace

std::string glob_fault(std::string_view glob) {
  if (glob.size() > max_glob)
    return "a glob must be at most " + std::to_string(max_glob) + " bytes long";
  if (glob.find_first_of("[]{}\\") != glob.npos)
    return "a glob supports only '*' and '?'; '[', '{' and '\\' never match a name";
  return {};
}

std::string read_glob(const Location& location) {
  const auto glob = read_string(location);
  if (!glob) return {};
  if (const auto fault = glob->empty() ? "must not be empty" : glob_fault(*glob); !fault.empty())
    location.bad_value(fault);
  warn_if_unmatchable(location, NameOf::any);
  return *glob;
}

Globs read_globs(const Location& location) {
  return read_checked_strings(location, glob_fault);
}

std::vector<LabelGlobs> read_value_globs(const Location& location,
                                         Result<void> (*check)(std::string_view)) {
  std::vector<LabelGlobs> all;
  for (const auto& [key, key_location, value] : read_map(location)) {
    key_location.check(check(key), code::policy_bad_selector);
    if (value.is(yaml::NodeKind::scalar)) warn_if_unmatchable(value, NameOf::any);
    if (value.is(yaml::NodeKind::sequence))
      all.push_back({key, read_name_globs(value, NameOf::any)});
    else if (auto glob = read_string(value))
      all.push_back({key, {std::move(*glob)}});
  }
  return all;
}

std::optional<std::size_t> read_mode(const Location& location) {
  return read_choice(location, {"off", "audit", "warn", "enforce"});
}

Section read_rule(const Location& location, const Words& own_keys, const InheritedMode& inherited,
                  Rule& rule) {
  Words keys{"name",  "reason", "mode",       "selector",     "namespaces",
             "names", "chart",  "operations", "skipWhenLabel"};
  keys.insert(keys.end(), own_keys.begin(), own_keys.end());
  Section section(location, keys);
  if (const auto* name = section.require("name")) {
    rule.name = read_string(*name).value_or("");
    if (!is_rule_name(rule.name))
      name->bad_value("must be at most 63 of a-z 0-9 - _ . with a letter or digit at both ends");
  }
  section.read("reason", rule.reason, read_reason);
  rule.mode = inherited.mode;
  section.read("mode", rule.mode, read_mode);
  rule.mode = under_ceiling(rule.mode, inherited.ceiling);
  ObjectFilter& filter = rule.filter;
  section.read_restriction("names", "selects every name", filter.names, read_name_globs,
                           NameOf::object);
  filter.is_by_name =
      is_one_of("key", own_keys) && !filter.names.empty() && !section.find("selector");
  if (const auto* selector = filter.is_by_name ? nullptr : section.require("selector"))
    filter.selector = read_selector(*selector);
  ask_for_tempo_last(filter);
  section.read_restriction("namespaces", "selects every namespace", filter.namespaces,
                           read_name_globs, NameOf::namespace_name);
  section.read("chart", filter.chart, read_chart);
  section.read("skipWhenLabel", filter.skip_when_label, read_value_globs, &kube::check_label_key);
  for (const auto operation : {kube::Operation::create, kube::Operation::update})
    filter.operations.set(static_cast<std::size_t>(operation));
  section.read("operations", filter.operations, read_operations);
  return section;
}

}  // namespace tempo_admission::policy
