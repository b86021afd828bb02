// Looks for enable_legacy_overrides, without which Tempo 3 refuses overrides in the old, flat
// format (with names such as ingestion_rate_limit_bytes). The setting may be in the setup (the
// files and flags that Tempo is known to run with), or in the neighbour (the separate ConfigMap
// with tempo.yaml).
#include "policy/judge/files/legacy_setting.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::policy {
namespace {

// This cheap search spares most files from being parsed.
bool mentions_legacy(std::string_view config) {
  return config.find("enable_legacy_overrides") != std::string_view::npos;
}

bool is_enabled_by_setup(const ConfigMapUnderRule& config_map) {
  const Setup& setup = config_map.review.setup;
  // given_to() makes the parser use the review's cache and budget of work.
  tempo::ConfigSettings settings{
      config_map.review.terms.work.given_to(config_map.new_version.process())};
  settings.expand_env = config_map.readings.after.expands_variables();
  tempo::ConfigSources sources{.version = settings.version, .containers = setup.containers};
  tempo::ConfigContents contents;
  if (const Text* config = setup.text(TextFormat::config);
      config && mentions_legacy(config->bytes)) {
    contents = tempo::config_contents(config->bytes, settings);
    sources.layers = {layer_of(contents)};
  }
  return tempo::EffectiveConfig(std::move(sources)).allows_flat_tenants();
}

bool is_enabled_by_neighbour(const ConfigMapUnderRule& config_map) {
  if (config_map.review.neighbour == nullptr) return false;
  // The new tempo.yaml may not be stored yet: Helm creates the overrides first, and a dry run
  // stores nothing. The setting is then assumed to be on, provided that a later review would refuse
  // a workload whose two files do not fit together (`is_guarded`).
  const kube::AdmissionRequest& request = config_map.request;
  const bool comes_first = request.operation == kube::Operation::create &&
                           config_map.review.neighbour->stored.is_absent();
  if (config_map.review.neighbour->is_guarded && (comes_first || request.dry_run)) return true;
  NeighbourFile& config = neighbour_file(config_map.review, config_map.readings.after);
  if (config.text == nullptr || !mentions_legacy(config.text->text())) return false;
  return config.readings.config_contents(*config.text, config_map.new_version)
      .effective()
      .allows_flat_tenants();
}

bool has_config_in_same_object(const Review& review) {
  const auto is_held = [&](const std::string& key) {
    return holds_key(review.request.object, key);
  };
  return std::ranges::any_of(review.rules, [&](const TextRule& rule) {
    return rule.format == TextFormat::config && std::ranges::any_of(rule.keys, is_held);
  });
}

// Returns whether Tempo may run with the setting although this review cannot see it. That happens
// if the API server sends the overrides without tempo.yaml, and the policy does not state the
// setting. Other callers, such as the command `check`, can supply both files.
bool may_overlook_legacy_setting(const Review& review) {
  const bool is_from_api_server = review.has_writer();
  return is_from_api_server && !review.model.tempo.legacy_overrides.has_value() &&
         !has_config_in_same_object(review);
}

// A neighbour that could not be read is reported to the user only if it is marked as missed, which
// means that its file might have changed the verdict.
void mark_as_missed_if_unread(Neighbour& neighbour) {
  const bool is_too_large = neighbour.effort.is_spent();
  if (neighbour.is_unread || is_too_large) neighbour.was_needed_in_vain = true;
}

}  // namespace

bool is_legacy_enabled_elsewhere(const ConfigMapUnderRule& config_map) {
  return is_enabled_by_setup(config_map) || is_enabled_by_neighbour(config_map);
}

// If the problem is the flat format and may be a false alarm, returns a copy whose hint says how to
// declare the setting in the policy. An unread neighbour may be to blame for the alarm, so it is
// marked for the final answer too. Returns nullopt for any other problem.
std::optional<Diagnostic> with_way_out(const ConfigMapUnderRule& config_map,
                                       const Diagnostic& problem) {
  const Review& review = config_map.review;
  if (problem.code != code::overrides_legacy_format.code || !may_overlook_legacy_setting(review))
    return std::nullopt;
  if (review.neighbour != nullptr) mark_as_missed_if_unread(*review.neighbour);
  Diagnostic advised = problem;
  advised.hint.insert(0,
                      "if Tempo runs with enable_legacy_overrides, set tempo.legacyOverrides: true "
                      "in the webhook's policy; otherwise ");
  return advised;
}

}  // namespace tempo_admission::policy
