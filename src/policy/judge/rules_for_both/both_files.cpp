#include "policy/judge/rules_for_both/both_files.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <string>
#include <utility>

#include <limits>
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/rules_for_both/built_in_defaults.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/message_size.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view defaults = "overrides.defaults.";
constexpr std::string_view only_tenant = "single-tenant";
constexpr std::string_view wildcard_tenant = "*";

constexpr std::uint64_t for_compared_name = 50;  // instructions
constexpr std::uint64_t findings_of_tenant = 3;  // at most
constexpr std::uint64_t config_searches = 4;     // passes over what tempo.yaml sets

Diagnostic warning_of(const FindingInfo& info, std::string message, const tempo::Tenant* tenant,
                      std::string hint) {
  Diagnostic what = diagnostic(info, {}, std::move(message), std::move(hint));
  if (tenant == nullptr) return what;
  what.position = tenant->position;
  what.path = what.tenant_name = tenant->name;
  return what;
}

void check_multitenancy(const BothFiles& files, Diagnostics& found) {
  const tempo::EffectiveConfig config = files.config.effective(files.containers);
  const tempo::Setting multitenancy = config.multitenancy();
  if (multitenancy.may_be_on() || config.has_unknown_flags()) return;
  const bool has_flag = multitenancy.origin == tempo::Setting::Origin::flag;
  const std::string turn_on =
      has_flag ? "set the flag -multitenancy.enabled=true" : "set 'multitenancy_enabled' to true";
  // The cause is one, so the first tenant that is not suppressed stands for the rest.
  std::optional<Diagnostic> what;
  for (const tempo::Tenant& tenant : files.tenants) {
    if (is_one_of(tenant.name, {only_tenant, wildcard_tenant})) continue;
    Diagnostic unused =
        warning_of(code::configmap_single_tenant,
                   "this tenant is never used, because multitenancy is off: every span "
                   "belongs to the tenant 'single-tenant'",
                   &tenant, turn_on + ", or name it single-tenant");
    if (files.collector.follows_from_name(unused)) continue;
    what = std::move(unused);
    if (!files.collector.suppresses(*what)) break;
  }
  if (!what) return;
  if (!has_flag) what->hint_paths = {"multitenancy_enabled"};
  found.push_back(*std::move(what));
}

void check_file_name(const BothFiles& files, Diagnostics& found) {
  const tempo::Setting path =
      files.config.effective(files.containers).value(tempo::overrides_path_field);
  if (!path.is_known() || path.text.substr(path.text.rfind('/') + 1) == files.key) return;
  const std::string key(files.key);
  found.push_back(warning_of(
      code::configmap_overrides_not_read,
      !path.text.empty()
          ? "tempo.yaml names another file in overrides.per_tenant_override_config: Tempo does not "
            "read these tenants"
          : "tempo.yaml does not set overrides.per_tenant_override_config: Tempo does not read "
            "these tenants",
      nullptr,
      "set 'overrides.per_tenant_override_config' to the path at which " + key + " is mounted"));
  found.back().hint_paths = {std::string(path.field)};
}

const std::vector<std::string>* items_of(const tempo::Field* list) {
  return list ? std::get_if<std::vector<std::string>>(&list->value.value) : nullptr;
}

bool may_have_items(const tempo::Field* list) {
  const auto* items = items_of(list);
  return list != nullptr && (items == nullptr || !items->empty());
}

// tempo.yaml alone does not show this, if it names a file of tenants. The charts always do.
void check_processors(const BothFiles& files, Diagnostics& found) {
  constexpr std::string_view processors = "metrics_generator.processors";
  const auto& config = files.config.as_tenant;
  const auto* directory = config.field("metrics_generator.storage.path");
  if (directory == nullptr || is_zero(directory->value) || !config.placeholders.empty()) return;
  const auto has_some = [&](const tempo::Tenant& tenant) {
    return may_have_items(tenant.field(processors)) || !tenant.placeholders.empty();
  };
  if (may_have_items(config.field(std::string(defaults).append(processors))) ||
      files.config.effective().value("overrides.user_configurable_overrides.enabled").may_be_on() ||
      std::ranges::any_of(files.tenants, has_some))
    return;
  found.push_back(warning_of(
      code::config_idle_generator,
      "the metrics-generator makes no metrics: neither the defaults nor a tenant has processors",
      nullptr,
      "set metrics_generator.processors to [service-graphs, span-metrics] in each tenant, and in "
      "'overrides.defaults'"));
  found.back().hint_paths = {"overrides.defaults"};
  found.back().detail = Detail::lacks_processors;
}

