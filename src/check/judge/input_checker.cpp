#include "check/judge/input_checker.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "check/judge/chart_config.hpp"
#include "check/judge/gaps.hpp"
#include "check/judge/impacts.hpp"
#include "check/judge/object_evaluator.hpp"
#include "check/judge/offending_values.hpp"
#include "check/judge/open_gateways.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/judge/unread_retention.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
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

// The search for outages among the warnings that a report leaves out stops at this many findings.
constexpr std::size_t max_findings_searched_for_outages = 10'000;

// Fails if the user explicitly passed an overrides or declared-tenants file that no policy rule
// covers. A file that a directory search found needs no rule: it is then only checked for whether
// Tempo loads it.
Result<void> require_policy_rule_for_format(const policy::Policy& policy,
                                            const CheckOptions& options, TextFormat format) {
  if (format == TextFormat::config || options.is_search) return {};
  if (policy::list_expected_config_map_keys(policy, format).empty())
    return failure(format == TextFormat::overrides
                       ? "the policy has no rule for per-tenant overrides"
                       : "the policy has no rule for declared tenants");
  if (policy::exempts_namespace(policy, options.namespace_name))
    return failure("the policy exempts this namespace");
  return {};
}

// Sets the mode of the findings in a tempo.yaml to `ceiling` (the --mode flag), or else to
// `enforce`. Their rule's mode does not matter, because Tempo never starts with a bad file. The
// exception is a violation of the policy's own bounds in a file that the webhook will see, which
// keeps its mode.
void override_finding_modes(std::optional<policy::Mode> ceiling, bool passes_webhook,
                            CheckResult& result) {
  for_each_finding(result, [&](ReportedFinding& reported) {
    if (!passes_webhook || !reported.finding.what.from_policy)
      reported.finding.mode = ceiling.value_or(policy::Mode::enforce);
  });
}

// Returns an empty result for an input that no rule has checked.
InputResult make_empty_config_map_result(const CheckInput& input, const std::string& name,
                                         const std::string& namespace_name) {
  InputResult input_result{.input = &input};
  input_result.result.line = input.subject->line;
  input_result.result.written = input.subject->written;
  input_result.result.kind = "ConfigMap";
  input_result.result.name = name;
  input_result.result.namespace_name = namespace_name;
  return input_result;
}

// Clears the patch and the answer to whether Tempo loads the object's files. Neither applies to an
// object that the API server refuses before it calls any webhook.
void clear_patch_and_tempo_load_result(CheckResult& result) {
  result.tempo_accepts.reset();
  result.tempo_runs.reset();
  result.tempo_version.clear();
  result.patch.clear();
}

bool has_field_from_later_tempo_version(const CheckResult& result) {
  return std::ranges::any_of(result.findings, [](const ReportedFinding& reported) {
    return is_newer_field(reported.finding.what.code);
  });
}

// The chart `tempo` puts both of Tempo's files into one ConfigMap, so the webhook sees both.
bool is_in_same_config_map_as_tempo_yaml(const Subject& subject) {
  return !subject.made.empty() && subject.made.back().tempo.chart == "tempo";
}

std::string webhook_refusal_hint(const CheckResult& actual_result,
                                 const CheckResult& webhook_result,
                                 const policy::Finding& refusal) {
  if (refusal.what.code == code::configmap_defaults_above_limit.code)
    return "the webhook checks the default even if no tenant gets it; " +
           hint_with_reasons(refusal.what);
  if (refusal.what.code == code::overrides_legacy_format.code &&
      webhook_result.tempo_version == actual_result.tempo_version)
    return "the webhook sees enable_legacy_overrides in another ConfigMap only with "
           "--read-configmaps; set 'tempo.legacyOverrides' to true in its policy";
  if (webhook_result.tempo_version == actual_result.tempo_version)
    return "the webhook sees neither image nor flags; set tempoVersion and tempo.expandEnv in its "
           "policy";
  return "the webhook does not see the image; add the label tempo-admission.io/tempo-version, set "
         "tempoVersion: \"" +
         actual_result.tempo_version + "\" in its rule '" + refusal.rule +
         "', or use the chart for this Tempo";
}

