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
#include "tempo_admission/catalog/findings.hpp"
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

// Returns the JSON of the object or the AdmissionReview after applying `patch`.
Result<std::string> apply_patch_to_json(const Subject& subject, const std::string& json,
                                        const Patch& patch) {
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

bool is_config_map_or_secret(const kube::AdmissionRequest& request) {
  return request.is_core("ConfigMap") || request.is_core("Secret");
}

InputResult empty_result(const CheckInput& input, const kube::AdmissionRequest& request) {
  InputResult input_result{.input = &input};
  input_result.result.line = input.subject->line;
  input_result.result.written = input.subject->written;
  input_result.result.kind = request.kind.kind;
  input_result.result.namespace_name = request.namespace_name;
  input_result.result.name = name_of(request);
  return input_result;
}

void copy_tempo_verdict(CheckResult& result, const policy::Decision& decision) {
  if (!decision.tempo_version) return;
  result.tempo_accepts = decision.tempo_accepts;
  result.tempo_runs = decision.tempo_runs;
  result.loaded_by = decision.loaded_by;
  result.tempo_version = to_string(*decision.tempo_version);
  result.tempo_version_from = decision.tempo_version_from;
  const bool is_fixed = result.tempo_version_from == policy::VersionSource::flag ||
                        result.tempo_version_from == policy::VersionSource::rule;
  if (is_fixed || is_later(decision.tempo_fit))
    result.judged_as = tempo::exact_name(*decision.tempo_version);
  // The rules read on past such a field, but the release that is assumed would not.
  const auto is_refused_field = [](const policy::Finding& finding) {
    return is_newer_field(finding.what.code) && finding.what.severity == Severity::error;
  };
  if (std::ranges::none_of(decision.findings, is_refused_field)) return;
  result.tempo_accepts = result.tempo_accepts.value_or(false);
  result.tempo_runs = false;
}

// Returns the finding that reports `annotation` as missing. Returns null if there is none, or if
// `annotation` is empty.
policy::Finding* find_missing_annotation_finding(CheckResult& result,
                                                 const std::string& annotation) {
  if (annotation.empty()) return nullptr;
  for (ReportedFinding& reported : result.findings)
    if (reported.finding.annotation.missing == annotation) return &reported.finding;
  return nullptr;
}

// Combines the findings about missing annotations from the mutate and validate phases, and returns
// those findings of the `later` phase that must still be added to `result`. An annotation that both
// phases miss is reported once, as an error if either phase has one. A denied object is not
// patched, so annotations that an enforced rule would have added do not count as missing.
std::vector<policy::Finding> deduplicate_missing_annotation_findings(
    CheckResult& result, std::vector<policy::Finding> later) {
  const bool was_denied = !result.allowed();
  const auto is_error = [](const policy::Finding& finding) {
    return finding.what.severity == Severity::error;
  };
  std::vector<policy::Finding> remaining;
  remaining.reserve(later.size());
  for (policy::Finding& finding : later) {
    policy::Finding* const earlier =
        find_missing_annotation_finding(result, finding.annotation.missing);
    const bool would_be_added =
        was_denied && !finding.annotation.missing.empty() && finding.mode == policy::Mode::enforce;
    if (earlier == nullptr && !would_be_added)
      remaining.push_back(std::move(finding));
    else if (earlier != nullptr && is_error(finding) && !is_error(*earlier))
      *earlier = std::move(finding);
  }
  return remaining;
}

// Adds the decision's findings to the result, except those that an earlier phase has reported.
void add_findings(CheckResult& result, policy::Decision decision) {
  decision.findings = deduplicate_missing_annotation_findings(result, std::move(decision.findings));
  // `seen` points into the findings, so the vector must not reallocate.
  result.findings.reserve(result.findings.size() + decision.findings.size());
  std::set<decltype(policy::identity_in_text({}))> seen;
  for (const ReportedFinding& reported : result.findings)
    seen.insert(policy::identity_in_text(reported.finding));
  for (policy::Finding& finding : decision.findings) {
    // Most findings arrive in sorted order, and then need no lookup.
    const bool sorts_last = seen.empty() || *seen.rbegin() < policy::identity_in_text(finding);
    if (!sorts_last && seen.contains(policy::identity_in_text(finding))) continue;
    result.findings.push_back({std::move(finding)});
    seen.insert(seen.end(), policy::identity_in_text(result.findings.back().finding));
  }
  for (policy::SuppressedFinding& suppressed : decision.suppressed) {
    const auto is_same = [&](const SuppressedReport& other) {
      return policy::identity_in_text(other.reported.finding) ==
             policy::identity_in_text(suppressed.finding);
    };
    if (std::ranges::none_of(result.suppressed, is_same))
      result.suppressed.push_back({{std::move(suppressed.finding)}, suppressed.reason});
  }
  result.suppressed_count = std::max(result.suppressed.size(), decision.suppressed_count);
}

void save_contents_of_keys_with_findings(const kube::Object& object, InputResult& input_result) {
  const auto store = [&](const std::string& key) {
    if (!key.empty()) input_result.texts.try_emplace(key, object.data().find(key).value_or(""));
  };
  for (const ReportedFinding& reported : input_result.result.findings) store(reported.finding.key);
  for (const SuppressedReport& suppressed : input_result.result.suppressed)
    store(suppressed.reported.finding.key);
}

// Drops the findings about ConfigMap keys whose contents an overlay replaces. If there are any, the
// decision also no longer says whether Tempo loads the files.
void drop_findings_on_replaced_keys(const std::set<std::string>& replaced,
                                    policy::Decision& decision) {
  const auto is_replaced = [&](const policy::Finding& finding) {
    return replaced.contains(finding.key);
  };
  if (std::erase_if(decision.findings, is_replaced) == 0) return;
  decision.tempo_version.reset();
}

PreUpgradeVersion find_pre_upgrade_version_of_object(const CheckOptions& options,
                                                     const policy::Question& question) {
  if (!is_config_map_or_secret(question.request)) return {};
  const auto label = question.request.object.labels().find(kube::version_label);
  return find_pre_upgrade_version(
      options, {question.setup.image_tag, label.value_or(question.setup.version_label)});
}

bool lacks_namespace(const CheckInput& input) {
  const auto* creation = std::get_if<Creation>(&input.subject->asked);
  return creation != nullptr && creation->lacked_namespace && input.namespace_name.empty();
}

bool is_service_or_service_monitor(const Creation* creation) {
  return creation != nullptr && is_one_of(creation->kind, {"Service", "ServiceMonitor"});
}

}  // namespace

