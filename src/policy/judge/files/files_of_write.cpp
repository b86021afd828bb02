#include "policy/judge/files/files_of_write.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {
namespace {

bool rule_selects_as_tempo_yaml(const TextRule& rule, const kube::Object& object,
                                const ConfigMapUnderRule& config_map) {
  if (rule.format != TextFormat::config || rule.mode == Mode::off || !object.present())
    return false;
  return selects(rule.filter, object, config_map.request) ||
         (config_map.is_unlabelled &&
          lacks_only_the_name_label(rule.filter, object, config_map.request));
}

}  // namespace

TempoFile FilesOfWrite::under(const ConfigMapUnderRule& config_map, Side side,
                              const ConfigMapText* text) const {
  return {.origin = TempoFile::Origin::object,
          .format = config_map.rule.format,
          .key = text != nullptr ? text->key : config_map.rule.keys.front(),
          .version = side == Side::written ? &config_map.new_version : &config_map.stored_version,
          .rule = &config_map.rule,
          .readings = &parse_cache_for(side),
          .text = text};
}

TempoFile FilesOfWrite::counterpart(const ConfigMapUnderRule& config_map, Side side) {
  const TextFormat format = other_tempo_file_format(config_map.rule.format);
  for (const TextRule& rule : review_.rules) {
    const ConfigMapText* text =
        rule.format == format ? parse_cache_for(side).first_text(rule) : nullptr;
    if (text == nullptr) continue;
    TempoFile file = under(config_map, side, text);
    file.format = format;
    file.rule = &rule;
    return file;
  }
  return in_setup(format,
                  side == Side::written ? config_map.new_version : config_map.stored_version);
}

std::vector<const ConfigMapText*> FilesOfWrite::configs(const ConfigMapUnderRule& config_map,
                                                        Side side) const {
  const kube::Object& object =
      side == Side::written ? config_map.request.object : config_map.request.old_object;
  std::vector<const ConfigMapText*> texts;
  for (const TextRule& rule : review_.rules) {
    if (!rule_selects_as_tempo_yaml(rule, object, config_map)) continue;
    for (const std::string& key : rule.keys)
      if (const ConfigMapText* text = parse_cache_for(side).plain_text(key)) texts.push_back(text);
  }
  return texts;
}

std::set<std::string> FilesOfWrite::config_keys(const ConfigMapUnderRule& config_map) const {
  std::set<std::string> keys;
  for (const TextRule& rule : review_.rules)
    if (rule_selects_as_tempo_yaml(rule, config_map.request.object, config_map) ||
        rule_selects_as_tempo_yaml(rule, config_map.request.old_object, config_map))
      keys.insert(rule.keys.begin(), rule.keys.end());
  return keys;
}

TempoFile FilesOfWrite::in_setup(TextFormat format, const ChosenVersion& version) {
  const Text* text = review_.setup.text(format);
  if (text == nullptr) return {.format = format};
  auto reading = std::ranges::find_if(setup_readings_, [&](const SetupFileParseCache& cached) {
    return cached.text == text && cached.version.is_same_release(version);
  });
  if (reading == setup_readings_.end())
    reading = setup_readings_.insert(
        reading, SetupFileParseCache{.text = text,
                                     .version = version,
                                     .process = review_.terms.budget_and_cache.given_to(
                                         lenient_process(version, review_.model))});
  TempoFile file{.origin = TempoFile::Origin::setup,
                 .format = format,
                 .version = &reading->version,
                 .of_setup = &*reading};
  // A `Setup` does not record the ConfigMap keys of its files, so the first key of the first rule
  // for this kind of file is assumed.
  const auto rule = std::ranges::find(review_.rules, format, &TextRule::format);
  if (rule != review_.rules.end()) file.key = rule->keys.front();
  return file;
}

TempoFile FilesOfWrite::in_neighbour(TextFormat format) const {
  if (review_.neighbour == nullptr || review_.neighbour->rule.format != format)
    return {.format = format};
  const TextRule& rule = review_.neighbour->rule;
  NeighbourFile& file = read_file_of_neighbour(review_, readings_.after);
  return {.origin = TempoFile::Origin::neighbour,
          .format = format,
          .key = file.text != nullptr ? file.text->key : rule.keys.front(),
          .version = &file.version,
          .rule = &rule,
          .readings = &file.readings,
          .text = file.text};
}

bool FilesOfWrite::is_same_installation(const tempo::Setting& overrides_path) const {
  return review_.neighbour == nullptr || review_.neighbour->is_pairing_valid(overrides_path);
}

bool FilesOfWrite::is_same_installation(const ReadConfig& config) const {
  return is_same_installation(config.effective().value(tempo::overrides_path_field));
}

TempoFile FilesOfWrite::config_file_for_tenants(const ConfigMapUnderRule& config_map, Side side) {
  const TempoFile file = counterpart(config_map, side);
  return file.is_present() ? file : in_neighbour(TextFormat::config);
}

const ReadConfig* FilesOfWrite::config_for_tenants(const ConfigMapUnderRule& config_map,
                                                   Side side) {
  const ReadConfig* config = config_file_for_tenants(config_map, side).config();
  return config != nullptr && is_same_installation(*config) ? config : nullptr;
}

std::optional<FileChange> complete_from_neighbour(const FileChange& change,
                                                  const FilesOfWrite& files, Neighbour& neighbour,
                                                  Effort& spare_budget) {
  neighbour.effort.take_rest_of(spare_budget);
  const TempoFile fetched = files.in_neighbour(neighbour.rule.format);
  const FileChange completed = change.with_unchanged_file(fetched);
  if (fetched.is_present() && !completed.after.is_unreadable()) return completed;
  neighbour.should_report_unread = true;
  return std::nullopt;
}

}  // namespace tempo_admission::policy
