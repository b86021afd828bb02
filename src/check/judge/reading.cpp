#include "check/judge/reading.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "check/judge/chart_config.hpp"
#include "check/judge/gaps.hpp"
#include "check/judge/judged.hpp"
#include "check/judge/offending_values.hpp"
#include "check/judge/open_gateways.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {
namespace {

using policy::TextFormat;

// Tenants must not pass unjudged because the policy has nothing to say about them.
Result<void> require_rule(const policy::Policy& policy, const CheckOptions& options,
                          TextFormat format) {
  if (format == TextFormat::config) return {};
  if (policy::keys_for(policy, format).empty())
    return failure(format == TextFormat::overrides
                       ? "the policy has no rule for per-tenant overrides"
                       : "the policy has no rule for declared tenants");
  if (policy::exempts_namespace(policy, options.namespace_name))
    return failure("the policy exempts this namespace");
  return {};
}

// No webhook stands between such a file and Tempo, so the mode of a rule says nothing about it.
void set_mode(std::optional<policy::Mode> ceiling, CheckResult& result) {
  const policy::Mode mode = ceiling.value_or(policy::Mode::enforce);
  for_each_finding(result, [mode](ReportedFinding& found) { found.finding.mode = mode; });
}

// For a subject that no rule has seen.
Answer answer_named(const Reading& reading, const std::string& name, const std::string& space) {
  Answer answer{.reading = &reading};
  answer.result.line = reading.subject->line;
  answer.result.written = reading.subject->written;
  answer.result.kind = "ConfigMap";
  answer.result.name = name;
  answer.result.namespace_name = space;
  return answer;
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
    return found.finding.what.code == code::overrides_newer_field.code ||
           found.finding.what.code == code::config_newer_field.code;
  });
}

// The chart `tempo` puts both of Tempo's files into one ConfigMap, so the webhook sees both.
bool shares_config_map_with_config(const Subject& subject) {
  return !subject.made.empty() && subject.made.back().tempo.chart == "tempo";
}

std::string advice_on_webhook(const CheckResult& of_tempo, const CheckResult& of_webhook,
                              const policy::Finding& refusal) {
  if (refusal.what.code == code::overrides_legacy_format.code &&
      of_webhook.tempo_version == of_tempo.tempo_version)
    return "the webhook sees enable_legacy_overrides in another ConfigMap only with "
           "--read-configmaps; set tempo.legacyOverrides: true in its policy";
  if (of_webhook.tempo_version == of_tempo.tempo_version)
    return "the webhook sees neither image nor flags; set tempoVersion and tempo.expandEnv in its "
           "policy";
  return "the webhook does not see the image; set tempoVersion: \"" + of_tempo.tempo_version +
         "\" in its rule '" + refusal.rule + "', or use the chart for this Tempo";
}

Diagnostic as_refusal_of_webhook(const CheckResult& of_tempo, const CheckResult& of_webhook,
                                 const policy::Finding& refusal) {
  const Diagnostic& cause = refusal.what;
  Diagnostic what = diagnostic(code::manifest_webhook_refuses, cause.position,
                               "the webhook would refuse this: " + cause.message,
                               advice_on_webhook(of_tempo, of_webhook, refusal), cause.path);
  what.tenant_name = cause.tenant_name;
  // Nobody knows whether this Tempo loads the file, so the webhook may be right.
  if (has_newer_field(of_tempo)) what.severity = Severity::warning;
  return what;
}

}  // namespace

Result<std::optional<Answer>> ReadingJudge::judge(const Reading& reading, const View& view) {
  const Subject& subject = *reading.subject;
  auto asked = by_rules(reading);
  if (!asked) return asked;
  std::optional<Answer>& answer = *asked;
  if (answer) add_refusal_of_webhook(*answer);
  if (!answer && !subject.refusals.empty()) answer = asker_.without_rules(reading);
  if (answer) add_findings_of_subject(*answer);
  add_findings_of_gateway(gateways_.check(subject, view), reading, answer);
  if (answer) note_offending_values(*answer);
  const bool is_clean =
      answer && answer->result.findings.empty() && answer->result.suppressed.empty();
  if (is_clean && !subject.is_listed_if_clean) answer.reset();
  return asked;
}

