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
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

// One file of the new or the stored object, with the other file of its Tempo.
class RetentionFiles {
 public:
  RetentionFiles(const ConfigMapUnderRule& judged, Readings& readings, const ChosenVersion& version,
                 const ConfigMapText& text)
      : judged_(judged), readings_(readings), version_(version) {
    read(text, judged.rule);
    const bool is_config = judged.rule.format == TextFormat::config;
    read_other(is_config ? TextFormat::overrides : TextFormat::config);
  }
  RetentionFiles(const RetentionFiles&) = delete;
  RetentionFiles& operator=(const RetentionFiles&) = delete;

  // No Tempo runs with it, and its own findings say so.
  [[nodiscard]] bool is_refused() const { return is_refused_; }
  [[nodiscard]] bool hides_tenants() const {
    return files_.overrides != nullptr && files_.overrides->hides_tenants;
  }

  // nullopt if the effort of the object does not suffice.
  [[nodiscard]] std::optional<tempo::Retentions> retentions() const {
    const Setup& setup = judged_.review.setup;
    if (!readings_.effort().spend(steps_of(instructions_for_retentions(files_.overrides, setup)),
                                  checking_retention))
      return std::nullopt;
    tempo::Retentions retentions = effective_config(files_, setup).retentions();
    if (judged_.rule.format != TextFormat::config) return retentions;
    if (!retentions.more_blocks.is_known()) retentions.blocks.clear();
    if (!setup.files_without_tenants.empty()) retentions.more_blocks = {};
    return retentions;
  }

 private:
  void read(const ConfigMapText& text, const TextRule& rule) {
    const bool is_own = &rule == &judged_.rule;
    if (rule.format == TextFormat::overrides) {
      const auto& read = readings_.overrides(text, rule, version_);
      if (is_own) is_refused_ = read.tempo_accepts == false;
      // The rule's own tenants are judged whether or not tempo.yaml names their file.
      take_overrides(read, is_own ? std::string_view() : text.key);
      return;
    }
    const bool is_refused = accepted_by_tempo(readings_.config(text, version_)) == false;
    if (is_own) is_refused_ = is_refused;
    if (text.fault || is_refused) return;
    const ReadConfig& read = readings_.config_contents(text, version_);
    files_.layers = {read.layer()};
    files_.version = read.contents.version;
  }

  void take_overrides(const tempo::OverridesJudgement& file, std::string_view name) {
    if (!is_readable(file)) return;
    files_.overrides = &file;
    files_.overrides_name = name;
  }

  void read_other(TextFormat format) {
    std::string_view usual_key;
    for (const TextRule& rule : judged_.review.rules) {
      if (rule.format != format) continue;
      if (usual_key.empty()) usual_key = rule.keys.front();
      for (const std::string& key : rule.keys)
        if (const auto& texts = readings_.texts(key); !texts.empty())
          return read(texts.front(), rule);
    }
    if (const Text* text = judged_.review.setup.text(format)) read_from_setup(*text, usual_key);
  }

  void read_from_setup(const Text& text, std::string_view key) {
    const tempo::TempoProcess process =
        judged_.review.terms.work.given_to(lenient_process(version_, judged_.model));
    if (text.format == TextFormat::overrides) {
      other_tenants_ = tempo::read_tenants_of(text.bytes, process, version_.others);
      take_overrides(*other_tenants_, key);
      return;
    }
    other_config_ = tempo::config_contents(text.bytes, {process}, version_.others);
    if (other_config_.fields.empty()) return;
    files_.layers = {layer_of(other_config_, &text)};
    files_.version = other_config_.version;
  }

  const ConfigMapUnderRule& judged_;
  Readings& readings_;
  const ChosenVersion& version_;
  tempo::ConfigSources files_{.version = version_.version,
                              .why_no_layers = "tempo.yaml is not in this object"};
  tempo::ConfigContents other_config_;
  tempo::SharedJudgement other_tenants_;
  bool is_refused_ = false;
};

// The findings of one limit in one file. They have the limit's mode, whatever that of the rule is.
class RetentionJudge {
 public:
  RetentionJudge(ConfigMapUnderRule& judged, const Limit& limit, const std::string& key)
      : judged_(judged), limit_(limit), key_(key) {}

