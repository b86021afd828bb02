// Applies the policy's limits on retention to each file of a ConfigMap. A retention depends on both
// tempo.yaml and the overrides file, so the other file is taken from the same object, or else from
// the setup: the files and flags that Tempo is known to run with. The `readings` parse an object's
// files, and have its effort, which is a budget of work.
#include "policy/judge/rules_for_both/retention.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/rules_for_both/retention_limits.hpp"
#include "policy/judge/tenant_rules/tenant_diff.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/setting.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

// Pairs the checked file of the new or the stored object with the other file of its Tempo.
class RetentionFiles {
 public:
  RetentionFiles(const ConfigMapUnderRule& config_map, Readings& readings,
                 const ChosenVersion& version, const ConfigMapText& text)
      : config_map_(config_map), readings_(readings), version_(version) {
    read_file(text, config_map.rule);
    const bool is_config = config_map.rule.format == TextFormat::config;
    read_other_file(is_config ? TextFormat::overrides : TextFormat::config);
  }
  RetentionFiles(const RetentionFiles&) = delete;
  RetentionFiles& operator=(const RetentionFiles&) = delete;

  // Returns whether Tempo refuses the checked file, which other findings already report.
  [[nodiscard]] bool is_refused() const { return is_refused_; }
  // Returns whether a ${VARIABLE} may add tenants that the file does not show.
  [[nodiscard]] bool hides_tenants() const {
    return sources_.overrides != nullptr && sources_.overrides->hides_tenants;
  }

  // Returns nullopt if the object's budget of work does not suffice.
  [[nodiscard]] std::optional<tempo::Retentions> retentions() const {
    const Setup& setup = config_map_.review.setup;
    if (!readings_.effort().spend(steps_of(instructions_for_retentions(sources_.overrides, setup)),
                                  checking_retention))
      return std::nullopt;
    tempo::Retentions retentions = effective_config(sources_, setup).retentions();
    if (config_map_.rule.format != TextFormat::config) return retentions;
    // `blocks` are the tenants' entries, and `more_blocks` is unknown if there may be further ones.
    // The check of tempo.yaml uses the entries only if it has them all.
    if (!retentions.more_blocks.is_known()) retentions.blocks.clear();
    // An overrides file that is known to be empty leaves no doubt about further tenants.
    if (!setup.files_without_tenants.empty()) retentions.more_blocks = tempo::Setting();
    return retentions;
  }

 private:
  void read_file(const ConfigMapText& text, const TextRule& rule) {
    const bool is_checked_file = &rule == &config_map_.rule;
    if (rule.format == TextFormat::overrides) {
      const auto& parsed = readings_.overrides(text, rule, version_);
      if (is_checked_file) is_refused_ = parsed.tempo_accepts == false;
      // The rule's own tenants are judged whether or not tempo.yaml names their file.
      take_overrides(parsed, is_checked_file ? std::string_view() : text.key);
      return;
    }
    const bool is_refused = accepted_by_tempo(readings_.config(text, version_)) == false;
    if (is_checked_file) is_refused_ = is_refused;
    if (text.fault || is_refused) return;
    const ReadConfig& parsed = readings_.config_contents(text, version_);
    sources_.layers = {parsed.layer()};
    sources_.version = parsed.contents.version;
  }

  void take_overrides(const tempo::OverridesJudgement& file, std::string_view name) {
    if (!is_readable(file)) return;
    sources_.overrides = &file;
    sources_.overrides_name = name;
  }

  void read_other_file(TextFormat format) {
    std::string_view usual_key;
    for (const TextRule& rule : config_map_.review.rules) {
      if (rule.format != format) continue;
      if (usual_key.empty()) usual_key = rule.keys.front();
      for (const std::string& key : rule.keys)
        if (const auto& texts = readings_.texts(key); !texts.empty())
          return read_file(texts.front(), rule);
    }
    if (const Text* text = config_map_.review.setup.text(format)) read_from_setup(*text, usual_key);
  }

  void read_from_setup(const Text& text, std::string_view key) {
    // The file is parsed as tolerantly as any Tempo would, with the review's cache and budget.
    const tempo::TempoProcess process =
        config_map_.review.terms.work.given_to(lenient_process(version_, config_map_.model));
    if (text.format == TextFormat::overrides) {
      other_tenants_ = tempo::read_tenants_of(text.bytes, process, version_.others);
      take_overrides(*other_tenants_, key);
      return;
    }
    other_config_ = tempo::config_contents(text.bytes, {process}, version_.others);
    if (other_config_.fields.empty()) return;
    sources_.layers = {layer_of(other_config_, &text)};
    sources_.version = other_config_.version;
  }

  const ConfigMapUnderRule& config_map_;
  Readings& readings_;
  const ChosenVersion& version_;
  tempo::ConfigSources sources_{.version = version_.version,
                                .why_no_layers = "tempo.yaml is not in this object"};
  tempo::ConfigContents other_config_;
  tempo::SharedJudgement other_tenants_;
  bool is_refused_ = false;
};

