#include "policy/judge/rules_for_both/half_upgrade.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the finding that refuses an upgrade to Tempo 3, or null.
const Finding* find_finding_that_refuses_tempo_3_upgrade(const Review& review,
                                                         const ReviewResult& result) {
  const auto refusal = std::ranges::find_if(result.findings, denies);
  // A preflight copy or a dry run is refused before any part of the upgrade is stored.
  if (refusal == result.findings.end() || review.is_of_copy || review.request.dry_run)
    return nullptr;
  const auto version_of = [](const kube::Object& object) {
    return tempo::parse_version(object.labels().find(kube::version_label).value_or(""));
  };
  const auto old_label = version_of(review.request.old_object);
  const auto new_label = version_of(review.request.object);
  const bool upgrades_to_tempo_3 = old_label && new_label &&
                                   old_label->version < tempo::Version::v3_0 &&
                                   new_label->version >= tempo::Version::v3_0;
  return upgrades_to_tempo_3 ? &*refusal : nullptr;
}

}  // namespace

std::optional<Finding> check_half_upgrade(const Review& review, const ReviewResult& result) {
  // A tempo.yaml in the same ConfigMap is refused together with the overrides.
  if (!has_config_elsewhere(review)) return std::nullopt;
  const Finding* refusal = find_finding_that_refuses_tempo_3_upgrade(review, result);
  if (refusal == nullptr) return std::nullopt;
  Diagnostic warning = diagnostic(
      code::change_not_known, Position(),
      "a 2.x compactor keeps 14 days on the tempo.yaml of this upgrade, once it restarts",
      "roll back or finish the upgrade, or scale that workload to 0");
  return Finding{.rule = refusal->rule,
                 .mode = review.model.loss_mode,
                 .key = refusal->key,
                 .what = std::move(warning),
                 .evidence = {Evidence::advice}};
}

std::optional<Finding> check_tenants_of_upgrade(const CheckedFiles& checked) {
  const Review& review = checked.review();
  const ConfigMapUnderRule* config_map = checked.find_rule_evaluation(TextFormat::config);
  if (review.neighbour == nullptr || config_map == nullptr ||
      config_map->stored_version.version >= tempo::Version::v3_0 ||
      config_map->new_version.version < tempo::Version::v3_0 ||
      !config_map->new_version.other_versions.empty())
    return std::nullopt;
  const ReadConfig* config =
      checked.get_from_reviewed_object(TextFormat::config, Side::written).config();
  if (config == nullptr || !checked.files().is_same_installation(*config) ||
      config->effective().value(tempo::overrides_path_field).text.empty())
    return std::nullopt;
  ChosenVersion version = config_map->new_version;
  version.enables_legacy = config->effective().allows_flat_tenants();
  TempoFile overrides = checked.files().in_neighbour(TextFormat::overrides);
  overrides.version = &version;
  if (!overrides.is_refused()) return std::nullopt;
  const bool is_flat =
      std::ranges::count(overrides.tenants().diagnostics, code::overrides_legacy_format.code,
                         &Diagnostic::code) > 0;
  Diagnostic problem = diagnostic(
      code::manifest_would_not_start, Position(),
      "Tempo 3 would not start with this file and the tenants in " +
          in_quotes(review.neighbour->name) + (is_flat ? ", which have the legacy format" : ""),
      std::string(is_flat ? "set overrides.enable_legacy_overrides to true, or " : "") +
          "first store the tenants as check --fix --tempo-version 3.0 writes them");
  return Finding{.rule = config_map->rule.name,
                 .mode = config_map->rule.mode,
                 .key = config_map->rule.keys.front(),
                 .what = std::move(problem),
                 .evidence = {Evidence::neighbour}};
}

std::optional<Finding> check_stranded_tenants(const CheckedFiles& checked,
                                              const ReviewResult& result) {
  const Review& review = checked.review();
  const FilesOfWrite& files = checked.files();
  if (review.neighbour == nullptr) return std::nullopt;
  const Finding* refusal = find_finding_that_refuses_tempo_3_upgrade(review, result);
  if (refusal == nullptr) return std::nullopt;
  const TempoFile running_config =
      checked.get_from_reviewed_object(TextFormat::config, Side::stored);
  const ReadConfig* config = running_config.config();
  if (config == nullptr || !files.is_same_installation(*config)) return std::nullopt;
  TempoFile overrides = files.in_neighbour(TextFormat::overrides);
  overrides.version = running_config.version;
  if (!overrides.is_refused()) return std::nullopt;
  Diagnostic warning = diagnostic(code::manifest_would_not_start, Position(),
                                  "the running Tempo 2 would not start again with the tenants in " +
                                      in_quotes(review.neighbour->name),
                                  "roll back or finish the upgrade before a pod restarts");
  return Finding{.rule = refusal->rule,
                 .mode = refusal->mode,
                 .key = refusal->key,
                 .what = std::move(warning),
                 .evidence = {Evidence::advice}};
}

}  // namespace tempo_admission::policy
