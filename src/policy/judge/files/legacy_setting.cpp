#include "policy/judge/files/legacy_setting.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

// This cheap search avoids parsing most files.
bool mentions_enable_legacy_overrides(std::string_view config) {
  return config.find("enable_legacy_overrides") != std::string_view::npos;
}

// Returns the options for parsing a tempo.yaml just like the files of the reviewed ConfigMap: for
// the same version of Tempo, with the same expansion of ${VARIABLES}, and within the same budget of
// work.
tempo::ConfigSettings config_parse_options_for(const ConfigMapUnderRule& config_map) {
  tempo::ConfigSettings options{
      config_map.review.terms.budget_and_cache.given_to(config_map.new_version.process())};
  options.expand_env = config_map.readings.after.expands_variables();
  return options;
}

// Returns whether the legacy format is enabled by the tempo.yaml or the containers' flags that the
// caller supplied (`Setup`), for example from the manifests in a repository.
bool is_legacy_enabled_by_known_config_or_flags(const ConfigMapUnderRule& config_map) {
  const Setup& setup = config_map.review.setup;
  const tempo::ConfigSettings options = config_parse_options_for(config_map);
  tempo::ConfigSources sources{.version = options.version, .containers = setup.containers};
  tempo::ConfigContents contents;
  const TempoFile config = config_map.files.in_setup(TextFormat::config, config_map.new_version);
  if (config.is_present() && mentions_enable_legacy_overrides(config.of_setup->text->bytes)) {
    contents = tempo::config_contents(config.of_setup->text->bytes, options);
    sources.layers = {make_config_layer(contents)};
  }
  return tempo::EffectiveConfig(std::move(sources)).allows_flat_tenants();
}

bool is_created_before_neighbour(const Review& review) {
  return review.request.operation == kube::Operation::create &&
         review.neighbour->stored.is_absent();
}

// The stored tempo.yaml of Tempo 2 counts, because an upgrade writes the overrides first. If the
// new tempo.yaml lacks the setting, check_tenants_of_upgrade() refuses it.
bool is_legacy_enabled_by_stored_config(const ConfigMapUnderRule& config_map) {
  const TempoFile config = config_map.files.in_neighbour(TextFormat::config);
  if (config.text == nullptr) return false;
  if (config.version->from == VersionSource::label &&
      config.version->version < tempo::Version::v3_0)
    return true;
  if (!mentions_enable_legacy_overrides(config.text->text())) return false;
  const auto& parsed_config =
      config.readings->config_contents(*config.text, config_map.new_version);
  return parsed_config.effective().allows_flat_tenants();
}

// The tempo.yaml that turns `enable_legacy_overrides` on may not be stored yet: Helm creates the
// overrides first, and a dry run stores nothing. The setting is then assumed. The review of the
// workload later catches a wrong assumption, unless `workloadMode` is off.
bool is_legacy_enabled_by_neighbour(const ConfigMapUnderRule& config_map) {
  const Review& review = config_map.review;
  return review.neighbour != nullptr &&
         (is_created_before_neighbour(review) || review.request.dry_run ||
          is_legacy_enabled_by_stored_config(config_map));
}

// Returns whether the stored tempo.yaml would make the webhook refuse the legacy format in a real
// write.
bool is_legacy_spared_by_dry_run(const ConfigMapUnderRule& config_map) {
  const Review& review = config_map.review;
  return review.request.dry_run && review.neighbour != nullptr &&
         config_map.rule.mode == Mode::enforce && !is_created_before_neighbour(review) &&
         config_map.new_version.version >= tempo::Version::v3_0 &&
         config_map.new_version.other_versions.empty() &&
         !is_legacy_enabled_by_stored_config(config_map);
}

bool has_config_in_same_object(const Review& review) {
  const auto is_in_object = [&](const std::string& key) {
    return holds_key(review.request.object, key);
  };
  return std::ranges::any_of(review.rules, [&](const TextRule& rule) {
    return rule.format == TextFormat::config && std::ranges::any_of(rule.keys, is_in_object);
  });
}

// Returns whether Tempo may run with `enable_legacy_overrides` although this review cannot see it.
// That happens if the API server sends the overrides without tempo.yaml, and the policy does not
// state the setting. Other callers, such as the command `check`, can supply both files.
bool may_review_miss_legacy_overrides_setting(const Review& review) {
  const bool is_from_api_server = review.has_writer();
  const bool is_stated_by_policy = review.model.tempo.legacy_overrides.has_value();
  return is_from_api_server && !is_stated_by_policy && !has_config_in_same_object(review);
}

// Makes the webhook's response mention it if the fetched tempo.yaml could not be read.
void flag_unreadable_config_map_for_report(Neighbour& neighbour) {
  const bool is_too_large = neighbour.effort.is_spent();
  if (neighbour.is_unread || is_too_large) neighbour.should_report_unread = true;
}

}  // namespace

bool is_legacy_enabled_elsewhere(const ConfigMapUnderRule& config_map) {
  return is_legacy_enabled_by_known_config_or_flags(config_map) ||
         is_legacy_enabled_by_neighbour(config_map);
}

std::optional<Diagnostic> with_way_out(const ConfigMapUnderRule& config_map,
                                       const Diagnostic& problem) {
  const Review& review = config_map.review;
  const bool is_deprecated = problem.code == code::overrides_legacy_deprecated.code;
  if ((!is_deprecated && problem.code != code::overrides_legacy_format.code) ||
      !may_review_miss_legacy_overrides_setting(review))
    return std::nullopt;
  if (is_deprecated) {
    if (!is_legacy_spared_by_dry_run(config_map)) return std::nullopt;
    Diagnostic warning = problem;
    warning.message =
        "the real write may be refused: the stored tempo.yaml does not enable the legacy format";
    return warning;
  }
  // The setting may have been missed because the ConfigMap with tempo.yaml could not be read.
  if (review.neighbour != nullptr) flag_unreadable_config_map_for_report(*review.neighbour);
  // The policy's setting removes this check for every Tempo, so it is the last resort.
  const ReadConfig* config = config_map.files.in_neighbour(TextFormat::config).config();
  Diagnostic problem_with_hint = problem;
  problem_with_hint.hint.insert(
      0, config != nullptr && config_map.files.is_same_installation(*config)
             ? "to keep this format, first store a tempo.yaml with "
               "overrides.enable_legacy_overrides; otherwise "
             : "if Tempo runs with enable_legacy_overrides, set 'tempo.legacyOverrides' to "
               "true in the webhook's policy; otherwise ");
  return problem_with_hint;
}

}  // namespace tempo_admission::policy