// Reports where one file breaks one limit. The findings have the limit's mode, not the rule's.
class RetentionJudge {
 public:
  RetentionJudge(ConfigMapUnderRule& config_map, const Limit& limit, const std::string& key)
      : config_map_(config_map), limit_(limit), key_(key) {}

  void judge(const ConfigMapText& text, const RetentionFiles& files,
             const std::optional<tempo::Retentions>& retentions, const tempo::Retentions* stored,
             bool is_unchanged) {
    Effort& effort = config_map_.readings.after.effort();
    if (!retentions || !pay_for_limit(limit_, *retentions, config_map_.model, effort))
      add_finding({.diagnostic = yaml::too_costly(effort, Position()), .is_old = is_unchanged});
    else if (text.fault)
      add_finding({.diagnostic = *text.fault, .is_old = is_unchanged});
    else
      check(files, *retentions, stored, is_unchanged);
  }

 private:
  void check(const RetentionFiles& files, const tempo::Retentions& retentions,
             const tempo::Retentions* stored, bool is_unchanged) {
    const TextFormat format = config_map_.rule.format;
    if (format == TextFormat::overrides && files.hides_tenants() && !limit_.placeholders_allowed)
      add_finding({.diagnostic = tenant_fault(
                       code::tenants_placeholder,
                       "the tenants depend on the environment (${...}), so their retention "
                       "cannot be checked",
                       "overrides", Position()),
                   .is_old = is_unchanged});
    check_retention(limit_, format, retentions, stored, [this](RetentionFinding violation) {
      return (violation.is_advice && is_other_file_fetched()) || add_finding(std::move(violation));
    });
  }

  // Advice is a guess about Tempo's other file. If the ConfigMap with that file (the neighbour) was
  // fetched, the advice is dropped, because note_inherited_retention() checks the real file.
  [[nodiscard]] bool is_other_file_fetched() const {
    const Neighbour* neighbour = config_map_.review.neighbour;
    return neighbour != nullptr && neighbour->stored.object().present();
  }

  // Returns whether more findings are wanted. Warnings must not crowd out an error, so only errors
  // end the search.
  bool add_finding(RetentionFinding violation) {
    violation.diagnostic.tenant_name = violation.tenant;
    EvidenceSet evidence{Evidence::retention_limit};
    evidence.add(
        evidence_if(violation.is_old && config_map_.has_ratchet_in(limit_.mode), Evidence::old));
    evidence.add(evidence_if(violation.is_advice, Evidence::advice));
    Decision& decision = config_map_.decision;
    Finding finding =
        config_map_.findings.finding(limit_.mode, key_, std::move(violation.diagnostic), evidence);
    if (!violation.field.empty())
      finding.broken_limit = broken_limit(limit_, "the retention", violation.field);
    if (!config_map_.findings.collector().add(std::move(finding), decision,
                                              {.path = retention_path}))
      return true;
    const bool is_error = decision.findings.back().what.severity == Severity::error;
    if ((is_error ? error_count_ : warning_count_)++ >= max_per_severity_)
      decision.findings.pop_back();
    return error_count_ < max_per_severity_;
  }

  ConfigMapUnderRule& config_map_;
  const Limit& limit_;
  const std::string& key_;
  std::size_t max_per_severity_ = std::max(max_findings, config_map_.review.terms.max_findings);
  std::size_t error_count_ = 0;
  std::size_t warning_count_ = 0;
};

// `stored_text` is the stored file that `text` replaces, if there is one.
void note_retention_in(ConfigMapUnderRule& config_map, const ConfigMapText& text,
                       const ConfigMapText* stored_text) {
  const RetentionFiles files(config_map, config_map.readings.after, config_map.new_version, text);
  if (files.is_refused()) return;
  std::optional<RetentionFiles> stored;
  std::optional<tempo::Retentions> stored_retentions;
  if (stored_text != nullptr) {
    stored.emplace(config_map, config_map.readings.before, config_map.stored_version, *stored_text);
    stored_retentions = stored->retentions();
  }
  const auto retentions = files.retentions();
  for (const Limit& limit :
       with_a_possible_default(config_map.limits_here(config_map.model.retention)))
    RetentionJudge(config_map, limit, text.key)
        .judge(text, files, retentions, stored_retentions ? &*stored_retentions : nullptr,
               stored_text != nullptr && stored_text->is_same(text));
}

}  // namespace

void note_retention(ConfigMapUnderRule& config_map) {
  const TextRule& rule = config_map.rule;
  // A rule with an index past the policy's rules was added for a file that none of them selects.
  const auto rule_index = static_cast<std::size_t>(&rule - config_map.review.rules.data());
  if (config_map.model.retention.empty() || rule.format == TextFormat::declared_tenants ||
      rule_index >= config_map.model.texts.size())
    return;
  for (const std::string& key : rule.keys)
    for (const ConfigMapText& text : config_map.new_texts(key)) {
      const ConfigMapText* stored_text = read_as(text.key, config_map.stored_texts(key));
      note_retention_in(config_map, text, stored_text);
    }
}

}  // namespace tempo_admission::policy
