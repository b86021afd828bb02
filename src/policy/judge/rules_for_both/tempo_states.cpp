// Finds one Tempo's tempo.yaml and tenants before and after a write. Each file comes from the
// reviewed object, else from its neighbour (the ConfigMap with Tempo's other file), else from the
// setup (the files and flags that Tempo is known to run with).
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

// Returns the rule's file in the new or the stored object. A stored object that the rule did not
// select counts as having no file.
ObjectFile file_on(Side side, const ConfigMapUnderRule& config_map) {
  if (side == Side::written)
    return file_under(&config_map, config_map.readings.after, &ConfigMapUnderRule::new_version);
  if (!config_map.was_selected) return ObjectFile();
  return file_under(&config_map, config_map.readings.before, &ConfigMapUnderRule::stored_version);
}

ObjectFile file_of_neighbour(const ConfigMapUnderRule& config_map) {
  NeighbourFile& file = neighbour_file(config_map.review, config_map.readings.after);
  return {.rule = &config_map.review.neighbour->rule,
          .readings = &file.readings,
          .version = &file.version,
          .text = file.text};
}

// Returns the parsed tempo.yaml, or null if it is missing, unreadable or rejected by Tempo. The
// result belongs to `file.readings`, the cache of parsed files, which lasts for the whole review.
const ReadConfig* config_in(const ObjectFile& file) {
  const ObjectFiles files = ObjectFiles(file, ObjectFile());
  return files.has_config() && !files.is_refused() ? files.config() : nullptr;
}

// The result outlives the temporary ObjectFiles, which is only a view. It belongs to
// `file.readings`, or is a static empty list if there is no file.
const std::vector<tempo::Tenant>& entries_in(const ObjectFile& file) {
  return ObjectFiles(ObjectFile(), file).tenants().tenants;
}

// Returns the options for parsing a file of the setup. lenient_process() accepts variables and the
// legacy format of overrides, and given_to() adds the review's parse cache and budget of work.
tempo::TempoProcess process_for_setup(const ConfigMapUnderRule& config_map) {
  return config_map.review.terms.work.given_to(
      lenient_process(config_map.new_version, config_map.model));
}

// Returns whether the path of the overrides file in tempo.yaml fits this pair of ConfigMaps.
bool is_paired_with(const Neighbour& neighbour, const ReadConfig* config) {
  return config != nullptr &&
         neighbour.is_paired_for(config->effective().value(tempo::overrides_path_field));
}

}  // namespace

// `under_config_rule_` is set if a rule checks a tempo.yaml in the reviewed object, and
// `under_tenant_rule_` if one checks an overrides file there. At least one of them is set.
const ReadConfig* TempoStates::config(Side side) {
  if (under_config_rule_ != nullptr) return config_in(file_on(side, *under_config_rule_));
  if (side == Side::stored && !under_tenant_rule_->was_selected) return nullptr;
  if (!has_config_elsewhere(under_tenant_rule_->review)) return config_of_setup();
  const ReadConfig* neighbour_config = config_in(file_of_neighbour(*under_tenant_rule_));
  return is_paired_with(*under_tenant_rule_->review.neighbour, neighbour_config) ? neighbour_config
                                                                                 : nullptr;
}

const ReadConfig* TempoStates::config_of_setup() {
  const Text* text = subject().review.setup.text(TextFormat::config);
  if (text == nullptr || text->is_secret || !text->is_whole) return nullptr;
  if (!config_of_setup_) {
    ReadConfig& parsed = config_of_setup_.emplace();
    parsed.contents = tempo::config_contents(text->bytes, {process_for_setup(subject())},
                                             subject().new_version.others);
    // The checks of limits expect the fields in the shape of a tenant's entry.
    parsed.as_tenant.fields = std::move(parsed.contents.fields);
    parsed.as_tenant.placeholders = std::move(parsed.contents.placeholders);
  }
  return config_of_setup_->contents.is_decoded ? &*config_of_setup_ : nullptr;
}

const std::vector<tempo::Tenant>& TempoStates::entries(Side side) {
  if (under_tenant_rule_ != nullptr) return entries_in(file_on(side, *under_tenant_rule_));
  const Review& review = under_config_rule_->review;
  if (review.neighbour != nullptr && is_paired_with(*review.neighbour, config(side)))
    return entries_in(file_of_neighbour(*under_config_rule_));
  const Text* text = review.setup.text(TextFormat::overrides);
  if (text == nullptr) return entries_in(ObjectFile());
  if (!entries_of_setup_)
    entries_of_setup_ = tempo::read_tenants_of(text->bytes, process_for_setup(subject()),
                                               subject().new_version.others);
  return entries_of_setup_->tenants;
}

std::string TempoStates::key() const {
  const ObjectFile file = file_on(Side::written, subject());
  return file.text != nullptr ? file.text->key : subject().rule.keys.front();
}

}  // namespace tempo_admission::policy
