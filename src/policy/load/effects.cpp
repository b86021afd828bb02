// Builds the summary of everything that a policy can refuse or patch. Each row of the summary has a
// name, a mode, namespaces and an action:
//
//   tenants/overrides: enforce in all: refuses a bad overrides.yaml
//
// A Model is the loaded policy. Its service rules annotate Services. Its text rules (`texts`) check
// a file in a ConfigMap, and may set limits on the file's fields.
//
// A "ceiling" is the strictest mode allowed. under_ceiling() lowers a mode to its ceiling.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/load/refusals.hpp"
#include "policy/load/weakening.hpp"
#include "policy/model/glob_sets.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/effects.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// The verb that starts a row of the summary, indexed by mode: `off`, `audit`, `warn`, `enforce`.
using Verbs = std::array<std::string_view, mode_count>;
constexpr Verbs refusal_verbs{"ignores", "records", "warns of", "refuses"};
constexpr Verbs addition_verbs{"does not add", "records that it would add",
                               "warns that it would add", "adds"};
constexpr Verbs check_only_verbs{"ignores", "checks", "checks", "checks"};

const std::vector<kube::Operation> write_operations{kube::Operation::create,
                                                    kube::Operation::update};

// An empty list of globs matches every name.
const Globs every_namespace = Globs();

Globs star_if_empty(const Globs& globs) {
  return globs.empty() ? Globs{"*"} : globs;
}

// Returns a phrase, such as " above the maximum", for how the tenant defaults in tempo.yaml can
// violate the policy's limit. `min` is never mentioned, because it does not apply to the defaults.
std::string describe_how_defaults_violate_limit(const Limit& limit) {
  if (!limit.max) return " not as allowed";
  return limit.listed_values() == 0 ? " above the maximum" : " above the maximum or not as allowed";
}

// Describes where the policy's rules check one of Tempo's files. Checks such as the one for lost
// traces run only there, and the policy's summary must not claim that they run everywhere.
struct FileCheckCoverage {
  Globs namespaces = every_namespace;
  bool is_partial = false;     // A rule may skip some updates even in these namespaces.
  std::string only_file = {};  // If set, the summary says that only this file is checked.

  [[nodiscard]] std::string describe_scope_for_summary() const {
    const std::string in_file = only_file.empty() ? "" : ", in " + only_file;
    return in_file + (is_partial ? ", only where a rule selects the file" : "");
  }

  friend bool operator==(const FileCheckCoverage&, const FileCheckCoverage&) = default;
};

// Returns whether the filter may skip some updates even in the namespaces that it selects. The
// usual selector has one requirement, for Tempo's label, so only further requirements count as
// skipping.
bool may_skip_updates(const ObjectFilter& filter) {
  return !filter.names.empty() || filter.chart || !filter.skip_when_label.empty() ||
         filter.selector.requirements.size() > 1 || !covers(filter, kube::Operation::update);
}

// Returns where the rules check files of this format, or nullopt if no rule does.
std::optional<FileCheckCoverage> find_where_file_is_checked(TextFormat format, const Model& model) {
  Globs fully_checked;
  Globs partly_checked;
  for (const TextRule& rule : model.texts) {
    if (rule.format != format || rule.mode == Mode::off) continue;
    Globs& checked = may_skip_updates(rule.filter) ? partly_checked : fully_checked;
    std::ranges::copy(star_if_empty(rule.filter.namespaces), std::back_inserter(checked));
  }
  if (fully_checked.empty() && partly_checked.empty()) return std::nullopt;
  if (is_one_of("*", fully_checked))
    return FileCheckCoverage{.namespaces = every_namespace, .is_partial = false};
  if (is_one_of("*", partly_checked))
    return FileCheckCoverage{.namespaces = every_namespace, .is_partial = true};
  Globs namespaces = std::move(fully_checked);
  namespaces.insert(namespaces.end(), partly_checked.begin(), partly_checked.end());
  return FileCheckCoverage{.namespaces = std::move(namespaces),
                           .is_partial = !partly_checked.empty()};
}