Diagnostic webhook_refusal_diagnostic(const CheckResult& actual_result,
                                      const CheckResult& webhook_result,
                                      const policy::Finding& refusal) {
  const Diagnostic& cause = refusal.what;
  Diagnostic problem =
      diagnostic(code::manifest_webhook_refuses, cause.position,
                 "the webhook would refuse this: " + cause.message,
                 webhook_refusal_hint(actual_result, webhook_result, refusal), cause.path);
  problem.tenant_name = cause.tenant_name;
  problem.names_tenant = cause.names_tenant;
  problem.quoted_values = cause.quoted_values;
  problem.hint_paths = cause.hint_paths;
  // The file has a field from a newer Tempo, so the real Tempo may reject it too. The webhook may
  // then be right.
  if (has_field_from_later_tempo_version(actual_result)) problem.severity = Severity::warning;
  return problem;
}

// The webhook sees a generated file only after its templates have been filled in.
void drop_findings_on_unexpanded_lines(const Subject& subject, CheckResult& result) {
  const auto* file = std::get_if<LooseFile>(&subject.asked);
  if (file == nullptr || subject.made.empty()) return;
  const LineIndex lines(file->text);
  std::erase_if(result.findings, [&lines](const ReportedFinding& reported) {
    return is_on_unexpanded_line(reported.finding.what, lines);
  });
}

// Returns the tempo.yaml of the input, or "" unless all of it is known.
std::string_view config_text_of(const InputResult& input_result) {
  if (const auto* rendered = input_result.rendered_config)
    return rendered->is_whole ? rendered->text : std::string_view();
  const tempo::Text* text = input_result.input->setup.text(TextFormat::config);
  return text != nullptr && text->is_whole ? text->bytes : std::string_view();
}

auto verdict_of(const CheckResult& result) {
  std::set<std::string_view> codes;
  for (const ReportedFinding& reported : result.findings) codes.insert(reported.finding.what.code);
  return std::tuple(result.tempo_accepts, result.tempo_runs, result.loaded_by, std::move(codes));
}

// Tempo's verdict rests on the original bytes: for example, expanding variables cuts off a
// tempo.yaml in UTF-16 at its first zero byte. Only the decoded text yields edits, so its result is
// used if the verdict is the same.
Result<InputResult> evaluate_loose_file(ObjectEvaluator& evaluator, const CheckInput& input,
                                        const LooseFile& file) {
  auto of_bytes = evaluator.evaluate_file(input, file.text, input.setup);
  if (!of_bytes || file.decoded.empty()) return of_bytes;
  auto of_text = evaluator.evaluate_file(input, file.decoded, input.setup);
  if (of_text && verdict_of(of_text->result) == verdict_of(of_bytes->result)) return of_text;
  return of_bytes;
}

}  // namespace

Result<std::optional<InputResult>> InputChecker::judge(const CheckInput& input,
                                                       const InputGroup& group) {
  auto outcome = collect_findings(input, group);
  const bool has_default_cap = options_.tempo.max_findings == 0 && !options_.is_review();
  if (!has_default_cap || !outcome || !*outcome || !may_misrate_outages((*outcome)->result))
    return outcome;
  // An outage decides the exit code, so the cap on a report's length must not hide one.
  CheckOptions options = options_;
  options.tempo.max_findings = max_findings_searched_for_outages;
  auto longer = InputChecker(policy_, options, gateways_).collect_findings(input, group);
  if (longer && *longer) {
    take_outages_from((*longer)->result, (*outcome)->result);
    (*outcome)->texts.merge((*longer)->texts);
  }
  return outcome;
}

