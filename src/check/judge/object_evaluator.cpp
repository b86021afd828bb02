#include "check/judge/object_evaluator.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/creation.hpp"
#include "check/input/request_reader.hpp"
#include "check/input/subject.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/judge/upgrade_start.hpp"
#include "check/resolve/loose_file.hpp"
#include "check/resolve/resolved.hpp"
#include "check/resolve/unjudged_parts.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/fixing.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using Json = nlohmann::json;

using Patch = std::vector<kube::PatchOp>;

// The object or the review as the next phase sees it.
Result<std::string> patched(const Subject& subject, const std::string& json, const Patch& patch) {
  if (patch.empty()) return json;
  if (const auto* creation = std::get_if<Creation>(&subject.asked))
    return with_annotations(*creation, annotations_in(patch));
  Json body = Json::parse(json, nullptr, false);
  try {
    Json& object = body.at(Json::json_pointer("/request/object"));
    object = object.patch(Json::parse(kube::encode_patch(patch)));
  } catch (const Json::exception& error) {
    return failure(std::string("the patch does not apply: ") + error.what());
  }
  return dump(body);
}

bool holds_files(const kube::AdmissionRequest& request) {
  return request.is_core("ConfigMap") || request.is_core("Secret");
}

InputResult empty_result(const CheckInput& input, const kube::AdmissionRequest& request) {
  InputResult checked{.input = &input};
  checked.result.line = input.subject->line;
  checked.result.written = input.subject->written;
  checked.result.kind = request.kind.kind;
  checked.result.namespace_name = request.namespace_name;
  checked.result.name = name_of(request);
  return checked;
}

void describe_verdict(CheckResult& result, const policy::Decision& decision) {
  if (!decision.tempo_version) return;
  result.tempo_accepts = decision.tempo_accepts;
  result.tempo_runs = decision.tempo_runs;
  result.loaded_by = decision.loaded_by;
  result.tempo_version = to_string(*decision.tempo_version);
  result.tempo_version_from = decision.tempo_version_from;
  const bool is_fixed = result.tempo_version_from == policy::VersionSource::flag ||
                        result.tempo_version_from == policy::VersionSource::rule;
  result.judged_as = is_fixed ? tempo::exact_name(*decision.tempo_version) : "";
}

// Null if the result has none, or `annotation` is empty.
policy::Finding* finding_about_missing(CheckResult& result, const std::string& annotation) {
  if (annotation.empty()) return nullptr;
  for (ReportedFinding& found : result.findings)
    if (found.finding.missing == annotation) return &found.finding;
  return nullptr;
}

// Returns the `later` findings that add something to the result. A missing annotation that both
// phases report is said once, as an error if either has one. A denial sends no patch, so what an
// enforced rule would have added is not the writer's to add.
std::vector<policy::Finding> merge_missing_annotations(CheckResult& result,
                                                       std::vector<policy::Finding> later) {
  const bool was_denied = !result.allowed();
  const auto is_error = [](const policy::Finding& one) {
    return one.what.severity == Severity::error;
  };
  std::vector<policy::Finding> rest;
  rest.reserve(later.size());
  for (policy::Finding& one : later) {
    policy::Finding* const earlier = finding_about_missing(result, one.missing);
    const bool would_be_added =
        was_denied && !one.missing.empty() && one.mode == policy::Mode::enforce;
    if (earlier == nullptr && !would_be_added)
      rest.push_back(std::move(one));
    else if (earlier != nullptr && is_error(one) && !is_error(*earlier))
      *earlier = std::move(one);
  }
  return rest;
}

// What both phases find about a Service is reported once.
void add_findings(CheckResult& result, policy::Decision decision) {
  decision.findings = merge_missing_annotations(result, std::move(decision.findings));
  // `known` borrows from these, so they must not move.
  result.findings.reserve(result.findings.size() + decision.findings.size());
  std::set<decltype(policy::identity_in_text({}))> known;
  for (const ReportedFinding& found : result.findings)
    known.insert(policy::identity_in_text(found.finding));
  for (policy::Finding& finding : decision.findings) {
    // Most come in the order of the text, and need no search.
    const bool is_behind_all = known.empty() || *known.rbegin() < policy::identity_in_text(finding);
    if (!is_behind_all && known.contains(policy::identity_in_text(finding))) continue;
    result.findings.push_back({std::move(finding)});
    known.insert(known.end(), policy::identity_in_text(result.findings.back().finding));
  }
  for (policy::SuppressedFinding& one : decision.suppressed) {
    const auto is_same = [&](const SuppressedReport& other) {
      return policy::identity_in_text(other.reported.finding) ==
             policy::identity_in_text(one.finding);
    };
    if (std::ranges::none_of(result.suppressed, is_same))
      result.suppressed.push_back({{std::move(one.finding)}, one.reason});
  }
  result.suppressed_count = std::max(result.suppressed.size(), decision.suppressed_count);
}

void keep_texts(const kube::Object& object, InputResult& checked) {
  const auto keep = [&](const std::string& key) {
    if (!key.empty()) checked.texts.try_emplace(key, object.data().find(key).value_or(""));
  };
  for (const ReportedFinding& found : checked.result.findings) keep(found.finding.key);
  for (const SuppressedReport& one : checked.result.suppressed) keep(one.reported.finding.key);
}

