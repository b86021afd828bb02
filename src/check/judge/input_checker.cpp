#include "check/judge/input_checker.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "check/judge/chart_config.hpp"
#include "check/judge/gaps.hpp"
#include "check/judge/impacts.hpp"
#include "check/judge/offending_values.hpp"
#include "check/judge/open_gateways.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/judge/unread_retention.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::check {
namespace {

using policy::TextFormat;

// Whoever names a file of tenants expects the policy to have a rule for it. A search checks only
// whether Tempo loads it then.
Result<void> require_rule(const policy::Policy& policy, const CheckOptions& options,
                          TextFormat format) {
  if (format == TextFormat::config || options.is_search) return {};
  if (policy::list_primary_data_keys(policy, format).empty())
    return failure(format == TextFormat::overrides
                       ? "the policy has no rule for per-tenant overrides"
                       : "the policy has no rule for declared tenants");
  if (policy::exempts_namespace(policy, options.namespace_name))
    return failure("the policy exempts this namespace");
  return {};
}

// Tempo does not start on a bad file, whatever the mode of a rule is. A limit of the policy keeps
// its mode if a webhook will apply it.
void set_mode(std::optional<policy::Mode> ceiling, bool passes_webhook, CheckResult& result) {
  for_each_finding(result, [&](ReportedFinding& found) {
    if (!passes_webhook || !found.finding.what.from_policy)
      found.finding.mode = ceiling.value_or(policy::Mode::enforce);
  });
}

// For a subject that no rule has seen.
InputResult result_named(const CheckInput& input, const std::string& name,
                         const std::string& space) {
  InputResult checked{.input = &input};
  checked.result.line = input.subject->line;
  checked.result.written = input.subject->written;
  checked.result.kind = "ConfigMap";
  checked.result.name = name;
  checked.result.namespace_name = space;
  return checked;
}

// The API server refuses the object before any webhook is asked.
void forget_verdict(CheckResult& result) {
  result.tempo_accepts.reset();
  result.tempo_runs.reset();
  result.tempo_version.clear();
  result.patch.clear();
}

bool has_newer_field(const CheckResult& result) {
  return std::ranges::any_of(result.findings, [](const ReportedFinding& found) {
    return is_newer_field(found.finding.what.code);
  });
}

// The chart `tempo` puts both of Tempo's files into one ConfigMap, so the webhook sees both.
bool shares_config_map_with_config(const Subject& subject) {
  return !subject.made.empty() && subject.made.back().tempo.chart == "tempo";
}

std::string advice_on_webhook(const CheckResult& of_tempo, const CheckResult& of_webhook,
                              const policy::Finding& refusal) {
  if (refusal.what.code == code::configmap_defaults_above_limit.code)
    return "the webhook checks the default even if no tenant gets it; " +
           hint_with_reasons(refusal.what);
  if (refusal.what.code == code::overrides_legacy_format.code &&
      of_webhook.tempo_version == of_tempo.tempo_version)
    return "the webhook sees enable_legacy_overrides in another ConfigMap only with "
           "--read-configmaps; set 'tempo.legacyOverrides' to true in its policy";
  if (of_webhook.tempo_version == of_tempo.tempo_version)
    return "the webhook sees neither image nor flags; set tempoVersion and tempo.expandEnv in its "
           "policy";
  return "the webhook does not see the image; add the label tempo-admission.io/tempo-version, set "
         "tempoVersion: \"" +
         of_tempo.tempo_version + "\" in its rule '" + refusal.rule +
         "', or use the chart for this Tempo";
}

Diagnostic as_refusal_of_webhook(const CheckResult& of_tempo, const CheckResult& of_webhook,
                                 const policy::Finding& refusal) {
  const Diagnostic& cause = refusal.what;
  Diagnostic what = diagnostic(code::manifest_webhook_refuses, cause.position,
                               "the webhook would refuse this: " + cause.message,
                               advice_on_webhook(of_tempo, of_webhook, refusal), cause.path);
  what.tenant_name = cause.tenant_name;
  what.hint_paths = cause.hint_paths;
  // Nobody knows whether this Tempo loads the file, so the webhook may be right.
  if (has_newer_field(of_tempo)) what.severity = Severity::warning;
  return what;
}

// Returns the tempo.yaml of the input, or "" unless all of it is known.
std::string_view config_text_of(const InputResult& checked) {
  if (const auto* rendered = checked.rendered_config)
    return rendered->is_whole ? rendered->text : std::string_view();
  const tempo::Text* text = checked.input->setup.text(TextFormat::config);
  return text != nullptr && text->is_whole ? text->bytes : std::string_view();
}

}  // namespace

Result<std::optional<InputResult>> InputChecker::judge(const CheckInput& input,
                                                       const InputGroup& group) {
  const Subject& subject = *input.subject;
  auto asked = apply_rules(input);
  if (!asked) return asked;
  std::optional<InputResult>& checked = *asked;
  if (checked) {
    report_webhook_refusal(*checked);
    report_unread_retention(*checked);
  }
  if (!checked && !subject.refusals.empty()) checked = evaluator_.result_without_rules(input);
  if (checked) add_subject_findings(*checked);
  add_gateway_findings(gateways_.check(subject, group), input, checked);
  if (checked) fill_offending_values(*checked);
  const bool is_clean =
      checked && checked->result.findings.empty() && checked->result.suppressed.empty();
  if (is_clean && !subject.is_listed_if_clean) checked.reset();
  return asked;
}

