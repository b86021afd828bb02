// Finds and reads the neighbour of a ConfigMap. If tempo.yaml and the overrides file are in two
// ConfigMaps, each is the neighbour of the other.
#include "policy/judge/files/neighbour.hpp"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_version.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/chart_paths.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {
namespace {

// The neighbour's budget of work is that of the reviewed files, divided by this.
constexpr std::uint64_t neighbour_budget_divisor = 4;

// The file is looked for under the keys of all rules for its kind, and under the charts' key.
TextRule rule_for_neighbour(const Review& review, TextFormat format) {
  TextRule joint_rule;
  joint_rule.format = format;
  for (const TextRule& rule : review.rules)
    if (rule.format == format)
      joint_rule.keys.insert(joint_rule.keys.end(), rule.keys.begin(), rule.keys.end());
  joint_rule.keys.emplace_back(format == TextFormat::config ? "tempo.yaml" : "overrides.yaml");
  return joint_rule;
}

// Returns the name of the ConfigMap with the wanted file. The endings "-config" and "-runtime" come
// from values.yaml of the chart tempo-distributed.
std::optional<NeighbourName> name_beside(const Review& review, TextFormat wanted) {
  std::string_view reviewed_name = review.request.name;
  const bool wants_config = wanted == TextFormat::config;
  for (const auto& [config, overrides] : review.model.tempo.neighbours)
    if (reviewed_name == (wants_config ? overrides : config))
      return NeighbourName{.name = wants_config ? config : overrides,
                           .format = wanted,
                           .paired_by = PairedBy::policy};
  const auto annotated_name =
      review.request.object.annotations().find("tempo-admission.io/tempo-config");
  if (wants_config && kube::is_dns_subdomain(annotated_name.value_or("")))
    return NeighbourName{
        .name = std::string(*annotated_name), .format = wanted, .paired_by = PairedBy::annotation};
  const std::string_view ending = wants_config ? "-runtime" : "-config";
  if (!reviewed_name.ends_with(ending)) return std::nullopt;
  reviewed_name.remove_suffix(ending.size());
  return NeighbourName{.name = std::string(reviewed_name) + (wants_config ? "-config" : "-runtime"),
                       .format = wanted,
                       .paired_by = PairedBy::chart_names};
}

bool holds_selected_file(const Review& review, const kube::Object& object, TextFormat format) {
  const auto is_held = [&](const std::string& key) { return holds_key(object, key); };
  return std::ranges::any_of(review.rules, [&](const TextRule& rule) {
    return rule.format == format && rule.mode != Mode::off &&
           selects(rule.filter, object, review.request) && std::ranges::any_of(rule.keys, is_held);
  });
}

bool removes_only_file_of_tenants(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  return request.operation == kube::Operation::update &&
         holds_selected_file(review, request.old_object, TextFormat::overrides) &&
         !holds_selected_file(review, request.old_object, TextFormat::config);
}

}  // namespace

bool has_selected_file(const Review& review, TextFormat format) {
  return holds_selected_file(review, review.request.object, format);
}

std::optional<NeighbourName> neighbour_of(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  // `holder.keys` is set if the caller already knows which files Tempo reads, as from a pod's
  // mounts.
  if (!request.is_core("ConfigMap") || !review.holder.keys.empty()) return std::nullopt;
  const bool has_config = has_selected_file(review, TextFormat::config);
  const bool has_tenants = has_selected_file(review, TextFormat::overrides) ||
                           (!has_config && removes_only_file_of_tenants(review));
  // Only a ConfigMap with exactly one of the two files has a neighbour.
  if (has_tenants == has_config) return std::nullopt;
  return name_beside(review, has_tenants ? TextFormat::config : TextFormat::overrides);
}

// `path` is where tempo.yaml expects the overrides file. A pair that the policy names is always
// trusted. A pair guessed from the chart's names holds only if the path is empty or a chart's own.
// A pair from the annotation holds only for any other path.
bool Neighbour::is_paired_for(const tempo::Setting& path) const {
  if (paired_by == PairedBy::policy) return true;
  const bool is_of_chart = path.text.empty() || is_one_of(path.text, overrides_paths_of_charts);
  return is_of_chart == (paired_by == PairedBy::chart_names);
}

Neighbour::Neighbour(const Review& review, const NeighbourName& identity)
    : name(identity.name),
      paired_by(identity.paired_by),
      stored(review.fetched, name),
      rule(rule_for_neighbour(review, identity.format)),
      effort(review.model.text_steps / neighbour_budget_divisor),
      is_guarded(review.model.has_strict_updates) {
  const auto fetched_entry = review.fetched.config_maps.find(name);
  is_absent = fetched_entry != review.fetched.config_maps.end() && fetched_entry->second.is_absent;
}

std::optional<Diagnostic> Neighbour::remark() const {
  if (!is_missed) return std::nullopt;
  if (rule.format == TextFormat::config && is_absent)
    return diagnostic(code::configmap_not_read, Position(),
                      "tempo.yaml was not compared: it may be in a Secret, or in another ConfigMap "
                      "than " +
                          in_quotes(name),
                      "name such a ConfigMap in tempo.neighbours of the policy");
  const std::string file = rule.format == TextFormat::config ? "tempo.yaml" : "the tenants";
  const std::string reason = !stored.object().present() ? stored.failure()
                             : effort.is_spent()        ? "it is too large"
                                                        : "it has no such file that Tempo can read";
  return diagnostic(code::configmap_not_read, Position(),
                    "could not read " + file + " in the ConfigMap '" + name + "': " + reason,
                    "run tempo-admission check on both files, or name the right ConfigMap in "
                    "tempo.neighbours of the policy");
}

NeighbourFile::NeighbourFile(const Review& review, Variables variables)
    : readings(review, review.neighbour->stored.object(), review.neighbour->effort, variables),
      version(choose_version({review.model.tempo, review.setup, review.terms},
                             review.neighbour->rule, review.neighbour->stored.object())) {
  // Stored overrides may be in the legacy format. Their retentions count even if the new tempo.yaml
  // forbids that format, so it is always accepted here.
  version.enables_legacy = true;
  for (const std::string& key : review.neighbour->rule.keys) {
    // A file has up to two forms: plain and gzipped.
    const auto& forms = readings.texts(key);
    if (forms.empty()) continue;
    if (!forms.front().fault) text = &forms.front();
    break;
  }
  review.neighbour->is_unread = text == nullptr;
}

NeighbourFile& neighbour_file(const Review& review, const Readings& read_like) {
  const auto variables = read_like.expands_variables() ? Variables::expanded : Variables::literal;
  std::unique_ptr<NeighbourFile>& file = review.neighbour->files[variables];
  if (!file) file = std::make_unique<NeighbourFile>(review, variables);
  return *file;
}

}  // namespace tempo_admission::policy
