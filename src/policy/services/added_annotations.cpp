// Reads and writes the record of the annotations that the webhook has added to a Service, with a
// line "KEY RULE DIGEST" for each. A claim is an annotation that a rule gives the Service.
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

#include "policy/model/value_template.hpp"
#include "policy/services/wanted_annotations.hpp"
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

std::optional<std::string_view> built_in_value(const Claim& claim) {
  const std::string& key = claim.annotation->key;
  const std::string& rule = claim.rule->name;
  if (is_one_of(rule, {"component-metrics", "single-binary-metrics", "bitnami-metrics"})) {
    if (key == kube::scrape_annotation) return "true";
    if (key == "prometheus.io/path") return "/metrics";
  }
  if (key == kube::scrape_annotation &&
      is_one_of(rule, {"discovery", "query-frontend-discovery", "gossip-ring"}))
    return "false";
  return std::nullopt;
}

// A port from a template needs no record, because the stored Service shows whether the template has
// produced it.
bool needs_record(const Claim& claim) {
  if (claim.is_templated()) return claim.annotation->key != scraped_port_key;
  const auto* value = std::get_if<ValueTemplate>(&claim.annotation->value);
  return value == nullptr || value->literal() != built_in_value(claim);
}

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

std::string_view AddedAnnotations::rule_of(std::string_view key, std::string_view value) const {
  const auto entry = entries_.find(key);
  if (entry == entries_.end() || entry->second.digest != digest_of_value(value)) return {};
  return entry->second.rule;
}

void AddedAnnotations::set(const Claim& claim, std::string_view value) {
  entries_[claim.annotation->key] = {.rule = claim.rule->name, .digest = digest_of_value(value)};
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
