#include "check/run/checker.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "check/input/creation.hpp"
#include "check/run/shared_files.hpp"
#include "check/run/source_map.hpp"
#include "check/run/upgrade_start.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::check {
namespace {

using Json = nlohmann::json;

// The review as the next phase sees it: with the patch applied to its object.
Result<std::string> patched(const std::string& review, const std::vector<kube::PatchOp>& patch) {
  Json body = Json::parse(review, nullptr, false);
  try {
    Json& object = body.at(Json::json_pointer("/request/object"));
    object = object.patch(Json::parse(kube::encode_patch(patch)));
  } catch (const Json::exception& error) {
    return failure(std::string("the patch does not apply: ") + error.what());
  }
  return dump(body);
}

std::string name_of(const kube::AdmissionRequest& request) {
  const kube::Object& object = request.object.present() ? request.object : request.old_object;
  if (!request.name.empty()) return std::string(request.name);
  return std::string(object.name().empty() ? object.generate_name() : object.name());
}

void describe_object(CheckResult& result, const kube::AdmissionRequest& request) {
  result.kind = request.kind.kind;
  result.namespace_name = request.namespace_name;
  result.name = name_of(request);
}

NotJudgedObject part_of(const kube::AdmissionRequest& request, std::uint32_t line,
                        const std::string& key, const std::string& reason) {
  const auto shown = [](std::string_view name) {
    return std::string(name.starts_with(encrypted_value) ? "<encrypted>" : name);
  };
  return {
      {},  line,  shown(request.kind.kind), shown(request.namespace_name), shown(name_of(request)),
      key, reason};
}

bool is_labelled_tempo(const kube::Object& object) {
  return object.labels().find("app.kubernetes.io/name") == "tempo";
}

bool has_encrypted_value(const kube::JsonValue& value) {
  if (value.string_or_empty().starts_with(encrypted_value)) return true;
  for (const auto& [key, member] : value)
    if (key != "sops" && has_encrypted_value(member)) return true;
  return false;
}

// The keys of a ConfigMap or Secret that rules would judge, or else the whole object.
// `is_selected`: there is a rule for the object, or should be.
std::vector<NotJudgedObject> encrypted_parts_of(const policy::Policy& policy,
                                                const kube::AdmissionRequest& request,
                                                std::uint32_t line, bool is_selected) {
  const auto object = request.object.json();
  const std::string reason = "encrypted with SOPS; check the decrypted manifest";
  std::vector<NotJudgedObject> found;
  for (const std::string& key : policy::judged_keys(policy, request)) {
    const auto is_in = [&](auto map) { return has_encrypted_value(object[map][key]); };
    if (is_in("data") || is_in("stringData") || is_in("binaryData"))
      found.push_back(part_of(request, line, key, reason));
  }
  if (request.is_core("ConfigMap") || request.is_core("Secret")) return found;
  if (!is_selected && !request.kind.kind.starts_with(encrypted_value)) return {};
  return {part_of(request, line, {}, reason)};
}

UpgradeStart start_of(const CheckOptions& options, const kube::Object& object,
                      const policy::TempoFlags& flags) {
  return upgrade_start(options,
                       {flags.image_tag, object.labels().find(kube::version_label).value_or("")});
}

void describe_verdict(CheckResult& result, const policy::Decision& decision) {
  result.allowed = result.allowed && decision.allowed;
  if (result.patch.empty()) result.patch = decision.patch;
  if (!decision.tempo_version) return;
  result.tempo_accepts = decision.tempo_accepts;
  result.tempo_runs = decision.tempo_runs;
  result.loaded_by = decision.loaded_by;
  result.tempo_version = to_string(*decision.tempo_version);
  result.tempo_version_from = decision.tempo_version_from;
}

// An object has one result, however many Tempos read it. It names the version that refuses it.
CheckResult as_one_result(std::vector<Judgement> judgements) {
  CheckResult all = judgements.front().results.front();
  for (const Judgement& judgement : judgements) {
    const CheckResult& one = judgement.results.front();
    if (one.tempo_version.empty()) continue;
    if (all.tempo_accepts != false && all.tempo_runs != false) {
      all.tempo_version = one.tempo_version;
      all.tempo_version_from = one.tempo_version_from;
    }
    all.allowed = all.allowed && one.allowed;
    all.is_partial = all.is_partial || one.is_partial;
    all.tempo_accepts = tempo::joint_answer(all.tempo_accepts, one.tempo_accepts);
    all.tempo_runs = tempo::joint_answer(all.tempo_runs, one.tempo_runs);
    all.loaded_by = all.loaded_by & one.loaded_by;
    if (one.upgraded_from && (!all.upgraded_from || one.upgraded_from < all.upgraded_from))
      all.upgraded_from = one.upgraded_from;
    if (!one.older_release.empty()) all.older_release = one.older_release;
  }
  all.findings.clear();
  for (CheckResult& one : combined(std::move(judgements)))
    std::ranges::move(one.findings, std::back_inserter(all.findings));
  return all;
}

// Borrows from the finding. The position is first because it is the quickest to compare.
auto identity_of(const policy::Finding& finding) {
  return std::tie(finding.what.position, finding.what.path, finding.what.code, finding.what.message,
                  finding.key, finding.rule);
}

// What both phases find about a Service is reported once.
void add_findings(CheckResult& result, policy::Decision decision, const kube::Object& object,
                  SourceMap map) {
  const auto locate = [&](policy::Finding& finding) {
    const auto text = object.data().find(finding.key).value_or("");
    auto found = map.locate(std::move(finding), text);
    if (object.is_secret()) found.excerpt = {};
    return found;
  };
  // `known` borrows from these, so they must not move.
  result.findings.reserve(result.findings.size() + decision.findings.size());
  std::set<decltype(identity_of({}))> known;
  for (const ReportedFinding& found : result.findings) known.insert(identity_of(found.finding));
  for (policy::Finding& finding : decision.findings) {
    // Most come in the order of the text, and need no search.
    const bool is_behind_all = known.empty() || *known.rbegin() < identity_of(finding);
    if (!is_behind_all && known.contains(identity_of(finding))) continue;
    result.findings.push_back(locate(finding));
    known.insert(known.end(), identity_of(result.findings.back().finding));
  }
  for (policy::SuppressedFinding& one : decision.suppressed) {
    const bool is_known =
        std::ranges::any_of(result.suppressed, [&](const SuppressedReport& other) {
          return identity_of(other.reported.finding) == identity_of(one.finding);
        });
    if (!is_known) result.suppressed.push_back({locate(one.finding), one.reason});
  }
  result.suppressed_count = std::max(result.suppressed.size(), decision.suppressed_count);
}

// Adds what is known before any rule is asked, whatever its mode.
void add_findings_of_the_file(CheckResult& result, const Subject& subject, const LineIndex& file) {
  SourceMap map(subject, file);
  const auto add = [&](const char* rule, const Diagnostic& what) {
    result.findings.push_back(
        map.in_file({.rule = rule, .mode = policy::Mode::enforce, .key = {}, .what = what}));
    if (policy::denies(result.findings.back().finding)) result.allowed = false;
  };
  for (const Diagnostic& change : subject.changes) add("helm", change);
  for (const Diagnostic& refusal : subject.refusals) add("kubernetes", refusal);
  if (subject.refusals.empty()) return;
  result.tempo_accepts.reset();
  result.tempo_runs.reset();
  result.tempo_version.clear();
  result.patch.clear();
  result.patch_edits.clear();
}

// ConfigMaps and Secrets are judged the same way in both.
bool is_last(kube::Phase phase, const kube::AdmissionRequest& request) {
  return phase == kube::Phase::validate || request.is_core("ConfigMap") ||
         request.is_core("Secret");
}

}  // namespace