// The tenant with the largest traces stands for the rest.
void check_trace_sizes(const BothFiles& files, Diagnostics& found) {
  const std::string field = "global.max_bytes_per_trace";
  Diagnostic largest;  // It has the tenant, the path and the position.
  // A tenant whose finding is suppressed ranks below all others, so that it hides none of them.
  std::pair<bool, std::int64_t> highest_rank{false, 0};
  for (const tempo::Tenant& tenant : files.tenants) {
    const tempo::Field* limit = tenant.field(field);
    const auto* bytes = limit ? std::get_if<std::int64_t>(&limit->value.value) : nullptr;
    if (bytes == nullptr || *bytes <= tempo::default_trace_bytes ||
        std::pair(true, *bytes) <= highest_rank)
      continue;
    Diagnostic candidate = warning_of(code::config_message_size, {}, &tenant, {});
    candidate.path += '.' + field;
    candidate.position = limit->value.position;
    const std::pair rank(!files.collector.suppresses(candidate), *bytes);
    if (rank <= highest_rank) continue;
    highest_rank = rank;
    largest = std::move(candidate);
  }
  const auto size_of = [&](std::string_view setting) {
    const tempo::Setting size = files.config.effective().value(setting);
    return size.is_on() ? std::optional(size.number) : std::nullopt;
  };
  auto warning = tempo::check_message_sizes(highest_rank.second, size_of);
  if (!warning) return;
  warning->tenant_name = largest.tenant_name;
  warning->path = largest.path;
  warning->position = largest.position;
  found.push_back(*std::move(warning));
}

bool are_forwarders_known(const ReadConfig& config) {
  return !config.contents.hides_forwarders &&
         !may_be_set(config.as_tenant, "distributor.forwarders");
}

void check_forwarders(const BothFiles& files, const tempo::Tenant& tenant, Diagnostics& found) {
  const auto* field = tenant.field("forwarders");
  const auto* names = items_of(field);
  if (names == nullptr) return;
  for (const auto& name : *names) {
    const bool is_from_env = field->value.has_placeholder && name.find("${") != name.npos;
    if (is_from_env || files.config.contents.forwarders.contains(name)) continue;
    auto what = warning_of(code::configmap_missing_forwarder,
                           "distributor.forwarders in tempo.yaml has no '" + name + "'", &tenant,
                           "add it to 'distributor.forwarders', or remove it here");
    what.hint_paths = {"distributor.forwarders"};
    what.path += ".forwarders";
    what.offending_value = name;
    what.quoted_values = {name};
    what.position = field->value.position;
    return found.push_back(std::move(what));
  }
}

// The scoped paths of what the defaults set and a tenant can lose. A missing rate has a finding of
// its own, so it counts only where the defaults are to be copied.
std::vector<std::string_view> set_by_defaults(const ReadConfig& config) {
  const tempo::EffectiveConfig effective = config.effective();
  const bool are_copied = !config.contents.defaults.empty();
  std::vector<std::string_view> paths;
  for (const auto& field : config.as_tenant.fields) {
    if (!field.path.starts_with(defaults) || is_zero(field.value)) continue;
    const auto path = std::string_view(field.path).substr(defaults.size());
    const bool is_rate =
        is_one_of(path, {"ingestion.burst_size_bytes", "ingestion.rate_limit_bytes"});
    if ((are_copied || !is_rate) && !effective.inherits_default(path)) paths.push_back(path);
  }
  return paths;
}

// Entries of a map are fields of their own. A reference may bring those of the block it is in.
bool sets(const tempo::Tenant& tenant, std::string_view path) {
  const auto is_it = [&](const tempo::Field& field) { return is_at_or_below(field.path, path); };
  return std::ranges::any_of(tenant.fields, is_it) ||
         std::ranges::any_of(tenant.placeholders, is_it) || may_be_set(tenant, path);
}

// The innermost key around the path that is written; the tenant's own has an empty path.
tempo::WrittenKey key_around(const tempo::Tenant& tenant, std::string_view path) {
  tempo::WrittenKey around{{}, tenant.position};
  for (const auto& key : tenant.written_keys)
    if (is_at_or_below(path, key.path) && key.path.size() >= around.path.size()) around = key;
  return around;
}