  void judge(const ConfigMapText& text, const RetentionFiles& files,
             const std::optional<tempo::Retentions>& retentions, const tempo::Retentions* stored,
             bool is_unchanged) {
    Effort& effort = judged_.readings.after.effort();
    if (!retentions || !pay_for_limit(limit_, *retentions, judged_.model, effort))
      note({yaml::too_costly(effort, {}), {}, is_unchanged});
    else if (text.fault)
      note({*text.fault, {}, is_unchanged});
    else
      check(files, *retentions, stored, is_unchanged);
  }

 private:
  void check(const RetentionFiles& files, const tempo::Retentions& retentions,
             const tempo::Retentions* stored, bool is_unchanged) {
    const TextFormat format = judged_.rule.format;
    if (format == TextFormat::overrides && files.hides_tenants() && !limit_.placeholders_allowed)
      note({tenant_fault(code::tenants_placeholder,
                         "the tenants depend on the environment (${...}), so their retention "
                         "cannot be checked",
                         "overrides", {}),
            {},
            is_unchanged});
    check_retention(limit_, format, retentions, stored, [this](RetentionFinding found) {
      return (found.is_advice && is_other_file_fetched()) || note(std::move(found));
    });
  }

  // Then note_inherited_retention() knows what the advice only suspects.
  [[nodiscard]] bool is_other_file_fetched() const {
    const Neighbour* neighbour = judged_.review.neighbour;
    return neighbour != nullptr && neighbour->stored.object().present();
  }

  // Warnings must not crowd out an error, so only errors end the search.
  bool note(RetentionFinding found) {
    Diagnostic& what = found.what;
    what.tenant_name = found.tenant;
    EvidenceSet evidence{Evidence::retention_limit};
    evidence.add(evidence_if(found.is_old && judged_.has_ratchet_in(limit_.mode), Evidence::old));
    evidence.add(evidence_if(found.is_advice, Evidence::advice));
    Decision& decision = judged_.decision;
    Finding finding = judged_.findings.finding(limit_.mode, key_, std::move(what), evidence);
    if (!found.field.empty())
      finding.broken_limit = broken_limit(limit_, "the retention", found.field);
    if (!judged_.findings.collector().add(std::move(finding), decision, {.path = retention_path}))
      return true;
    const bool is_error = decision.findings.back().what.severity == Severity::error;
    if ((is_error ? errors_ : warnings_)++ >= cap_) decision.findings.pop_back();
    return errors_ < cap_;
  }

  ConfigMapUnderRule& judged_;
  const Limit& limit_;
  const std::string& key_;
  std::size_t cap_ = std::max(max_findings, judged_.review.terms.max_findings);
  std::size_t errors_ = 0;
  std::size_t warnings_ = 0;
};

// `old` is the stored file that `text` replaces, if there is one.
void note_retention_in(ConfigMapUnderRule& judged, const ConfigMapText& text,
                       const ConfigMapText* old) {
  const RetentionFiles files(judged, judged.readings.after, judged.new_version, text);
  if (files.is_refused()) return;
  std::optional<RetentionFiles> stored;
  std::optional<tempo::Retentions> kept;
  if (old != nullptr)
    kept = stored.emplace(judged, judged.readings.before, judged.stored_version, *old).retentions();
  const auto retentions = files.retentions();
  for (const Limit& limit : with_a_possible_default(judged.limits_here(judged.model.retention)))
    RetentionJudge(judged, limit, text.key)
        .judge(text, files, retentions, kept ? &*kept : nullptr,
               old != nullptr && old->is_same(text));
}

}  // namespace

void note_retention(ConfigMapUnderRule& config_map) {
  const TextRule& rule = config_map.rule;
  // A rule behind those of the policy stands in for a file that the policy leaves out.
  const auto number = static_cast<std::size_t>(&rule - config_map.review.rules.data());
  if (config_map.model.retention.empty() || rule.format == TextFormat::declared_tenants ||
      number >= config_map.model.texts.size())
    return;
  for (const std::string& key : rule.keys)
    for (const ConfigMapText& text : config_map.new_texts(key)) {
      const ConfigMapText* old = read_as(text.key, config_map.stored_texts(key));
      note_retention_in(config_map, text, old);
    }
}

}  // namespace tempo_admission::policy