Result<kube::AdmissionRequest> Checker::read(const Subject& subject, const std::string& json) {
  const auto* creation = std::get_if<Creation>(&subject.asked);
  const auto value = (creation ? object_reader_ : review_reader_).read({json, 0});
  if (!value) return tl::unexpected(value.error());
  if (creation) return request_of(*creation, *value);
  return kube::decode_review(*value);
}

Result<Checked> Checker::check(const Subject& subject, const LineIndex& file) {
  Checked checked;
  if (auto judged = judge_phases(subject, file, checked); !judged)
    return tl::unexpected(judged.error());
  // The API server refuses an object whatever the policy says about it.
  if (!checked.result && !subject.refusals.empty()) checked.result = describe(subject);
  if (checked.result) add_findings_of_the_file(*checked.result, subject, file);
  gateways_.judge(subject, file, checked.result);
  return checked;
}

std::optional<CheckResult> Checker::describe(const Subject& subject) {
  const auto request = read(subject, std::get<Creation>(subject.asked).object);
  if (!request) return std::nullopt;
  if (options_.is_search && !discovery::says_tempo(request->name) &&
      !is_labelled_tempo(request->object))
    return std::nullopt;
  CheckResult result;
  result.line = subject.line;
  describe_object(result, *request);
  return result;
}