// Returns where the policy checks each of Tempo's two files, the overrides file and tempo.yaml. An
// unchecked file gets no entry. If both are checked in the same places, they share one entry.
std::vector<FileCheckCoverage> find_where_tempo_files_are_checked(const Model& model) {
  auto overrides = find_where_file_is_checked(TextFormat::overrides, model);
  auto config = find_where_file_is_checked(TextFormat::config, model);
  if (overrides && overrides == config) return {*overrides};
  std::vector<FileCheckCoverage> coverages;
  if (overrides) {
    overrides->only_file = "the tenants";
    coverages.push_back(*overrides);
  }
  if (config) {
    config->only_file = "tempo.yaml";
    coverages.push_back(*config);
  }
  return coverages;
}

// Returns globs for the names that match both lists, or nullopt if there are none. Two globs may
// overlap only in part, as "a*" and "*b" do. The overlap is then approximated by the glob from
// `inner`.
std::optional<Globs> intersect_globs(const Globs& outer, const Globs& inner) {
  if (outer.empty() || inner.empty()) return outer.empty() ? inner : outer;
  Globs common;
  for (const std::string& outer_glob : outer)
    for (const std::string& inner_glob : inner)
      if (may_overlap({outer_glob}, {inner_glob}))
        common.push_back(includes({inner_glob}, {outer_glob}) ? outer_glob : inner_glob);
  return common.empty() ? std::nullopt : std::optional(std::move(common));
}

// Returns the strictest mode that `namespaceModes` allows in each namespace, as entries of one glob
// each. The first match decides, so a glob that earlier globs cover is dropped. A final entry "*"
// allows `enforce` in all remaining namespaces.
std::vector<NamespaceMode> list_max_modes_by_namespace(const Model& model) {
  std::vector<NamespaceMode> ceilings;
  Globs earlier_globs;
  for (const NamespaceMode& entry : model.namespace_modes)
    for (const std::string& glob : entry.namespaces) {
      if (earlier_globs.empty() || !includes(earlier_globs, {glob}))
        ceilings.push_back({.namespaces = {glob}, .mode = entry.mode});
      earlier_globs.push_back(glob);
    }
  ceilings.push_back({.namespaces = {"*"}, .mode = Mode::enforce});
  return ceilings;
}

// Maps each mode to the namespaces that the summary lists for it. The strictest mode comes first.
using NamespacesByMode = std::map<Mode, Globs, std::greater<>>;

// Groups the namespaces that match `glob` by their effective mode, and adds them to
// `namespaces_by_mode`. The effective mode is `mode`, lowered to the namespace's highest allowed
// mode in `ceilings`. If "*-dev" allows at most `audit`, a rule in `enforce` is split like this:
//
//   glob       in audit              in enforce
//   shop                             shop
//   *          *-dev                 all others
//   team-*     *-dev within team-*   other team-*
void group_namespaces_by_effective_mode(const std::string& glob, Mode mode,
                                        const std::vector<NamespaceMode>& ceilings,
                                        NamespacesByMode& namespaces_by_mode) {
  const Globs selected{glob};
  std::string remainder = glob;  // The summary's name for the namespaces that have no mode yet.
  for (const NamespaceMode& ceiling : ceilings) {
    if (!may_overlap(ceiling.namespaces, selected)) continue;
    Globs& parts = namespaces_by_mode[under_ceiling(mode, ceiling.mode)];
    const bool takes_whole_remainder = includes(ceiling.namespaces, selected);
    if (takes_whole_remainder) {
      parts.push_back(remainder);
      return;
    }
    const bool reaches_beyond_glob = !includes(selected, ceiling.namespaces);
    parts.push_back(ceiling.namespaces.front() + (reaches_beyond_glob ? " within " + glob : ""));
    remainder = glob == "*" ? "all others" : "other " + glob;
  }
}

