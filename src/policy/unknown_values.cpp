// A "gap" is a part of a user's input that could not be read, such as a Helm value that is filled
// in only at deployment. This file estimates from the value's path which of Tempo's settings are
// then uncertain. An unknown storage.trace.s3.bucket may move the storage; gateway.port cannot.
//
// The free functions deal with the settings that can lose traces: retention, storage and
// multitenancy. The class UnknownHelmValue deals with Tempo's per-tenant limits.
#include "tempo_admission/policy/unknown_values.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::policy {
namespace {

// Each list has the keys that may affect one topic, in Tempo's charts or in tempo.yaml. A path is
// looked up by its last key. A whole mapping may be unknown, so "s3" is listed as well as "bucket".
constexpr auto retention_topic_keys = std::to_array<std::string_view>(
    {"backendScheduler", "backendWorker", "backend_worker", "block_retention", "compaction",
     "compaction_disabled", "compactor", "defaults", "overrides", "per_tenant_override_config",
     "per_tenant_overrides", "provider", "retention"});
constexpr auto storage_topic_keys = std::to_array<std::string_view>(
    {"azure", "backend", "bucket", "bucket_name", "container_name", "endpoint", "endpoint_suffix",
     "gcs", "local", "minio", "path", "persistence", "prefix", "s3", "storage",
     "storage_account_name", "trace"});
constexpr auto multitenancy_topic_keys = std::to_array<std::string_view>(
    {"auth_enabled", "multitenancyEnabled", "multitenancy_enabled"});
// These keys hold a whole configuration or choose Tempo's version, so they may affect any topic.
constexpr auto whole_config_keys = std::to_array<std::string_view>(
    {"config", "image", "structuredConfig", "tag", "tempo", "version"});

// The charts keep the tenants' limits under these keys.
constexpr std::array tenant_limit_sections = {"overrides", "global_overrides",
                                              "per_tenant_overrides"};
// These sections configure other things, so an unknown value such as gateway.port changes no limit.
constexpr std::array sections_without_limits = {
    "annotations",    "cache",          "env",       "extraEnv",  "gateway",
    "ingest",         "ingress",        "memcached", "minio",     "persistence",
    "podAnnotations", "receivers",      "replicas",  "resources", "remoteWriteUrl",
    "server",         "serviceAccount", "storage",   "traces"};

// A line of text with one of these words may set retention, storage or multitenancy.
constexpr auto words_about_stored_traces = std::to_array<std::string_view>(
    {"retention", "compaction_disabled", "backend:", "bucket:", "bucket_name", "container_name",
     " prefix:", "multitenancy", "persistence"});

// Returns the last key of a dotted path, but "persistence" for a switch like persistence.enabled.
std::string_view last_significant_key(std::string_view path) {
  for (const std::string_view suffix : {".enabled", ".disabled"})
    if (path.ends_with(suffix)) path.remove_suffix(suffix.size());
  return path.substr(path.rfind('.') + 1);
}

// Returns whether the gap may set this field of tempo.yaml. A missing file or a variable does not
// count here, because it is noticed where its value is used.
bool unknown_input_may_set_field(const Gap& gap, std::string_view field) {
  if (gap.kind == GapKind::file || gap.kind == GapKind::variable) return false;
  // If only one Helm value is unknown, the gap has that value's path. Any other gap may set
  // anything.
  const std::string_view unknown_path = gap.only_value;
  if (unknown_path.empty()) return true;
  const std::string_view key = last_significant_key(unknown_path);
  const bool is_extra_flag = unknown_path.find("extraArgs") != unknown_path.npos;
  if (is_extra_flag || is_one_of(key, whole_config_keys)) return true;
  const auto share_topic = [&](const auto& keys) {
    return is_one_of(key, keys) && is_one_of(last_significant_key(field), keys);
  };
  return share_topic(retention_topic_keys) || share_topic(storage_topic_keys) ||
         share_topic(multitenancy_topic_keys);
}

}  // namespace

std::string_view explain_why_field_is_uncertain(std::span<const Gap> gaps, std::string_view field) {
  for (const Gap& gap : gaps)
    if (unknown_input_may_set_field(gap, field)) return gap.reason;
  return {};
}

bool may_add_volume(const Gap& gap) {
  const std::string_view path = gap.only_value;
  const bool may_be_whole_block = path.find('.') == path.npos;
  return gap.kind == GapKind::patch || may_be_whole_block ||
         is_one_of(last_significant_key(path), whole_config_keys) ||
         path.find("persistence") != path.npos || path.find("Volume") != path.npos;
}

bool may_affect_stored_traces(std::string_view line) {
  // The added space lets " prefix:" match at the start of the line too.
  const std::string padded_line = ' ' + lower_case(line);
  const auto is_in_line = [&](std::string_view word) {
    return padded_line.find(word) != padded_line.npos;
  };
  return !line.starts_with('#') && std::ranges::any_of(words_about_stored_traces, is_in_line);
}

UnknownHelmValue::UnknownHelmValue(std::string_view path) : keys_(names_in_path(path)) {}

bool UnknownHelmValue::sets_tenant_limit(std::string_view limit) const {
  // The chart's value `retention` sets Tempo's block_retention.
  const std::string_view name = keys_.back() == "retention" ? "block_retention" : keys_.back();
  return limit.substr(limit.rfind('.') + 1) == name;
}

bool UnknownHelmValue::has_known_effect_on_tenant_limits() const {
  if (keys_.empty()) return false;
  const auto has_key_among = [this](const auto& names) {
    return std::ranges::any_of(keys_, [&](std::string_view key) { return is_one_of(key, names); });
  };
  const bool sets_known_limit = std::ranges::any_of(
      tempo::known_fields(), [this](std::string_view limit) { return sets_tenant_limit(limit); });
  if (sets_known_limit) return true;
  const bool sets_no_limit =
      has_key_among(sections_without_limits) && !has_key_among(tenant_limit_sections);
  return sets_no_limit;
}

bool UnknownHelmValue::is_in_overrides_of(std::string_view tenant) const {
  const auto is_tenant_entry = [&](std::string_view parent_key, std::string_view key) {
    return is_one_of(parent_key, tenant_limit_sections) && key == tenant;
  };
  return std::ranges::adjacent_find(keys_, is_tenant_entry) != keys_.end();
}

}  // namespace tempo_admission::policy