Result<void> Checker::judge_phases(const Subject& subject, const LineIndex& file,
                                   Checked& checked) {
  const auto* creation = std::get_if<Creation>(&subject.asked);
  std::string json = creation ? creation->object : std::get<std::string>(subject.asked);
  const auto& result = checked.result;
  for (const kube::Phase phase : {kube::Phase::mutate, kube::Phase::validate}) {
    if (phase != options_.phase.value_or(phase)) continue;
    const auto request = read(subject, json);
    if (!request) return tl::unexpected(request.error());
    judge(phase, *request, subject, file, checked);
    if (is_last(phase, *request)) break;
    if (!result || result->patch.empty()) continue;
    auto next = creation ? with_annotations(*creation, annotations_in(result->patch))
                         : patched(json, result->patch);
    if (!next) return tl::unexpected(next.error());
    json = *std::move(next);
  }
  if (creation != nullptr && is_one_of(creation->kind, {"Service", "ServiceMonitor"}))
    checked.monitoring_object = std::move(json);
  return {};
}

void Checker::judge(kube::Phase phase, const kube::AdmissionRequest& request,
                    const Subject& subject, const LineIndex& file, Checked& checked) {
  const auto readings = readings_of(request, subject);
  const policy::Policy& selecting = policy_with(readings.front().flags);
  if (phase == options_.phase.value_or(kube::Phase::mutate)) {
    const auto placed = [&](auto p) { return part_of(request, subject.line, p.key, p.reason); };
    std::ranges::transform(policy::not_judged(selecting, request),
                           std::back_inserter(checked.not_judged), placed);
    if (has_encrypted_value(request.object.json())) {
      const bool is_selected = is_labelled_tempo(request.object) ||
                               !policy::decide(policy_, phase, request, options_.now).rules.empty();
      auto encrypted = encrypted_parts_of(selecting, request, subject.line, is_selected);
      if (!encrypted.empty()) {
        checked.not_judged = std::move(encrypted);
        return;
      }
    }
  }
  if (readings.front().installations.empty()) {
    judge_for(readings.front(), phase, request, subject, file, checked.result);
    if (checked.result && !subject.version_label.empty())
      judge_as_webhook(readings.front(), request, subject, file, *checked.result);
    return;
  }
  std::vector<Judgement> judgements;
  for (const Reading& reading : readings) {
    std::optional<CheckResult> result;
    judge_for(reading, phase, request, subject, file, result);
    if (result)
      judgements.emplace_back(Judgement{reading.installations, reading.gaps})
          .results.push_back(*std::move(result));
  }
  if (judgements.empty()) return;
  checked.result = as_one_result(std::move(judgements));
  judge_as_webhook(readings.front(), request, subject, file, *checked.result);
  if (std::ranges::any_of(readings, &Reading::is_secret)) hide_values(*checked.result);
}

void Checker::add_texts(Reading reading, const kube::AdmissionRequest& request,
                        const Subject& subject) {
  using enum policy::TextFormat;
  const policy::Policy& policy = policy_with(reading.flags);
  const auto label = [&](auto name) { return request.object.labels().find(name).value_or(""); };
  if (reading.flags.image_tag.empty()) reading.flags.image_tag = label(kube::version_label);
  discovery::Installation alone{{subject.file, subject.line, std::string(request.namespace_name)}};
  alone.name = label("app.kubernetes.io/instance");
  for (const auto format : {overrides, config, declared_tenants}) {
    for (const auto& example : example_objects(policy, format)) {
      const auto text = request.object.data().find(example.key);
      if (!text || !is_one_of(example.key, policy::judged_keys(policy, request))) continue;
      FoundText found{alone, format, reading.flags, std::string(*text), example.key};
      if (subject.origins.contains(example.key))
        found.origin = subject.origins.at(example.key);
      else
        found.files[0] += '/' + example.key;
      if (request.is_core("ConfigMap")) add_found(found, reading.installations, *options_.found);
    }
  }
}