Result<std::optional<Answer>> ReadingJudge::by_rules(const Reading& reading) {
  const Subject& subject = *reading.subject;
  if (std::holds_alternative<Remark>(subject.asked))
    return answer_named(reading, subject.name, subject.namespace_name);
  if (const auto* file = std::get_if<LooseFile>(&subject.asked)) return by_rules(reading, *file);
  if (reading.is_encrypted) return std::nullopt;
  auto answer = asker_.about_object(reading, stored_);
  if (!answer) return failure("the webhook cannot process this object: " + answer.error().message);
  if (*answer) {
    forget_variables(**answer, reading.setup.gaps);
    soften((*answer)->result, reading.setup.gaps);
  }
  return answer;
}

Result<Answer> ReadingJudge::by_rules(const Reading& reading, const LooseFile& file) {
  if (auto ruled = require_rule(policy_, options_, file.format); !ruled)
    return tl::unexpected(ruled.error());
  const bool is_config = file.format == TextFormat::config;
  const bool is_charts = is_config && !reading.subject->made.empty();
  auto answer = is_charts ? judge_chart_config(policy_, options_, reading, asker_)
                          : asker_.about_file(reading, file.text, reading.setup);
  if (!answer) return failure("the webhook cannot process it: " + answer.error().message);
  if (!reading.subject->made.empty()) answer->result.becomes = file.key;
  if (!is_charts) forget_variables(*answer, reading.setup.gaps);
  if (is_config) set_mode(options_.ceiling, answer->result);
  soften(answer->result, reading.setup.gaps);
  return answer;
}

// The webhook sees neither image nor flags, so it may refuse what this Tempo loads.
void ReadingJudge::add_refusal_of_webhook(Answer& answer) {
  const Reading& reading = *answer.reading;
  CheckResult& result = answer.result;
  if (!reading.seen_by_webhook || !result.allowed() || options_.tempo.upgraded_from) return;
  Reading blind = reading;
  blind.setup = *reading.seen_by_webhook;
  if (reading.subject->is_object()) blind.holder = {};
  if (shares_config_map_with_config(*reading.subject)) blind.setup.texts = reading.setup.texts;
  const auto* file = std::get_if<LooseFile>(&reading.subject->asked);
  auto seen = file != nullptr
                  ? asker_.about_file(blind, file->text, blind.setup).value_or(Answer())
                  : asker_.about_object(blind, stored_).value_or(std::nullopt).value_or(Answer());
  // Nothing changes a stored text before the webhook has it.
  const Gaps gaps = options_.tempo.is_stored ? Gaps() : Gaps(reading.setup.gaps);
  forget_variables(seen, gaps);
  soften(seen.result, gaps);
  // The first refusal that is not suppressed stands for the rest.
  for (ReportedFinding& refusal : seen.result.findings) {
    if (!policy::denies(refusal.finding)) continue;
    refusal.finding.what = as_refusal_of_webhook(result, seen.result, refusal.finding);
    answer.texts.merge(seen.texts);
    if (collector_.add(std::move(refusal), result)) return;
  }
}

// Only a gateway in a ConfigMap can be without an answer so far.
void ReadingJudge::add_findings_of_gateway(GatewayFindings found, const Reading& reading,
                                           std::optional<Answer>& answer) const {
  if (found.findings.empty()) return;
  if (!answer) {
    const Creation& creation = std::get<Creation>(reading.subject->asked);
    answer = answer_named(reading, creation.name, creation.namespace_name);
  }
  answer->texts.merge(found.texts);
  for (policy::Finding& finding : found.findings)
    collector_.add({std::move(finding)}, answer->result);
}

// Adds what is known before any rule is asked, whatever its mode.
void ReadingJudge::add_findings_of_subject(Answer& answer) const {
  const Subject& subject = *answer.reading->subject;
  const auto add = [&](const char* rule, const Diagnostic& what) {
    const policy::Finding finding{
        .rule = rule, .mode = policy::Mode::enforce, .key = {}, .what = what};
    return collector_.add({finding}, answer.result);
  };
  for (const Diagnostic& change : subject.changes)
    add(change.code == code::manifest_open_gateway.code ? "check" : "helm", change);
  if (answer.form != nullptr)
    for (const Diagnostic& what : check_image(subject.made.back(), answer.result))
      add("helm", what);
  for (const Diagnostic& refusal : subject.refusals)
    if (add("kubernetes", refusal)) forget_verdict(answer.result);
  // Values that are not known may undo what Helm does to the others.
  if (!subject.made.empty()) soften(answer.result, answer.reading->setup.gaps);
}

}  // namespace tempo_admission::check