Result<std::optional<InputResult>> InputChecker::collect_findings(const CheckInput& input,
                                                                  const InputGroup& group) {
  const Subject& subject = *input.subject;
  auto outcome = apply_rules(input);
  if (!outcome) return outcome;
  std::optional<InputResult>& input_result = *outcome;
  if (input_result) {
    report_webhook_refusal(*input_result);
    report_retention_ignored_by_tempo_2(*input_result);
  }
  if (!input_result && !subject.refusals.empty())
    input_result = evaluator_.make_result_for_unselected_object(input);
  if (input_result) add_helm_and_api_server_findings(*input_result);
  add_gateway_findings(gateways_.check(subject, group), input, input_result);
  if (input_result) fill_offending_values(*input_result);
  const bool is_clean = input_result && input_result->result.findings.empty() &&
                        input_result->result.suppressed.empty();
  if (is_clean && !subject.is_listed_if_clean) input_result.reset();
  return outcome;
}

Result<std::optional<InputResult>> InputChecker::apply_rules(const CheckInput& input) {
  const Subject& subject = *input.subject;
  if (std::holds_alternative<Remark>(subject.asked))
    return make_empty_config_map_result(input, subject.name, subject.namespace_name);
  if (const auto* file = std::get_if<LooseFile>(&subject.asked)) return apply_rules(input, *file);
  if (input.is_encrypted) return std::nullopt;
  auto input_result = evaluator_.evaluate_object(input, stored_);
  if (!input_result)
    return failure("the webhook cannot process this object: " + input_result.error().message);
  if (*input_result) {
    drop_findings_on_unknown_values(**input_result, input.setup.gaps);
    downgrade_uncertain_findings((*input_result)->result, input.setup.gaps);
  }
  return input_result;
}

Result<InputResult> InputChecker::apply_rules(const CheckInput& input, const LooseFile& file) {
  if (auto rule_check = require_policy_rule_for_format(policy_, options_, file.format); !rule_check)
    return tl::unexpected(rule_check.error());
  const bool is_config = file.format == TextFormat::config;
  const bool is_generated_config = is_config && !input.subject->made.empty();
  auto input_result = is_generated_config
                          ? check_generated_tempo_config(policy_, options_, input, evaluator_)
                          : evaluate_loose_file(evaluator_, input, file);
  if (!input_result)
    return failure("the webhook cannot process it: " + input_result.error().message);
  if (!input.subject->made.empty()) input_result->result.becomes = file.key;
  if (!is_generated_config) drop_findings_on_unknown_values(*input_result, input.setup.gaps);
  if (is_config && !options_.is_review())
    override_finding_modes(options_.ceiling, is_generated_config, input_result->result);
  downgrade_uncertain_findings(input_result->result, input.setup.gaps);
  return input_result;
}

// Reports if the webhook would refuse a file that Tempo loads. That can happen because the webhook
// sees neither the image nor the flags.
void InputChecker::report_webhook_refusal(InputResult& input_result) {
  const CheckInput& input = *input_result.input;
  CheckResult& result = input_result.result;
  if (!input.seen_by_webhook || !result.allowed() || options_.tempo.upgraded_from) return;
  CheckInput webhook_input = input;
  webhook_input.setup = *input.seen_by_webhook;
  if (input.subject->is_object()) webhook_input.holder = {};
  if (is_in_same_config_map_as_tempo_yaml(*input.subject))
    webhook_input.setup.texts = input.setup.texts;
  const auto* file = std::get_if<LooseFile>(&input.subject->asked);
  auto webhook_view = file != nullptr
                          ? evaluator_.evaluate_file(webhook_input, file->text, webhook_input.setup)
                                .value_or(InputResult())
                          : evaluator_.evaluate_object(webhook_input, stored_)
                                .value_or(std::nullopt)
                                .value_or(InputResult());
  // In a scan, the webhook sees exactly the stored contents, so no unknown input can change them.
  const Gaps gaps = options_.tempo.is_stored ? Gaps() : Gaps(input.setup.gaps);
  drop_findings_on_unknown_values(webhook_view, gaps);
  downgrade_uncertain_findings(webhook_view.result, gaps);
  drop_findings_on_unexpanded_lines(*input.subject, webhook_view.result);
  // Report only the first refusal that is not suppressed.
  for (ReportedFinding& refusal : webhook_view.result.findings) {
    if (!policy::denies(refusal.finding)) continue;
    refusal.finding.what = webhook_refusal_diagnostic(result, webhook_view.result, refusal.finding);
    input_result.texts.merge(webhook_view.texts);
    if (collector_.add(std::move(refusal), result)) return;
  }
}

