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

ObjectFile file_on(Side side, const ConfigMapUnderRule& judged) {
  if (side == Side::written)
    return file_under(&judged, judged.readings.after, &ConfigMapUnderRule::new_version);
  if (!judged.was_selected) return {};
  return file_under(&judged, judged.readings.before, &ConfigMapUnderRule::stored_version);
}

ObjectFile file_of_neighbour(const ConfigMapUnderRule& judged) {
  NeighbourFile& file = neighbour_file(judged.review, judged.readings.after);
  return {.rule = &judged.review.neighbour->rule,
          .readings = &file.readings,
          .version = &file.version,
          .text = file.text};
}

const ReadConfig* config_in(const ObjectFile& file) {
  const ObjectFiles files = ObjectFiles(file, ObjectFile());
  return files.has_config() && !files.is_refused() ? files.config() : nullptr;
}

const std::vector<tempo::Tenant>& entries_in(const ObjectFile& file) {
  return ObjectFiles(ObjectFile(), file).tenants().tenants;
}

tempo::TempoProcess process_for_setup(const ConfigMapUnderRule& judged) {
  return judged.review.terms.work.given_to(lenient_process(judged.new_version, judged.model));
}

bool is_paired_with(const Neighbour& neighbour, const ReadConfig* config) {
  return config != nullptr &&
         neighbour.is_paired_for(config->effective().value(tempo::overrides_path_field));
}

}  // namespace

const ReadConfig* TempoStates::config(Side side) {
  if (of_config_ != nullptr) return config_in(file_on(side, *of_config_));
  if (side == Side::stored && !of_tenants_->was_selected) return nullptr;
  if (!has_config_elsewhere(of_tenants_->review)) return config_of_setup();
  const ReadConfig* beside = config_in(file_of_neighbour(*of_tenants_));
  return is_paired_with(*of_tenants_->review.neighbour, beside) ? beside : nullptr;
}

const ReadConfig* TempoStates::config_of_setup() {
  const Text* text = subject().review.setup.text(TextFormat::config);
  if (text == nullptr || text->is_secret || !text->is_whole) return nullptr;
  if (!config_of_setup_) {
    ReadConfig& read = config_of_setup_.emplace();
    read.contents = tempo::config_contents(text->bytes, {process_for_setup(subject())},
                                           subject().new_version.others);
    read.as_tenant.fields = std::move(read.contents.fields);
    read.as_tenant.placeholders = std::move(read.contents.placeholders);
  }
  return config_of_setup_->contents.is_decoded ? &*config_of_setup_ : nullptr;
}

const std::vector<tempo::Tenant>& TempoStates::entries(Side side) {
  if (of_tenants_ != nullptr) return entries_in(file_on(side, *of_tenants_));
  const Review& review = of_config_->review;
  if (review.neighbour != nullptr && is_paired_with(*review.neighbour, config(side)))
    return entries_in(file_of_neighbour(*of_config_));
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