// Several kinds of refused writes, such as "below 1MB" and "above 50MB", that share one row of the
// summary. They share it because the policy weakens them in the same way, for example by
// suppressing their findings.
struct RefusalGroup {
  Weakening weakening;
  std::vector<std::string> descriptions;
};

// Builds the rows of a policy's summary. A rule gets one row for each mode that it has in some
// namespace.
class PolicySummaryBuilder {
 public:
  PolicySummaryBuilder(const Model& model, std::chrono::sys_seconds now)
      : model_(model), now_(now), ceilings_(list_max_modes_by_namespace(model)) {}

  std::vector<PolicyEffect> rows() && {
    for (const ServiceRule& rule : model_.services) summarize_service_rule(rule);
    // `rule_names` lists the rules for Services first, and then the rules for files (`texts`).
    for (std::size_t i = 0; i < model_.texts.size(); ++i)
      summarize_file_rule(model_.texts[i], model_.rule_names[model_.services.size() + i].section);
    // The checks of retention and of lost traces belong to no rule.
    const std::vector<FileCheckCoverage> coverages = find_where_tempo_files_are_checked(model_);
    for (const Limit& limit : model_.retention)
      for (const FileCheckCoverage& coverage : coverages)
        summarize_policy_limit("retention", /*rule=*/nullptr, coverage, limit);
    for (const FileCheckCoverage& coverage : coverages)
      summarize_trace_loss_check(model_.loss_mode, coverage);
    if (coverages.empty()) summarize_trace_loss_check(Mode::off, FileCheckCoverage());
    summarize_workload_or_operator_rule("workloads",
                                        "a workload that would not start, given --read-configmaps");
    summarize_workload_or_operator_rule("operator", "a bad TempoStack or TempoMonolithic");
    return std::move(effects_);
  }

 private:
  // Returns whether the policy treats the finding as an error. Only an error can refuse a write.
  [[nodiscard]] bool is_error(const FindingInfo& info) const {
    return FindingCollector(model_, now_).is_error(info);
  }

  // Adds one row for each effective mode, because `namespaceModes` and exemptions can lower `mode`
  // in some of the namespaces.
  void add_rows(const std::string& name, Mode mode, const Globs& namespaces, const Verbs& verbs,
                const std::string& description) {
    NamespacesByMode namespaces_by_mode;
    for (const std::string& glob : star_if_empty(namespaces)) {
      const Globs& exempt = model_.exempt.namespaces;
      const bool is_glob_exempt = !exempt.empty() && includes(exempt, {glob});
      group_namespaces_by_effective_mode(glob, is_glob_exempt ? Mode::off : mode, ceilings_,
                                         namespaces_by_mode);
    }
    // If the mode is the same everywhere, the row lists the namespaces without splitting them.
    if (namespaces_by_mode.size() == 1)
      namespaces_by_mode.begin()->second = namespaces.empty() ? Globs{"all"} : namespaces;
    for (const auto& [local_mode, names] : namespaces_by_mode)
      effects_.push_back({.name = name,
                          .mode = local_mode,
                          .namespaces = first_few(names, max_listed_names),
                          .action = std::string(verbs.at(static_cast<std::size_t>(local_mode))) +
                                    ' ' + description});
  }

