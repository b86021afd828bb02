// When a rule of the policy changes, the webhook updates the annotations that it has added to a
// Service, but must leave the values of other webhooks alone. To tell them apart, it keeps a record
// in an extra annotation, with a line "KEY RULE DIGEST" for each value that it has added.
//
// This file reads and writes that record.
#include "policy/services/added_annotations.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/model/service_rule.hpp"
#include "policy/model/value_template.hpp"
#include "policy/services/desired_annotations.hpp"
#include "tempo_admission/base/fnv.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/annotations.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_recorded_annotations = 256;

std::string digest_of_value(std::string_view value) {
  return std::to_string(fnv1a<std::uint32_t>(value));
}

}  // namespace

// The built-in values are repeated here from presets/default.yaml, because the loaded policy may
// have overridden them.
std::optional<std::string_view> find_built_in_annotation_value(const DesiredAnnotation& desired) {
  const std::string& key = desired.annotation->key;
  const std::string& rule = desired.rule->name;
  if (is_one_of(rule, {"component-metrics", "single-binary-metrics", "bitnami-metrics"})) {
    if (key == kube::scrape_annotation) return "true";
    if (key == "prometheus.io/path") return "/metrics";
  }
  if (key == kube::scrape_annotation &&
      is_one_of(rule, {"discovery", "query-frontend-discovery", "gossip-ring"}))
    return "false";
  return std::nullopt;
}

// Decides by the source of the value: a file, a template such as "{{ namespace }}", or fixed text.
// Only values that the webhook can recognize in another way need no entry.
bool must_be_tracked_as_webhook_added(const DesiredAnnotation& desired) {
  const auto& [key, source] = *desired.annotation;
  const bool is_from_file = std::holds_alternative<InjectedValue>(source);
  if (is_from_file) return true;
  // A template needs an entry in tempo-admission.io/added, except for prometheus.io/port. The
  // webhook recognizes that value as its own by comparing it with the stored Service's port.
  if (desired.depends_on_service()) return key != scraped_port_key;
  const auto fixed_text = std::get<ValueTemplate>(source).literal();
  return fixed_text != find_built_in_annotation_value(desired);
}

// Parses the lines "KEY RULE DIGEST". Anyone can edit this annotation, so the number of lines is
// capped and malformed lines are dropped.
AddedAnnotations::AddedAnnotations(std::string_view text) {
  for (std::size_t lines = 0; !text.empty() && lines < max_recorded_annotations; ++lines) {
    const std::string_view line = take_line(text);
    const auto first_space = line.find(' ');
    const auto last_space = line.rfind(' ');
    if (first_space == last_space) continue;
    entries_[std::string(line.substr(0, first_space))] = {
        .rule = std::string(line.substr(first_space + 1, last_space - first_space - 1)),
        .digest = std::string(line.substr(last_space + 1))};
  }
}

// Returns the name of the rule that has added exactly this value, or "" if no rule has.
std::string_view AddedAnnotations::rule_of(std::string_view key, std::string_view value) const {
  const auto entry = entries_.find(key);
  if (entry == entries_.end() || entry->second.digest != digest_of_value(value)) return {};
  return entry->second.rule;
}

void AddedAnnotations::set(const DesiredAnnotation& desired, std::string_view value) {
  entries_[desired.annotation->key] = {.rule = desired.rule->name,
                                       .digest = digest_of_value(value)};
}

void AddedAnnotations::keep_if(const std::function<bool(std::string_view)>& is_present) {
  std::erase_if(entries_, [&](const auto& entry) { return !is_present(entry.first); });
}

std::string AddedAnnotations::text() const {
  std::string text;
  for (const auto& [key, entry] : entries_)
    text.append(key).append(" ").append(entry.rule).append(" ").append(entry.digest) += '\n';
  return text;
}

}  // namespace tempo_admission::policy