void ObjectEvaluator::evaluate(const CheckInput& input, const policy::Question& question,
                               std::optional<InputResult>& input_result) {
  PreUpgradeVersion start = find_pre_upgrade_version_of_object(options_, question);
  policy::Terms terms = question.terms;
  const bool is_admission_review = std::holds_alternative<std::string>(input.subject->asked);
  if (is_admission_review) terms.asker = policy::Asker::api_server;
  terms.upgraded_from = start.version;
  terms.assumes_namespace = lacks_namespace(input) && !options_.has_explicit_namespace();
  kube::AdmissionRequest request = question.request;
  if (!input.namespace_name.empty()) request.namespace_name = input.namespace_name;
  const policy::Question full_question{.request = request,
                                       .phase = question.phase,
                                       .now = options_.now,
                                       .setup = question.setup,
                                       .holder = input.holder,
                                       .terms = terms};
  policy::Decision decision = policy::decide(policy_, full_question);
  if (decision.rules.empty()) return;
  drop_findings_on_replaced_keys(input.replaced, decision);
  if (!input_result) {
    input_result = empty_result(input, question.request);
    if (input.subject->is_object())
      input_result->result.keys = policy::judged_keys(policy_, full_question);
    input_result->result.mounted_keys = input.holder.keys;
    input_result->result.upgraded_from = start.version;
    input_result->result.unrecorded_release = std::move(start.unrecorded_release);
  }
  if (request.object.present()) copy_tempo_verdict(input_result->result, decision);
  // A ConfigMap's patch only adds the webhook's own record of the change, so it is not reported.
  if (input_result->result.patch.empty() && !is_config_map_or_secret(request))
    input_result->result.patch = decision.patch;
  if (input_result->would_patch.empty()) input_result->would_patch = decision.would_patch;
  add_findings(input_result->result, std::move(decision));
  save_contents_of_keys_with_findings(request.object, *input_result);
}

// Returns true if the object only duplicates another rendered object, which is checked instead.
bool ObjectEvaluator::is_copy_of_another_config_map(const CheckInput& input,
                                                    const kube::AdmissionRequest& request) const {
  return std::holds_alternative<Creation>(input.subject->asked) &&
         is_copy(policy_, {.request = request, .holder = input.holder});
}

Result<std::optional<InputResult>> ObjectEvaluator::evaluate_object(const CheckInput& input,
                                                                    RenderedObjects& stored) {
  const auto* creation = std::get_if<Creation>(&input.subject->asked);
  std::string json = creation ? creation->object : std::get<std::string>(input.subject->asked);
  std::optional<InputResult> input_result;
  for (const kube::Phase phase : {kube::Phase::mutate, kube::Phase::validate}) {
    if (phase != options_.phase.value_or(phase)) continue;
    const auto request =
        creation ? reader_.read(*creation, json) : reader_.read_admission_review(json);
    if (!request) return tl::unexpected(request.error());
    if (is_copy_of_another_config_map(input, *request)) break;
    evaluate(input,
             {.request = *request, .phase = phase, .setup = input.setup, .terms = options_.tempo},
             input_result);
    // Both phases check a ConfigMap or Secret in the same way, so one phase is enough.
    if (is_config_map_or_secret(*request) || phase == kube::Phase::validate) break;
    auto next = apply_patch_to_json(*input.subject, json,
                                    input_result ? input_result->result.patch : Patch());
    if (!next) return tl::unexpected(next.error());
    json = *std::move(next);
  }
  if (is_service_or_service_monitor(creation)) stored.add(std::move(json));
  return input_result;
}

Result<InputResult> ObjectEvaluator::evaluate_file(const CheckInput& input, std::string_view text,
                                                   const policy::Setup& setup) {
  const Subject& subject = *input.subject;
  const Creation creation = build_placeholder_config_map(subject, text);
  const auto request = reader_.read(creation, creation.object);
  if (!request) return tl::unexpected(request.error());
  policy::Terms terms = options_.tempo;
  // The caller drops some findings of a tempo.yaml. Capping their number before that could cut off
  // the ones that it keeps.
  if (std::get<LooseFile>(subject.asked).format == policy::TextFormat::config &&
      !options_.is_review())
    terms.max_findings = tempo::no_findings_cap;
  std::optional<InputResult> input_result;
  evaluate(input, {.request = *request, .setup = setup, .terms = terms}, input_result);
  return std::move(input_result).value_or(empty_result(input, *request));
}

std::optional<InputResult> ObjectEvaluator::make_result_for_unselected_object(
    const CheckInput& input) {
  const auto request = reader_.read(*input.subject);
  if (!request) return std::nullopt;
  const bool may_belong_to_tempo = discovery::says_tempo(request->name) ||
                                   discovery::says_tempo(request->kind.group) ||
                                   is_labelled_tempo(request->object);
  if (options_.is_search && !may_belong_to_tempo) return std::nullopt;
  return empty_result(input, *request);
}

}  // namespace tempo_admission::check