// An overlay has another text for these keys, so nothing is said about the ones here.
void forget_replaced(const std::set<std::string>& replaced, policy::Decision& decision) {
  const auto is_replaced = [&](const policy::Finding& one) { return replaced.contains(one.key); };
  if (std::erase_if(decision.findings, is_replaced) == 0) return;
  decision.tempo_version.reset();
}

UpgradeStart start_of(const CheckOptions& options, const policy::Question& question) {
  if (!holds_files(question.request)) return {};
  const auto label = question.request.object.labels().find(kube::version_label);
  return find_upgrade_start(
      options, {question.setup.image_tag, label.value_or(question.setup.version_label)});
}

bool lacks_namespace(const CheckInput& input) {
  const auto* creation = std::get_if<Creation>(&input.subject->asked);
  return creation != nullptr && creation->lacked_namespace && input.namespace_name.empty();
}

bool makes_endpoints(const Creation* creation) {
  return creation != nullptr && is_one_of(creation->kind, {"Service", "ServiceMonitor"});
}

}  // namespace

void ObjectEvaluator::evaluate(const CheckInput& input, const policy::Question& question,
                               std::optional<InputResult>& checked) {
  UpgradeStart start = start_of(options_, question);
  policy::Terms terms = question.terms;
  const bool is_admission_review = std::holds_alternative<std::string>(input.subject->asked);
  if (is_admission_review) terms.asker = policy::Asker::api_server;
  terms.upgraded_from = start.version;
  terms.assumes_namespace = lacks_namespace(input) && !options_.has_explicit_namespace();
  kube::AdmissionRequest request = question.request;
  if (!input.namespace_name.empty()) request.namespace_name = input.namespace_name;
  const policy::Question asked{.request = request,
                               .phase = question.phase,
                               .now = options_.now,
                               .setup = question.setup,
                               .holder = input.holder,
                               .terms = terms};
  policy::Decision decision = policy::decide(policy_, asked);
  if (decision.rules.empty()) return;
  forget_replaced(input.replaced, decision);
  if (!checked) {
    checked = empty_result(input, question.request);
    if (input.subject->is_object()) checked->result.keys = policy::judged_keys(policy_, asked);
    checked->result.mounted_keys = input.holder.keys;
    checked->result.upgraded_from = start.version;
    checked->result.older_release = std::move(start.older_release);
  }
  if (request.object.present()) describe_verdict(checked->result, decision);
  // The only patch of a ConfigMap is the webhook's own record of the change.
  if (checked->result.patch.empty() && !holds_files(request))
    checked->result.patch = decision.patch;
  if (checked->would_patch.empty()) checked->would_patch = decision.would_patch;
  add_findings(checked->result, std::move(decision));
  keep_texts(request.object, *checked);
}

// A copy repeats an object of the same render, which is judged in its place.
bool ObjectEvaluator::is_rendered_copy(const CheckInput& input,
                                       const kube::AdmissionRequest& request) const {
  return std::holds_alternative<Creation>(input.subject->asked) &&
         is_copy(policy_, {.request = request, .holder = input.holder});
}

Result<std::optional<InputResult>> ObjectEvaluator::evaluate_object(const CheckInput& input,
                                                                    RenderedObjects& stored) {
  const auto* creation = std::get_if<Creation>(&input.subject->asked);
  std::string json = creation ? creation->object : std::get<std::string>(input.subject->asked);
  std::optional<InputResult> checked;
  for (const kube::Phase phase : {kube::Phase::mutate, kube::Phase::validate}) {
    if (phase != options_.phase.value_or(phase)) continue;
    const auto request = creation ? reader_.read(*creation, json) : reader_.read_review(json);
    if (!request) return tl::unexpected(request.error());
    if (is_rendered_copy(input, *request)) break;
    evaluate(input,
             {.request = *request, .phase = phase, .setup = input.setup, .terms = options_.tempo},
             checked);
    // Files are judged the same way in both phases.
    if (holds_files(*request) || phase == kube::Phase::validate) break;
    auto next = patched(*input.subject, json, checked ? checked->result.patch : Patch());
    if (!next) return tl::unexpected(next.error());
    json = *std::move(next);
  }
  if (makes_endpoints(creation)) stored.add(std::move(json));
  return checked;
}

Result<InputResult> ObjectEvaluator::evaluate_file(const CheckInput& input, std::string_view text,
                                                   const policy::Setup& setup) {
  const Subject& subject = *input.subject;
  const Creation creation = build_placeholder_config_map(subject, text);
  const auto request = reader_.read(creation, creation.object);
  if (!request) return tl::unexpected(request.error());
  policy::Terms terms = options_.tempo;
  // The caller selects among the findings of a tempo.yaml, so it needs them all.
  if (std::get<LooseFile>(subject.asked).format == policy::TextFormat::config &&
      !options_.is_review())
    terms.max_findings = tempo::no_findings_cap;
  std::optional<InputResult> checked;
  evaluate(input, {.request = *request, .setup = setup, .terms = terms}, checked);
  return std::move(checked).value_or(empty_result(input, *request));
}

std::optional<InputResult> ObjectEvaluator::result_without_rules(const CheckInput& input) {
  const auto request = reader_.read(*input.subject);
  if (!request) return std::nullopt;
  const bool may_be_tempos = discovery::says_tempo(request->name) ||
                             discovery::says_tempo(request->kind.group) ||
                             is_labelled_tempo(request->object);
  if (options_.is_search && !may_be_tempos) return std::nullopt;
  return empty_result(input, *request);
}

}  // namespace tempo_admission::check