Result<std::optional<InputResult>> InputChecker::apply_rules(const CheckInput& input) {
  const Subject& subject = *input.subject;
  if (std::holds_alternative<Remark>(subject.asked))
    return result_named(input, subject.name, subject.namespace_name);
  if (const auto* file = std::get_if<LooseFile>(&subject.asked)) return apply_rules(input, *file);
  if (input.is_encrypted) return std::nullopt;
  auto checked = evaluator_.evaluate_object(input, stored_);
  if (!checked)
    return failure("the webhook cannot process this object: " + checked.error().message);
  if (*checked) {
    drop_findings_on_unknown_values(**checked, input.setup.gaps);
    downgrade_uncertain((*checked)->result, input.setup.gaps);
  }
  return checked;
}

Result<InputResult> InputChecker::apply_rules(const CheckInput& input, const LooseFile& file) {
  if (auto ruled = require_rule(policy_, options_, file.format); !ruled)
    return tl::unexpected(ruled.error());
  const bool is_config = file.format == TextFormat::config;
  const bool is_charts = is_config && !input.subject->made.empty();
  auto checked = is_charts ? judge_chart_config(policy_, options_, input, evaluator_)
                           : evaluator_.evaluate_file(input, file.text, input.setup);
  if (!checked) return failure("the webhook cannot process it: " + checked.error().message);
  if (!input.subject->made.empty()) checked->result.becomes = file.key;
  if (!is_charts) drop_findings_on_unknown_values(*checked, input.setup.gaps);
  if (is_config && !options_.is_review()) set_mode(options_.ceiling, is_charts, checked->result);
  downgrade_uncertain(checked->result, input.setup.gaps);
  return checked;
}

// The webhook sees neither image nor flags, so it may refuse what this Tempo loads.
void InputChecker::report_webhook_refusal(InputResult& checked) {
  const CheckInput& input = *checked.input;
  CheckResult& result = checked.result;
  if (!input.seen_by_webhook || !result.allowed() || options_.tempo.upgraded_from) return;
  CheckInput as_webhook = input;
  as_webhook.setup = *input.seen_by_webhook;
  if (input.subject->is_object()) as_webhook.holder = {};
  if (shares_config_map_with_config(*input.subject)) as_webhook.setup.texts = input.setup.texts;
  const auto* file = std::get_if<LooseFile>(&input.subject->asked);
  auto seen = file != nullptr ? evaluator_.evaluate_file(as_webhook, file->text, as_webhook.setup)
                                    .value_or(InputResult())
                              : evaluator_.evaluate_object(as_webhook, stored_)
                                    .value_or(std::nullopt)
                                    .value_or(InputResult());
  // Nothing changes a stored text before the webhook has it.
  const Gaps gaps = options_.tempo.is_stored ? Gaps() : Gaps(input.setup.gaps);
  drop_findings_on_unknown_values(seen, gaps);
  downgrade_uncertain(seen.result, gaps);
  // The first refusal that is not suppressed stands for the rest.
  for (ReportedFinding& refusal : seen.result.findings) {
    if (!policy::denies(refusal.finding)) continue;
    refusal.finding.what = as_refusal_of_webhook(result, seen.result, refusal.finding);
    checked.texts.merge(seen.texts);
    if (collector_.add(std::move(refusal), result)) return;
  }
}

// `scan` and the webhook report this for the workload. A file deletes nothing yet, so it warns.
void InputChecker::report_unread_retention(InputResult& checked) const {
  const CheckInput& input = *checked.input;
  const auto key = input.holder.keys.find(TextFormat::config);
  if (key == input.holder.keys.end() || options_.tempo.is_stored || options_.is_review()) return;
  for (const TempoContainer& container : input.setup.containers) {
    auto problem = find_unread_retention(policy_, options_.tempo, input.setup,
                                         config_text_of(checked), container);
    if (!problem) continue;
    problem->severity = Severity::warning;
    problem->hint = "give 'compactor' and 'backend_worker' the same compaction.block_retention";
    const policy::Finding finding{.rule = "check",
                                  .mode = policy::Mode::enforce,
                                  .key = key->second,
                                  .what = *std::move(problem)};
    collector_.add({finding}, checked.result);
    return;
  }
}

// Only a gateway in a ConfigMap can be without a result so far.
void InputChecker::add_gateway_findings(GatewayFindings found, const CheckInput& input,
                                        std::optional<InputResult>& checked) const {
  if (found.findings.empty()) return;
  if (!checked) {
    const Creation& creation = std::get<Creation>(input.subject->asked);
    checked = result_named(input, creation.name, creation.namespace_name);
  }
  checked->texts.merge(found.texts);
  for (policy::Finding& finding : found.findings)
    collector_.add({std::move(finding)}, checked->result);
}

// Adds what is known before any rule is asked, whatever its mode.
void InputChecker::add_subject_findings(InputResult& checked) const {
  const Subject& subject = *checked.input->subject;
  const auto add = [&](const char* rule, const Diagnostic& what) {
    const policy::Finding finding{
        .rule = rule, .mode = policy::Mode::enforce, .key = {}, .what = what};
    return collector_.add({finding}, checked.result);
  };
  for (const Diagnostic& change : subject.changes)
    add(change.code == code::manifest_open_gateway.code ? "check" : "helm", change);
  if (checked.rendered_config != nullptr)
    for (const Diagnostic& what : check_image(subject.made.back(), checked.result))
      add("helm", what);
  for (const Diagnostic& refusal : subject.refusals)
    if (add("kubernetes", refusal)) forget_verdict(checked.result);
  // Values that are not known may undo what Helm does to the others.
  if (!subject.made.empty()) downgrade_uncertain(checked.result, checked.input->setup.gaps);
  finalize_impacts(checked.result, checked.input->setup, collector_);
}

}  // namespace tempo_admission::check