// Whether a block without a retention keeps traces longer than the defaults do, or may.
bool may_outlast_defaults(const BothFiles& files) {
  const tempo::EffectiveConfig config = files.config.effective(files.containers);
  const tempo::Setting of_process = config.retentions().of_process;
  const tempo::Setting of_defaults = config.value("overrides.defaults.compaction.block_retention");
  return !of_process.is_known() || !of_defaults.is_known() ||
         of_defaults.number < of_process.number;
}

// Empty if this default may be written into a tenant's block.
std::string_view why_not_copied(const BothFiles& files, std::string_view path) {
  if (has_credential_at(files.config, std::string(defaults).append(path)))
    return "a credential is never copied";
  if (path == "compaction.block_retention" && may_outlast_defaults(files))
    return "the retention of the defaults may be shorter than the tenant's, and delete its traces";
  return {};
}

// A written 0 shuts the tenant out on purpose.
bool has_forgotten_its_rate(const tempo::Tenant& tenant) {
  bool lacks_one = false;
  for (const char* path : {"ingestion.rate_limit_bytes", "ingestion.burst_size_bytes"}) {
    const tempo::Field* field = tenant.field(path);
    if (field != nullptr && is_zero(field->value)) return false;
    lacks_one = lacks_one || !sets(tenant, path);
  }
  return lacks_one;
}

// Each edit is only a request, "PATH: VALUE" below the key at its position: the user's file may be
// written otherwise than this text. A null that is written there stays.
void request_copy(const BothFiles& files, const WrittenDefault& lost, const tempo::Tenant& tenant,
                  Diagnostic& what) {
  const auto [section, at] = key_around(tenant, lost.path);
  if (section == lost.path) return;
  if (const auto why = why_not_copied(files, lost.path); !why.empty()) {
    what.no_edits_because = why;
    return;
  }
  const bool takes_flat = !lost.flat_name.empty() && is_flat(tenant);
  const auto name =
      takes_flat ? lost.flat_name : lost.path.substr(section.empty() ? 0 : section.size() + 1);
  what.edits.push_back({at, at, std::string(name) + ": " + lost.text, true});
}

// Only an entry that takes no spans gets Tempo's own defaults, so that no working tenant gets a new
// cap.
std::vector<WrittenDefault> built_in_defaults_for(const tempo::Tenant& tenant,
                                                  const BothFiles& files) {
  if (files.defaults == nullptr || !has_forgotten_its_rate(tenant)) return {};
  std::vector<WrittenDefault> lost = files.defaults->for_entry();
  std::erase_if(lost, [&](const WrittenDefault& one) { return sets(tenant, one.path); });
  return lost;
}

void check_defaults(const BothFiles& files, const std::vector<std::string_view>& set,
                    const tempo::Tenant& tenant, Diagnostics& found) {
  std::vector<std::string_view> lost;
  for (const auto path : set)
    if (!sets(tenant, path)) lost.push_back(path);
  std::vector<WrittenDefault> copied = built_in_defaults_for(tenant, files);
  for (const WrittenDefault& one : copied) lost.push_back(one.path);
  if (lost.empty()) return;
  const bool has_shorter_retention =
      is_one_of(retention_field, lost) && may_outlast_defaults(files);
  found.push_back(warning_of(
      code::configmap_defaults_lost,
      "the entry does not get these defaults: " + first_few(lost, files.max_named), &tenant,
      std::string(has_shorter_retention ? "repeat all but the retention" : "repeat them") +
          " in the tenant, or run check --fix --keep-defaults"));
  if (is_one_of("compaction.compaction_disabled", lost)) {
    found.back().detail = Detail::escapes_disabled_compaction;
    found.back().message = meaning_of(found.back());
    found.back().hint = advice_for(found.back().detail);
  }
  found.back().offending_value = first_few(lost, files.max_named);
  for (const auto& [path, written] : files.config.contents.defaults)
    if (is_one_of(path, lost)) copied.push_back({path, written.first, written.second});
  std::ranges::sort(copied, {}, &WrittenDefault::path);
  for (const WrittenDefault& one : copied) request_copy(files, one, tenant, found.back());
}

// Instructions to look up the tenant's forwarders.
std::uint64_t for_forwarders(const BothFiles& files, const tempo::Tenant& tenant) {
  const auto* field = tenant.field("forwarders");
  const auto* names = items_of(field);
  if (names == nullptr) return 0;
  const std::uint64_t comparisons = std::bit_width(files.config.contents.forwarders.size()) + 1U;
  return comparisons * (names->size() * for_compared_name + field->value.text.size());
}

