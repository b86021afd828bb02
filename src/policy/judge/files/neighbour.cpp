// The neighbour is the ConfigMap with Tempo's other file. A review reads four things in it:
// - the retention in tempo.yaml, or the tenants that inherit it, to tell whether traces are lost;
// - the defaults, multitenancy and forwarders, or the tenants, for warnings that need both files;
// - the version label beside tempo.yaml, if the ConfigMap with the overrides file has none;
// - enable_legacy_overrides, which allows an overrides file in the legacy format for Tempo 3.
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
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {
namespace {

// The fetched ConfigMap gets this fraction (1/N) of the CPU budget for the reviewed files.
constexpr std::uint64_t neighbour_budget_divisor = 4;

// Creates a synthetic rule for the fetched ConfigMap, because the code that reads files needs a
// rule. The rule only lists the data keys to try: first the keys of the policy's rules for that
// kind of file, and then the key that Tempo's charts use.
TextRule make_rule_to_read_neighbour(const Review& review, TextFormat format) {
  TextRule joint_rule;
  joint_rule.format = format;
  for (const TextRule& rule : review.rules)
    if (rule.format == format)
      joint_rule.keys.insert(joint_rule.keys.end(), rule.keys.begin(), rule.keys.end());
  joint_rule.keys.emplace_back(format == TextFormat::config ? "tempo.yaml" : "overrides.yaml");
  return joint_rule;
}

// Returns the name of the ConfigMap with the needed file, from the first source that has one:
// 1. the pairs that the policy (`review.model`) lists in tempo.neighbours;
// 2. an annotation, which the chart tempo-tenants puts on its overrides;
// 3. the convention of the chart tempo-distributed, which pairs NAME-config with NAME-runtime.
std::optional<NeighbourName> find_neighbour_name(const Review& review, TextFormat needed_format) {
  std::string_view reviewed_name = review.request.name;
  const bool wants_config = needed_format == TextFormat::config;
  for (const auto& [config, overrides] : review.model.tempo.neighbours)
    if (reviewed_name == (wants_config ? overrides : config))
      return NeighbourName{.name = wants_config ? config : overrides,
                           .format = needed_format,
                           .paired_by = PairedBy::policy};
  const auto annotated_name =
      review.request.object.annotations().find("tempo-admission.io/tempo-config");
  if (wants_config && kube::is_dns_subdomain(annotated_name.value_or("")))
    return NeighbourName{.name = std::string(*annotated_name),
                         .format = needed_format,
                         .paired_by = PairedBy::annotation};
  const std::string_view suffix = wants_config ? "-runtime" : "-config";
  if (!reviewed_name.ends_with(suffix)) return std::nullopt;
  reviewed_name.remove_suffix(suffix.size());
  return NeighbourName{.name = std::string(reviewed_name) + (wants_config ? "-config" : "-runtime"),
                       .format = needed_format,
                       .paired_by = PairedBy::chart_names};
}

// Returns whether the object has a file of this kind that a rule of the policy checks.
bool holds_file_checked_by_a_rule(const Review& review, const kube::Object& object,
                                  TextFormat format) {
  const auto is_in_object = [&](const std::string& key) { return holds_key(object, key); };
  return std::ranges::any_of(review.rules, [&](const TextRule& rule) {
    return rule.format == format && rule.mode != Mode::off &&
           selects(rule.filter, object, review.request) &&
           std::ranges::any_of(rule.keys, is_in_object);
  });
}

bool stored_object_has_overrides_without_config(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  return request.operation == kube::Operation::update &&
         holds_file_checked_by_a_rule(review, request.old_object, TextFormat::overrides) &&
         !holds_file_checked_by_a_rule(review, request.old_object, TextFormat::config);
}

}  // namespace

bool has_selected_file(const Review& review, TextFormat format) {
  return holds_file_checked_by_a_rule(review, review.request.object, format);
}

std::optional<NeighbourName> neighbour_of(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  // No search is needed if the caller already knows Tempo's files, as from a pod's mounts.
  if (!request.is_core("ConfigMap") || review.holder.is_known_to_be_read_by_tempo())
    return std::nullopt;
  const bool has_config = has_selected_file(review, TextFormat::config);
  const bool has_overrides = has_selected_file(review, TextFormat::overrides);
  if (has_config && has_overrides) return std::nullopt;
  if (has_config) return find_neighbour_name(review, TextFormat::overrides);
  // An update that removes the overrides needs tempo.yaml too, which has the defaults that the
  // tenants then get.
  if (has_overrides || stored_object_has_overrides_without_config(review))
    return find_neighbour_name(review, TextFormat::config);
  return std::nullopt;
}

// Returns whether the two ConfigMaps really belong together, given the path at which tempo.yaml
// expects the overrides file.
bool Neighbour::is_pairing_valid(const tempo::Setting& overrides_path) const {
  if (paired_by == PairedBy::policy) return true;
  const bool has_custom_path =
      !overrides_path.text.empty() && !is_one_of(overrides_path.text, chart_overrides_paths);
  // An annotated ConfigMap is not part of Tempo's chart. Tempo reads it only once the user has
  // mounted it and pointed tempo.yaml at that mount.
  if (paired_by == PairedBy::annotation) return has_custom_path;
  // The chart mounts NAME-runtime at its own path, so a custom path leads to some other ConfigMap.
  return !has_custom_path;
}

Neighbour::Neighbour(const Review& review, const NeighbourName& identity)
    : name(identity.name),
      paired_by(identity.paired_by),
      setting(paired_by == PairedBy::annotation &&
                      is_config_map_of_tenants_chart(review.request.object)
                  ? "limits.tempoConfigMap of this chart's values"
                  : "the policy's tempo.neighbours"),
      stored(review.fetched, name),
      rule(make_rule_to_read_neighbour(review, identity.format)),
      effort(review.model.text_steps / neighbour_budget_divisor) {}

// Returns a finding that tells the user why this ConfigMap's file was not read. Returns nullopt
// unless a check needed the file and has set `should_report_unread`.
std::optional<Diagnostic> Neighbour::remark() const {
  if (!should_report_unread) return std::nullopt;
  // is_absent() means that the ConfigMap does not exist, rather than that fetching it failed.
  if (rule.format == TextFormat::config && stored.is_absent())
    return diagnostic(code::configmap_not_read, Position(),
                      "tempo.yaml was not compared: it may be in a Secret, or in another ConfigMap "
                      "than " +
                          in_quotes(name),
                      std::string("name such a ConfigMap in ") + setting);
  const std::string file = rule.format == TextFormat::config ? "tempo.yaml" : "the tenants";
  const std::string reason = !stored.object().present() ? stored.failure()
                             : effort.is_spent()        ? "it is too large"
                                                        : "it has no such file that Tempo can read";
  return diagnostic(code::configmap_not_read, Position(),
                    "could not read " + file + " in the ConfigMap '" + name + "': " + reason,
                    "run tempo-admission check on both files, or name the right ConfigMap in " +
                        std::string(setting));
}

// Locates the file in the fetched ConfigMap, under the first candidate key that exists. `text`
// stays null if there is no such file, or if unpacking it fails. The file is parsed later, on
// demand.
NeighbourFile::NeighbourFile(const Review& review, Variables variables)
    : readings(review, review.neighbour->stored.object(), review.neighbour->effort, variables),
      version(choose_version({review.model.tempo, review.setup, review.terms},
                             review.neighbour->rule, review.neighbour->stored.object())) {
  // Always accept the legacy format here. The retentions in stored overrides count even if the new
  // tempo.yaml forbids their format.
  version.enables_legacy = true;
  const ConfigMapText* first_file = readings.first_text(review.neighbour->rule);
  if (first_file != nullptr && !first_file->fault) text = first_file;
  review.neighbour->is_unread = text == nullptr;
}

// Returns the file of the fetched ConfigMap, with ${VARIABLES} expanded only if they are expanded
// in `reviewed_files`. A review that does not know Tempo's flags tries both ways, so both results
// are cached.
NeighbourFile& read_file_of_neighbour(const Review& review, const Readings& reviewed_files) {
  const Variables variables = reviewed_files.variables();
  std::unique_ptr<NeighbourFile>& file = review.neighbour->files[variables];
  if (!file) file = std::make_unique<NeighbourFile>(review, variables);
  return *file;
}

}  // namespace tempo_admission::policy
