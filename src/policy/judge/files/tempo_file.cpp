#include "policy/judge/files/tempo_file.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

const ReadConfig& parse_setup_config_once(SetupFileParseCache& reading) {
  if (reading.config) return *reading.config;
  ReadConfig& parsed = reading.config.emplace();
  tempo::ConfigSettings settings{reading.process};
  parsed.set_contents(
      runnable_contents(reading.text->bytes, settings, reading.version.other_versions));
  return parsed;
}

const ChosenVersion& tempo_version_of_files(const FilePair& files) {
  return *(files.config.origin != TempoFile::Origin::unknown ? files.config : files.overrides)
              .version;
}

}  // namespace

bool TempoFile::is_unreadable() const {
  if (!is_present()) return false;
  return format == TextFormat::config ? config() == nullptr : !is_readable(tenants());
}

bool TempoFile::is_refused() const {
  if (format == TextFormat::overrides) return tenants().tempo_accepts == false;
  if (of_setup != nullptr) return !parse_setup_config_once(*of_setup).contents.is_decoded;
  if (text == nullptr || accepted_by_tempo(readings->config(*text, *version)) != false)
    return false;
  return !readings->expands_variables() ||
         !readings->config_contents(*text, *version).runs_only_unexpanded;
}

bool TempoFile::is_usable() const {
  const bool is_whole = of_setup != nullptr ? of_setup->text->is_whole : is_present();
  return is_whole && !is_refused() && !is_unreadable();
}

bool TempoFile::may_be_quoted() const {
  return origin != Origin::neighbour && (of_setup == nullptr || !of_setup->text->is_secret);
}

bool TempoFile::has_same_text(const TempoFile& other) const {
  if (text != nullptr && other.text != nullptr) return text->is_same(*other.text);
  return text == other.text && of_setup == other.of_setup;
}

const ReadConfig* TempoFile::config() const {
  if (of_setup != nullptr) {
    const ReadConfig& parsed = parse_setup_config_once(*of_setup);
    return parsed.as_tenant.fields.empty() && is_refused() ? nullptr : &parsed;
  }
  if (text == nullptr || text->fault) return nullptr;
  const ReadConfig& parsed = readings->config_contents(*text, *version);
  if (readings->effort().is_spent()) return nullptr;
  const bool sets_nothing =
      parsed.as_tenant.fields.empty() && parsed.as_tenant.placeholders.empty();
  return sets_nothing && is_refused() ? nullptr : &parsed;
}

const tempo::OverridesJudgement& TempoFile::tenants() const {
  if (text != nullptr) return readings->overrides(*text, *rule, *version);
  if (of_setup == nullptr) return tenants_without_a_file();
  if (!of_setup->tenants)
    of_setup->tenants =
        tempo::read_tenants_of(of_setup->text->bytes, of_setup->process, version->other_versions);
  return *of_setup->tenants;
}

void TempoFile::add_to(tempo::ConfigSources& sources) const {
  if (format == TextFormat::overrides) {
    if (origin != Origin::unknown && !is_unreadable()) sources.overrides = &tenants();
  } else if (const ReadConfig* parsed = config()) {
    sources.layers = {parsed->layer()};
    if (of_setup != nullptr) sources.layers.front().text = of_setup->text;
    sources.version = parsed->contents.version;
  }
}

FilePair FilePair::with_file(const TempoFile& replacement) const {
  FilePair files = *this;
  (replacement.format == TextFormat::config ? files.config : files.overrides) = replacement;
  return files;
}

bool FilePair::is_same(const FilePair& other) const {
  return config.has_same_text(other.config) && overrides.has_same_text(other.overrides) &&
         tempo_version_of_files(*this).is_same_release(tempo_version_of_files(other));
}

bool FilePair::may_be_loaded_by_tempo_version(tempo::Version version) const {
  return config.text != nullptr &&
         std::ranges::count(config.version->other_versions, version) > 0 &&
         config.readings->config(*config.text, *config.version).loaded_by.contains(version);
}

std::uint64_t FilePair::estimate_cpu_instructions(const Model& model) const {
  const tempo::OverridesJudgement& parsed = overrides.tenants();
  return estimate_retention_cpu_cost(&parsed, unknown_setup) +
         (parsed.tenants.size() * cost_of(model.suppressions));
}

RetentionAndStorage FilePair::retention_and_storage(
    const Setup& setup, std::optional<tempo::Version> older_version) const {
  tempo::ConfigSources sources{.version = tempo_version_of_files(*this).version};
  config.add_to(sources);
  overrides.add_to(sources);
  sources.version = older_version.value_or(sources.version);
  // The message says "stored" because callers return earlier if the new file is unreadable.
  if (sources.layers.empty())
    sources.missing_config_reason =
        has_config() ? "the stored tempo.yaml cannot be read" : "tempo.yaml is in another object";
  // Unless a file comes from the caller's `Setup`, it is not certain that Tempo reads this
  // overrides file. Pass its name, so that it is compared with the overrides path in tempo.yaml.
  if (config.of_setup == nullptr && overrides.of_setup == nullptr)
    sources.overrides_name = overrides.key;
  RetentionAndStorage state = collect_retention_and_storage(std::move(sources), setup);
  state.is_of_unknown_major = tempo_version_of_files(*this).fit == tempo::Fit::later_major;
  return state;
}

}  // namespace tempo_admission::policy