  void summarize_service_rule(const ServiceRule& rule) {
    const std::string name = "services/" + rule.name;
    const Globs& namespaces = rule.filter.namespaces;
    std::vector<std::string> keys;
    for (const auto* annotations : {&rule.annotations, &model_.common_annotations})
      for (const AnnotationRule& annotation : *annotations)
        if (!is_one_of(annotation.key, keys)) keys.push_back(annotation.key);
    // Only the explanation is needed, such as ", only on CREATE". A rule for Services always checks
    // CREATE or UPDATE, so its `operations` cannot turn it off.
    const std::string operations_suffix =
        compute_weakening_by_skipped_operations(write_operations, rule.filter).explanation;
    // Every selected Service is checked for mistakes in well-known annotations, such as those of
    // Prometheus. For a rule that adds no annotation, that check is the only effect.
    if (keys.empty())
      return add_rows(name, rule.mode, namespaces, check_only_verbs,
                      "well-known annotations" + operations_suffix);
    add_rows(name, rule.mode, namespaces, addition_verbs,
             first_few(keys, max_listed_names) + operations_suffix);
    std::vector<Refusal> refusals = refusals_of(rule);
    // By default, only an `exact` rule refuses a different value, and only a `required` rule
    // refuses a missing annotation. Other rules do so if the policy raises the finding to an error.
    if (!rule.is_exact && is_error(code::service_different_value))
      refusals.push_back({.finding = &code::service_different_value,
                          .what = "a Service with another value",
                          .operations = write_operations});
    if (!rule.required && is_error(code::service_missing_annotation))
      refusals.push_back({.finding = &code::service_missing_annotation,
                          .what = "a Service that was not patched",
                          .operations = write_operations});
    summarize_refused_writes(name, rule, refusals);
  }

  void summarize_file_rule(const TextRule& rule, std::string_view section) {
    const std::string name = std::string(section) + '/' + rule.name;
    const Globs& namespaces = rule.filter.namespaces;
    // If the rule's `operations` has only DELETE, the rule never checks a new file. `ceiling` is
    // then `off`, and the row shows the rule as off.
    const auto [ceiling, operations_suffix] =
        compute_weakening_by_skipped_operations(write_operations, rule.filter);
    add_rows(
        name, under_ceiling(rule.mode, ceiling), namespaces, refusal_verbs,
        "a bad " + first_few(rule.keys, max_listed_names) +
            (rule.filter.names.empty() ? ""
                                       : " in " + first_few(rule.filter.names, max_listed_names)) +
            operations_suffix);
    for (const Limit& limit : rule.limits)
      summarize_policy_limit(name, &rule, {.namespaces = namespaces}, limit);
    if (rule.format == TextFormat::overrides) summarize_limits_on_tenant_defaults(name, rule);
    summarize_refused_writes(name, rule, refusals_of_names(rule));
    summarize_refused_writes(name, rule, refusals_of_tenant_changes(rule));
  }

  // Adds rows for the policy's limits on tenants that also restrict the tenant defaults in
  // tempo.yaml. Limits with the same mode and namespaces share a row.
  void summarize_limits_on_tenant_defaults(const std::string& name, const TextRule& rule) {
    using ModeAndNamespaces = std::pair<Mode, Globs>;
    std::map<ModeAndNamespaces, std::vector<std::string>> fields_by_row;
    for (const Limit& limit : rule.limits) {
      // A limit restricts the defaults if it sets a max or a list of allowed values for all
      // tenants.
      if (!binds_defaults(limit)) continue;
      // An exception only adjusts a general limit on the same field, and that limit already lists
      // the field.
      if (limit.is_exception) continue;
      const auto namespaces = intersect_globs(rule.filter.namespaces, limit.namespaces);
      const Mode mode = under_ceiling(limit.mode, rule.mode);
      if (namespaces && mode != Mode::off)
        fields_by_row[{mode, *namespaces}].push_back(limit.path +
                                                     describe_how_defaults_violate_limit(limit));
    }
    for (const auto& [row, fields] : fields_by_row)
      summarize_restricted_default_fields(name, rule, row.first, row.second, fields);
  }