// Reports a retention that is set in Tempo 3's format, which Tempo 2 ignores. `scan` and the
// webhook report this on the workload instead. Here it is only a warning, because a file that is
// not deployed yet deletes nothing.
void InputChecker::report_retention_ignored_by_tempo_2(InputResult& input_result) const {
  const CheckInput& input = *input_result.input;
  const auto key = input.holder.keys.find(TextFormat::config);
  if (key == input.holder.keys.end() || options_.tempo.is_stored || options_.is_review()) return;
  for (const TempoContainer& container : input.setup.containers) {
    auto problem = find_retention_ignored_by_tempo_2(policy_, options_.tempo, input.setup,
                                                     config_text_of(input_result), container);
    if (!problem) continue;
    problem->severity = Severity::warning;
    problem->hint = "give 'compactor' and 'backend_worker' the same compaction.block_retention";
    const policy::Finding finding{.rule = "check",
                                  .mode = policy::Mode::enforce,
                                  .key = key->second,
                                  .what = *std::move(problem)};
    collector_.add({finding}, input_result.result);
    return;
  }
}

// Adds the findings to `input_result`, and creates that result if there is none yet. It can be
// missing only if the gateway's configuration is in a ConfigMap.
void InputChecker::add_gateway_findings(GatewayFindings gateway_findings, const CheckInput& input,
                                        std::optional<InputResult>& input_result) const {
  if (gateway_findings.findings.empty()) return;
  if (!input_result) {
    const Creation& creation = std::get<Creation>(input.subject->asked);
    input_result = make_empty_config_map_result(input, creation.name, creation.namespace_name);
  }
  input_result->texts.merge(gateway_findings.texts);
  for (policy::Finding& finding : gateway_findings.findings)
    collector_.add({std::move(finding)}, input_result->result);
}

// Adds the findings that are always enforced, because they do not come from a policy rule: problems
// in how Helm processes the values, problems with the image, and refusals by the API server.
void InputChecker::add_helm_and_api_server_findings(InputResult& input_result) const {
  const Subject& subject = *input_result.input->subject;
  const auto add = [&](const char* rule, const Diagnostic& diagnostic) {
    const policy::Finding finding{
        .rule = rule, .mode = policy::Mode::enforce, .key = {}, .what = diagnostic};
    return collector_.add({finding}, input_result.result);
  };
  for (const Diagnostic& change : subject.changes)
    add(change.code == code::manifest_open_gateway.code ? "check" : "helm", change);
  if (input_result.rendered_config != nullptr)
    for (const Diagnostic& diagnostic : check_image(subject.made.back(), input_result.result))
      add("helm", diagnostic);
  for (const Diagnostic& refusal : subject.refusals)
    if (add("kubernetes", refusal)) clear_patch_and_tempo_load_result(input_result.result);
  // Unknown values may invalidate the findings about Helm's processing, too.
  if (!subject.made.empty())
    downgrade_uncertain_findings(input_result.result, input_result.input->setup.gaps);
  adjust_finding_impacts_to_context(input_result.result, input_result.input->setup, collector_);
}

}  // namespace tempo_admission::check
