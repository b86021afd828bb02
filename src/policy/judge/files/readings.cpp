#include "policy/judge/files/readings.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/tempo/expansion_syntax.hpp"

namespace tempo_admission::policy {
namespace {

// Per key: a file may consist of credentials only.
constexpr std::size_t max_secrets = 100;

// Instructions per byte searched for credentials; measured with callgrind, rounded up.
constexpr std::uint64_t for_searched_byte = 110;

// Only the policy's own limits leave a file unread that Tempo might load.
bool is_limited(const std::optional<Diagnostic>& fault) {
  return fault && !fault->tempo_rejects;
}

bool read_alike(const TextRule& a, const TextRule& b) {
  const auto& x = a.declared;
  const auto& y = b.declared;
  return a.keys == b.keys && x.allowed_admin_policies == y.allowed_admin_policies &&
         x.allowed_wildcard_policies == y.allowed_wildcard_policies &&
         x.secret_namespaces == y.secret_namespaces &&
         x.require_expiration == y.require_expiration && x.max_lifetime == y.max_lifetime;
}

}  // namespace

void ReadConfig::set_contents(tempo::ConfigContents parsed) {
  contents = std::move(parsed);
  as_tenant.fields = std::move(contents.fields);
  as_tenant.placeholders = std::move(contents.placeholders);
}

tempo::TempoProcess lenient_process(const ChosenVersion& version, const Model& model) {
  tempo::TempoProcess process = version.process();
  process.expand_env = process.legacy_overrides = true;
  process.extensions = model.tempo.extensions;
  process.is_lifted = lifts_among(model.suppressions);
  return process;
}

tempo::ConfigContents runnable_contents(std::string_view text, tempo::ConfigSettings& settings,
                                        const std::vector<tempo::Version>& others) {
  tempo::ConfigContents contents = tempo::config_contents(text, settings, others);
  const bool shows_nothing = contents.fields.empty() && contents.placeholders.empty();
  if (!shows_nothing || !settings.expand_env || contents.is_beyond_limits ||
      !tempo::may_change_when_expanded(text))
    return contents;
  settings.expand_env = false;
  tempo::ConfigContents literal = tempo::config_contents(text, settings, others);
  if (!literal.fields.empty()) return literal;
  settings.expand_env = true;
  return contents;
}

const tempo::OverridesJudgement& tenants_without_a_file() {
  static const auto none = [] {
    tempo::OverridesJudgement empty;
    empty.tempo_accepts = true;
    return empty;
  }();
  return none;
}

std::optional<bool> accepted_by_tempo(const tempo::FileResult& judgement) {
  const bool is_unknown_build =
      judgement.tempo_accepts == false &&
      std::ranges::none_of(judgement.diagnostics,
                           [](const Diagnostic& what) { return what.stops_tempo(); });
  return is_unknown_build ? std::nullopt : judgement.tempo_accepts;
}

bool is_readable(const tempo::OverridesJudgement& judgement) {
  if (!judgement.is_complete) return false;
  // A file with a new or lifted key has no verdict, but its tenants are known, if it has any.
  return judgement.tempo_accepts.value_or(judgement.node_count > 0) || !judgement.tenants.empty() ||
         judgement.hides_tenants;
}

const std::vector<ConfigMapText>& Readings::texts(const std::string& key) {
  const auto [known, is_new] = texts_.try_emplace(key);
  if (is_new) take(known->second = find_texts(object_, key, left_));
  return known->second;
}

const ConfigMapText* Readings::plain_text(const std::string& key) {
  const auto& forms = texts(key);
  const auto found = std::ranges::find(forms, key, &ConfigMapText::key);
  return found == forms.end() ? nullptr : &*found;
}

const ConfigMapText* Readings::first_text(const TextRule& rule) {
  for (const std::string& key : rule.keys)
    if (const auto& forms = texts(key); !forms.empty()) return &forms.front();
  return nullptr;
}

const std::vector<ConfigMapText>& Readings::other_texts(const std::vector<std::string>& keys) {
  const auto [known, is_new] = other_texts_.try_emplace(keys);
  if (is_new) take(known->second = find_other_texts(object_, keys, left_));
  return known->second;
}

void Readings::take(const std::vector<ConfigMapText>& texts) {
  for (const auto& text : texts) {
    limits_.emplace(&text, left_);
    left_.max_bytes -= std::min(text.text().size(), left_.max_bytes);
    depends_on_variables_ = depends_on_variables_ || tempo::may_change_when_expanded(text.text());
  }
}

const tempo::OverridesJudgement& Readings::overrides(const ConfigMapText& text,
                                                     const TextRule& rule,
                                                     const ChosenVersion& version) {
  const auto& forwarders = rule.forwarders.empty() ? model_.tempo.forwarders : rule.forwarders;
  auto& entries = overrides_[&text];
  const auto known = std::ranges::find_if(entries, [&](const auto& entry) {
    return entry.version.is_same(version) && *entry.forwarders == forwarders;
  });
  if (known != entries.end()) return *known->judgement;
  if (text.fault) {
    auto unread = std::make_shared<tempo::OverridesJudgement>();
    unread->is_complete = !is_limited(text.fault);
    return *entries.emplace_back(version, &forwarders, std::move(unread)).judgement;
  }
  const bool is_first = entries.empty();
  if (is_first) limits_.at(&text).max_nodes = left_.max_nodes;
  tempo::OverridesSettings settings{process_of(text, version), model_.tempo.replication_factor,
                                    forwarders, text.key.ends_with(".gz")};
  settings.legacy_overrides = model_.tempo.legacy_overrides.value_or(version.enables_legacy);
  entries.emplace_back(version, &forwarders,
                       shared_judgement(text.text(), settings, version.other_versions));
  const tempo::OverridesJudgement& judgement = *entries.back().judgement;
  if (is_first) take_nodes(judgement.node_count);
  return judgement;
}

tempo::SharedJudgement Readings::owner_of(const tempo::OverridesJudgement* judgement) const {
  for (const auto& [text, entries] : overrides_)
    for (const auto& entry : entries)
      if (entry.judgement.get() == judgement) return entry.judgement;
  return nullptr;
}

bool may_hold_tenants(const tempo::OverridesJudgement& judgement) {
  return judgement.tempo_accepts != true || judgement.hides_tenants || !judgement.tenants.empty();
}

tempo::TempoProcess Readings::process_of(const ConfigMapText& text,
                                         const ChosenVersion& version) const {
  tempo::TempoProcess process = version.process();
  process.expand_env = expands_variables();
  process.legacy_overrides = model_.tempo.legacy_overrides.value_or(false);
  process.extensions = model_.tempo.extensions;
  process.is_lifted = is_lifted_;
  process.yaml = limits_.at(&text);
  process.cache = terms_.budget_and_cache.cache;
  if (terms_.max_findings > 0) process.max_diagnostics = terms_.max_findings;
  return process;
}

tempo::ConfigSettings Readings::config_settings(const ConfigMapText& text,
                                                const ChosenVersion& version) const {
  tempo::ConfigSettings settings{process_of(text, version)};
  settings.targets = terms_.targets.empty() ? setup_.targets : terms_.targets;
  settings.is_distributed =
      object_.labels().find(helm_chart_label).value_or("").starts_with("tempo-distributed-");
  settings.upgraded_from = terms_.upgraded_from;
  settings.containers = setup_.containers;
  settings.keeps_defaults = terms_.keeps_defaults;
  settings.files_without_tenants = setup_.files_without_tenants;
  return settings;
}

Readings::Config& Readings::config_entry(const ConfigMapText& text, const ChosenVersion& version) {
  auto& entries = configs_[&text];
  const auto known = std::ranges::find_if(
      entries, [&](const auto& entry) { return entry.version.is_same_release(version); });
  if (known != entries.end()) return *known;
  const bool is_first = entries.empty();
  auto& entry = entries.emplace_back(version, tempo::FileResult{}, std::nullopt);
  if (text.fault) return entry;
  if (is_first) limits_.at(&text).max_nodes = left_.max_nodes;
  entry.judgement = tempo::judge_config_of_any(text.text(), config_settings(text, version),
                                               version.other_versions);
  if (is_first) take_nodes(entry.judgement.node_count);
  return entry;
}

const tempo::FileResult& Readings::config(const ConfigMapText& text, const ChosenVersion& version) {
  return config_entry(text, version).judgement;
}

const ReadConfig& Readings::config_contents(const ConfigMapText& text,
                                            const ChosenVersion& version) {
  auto& contents = config_entry(text, version).contents;
  if (contents) return *contents;
  contents.emplace();
  contents->as_tenant.name = text.key;
  if (text.fault) return *contents;
  tempo::ConfigSettings settings = config_settings(text, version);
  contents->set_contents(runnable_contents(text.text(), settings, version.other_versions));
  contents->runs_only_unexpanded = expands_variables() && !settings.expand_env &&
                                   contents->contents.is_decoded &&
                                   !expands_env(model_, setup_, terms_).has_value();
  return *contents;
}

const tempo::DeclaredTenantsJudgement& Readings::declared(
    const TextRule& rule, std::optional<std::chrono::sys_seconds> now) {
  const auto known = std::ranges::find_if(
      declared_, [&](const auto& entry) { return read_alike(*entry.rule, rule); });
  if (known != declared_.end()) return known->judgement;
  const auto shares_a_key = [&](const Declared& entry) {
    return std::find_first_of(rule.keys.begin(), rule.keys.end(), entry.rule->keys.begin(),
                              entry.rule->keys.end()) != rule.keys.end();
  };
  // Nodes that are read again, under other settings, are counted once.
  const auto twin = std::ranges::find_if(declared_, shares_a_key);
  const bool is_first = twin == declared_.end();
  const auto max_nodes = is_first ? left_.max_nodes : twin->max_nodes;
  const auto& entry = declared_.emplace_back(&rule, max_nodes, judge(rule, now, max_nodes));
  if (is_first) take_nodes(entry.judgement.node_count);
  return entry.judgement;
}

tempo::DeclaredTenantsJudgement Readings::judge(const TextRule& rule,
                                                std::optional<std::chrono::sys_seconds> now,
                                                std::size_t max_nodes) {
  std::vector<tempo::DeclaredTenantsPart> parts;
  bool is_complete = true;
  bool are_all_read = true;
  auto limits = left_;
  limits.max_bytes = 0;
  limits.max_nodes = max_nodes;
  for (const auto& key : rule.keys)
    for (const auto& text : texts(key)) {
      is_complete = is_complete && !is_limited(text.fault);
      are_all_read = are_all_read && !text.fault;
      if (text.fault) continue;
      // What was left for the first is left for all of them.
      if (parts.empty()) limits.max_bytes = limits_.at(&text).max_bytes;
      parts.push_back({text.key, text.text()});
    }
  auto settings = rule.declared;
  settings.backend = backend();
  settings.now = now;
  if (terms_.max_findings > 0) settings.max_diagnostics = terms_.max_findings;
  settings.yaml = limits;
  auto judgement = tempo::judge_declared_tenants(parts, settings);
  judgement.is_complete = judgement.is_complete && is_complete;
  judgement.declares_nothing = judgement.declares_nothing && are_all_read;
  return judgement;
}

const tempo::DeclaredTenantsJudgement& Readings::declared_elsewhere(const TextRule& rule) {
  const auto [known, is_new] = declared_elsewhere_.try_emplace(rule.keys);
  if (!is_new) return known->second;
  std::vector<tempo::DeclaredTenantsPart> parts;
  bool is_complete = true;
  for (const auto& text : other_texts(with_twins(rule.keys))) {
    is_complete = is_complete && !is_limited(text.fault);
    if (!text.fault) parts.push_back({text.key, text.text()});
  }
  auto settings = rule.declared;
  settings.yaml = model_.text_limits;
  settings.yaml.effort = &effort();
  known->second = tempo::judge_declared_tenants(parts, settings);
  known->second.is_complete = known->second.is_complete && is_complete;
  return known->second;
}

const Diagnostics& Readings::secrets(std::string_view key, std::string_view value, bool is_base64) {
  const auto [known, is_new] = secrets_.try_emplace(std::string(key));
  if (!is_new) return known->second;
  if (!effort().spend(steps_of(value.size() * for_searched_byte), "looking for credentials"))
    known->second.push_back(yaml::too_costly(effort(), {}));
  else if (is_base64)
    known->second =
        tempo::find_secrets_by_line(decode_base64(value).value_or(std::string()), max_secrets);
  else
    known->second = tempo::find_secrets_by_line(value, max_secrets);
  return known->second;
}

}  // namespace tempo_admission::policy