  // Adds the rows that say that the tenant defaults for `fields` are restricted. The defaults are
  // in tempo.yaml, so they are restricted only in those `limit_namespaces` where a rule checks that
  // file.
  void summarize_restricted_default_fields(const std::string& name, const TextRule& rule, Mode mode,
                                           const Globs& limit_namespaces,
                                           const std::vector<std::string>& fields) {
    const FindingInfo& violation = code::configmap_defaults_above_limit;
    const auto coverage = find_where_file_is_checked(TextFormat::config, model_);
    const auto checked_namespaces =
        coverage ? intersect_globs(coverage->namespaces, limit_namespaces) : std::nullopt;
    const Globs namespaces = checked_namespaces.value_or(limit_namespaces);
    const Mode ceiling = checked_namespaces ? Mode::enforce : Mode::off;
    const Weakening weakening = find_settings_that_weaken_refusal(
        {.finding = &violation, .what = "", .operations = write_operations},
        {.filter = &rule.filter, .namespaces = namespaces}, model_, now_);
    add_rows(name, std::min({mode, ceiling, weakening.ceiling}), namespaces, refusal_verbs,
             "defaults with " + first_few(fields, max_listed_names) +
                 (coverage && checked_namespaces ? coverage->describe_scope_for_summary()
                                                 : ", because no rule checks tempo.yaml") +
                 weakening.explanation);
  }

  // Adds the summary's rows for each kind of write that the rule refuses. A row also mentions the
  // suppressions that apply in the rule's namespaces, and any operations that the rule skips.
  void summarize_refused_writes(const std::string& name, const Rule& rule,
                                const std::vector<Refusal>& refusals) {
    const RefusalScope scope{.filter = &rule.filter, .namespaces = rule.filter.namespaces};
    for (const Refusal& refusal : refusals) {
      const auto [ceiling, explanation] =
          find_settings_that_weaken_refusal(refusal, scope, model_, now_);
      add_rows(name, under_ceiling(rule.mode, ceiling), scope.namespaces, refusal_verbs,
               refusal.what + explanation);
    }
  }

  [[nodiscard]] std::vector<RefusalGroup> group_equally_weakened_refusals(
      const std::vector<Refusal>& refusals, const RefusalScope& scope) const {
    std::vector<RefusalGroup> groups;
    Weakening previous;
    for (const Refusal& refusal : refusals) {
      const Weakening weakening = find_settings_that_weaken_refusal(refusal, scope, model_, now_);
      const bool is_like_previous = weakening == previous;
      previous = weakening;
      // Leaves out a refusal that follows from the previous one. For example, refusing values
      // "above 50MB" implies refusing the value that Tempo reads as unlimited.
      if (is_like_previous && refusal.is_implied) continue;
      auto group = std::ranges::find(groups, weakening, &RefusalGroup::weakening);
      if (group == groups.end())
        group = groups.insert(group, {.weakening = weakening, .descriptions = {}});
      group->descriptions.push_back(refusal.what);
    }
    return groups;
  }

  // Adds the rows of one limit. `coverage` describes where its files are checked. `rule` is null
  // for a limit in the policy's section `retention`, which belongs to no rule.
  void summarize_policy_limit(const std::string& name, const Rule* rule,
                              const FileCheckCoverage& coverage, const Limit& limit) {
    const auto checked_namespaces = intersect_globs(coverage.namespaces, limit.namespaces);
    const bool has_expired = is_past(limit.until, now_);
    const Mode configured_mode =
        rule != nullptr ? under_ceiling(limit.mode, rule->mode) : limit.mode;
    const Mode mode = !checked_namespaces || has_expired ? Mode::off : configured_mode;
    const RefusalScope scope{.filter = rule != nullptr ? &rule->filter : nullptr,
                             .namespaces = checked_namespaces.value_or(limit.namespaces),
                             .tenants = limit.tenants,
                             .path = limit.path};
    // The summary shows an expired limit as an exception that has ended. Such a limit is always in
    // mode `off`, so only the verb for `off` is given.
    constexpr Verbs expired_verbs{"has ended: the exception for"};
    const std::size_t first_new_row = effects_.size();
    for (const auto& [weakening, descriptions] :
         group_equally_weakened_refusals(refusals_of(limit), scope))
      add_rows(name, under_ceiling(mode, weakening.ceiling), scope.namespaces,
               has_expired ? expired_verbs : refusal_verbs,
               (limit.allowed_fields.empty() ? limit.path : "a field") + ' ' +
                   joined(descriptions, " or ") + describe_scope_and_expiry(limit) +
                   coverage.describe_scope_for_summary() + weakening.explanation);
    for (PolicyEffect& row : std::span(effects_).subspan(first_new_row))
      if (row.mode != Mode::off)
        row.limit = summarize_limit(limit) + describe_scope_and_expiry(limit);
  }

