// Finds Tempo's two files, tempo.yaml and the overrides file with the tenants' entries, on each
// side of a write: as `stored` in the cluster, and as `written` by the request.
//
// A rule of the policy checks one kind of file. A ConfigMapUnderRule is the reviewed ConfigMap
// together with such a rule. TempoStates holds up to two: `under_config_rule_` for tempo.yaml, and
// `under_tenant_rule_` for the overrides file. One of the two may be null, and its file then comes
// from another place:
// - the neighbour, which is the ConfigMap with Tempo's other file, fetched by the webhook;
// - the setup, which has the files that are known in advance, as from a repository.
#include "policy/judge/rules_for_both/tempo_states.hpp"

#include <string>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/object_files.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the file that the rule checks. A stored ConfigMap counts as having no file if the rule
// did not select it.
ObjectFile file_on(Side side, const ConfigMapUnderRule& config_map) {
  if (side == Side::written) return file_after_write(config_map);
  return config_map.was_selected ? file_before_write(config_map) : ObjectFile();
}

// Parsing goes through a view of both of Tempo's files. Either file of the pair may be left empty.
using ConfigAndOverrides = ObjectFiles;

// Returns the parsed tempo.yaml, or null if it is missing, unreadable or rejected by Tempo. The
// result belongs to `file.readings`, which lasts for the whole review.
const ReadConfig* config_in(const ObjectFile& file) {
  const ConfigAndOverrides files(/*config=*/file, /*tenants=*/ObjectFile());
  return files.has_config() && !files.is_refused() ? files.config() : nullptr;
}

// Returns the entries of an overrides file. The result belongs to `file.readings`, or is a static
// empty list if there is no file.
const std::vector<tempo::Tenant>& entries_in(const ObjectFile& file) {
  const ConfigAndOverrides files(/*config=*/ObjectFile(), /*tenants=*/file);
  const auto& parsed_overrides = files.tenants();
  return parsed_overrides.tenants;
}

// Returns the options for parsing a file of the setup. lenient_process() accepts variables and the
// legacy format of overrides, and given_to() adds the review's parse cache and budget of work.
tempo::TempoProcess parse_options_for_setup(const ConfigMapUnderRule& config_map) {
  return config_map.review.terms.work.given_to(
      lenient_process(config_map.new_version, config_map.model));
}

// Returns whether the neighbour and the reviewed ConfigMap belong to one Tempo. The neighbour is
// often guessed from its name, and the path of the overrides file in tempo.yaml can show that Tempo
// gets its overrides from elsewhere.
bool belongs_to_same_tempo(const Neighbour& neighbour, const ReadConfig* config) {
  return config != nullptr &&
         neighbour.is_paired_for(config->effective().value(tempo::overrides_path_field));
}

}  // namespace

// Returns the setup's tempo.yaml, or null if it is missing, in a Secret, partial or undecodable.
const ReadConfig* TempoStates::config_of_setup(const ConfigMapUnderRule& config_map) {
  const Text* text = config_map.review.setup.text(TextFormat::config);
  if (text == nullptr || text->is_secret || !text->is_whole) return nullptr;
  if (!parsed_config_) {
    const auto& other_possible_tempo_versions = config_map.new_version.others;
    ReadConfig& parsed = parsed_config_.emplace();
    parsed.contents = tempo::config_contents(text->bytes, {parse_options_for_setup(config_map)},
                                             other_possible_tempo_versions);
    // The checks of limits expect the fields in the shape of a tenant's entry.
    parsed.as_tenant.fields = std::move(parsed.contents.fields);
    parsed.as_tenant.placeholders = std::move(parsed.contents.placeholders);
  }
  return parsed_config_->contents.is_decoded ? &*parsed_config_ : nullptr;
}

// Returns the entries of the setup's overrides file, or none if the setup has no such file.
const std::vector<tempo::Tenant>& TempoStates::entries_of_setup(
    const ConfigMapUnderRule& config_map) {
  const Text* text = config_map.review.setup.text(TextFormat::overrides);
  if (text == nullptr) return entries_in(ObjectFile());
  if (!parsed_overrides_) {
    const auto& other_possible_tempo_versions = config_map.new_version.others;
    parsed_overrides_ = tempo::read_tenants_of(text->bytes, parse_options_for_setup(config_map),
                                               other_possible_tempo_versions);
  }
  return parsed_overrides_->tenants;
}

// Returns tempo.yaml from the reviewed ConfigMap, else from the neighbour, else from the setup.
// Returns null if the file is unknown or unusable.
const ReadConfig* TempoStates::config(Side side) {
  if (under_config_rule_ != nullptr) return config_in(file_on(side, *under_config_rule_));
  const ConfigMapUnderRule& config_map = *under_tenant_rule_;
  // The stored tempo.yaml is used to excuse a bad default as old. No default is old for a ConfigMap
  // that the rule sees for the first time.
  if (side == Side::stored && !config_map.was_selected) return nullptr;
  const bool is_config_in_neighbour = has_config_elsewhere(config_map.review);
  if (!is_config_in_neighbour) return config_of_setup(config_map);
  const ReadConfig* fetched =
      config_in(file_of_neighbour(config_map.review, config_map.readings.after));
  return belongs_to_same_tempo(*config_map.review.neighbour, fetched) ? fetched : nullptr;
}

// Returns the entries from the reviewed ConfigMap, else from the neighbour, else from the setup.
const std::vector<tempo::Tenant>& TempoStates::entries(Side side) {
  if (under_tenant_rule_ != nullptr) return entries_in(file_on(side, *under_tenant_rule_));
  const ConfigMapUnderRule& config_map = *under_config_rule_;
  const Review& review = config_map.review;
  if (review.neighbour != nullptr && belongs_to_same_tempo(*review.neighbour, config(side)))
    return entries_in(file_of_neighbour(config_map.review, config_map.readings.after));
  return entries_of_setup(config_map);
}

// Returns the ConfigMap's key at which findings are reported.
std::string TempoStates::key() const {
  // subject() is `under_config_rule_`, or `under_tenant_rule_` if no rule checks tempo.yaml.
  const ConfigMapUnderRule& config_map = subject();
  const ObjectFile file = file_after_write(config_map);
  return file.text != nullptr ? file.text->key : config_map.rule.keys.front();
}

}  // namespace tempo_admission::policy
