// Checks a ConfigMap against the policy's limits on retention, such as "at most 30 days".
//
// A retention depends on both tempo.yaml and the overrides file, which has the tenants' entries. A
// rule of the policy checks one of the two, the "checked file". The "other file" is taken from the
// same ConfigMap, or else from the setup: the files and flags that Tempo is known to run with.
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

void mark_entry_list_complete(tempo::Retentions& retentions) {
  retentions.more_blocks = tempo::Setting();
}

// The check of tempo.yaml uses either all entries or none.
void drop_entries_unless_complete(tempo::Retentions& retentions, const Setup& setup) {
  if (retentions.has_all_entries()) return;
  retentions.blocks.clear();
  // The setup may know that Tempo's overrides file is empty. The empty list is then the truth.
  const auto& empty_overrides_files = setup.files_without_tenants;
  if (!empty_overrides_files.empty()) mark_entry_list_complete(retentions);
}

// Returns whether the file could not even be taken out of the ConfigMap, as with a broken gzip.
bool failed_to_unpack(const ConfigMapText& text) {
  return text.fault.has_value();
}

// Reads the checked file `text` and the other file, and works out the retentions that they give.
// `reader` parses the files of either the new or the stored ConfigMap, within a budget of work.
class RetentionFiles {
 public:
  RetentionFiles(const ConfigMapUnderRule& config_map, Readings& reader,
                 const ChosenVersion& version, const ConfigMapText& text)
      : config_map_(config_map), reader_(reader), version_(version) {
    read_file(text, config_map.rule);
    const bool is_config = config_map.rule.format == TextFormat::config;
    read_other_file(is_config ? TextFormat::overrides : TextFormat::config);
  }
  RetentionFiles(const RetentionFiles&) = delete;
  RetentionFiles& operator=(const RetentionFiles&) = delete;

  // Returns whether Tempo would refuse to load the checked file. Other checks report that.
  [[nodiscard]] bool is_refused() const { return is_refused_; }
  // Returns whether a ${VARIABLE} may add tenants that the file does not show.
  [[nodiscard]] bool hides_tenants() const {
    return sources_.overrides != nullptr && sources_.overrides->hides_tenants;
  }

  // Returns nullopt if the budget of work does not suffice.
  [[nodiscard]] std::optional<tempo::Retentions> retentions() const {
    const Setup& setup = config_map_.review.setup;
    Effort& budget = reader_.effort();
    const auto estimated_cost = steps_of(instructions_for_retentions(sources_.overrides, setup));
    if (!budget.spend(estimated_cost, checking_retention)) return std::nullopt;
    tempo::Retentions retentions = effective_config(sources_, setup).retentions();
    if (config_map_.rule.format == TextFormat::config)
      drop_entries_unless_complete(retentions, setup);
    return retentions;
  }

 private:
  // Parses a file of the ConfigMap. A usable file joins `sources_`, the input of retentions().
  void read_file(const ConfigMapText& text, const TextRule& rule) {
    const bool is_checked_file = rule.format == config_map_.rule.format;
    if (rule.format == TextFormat::overrides) {
      const auto& parsed = reader_.overrides(text, rule, version_);
      if (!is_checked_file) return use_overrides_if_config_names(text.key, parsed);
      is_refused_ = parsed.tempo_accepts == false;
      if (is_readable(parsed)) sources_.overrides = &parsed;
      return;
    }
    const bool is_refused = accepted_by_tempo(reader_.config(text, version_)) == false;
    if (is_checked_file) is_refused_ = is_refused;
    if (failed_to_unpack(text) || is_refused) return;
    const ReadConfig& parsed = reader_.config_contents(text, version_);
    sources_.layers = {parsed.layer()};  // A layer is the settings of one tempo.yaml.
    sources_.version = parsed.contents.version;
  }

  // Tempo reads only the overrides file that tempo.yaml names. So the entries in `parsed` will
  // count only if the path in tempo.yaml ends in `file_name`.
  void use_overrides_if_config_names(std::string_view file_name,
                                     const tempo::OverridesJudgement& parsed) {
    if (!is_readable(parsed)) return;
    sources_.overrides = &parsed;
    sources_.overrides_name = file_name;
  }

  // Looks for the other file in the ConfigMap, and then in the setup.
  void read_other_file(TextFormat format) {
    // A file of the setup is assumed to have the usual name, such as "overrides.yaml".
    std::string_view usual_name;
    for (const TextRule& rule : config_map_.review.rules) {
      if (rule.format != format) continue;
      if (usual_name.empty()) usual_name = rule.keys.front();
      for (const std::string& key : rule.keys)
        if (const auto& texts = reader_.texts(key); !texts.empty())
          return read_file(texts.front(), rule);
    }
    if (const Text* text = config_map_.review.setup.text(format))
      read_from_setup(*text, usual_name);
  }

  void read_from_setup(const Text& text, std::string_view file_name) {
    // The parser imitates a Tempo process. A lenient process accepts variables and the old format.
    const auto& cache_and_budget = config_map_.review.terms.work;
    const tempo::TempoProcess parser_options =
        cache_and_budget.given_to(lenient_process(version_, config_map_.model));
    const auto& other_possible_versions = version_.others;
    if (text.format == TextFormat::overrides) {
      other_tenants_ = tempo::read_tenants_of(text.bytes, parser_options, other_possible_versions);
      use_overrides_if_config_names(file_name, *other_tenants_);
      return;
    }
    other_config_ = tempo::config_contents(text.bytes, {parser_options}, other_possible_versions);
    if (other_config_.fields.empty()) return;
    sources_.layers = {layer_of(other_config_, &text)};
    sources_.version = other_config_.version;
  }