  // Adds the rows for updates that would make Tempo lose traces. Updates with an unknown effect get
  // rows too, if the policy makes them an error.
  void summarize_trace_loss_check(Mode mode, const FileCheckCoverage& coverage) {
    const auto weakening_for = [&](const FindingInfo& info) {
      return compute_weakening_by_suppressions(info, {.namespaces = coverage.namespaces}, model_,
                                               now_);
    };
    const Weakening loss_weakening = weakening_for(code::change_loses_traces);
    const Mode ceiling = is_error(code::change_loses_traces) ? Mode::enforce : Mode::warn;
    add_rows("losses", std::min({mode, ceiling, loss_weakening.ceiling}), coverage.namespaces,
             refusal_verbs,
             "an update that loses traces, or cannot be shown to be harmless" +
                 coverage.describe_scope_for_summary() + loss_weakening.explanation);
    if (!is_error(code::change_not_known)) return;
    const Weakening unknown_weakening = weakening_for(code::change_not_known);
    add_rows("losses", under_ceiling(mode, unknown_weakening.ceiling), coverage.namespaces,
             refusal_verbs,
             "an update whose effect is not known" + coverage.describe_scope_for_summary() +
                 unknown_weakening.explanation);
  }

  // Adds the rows of the built-in rule for workloads, or for the Tempo Operator's resources.
  void summarize_workload_or_operator_rule(const std::string& name,
                                           const std::string& description) {
    const auto rule = std::ranges::find(model_.rollouts, name, &Rule::name);
    const Mode mode = rule == model_.rollouts.end() ? Mode::off : rule->mode;
    // Lost traces are detected only through the rules for files (`texts`), so without such rules
    // the summary shows that check as `off`.
    const Mode loss_mode = model_.texts.empty() ? Mode::off : model_.loss_mode;
    // Updating a workload or an operator resource can also lose traces. `loss_mode` normally
    // decides what happens then. But if this rule is in `off` or `audit`, it lowers `loss_mode` to
    // that mode, and the row must say so.
    const bool weakens_losses = (mode == Mode::off || mode == Mode::audit) && mode < loss_mode;
    add_rows("rollouts/" + name, mode, every_namespace, refusal_verbs,
             description + (weakens_losses ? ", and also its losses" : ""));
  }

  const Model& model_;
  std::chrono::sys_seconds now_;
  std::vector<NamespaceMode> ceilings_;
  std::vector<PolicyEffect> effects_;
};

}  // namespace

std::vector<PolicyEffect> effects_of(const Policy& policy, std::chrono::sys_seconds now) {
  return PolicySummaryBuilder(policy.model(), now).rows();
}

// Returns the Helm charts whose objects some active rule treats as Tempo's, even if the objects
// lack the label app.kubernetes.io/name=tempo.
std::set<std::string> recognized_charts(const Policy& policy) {
  std::set<std::string> charts;
  const auto add_charts = [&](const auto& rule) {
    if (rule.mode == Mode::off) return;
    for (const auto& range : rule.filter.tempo_charts) charts.insert(range.chart);
  };
  std::ranges::for_each(policy.model().services, add_charts);
  std::ranges::for_each(policy.model().texts, add_charts);
  return charts;
}

}  // namespace tempo_admission::policy