// The webhook sees neither image nor flags, so it may refuse what this Tempo loads.
void Checker::judge_as_webhook(Reading blind, const kube::AdmissionRequest& request,
                               const Subject& subject, const LineIndex& file, CheckResult& result) {
  if (!result.allowed || subject.is_bare_file || options_.tempo.upgraded_from) return;
  blind.flags = options_.tempo;
  blind.flags.image_tag = subject.version_label;
  if (blind.flags.is_stored) blind.gaps = {};  // nothing changes the text before the webhook has it
  std::optional<CheckResult> seen(std::in_place);
  judge_for(blind, kube::Phase::validate, request, subject, file, seen);
  for (ReportedFinding& found : seen->findings) {
    if (!result.allowed || !policy::denies(found.finding)) continue;
    Diagnostic& what = found.finding.what;
    const auto hint =
        seen->tempo_version == result.tempo_version
            ? "it sees neither image nor flags; set tempoVersion and tempo.expandEnv in its policy"
            : "it does not see the image; set tempoVersion: \"" + result.tempo_version +
                  "\" in its rule '" + found.finding.rule + "', or use the chart for this Tempo";
    what = diagnostic(code::manifest_webhook_refuses, what.position,
                      "the webhook would refuse this: " + what.message, hint, what.path);
    found.edits_in_file.clear();
    result.findings.push_back(std::move(found));
    result.allowed = false;
  }
}

void Checker::judge_for(const Reading& reading, kube::Phase phase,
                        const kube::AdmissionRequest& request, const Subject& subject,
                        const LineIndex& file, std::optional<CheckResult>& result) {
  if (options_.found != nullptr) return add_texts(reading, request, subject);
  const policy::Policy& policy = policy_with(reading.flags);
  auto decision = policy::decide(policy, phase, request, options_.now);
  if (decision.rules.empty()) return;
  if (std::erase_if(decision.findings,
                    [&](auto& one) { return reading.replaced.contains(one.key); }) > 0) {
    decision.allowed =
        std::ranges::none_of(decision.findings, [](auto& one) { return policy::denies(one); });
    decision.tempo_version.reset();
  }
  if (!result) {
    result.emplace();
    result->line = subject.line;
    describe_object(*result, request);
    result->keys = policy::judged_keys(policy, request);
  }
  describe_verdict(*result, decision);
  if (reading.flags.upgraded_from) {
    UpgradeStart start = start_of(options_, request.object, reading.flags);
    result->upgraded_from = start.version;
    result->older_release = std::move(start.older_release);
  }
  if (!decision.patch.empty() && subject.annotations)
    result->patch_edits = {edit_that_adds(annotations_in(decision.patch), *subject.annotations)};
  add_findings(*result, std::move(decision), request.object, SourceMap(subject, file));
  forget_variables(*result, reading.gaps, [&](const policy::Finding& finding) {
    const auto of_secret = request.object.json()["stringData"][finding.key].string_or_empty();
    return request.object.data().find(finding.key).value_or(of_secret);
  });
  soften(*result, reading.gaps);
}

std::vector<Reading> Checker::readings_of(const kube::AdmissionRequest& request,
                                          const Subject& subject) const {
  if (!request.is_core("ConfigMap") && !request.is_core("Secret")) return {Reading()};
  const Reading assumed{.flags = subject.reader, .gaps = subject.gaps};
  auto readings =
      subject.is_bare_file
          ? readings_.of(subject.file, {}, {}, assumed)
          : readings_.of(subject.file, std::string(request.kind.kind) + '/' + name_of(request),
                         std::string(request.namespace_name), assumed);
  for (Reading& reading : readings) {
    policy::TempoFlags& flags = reading.flags;
    // A key that the policy selects as it is stays with the rules that select it.
    std::erase_if(flags.mounted, [&](const auto& mounted) {
      return std::ranges::count(policy::judged_keys(policy_, request), mounted.second) > 0;
    });
    flags.upgraded_from = start_of(options_, request.object, flags).version;
    flags.max_findings = options_.tempo.max_findings;
    flags.keeps_defaults = options_.tempo.keeps_defaults && !flags.is_config_secret;
  }
  return readings;
}

const policy::Policy& Checker::policy_with(const policy::TempoFlags& flags) {
  if (flags == policy::TempoFlags{}) return policy_;
  const auto known =
      std::ranges::find_if(policies_, [&](const auto& p) { return p.first == flags; });
  if (known != policies_.end()) return known->second;
  return policies_.emplace_back(flags, policy::with_flags(policy_, flags)).second;
}

}  // namespace tempo_admission::check