  const ConfigMapUnderRule& config_map_;
  Readings& reader_;
  const ChosenVersion& version_;
  tempo::ConfigSources sources_{.version = version_.version,
                                .why_no_layers = "tempo.yaml is not in this object"};
  // These two own a parsed file of the setup, to which `sources_` points.
  tempo::ConfigContents other_config_;
  tempo::SharedJudgement other_tenants_;
  bool is_refused_ = false;
};

// Reports where one file breaks one limit. The findings have the mode (audit, warn or enforce) of
// the limit, not of the rule. A finding is old if the stored ConfigMap has the same violation.
class RetentionJudge {
 public:
  RetentionJudge(ConfigMapUnderRule& config_map, const Limit& limit, const std::string& key)
      : config_map_(config_map), limit_(limit), key_(key) {}

  // `retentions` is nullopt if they were too costly to work out. `stored` has the retentions before
  // the write, or is null. A file that cannot be checked is itself reported.
  void judge(const ConfigMapText& text, const RetentionFiles& files,
             const std::optional<tempo::Retentions>& retentions, const tempo::Retentions* stored,
             bool is_unchanged) {
    Effort& budget = config_map_.readings.after.effort();
    if (!retentions || !pay_for_limit(limit_, *retentions, config_map_.model, budget))
      add_finding({.diagnostic = yaml::too_costly(budget, Position()), .is_old = is_unchanged});
    else if (failed_to_unpack(text))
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
      if (!is_needless_advice(violation)) add_finding(std::move(violation));
      // Warnings must not crowd out an error, so only errors end the search.
      const bool wants_more_findings = error_count_ < max_per_severity_;
      return wants_more_findings;
    });
  }

  // Advice warns of what an unknown other file might cause, such as "tenant 'a' inherits an unknown
  // retention". The webhook may have fetched that file's ConfigMap, the neighbour. A later check
  // then gives the real answer.
  [[nodiscard]] bool is_needless_advice(const RetentionFinding& violation) const {
    const Neighbour* neighbour = config_map_.review.neighbour;
    return violation.is_advice && neighbour != nullptr && neighbour->stored.object().present();
  }

  // The evidence of a finding decides whether it refuses the write. Advice only warns, and so does
  // an old violation if the rule tolerates old errors (its ratchet).
  void add_finding(RetentionFinding violation) {
    violation.diagnostic.tenant_name = violation.tenant;
    EvidenceSet evidence{Evidence::retention_limit};
    evidence.add(
        evidence_if(violation.is_old && config_map_.has_ratchet_in(limit_.mode), Evidence::old));
    evidence.add(evidence_if(violation.is_advice, Evidence::advice));
    Finding finding =
        config_map_.findings.finding(limit_.mode, key_, std::move(violation.diagnostic), evidence);
    if (!violation.field.empty())
      finding.broken_limit = broken_limit(limit_, "the retention", violation.field);
    add_within_cap(std::move(finding));
  }

  // Errors and warnings are capped separately. The collector settles the severity while it adds a
  // finding, so a finding beyond its cap has to be added first and then taken out again.
  void add_within_cap(Finding finding) {
    Decision& decision = config_map_.decision;
    const bool is_added = config_map_.findings.collector().add(std::move(finding), decision,
                                                               {.path = retention_path});
    if (!is_added) return;  // The policy suppresses the finding.
    const bool is_error = decision.findings.back().what.severity == Severity::error;
    std::size_t& count = is_error ? error_count_ : warning_count_;
    ++count;
    if (count > max_per_severity_) decision.findings.pop_back();
  }

  ConfigMapUnderRule& config_map_;
  const Limit& limit_;
  const std::string& key_;
  std::size_t max_per_severity_ = std::max(max_findings, config_map_.review.terms.max_findings);
  std::size_t error_count_ = 0;
  std::size_t warning_count_ = 0;
};

// Checks the new file `text` against each limit. `stored_text` is the file that it replaces, or
// null.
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
  auto limits_of_namespace = config_map.limits_here(config_map.model.retention);
  // All tenants without an entry share one default retention, so every limit for them applies to
  // that default. Where those limits contradict each other, the default is exempted from some.
  const std::vector<Limit> limits = with_a_possible_default(std::move(limits_of_namespace));
  for (const Limit& limit : limits)
    RetentionJudge(config_map, limit, text.key)
        .judge(text, files, retentions, stored_retentions ? &*stored_retentions : nullptr,
               stored_text != nullptr && stored_text->is_same(text));
}

// The rules of a review begin with the policy's rules for files (`model.texts`). Any further rule
// was added by the program, for a file that the policy does not select and so does not limit.
bool is_under_rule_of_policy(const ConfigMapUnderRule& config_map) {
  const auto rule_index =
      static_cast<std::size_t>(&config_map.rule - config_map.review.rules.data());
  return rule_index < config_map.model.texts.size();
}

}  // namespace

void note_retention(ConfigMapUnderRule& config_map) {
  const TextRule& rule = config_map.rule;
  const bool has_limits = !config_map.model.retention.empty();
  const bool may_set_retention = rule.format != TextFormat::declared_tenants;
  if (!has_limits || !may_set_retention || !is_under_rule_of_policy(config_map)) return;
  for (const std::string& key : rule.keys)
    for (const ConfigMapText& text : config_map.new_texts(key)) {
      // A file can be stored plain, gzipped or both. This picks the form that `text` replaces.
      const ConfigMapText* stored_text = read_as(text.key, config_map.stored_texts(key));
      note_retention_in(config_map, text, stored_text);
    }
}

}  // namespace tempo_admission::policy