// At most, to compare the tenants with tempo.yaml, which sets this many fields of the defaults.
std::uint64_t steps_for(const BothFiles& files, std::size_t defaults_set) {
  const auto& config = files.config.as_tenant;
  std::uint64_t instructions =
      (config.fields.size() + config.placeholders.size()) * config_searches * for_compared_name;
  const std::uint64_t for_suppressions = findings_of_tenant * files.collector.instructions();
  for (const auto& tenant : files.tenants)
    instructions += for_tenant + for_suppressions + defaults_set * for_field +
                    for_forwarders(files, tenant) +
                    tenant.fields.size() * (defaults_set + 1) * for_compared_name;
  return steps_of(instructions);
}

}  // namespace

bool is_zero(const tempo::FieldValue& value) {
  return std::visit(
      [](const auto& held) {
        using Held = std::decay_t<decltype(held)>;
        if constexpr (std::is_arithmetic_v<Held>)
          return held == Held{};
        else
          return held.empty();
      },
      value.value);
}

bool has_credential_at(const ReadConfig& config, std::string_view path) {
  return std::ranges::any_of(config.contents.credentials, [path](const auto& credential) {
    return is_at_or_below(credential.path, path);
  });
}

bool is_flat(const tempo::Tenant& tenant) {
  return std::ranges::any_of(tenant.fields, [&tenant](const tempo::Field& field) {
    const auto section = std::string_view(field.path).substr(0, field.path.find('.'));
    return key_around(tenant, section).path.empty();
  });
}

Diagnostics check_both_files(const BothFiles& files, Effort& effort) {
  Diagnostics found;
  const auto set = set_by_defaults(files.config);
  if (!effort.spend(steps_for(files, set.size()), "comparing the tenants with tempo.yaml"))
    return {yaml::too_costly(effort, {})};
  if (!files.is_mounted) check_file_name(files, found);
  const bool is_read = found.empty();
  if (!is_read && files.tenants.empty()) return {};
  if (is_read) check_processors(files, found);
  if (is_read) check_trace_sizes(files, found);
  check_multitenancy(files, found);
  const bool knows_forwarders = are_forwarders_known(files.config);
  for (const auto& tenant : files.tenants) {
    if (tenant.is_null) continue;  // an error of its own
    if (knows_forwarders) check_forwarders(files, tenant, found);
    check_defaults(files, set, tenant, found);
  }
  return found;
}

Diagnostics check_against_setup(const ConfigMapUnderRule& config_map, std::string_view key,
                                const std::vector<tempo::Tenant>& tenants) {
  const Review& review = config_map.review;
  const ChosenVersion& version = config_map.new_version;
  const TempoFile file = config_map.files.in_setup(TextFormat::config, version);
  // The setup has no stored side, so in an update every old finding would look new.
  if (!file.is_present() || config_map.was_selected) return {};
  const Text* text = file.of_setup->text;
  tempo::ConfigSettings settings{review.terms.budget_and_cache.given_to(version.process())};
  settings.expand_env = config_map.readings.after.expands_variables();
  settings.is_lifted = review.collector().lifts();
  settings.keeps_defaults = review.terms.keeps_defaults && file.may_be_quoted();
  ReadConfig config;
  config.set_contents(config_contents(text->bytes, settings, version.other_versions));
  const BuiltInDefaults built_in(config_map, config, text);
  BothFiles files{.collector = config_map.findings.collector(),
                  .config = config,
                  .tenants = tenants,
                  .key = key,
                  .containers = review.setup.containers,
                  .is_mounted = review.holder.is_mounted,
                  .max_named = config.as_tenant.fields.size(),
                  .defaults = &built_in};
  Effort unbounded(std::numeric_limits<std::uint64_t>::max());
  Effort& effort = settings.yaml.effort != nullptr ? *settings.yaml.effort : unbounded;
  // The review of a rollout has judged tempo.yaml itself, so decoding it says enough here.
  const bool needs_judging = review.terms.asker != Asker::rollout || !config.contents.is_decoded;
  if (text->is_whole &&
      (!needs_judging ||
       tempo::judge_config_of_any(text->bytes, settings, version.other_versions).tempo_accepts !=
           false))
    return check_both_files(files, effort);
  files.defaults = nullptr;  // The part that is not known may set any of them.
  Diagnostics found;
  const auto set = set_by_defaults(config);
  if (!effort.spend(steps_for(files, set.size()), "comparing the tenants with tempo.yaml"))
    return found;
  for (const tempo::Tenant& tenant : tenants)
    if (!tenant.is_null) check_defaults(files, set, tenant, found);
  return found;
}

}  // namespace tempo_admission::policy
