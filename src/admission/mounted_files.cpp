// Checks a workload with the ConfigMaps that it mounts, to learn for example that a new image of
// Tempo would not start with the stored tempo.yaml. The verdict has three groups of findings:
// errors that stop Tempo, violations of the policy's limits (such as a minimum retention), and the
// rest.
#include "admission/mounted_files.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/mounted_config_maps.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/config_map_request.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"

namespace tempo_admission::admission {
namespace {

using discovery::Content;
using discovery::Installation;

constexpr std::string_view secret_prefix = "Secret/";
constexpr const char* too_costly_reason = "it is too large or too complex for the webhook";

// Returns the role of the file at this key of the ConfigMap: "tempo.yaml", "overrides", or "" if
// Tempo does not read the key. Each installation lists the ConfigMaps and keys that it reads.
std::string_view classify_key_as_config_or_overrides(const std::vector<Installation>& installations,
                                                     const std::string& config_map_name,
                                                     const std::string& key) {
  for (const Installation& installation : installations)
    for (const discovery::TempoFile& file : installation.files) {
      if (file.key != key || parse_config_map_name(file.object) != config_map_name) continue;
      if (file.kind == Content::config) return "tempo.yaml";
      if (file.kind == Content::overrides) return "overrides";
    }
  return {};
}

bool has_too_many_keys(const kube::Object& object) {
  constexpr std::size_t max_keys = 500;
  return object.data().entries().size_hint() + object.binary_data().entries().size_hint() >
         max_keys;
}

bool is_about_size_limit(const Diagnostic& problem) {
  return problem.code.starts_with("yaml/too-") ||
         problem.code == code::configmap_unpacks_too_large.code;
}

// Returns how strictly a finding about a mounted file applies to the workload. A violation of the
// policy keeps its rule's mode, such as `audit`. A mistake in Tempo's configuration always gets
// `enforce`.
policy::Mode enforcement_mode_of_mounted_finding(const policy::Finding& finding) {
  return finding.what.from_policy ? finding.mode : policy::Mode::enforce;
}

// Returns the finding with a fixed description in place of its message. The message may quote the
// file, and the sender of the request may have no right to read that file.
MountedFinding to_mounted_finding(const policy::Finding& finding, const std::string& config_map,
                                  std::string_view file_role) {
  const Diagnostic& problem = finding.what;
  return {.config_map = config_map,
          .file_role = file_role,
          .line = problem.position.line,
          .code = catalog_row(problem).code,
          .description = policy::meaning_of(problem),
          .detail = problem.detail,
          .mode = enforcement_mode_of_mounted_finding(finding),
          .lift = problem.lift,
          .impact = problem.impact};
}

MountedViolation to_mounted_violation(const policy::Finding& finding,
                                      const policy::BrokenLimit& limit,
                                      const std::string& config_map, std::string_view file_role) {
  const Diagnostic& problem = finding.what;
  // A warning is marked as `advice`, so that it can never refuse the workload.
  policy::EvidenceSet evidence = finding.evidence;
  evidence.add(evidence_if(problem.severity == Severity::warning, policy::Evidence::advice));
  // `identity` recognizes the same violation in the old and the new workload. A Tempo upgrade may
  // change the setting's path, so `identity` uses the wording of the policy's limit, `demand`.
  return {.finding = to_mounted_finding(finding, config_map, file_role),
          .limit = limit,
          .identity = limit.demand + '\0' + problem.tenant_name + '\0' + problem.offending_value,
          .evidence = evidence};
}

// Files a finding in the verdict as a fatal error, a violation of a policy limit, or a non-fatal
// problem.
void add_to_verdict(const policy::Finding& finding, const std::string& config_map,
                    std::string_view file_role, MountedVerdict& verdict) {
  // Skip codes that the catalog of findings does not describe. The catalog's description is needed
  // to replace the finding's message, which may quote the file.
  const bool is_in_catalog = find_finding(finding.what.code) != nullptr;
  if (!is_in_catalog) return;
  // A wrong version label is already reported when the ConfigMap itself is written.
  if (finding.what.code == code::manifest_version_differs.code) return;
  // A container command that starts with a flag is reported by check_container_command(), which
  // works even without the right to read ConfigMaps.
  if (finding.what.code == code::manifest_flag_as_command.code) return;

  const bool stops_tempo = check::keeps_tempo_from_starting(finding.what);
  if (!stops_tempo && is_about_size_limit(finding.what)) {
    // The file is too large only for the webhook, not for Tempo, so treat its ConfigMap as unread.
    if (verdict.unread_config_maps.emplace(config_map, too_costly_reason).second)
      verdict.oversized_config_maps.insert(config_map);
  } else if (finding.broken_limit && !finding.broken_limit->field.empty()) {
    verdict.violations.push_back(
        to_mounted_violation(finding, *finding.broken_limit, config_map, file_role));
  } else {
    auto& group = stops_tempo ? verdict.fatal_findings : verdict.nonfatal_findings;
    group.insert(to_mounted_finding(finding, config_map, file_role));
  }
}

// Adds the findings about one ConfigMap, but only for the keys that Tempo reads.
void add_config_map_findings(const check::CheckResult& result,
                             const std::vector<Installation>& installations,
                             MountedVerdict& verdict) {
  for (const check::ReportedFinding& reported : result.findings) {
    const std::string_view file_role =
        classify_key_as_config_or_overrides(installations, result.name, reported.finding.key);
    if (!file_role.empty()) add_to_verdict(reported.finding, result.name, file_role, verdict);
  }
}

// Returns "a" for "Secret/a/KEY".
std::string parse_secret_name(const std::string& reference) {
  return reference.substr(secret_prefix.size(), reference.rfind('/') - secret_prefix.size());
}

// Records why some of Tempo's inputs could not be checked: a ConfigMap is unreadable, the file is
// in a Secret, or the ConfigMap lacks the file. Each such input is a `Gap`. `read_failures` has the
// reason for every unreadable ConfigMap, whether or not Tempo needs it.
void record_unreadable_or_missing_files(const Installation& installation,
                                        const std::map<std::string, std::string>& read_failures,
                                        MountedVerdict& verdict) {
  for (const Gap& gap : installation.gaps) {
    const std::string name = parse_config_map_name(gap.source);
    if (const auto read_failure = read_failures.find(name); read_failure != read_failures.end())
      verdict.unread_config_maps.insert(*read_failure);
    else if (gap.source.starts_with(secret_prefix))
      verdict.secrets.insert(parse_secret_name(gap.source));
    else if (check::is_missing_config_map_file(installation, gap))
      verdict.fatal_findings.insert({.config_map = name,
                                     .file_role = std::string_view(),
                                     .code = code::scan_missing_file.code});
  }
}

// Marks the unread ConfigMaps that are too large or do not exist. The webhook fetches only a
// limited number of ConfigMaps, and any further ConfigMap counts as too large.
void mark_absent_and_oversized_config_maps(
    const policy::Fetched& fetched,
    const std::map<std::string, policy::FetchedObject>& parsed_config_maps,
    MountedVerdict& verdict) {
  for (const auto& [name, reason] : verdict.unread_config_maps) {
    const auto entry = fetched.config_maps.find(name);
    if (entry == fetched.config_maps.end() || entry->second.is_too_large ||
        has_too_many_keys(parsed_config_maps.at(name).object()))
      verdict.oversized_config_maps.insert(name);
    else if (entry->second.is_absent)
      verdict.absent_config_maps.insert(name);
  }
}

// Returns a `Setup` with the version and flags, but no files, for each Tempo container in the pod.
std::vector<policy::Setup> build_setups_from_pod_spec_only(const Rollout& rollout,
                                                           const Workload& workload) {
  std::vector<policy::Setup> setups;
  for (const discovery::Container& container : workload.containers()) {
    if (!certainly_runs_tempo(container)) continue;
    const discovery::WorkloadContainer& spec = container_spec(container);
    policy::Setup& setup =
        setups.emplace_back(policy::Setup{.image_tag = spec.tag, .containers = {spec.process}});
    // The version comes from the image tag, unless the policy specifies one. If several rules
    // apply, the first rule's version is used.
    const policy::Terms& review_options = rollout.question.terms;
    const auto version_per_rule =
        policy::choose_config_versions(rollout.policy, setup, review_options);
    setup.version = version_per_rule.front();
  }
  return setups;
}

// Applies the policy as if tempo.yaml were empty, so that only Tempo's flags and built-in defaults
// count. decide() takes an admission request, so this makes up the creation of a ConfigMap.
policy::Decision apply_policy_to_empty_tempo_yaml(const Rollout& rollout,
                                                  const policy::Setup& setup) {
  kube::JsonReader reader;
  const kube::Object empty_config_map(reader.read({R"({"data": {"tempo.yaml": "{}"}})"}).value());
  const kube::AdmissionRequest request =
      kube::config_map_request(rollout.request.namespace_name, /*stored=*/{}, empty_config_map);
  // The `Holder` specifies which key of the ConfigMap has Tempo's configuration.
  const policy::Holder holder{.keys = {{policy::TextFormat::config, "tempo.yaml"}}};
  // `is_stored` treats the ConfigMap as existing, so that rules for updates apply to it too.
  const policy::Terms terms{.asker = policy::Asker::rollout, .is_stored = true};
  return decide(rollout.policy, {.request = request,
                                 .now = rollout.question.now,
                                 .setup = setup,
                                 .holder = holder,
                                 .terms = terms});
}

// Adds the violations that Tempo's flags cause, for a workload whose tempo.yaml could not be read.
// A flag overrides the file, so these violations do not depend on the file's contents.
void add_flag_violations(const Rollout& rollout, const policy::Setup& setup,
                         MountedVerdict& verdict) {
  const tempo::EffectiveConfig flags(
      {.version = setup.version->version, .containers = setup.containers});
  const policy::Decision decision = apply_policy_to_empty_tempo_yaml(rollout, setup);
  for (const policy::Finding& finding : decision.findings) {
    const auto& limit = finding.broken_limit;
    if (!limit || flags.flag_settings_for(limit->field).empty()) continue;
    verdict.violations.push_back(
        to_mounted_violation(finding, *limit, /*config_map=*/"", /*file_role=*/""));
  }
}

}  // namespace

std::string MountedFinding::format_location() const {
  const std::string line_suffix = line == 0 ? "" : ", line " + std::to_string(line);
  return (is_in_secret() ? "Secret " + in_quotes(config_map.substr(planned_secret_prefix.size()))
                         : "ConfigMap " + in_quotes(config_map)) +
         (file_role.empty() ? "" : " (" + std::string(file_role) + line_suffix + ")");
}

// `comparison_effort_` is the budget for comparing the old and the new workload later. The files
// are already parsed by then, so a third of the usual budget is enough.
MountedFiles::MountedFiles(const Rollout& rollout)
    : rollout_(rollout), comparison_effort_(policy::budget_of(rollout.policy).steps / 3) {}

Result<kube::Object> MountedFiles::read_config_map(const std::string& name) {
  const policy::Fetched& fetched = rollout_.question.fetched;
  if (!fetched.config_maps.contains(name))
    return failure("the workload mounts too many ConfigMaps");
  const policy::FetchedObject& stored =
      parsed_config_maps_.try_emplace(name, fetched, name).first->second;
  const kube::Object& object = stored.object();
  if (!object.present()) return failure(stored.failure());
  if (has_too_many_keys(object)) return failure(too_costly_reason);
  return object;
}

MountedVerdict MountedFiles::judge(const Workload& workload) {
  Effort checking_effort(policy::budget_of(rollout_.policy).steps);
  MountedVerdict verdict =
      rollout_.question.fetched.may_read_config_maps
          ? check_workload_with_config_maps(workload, checking_effort)
          : MountedVerdict{.setups = build_setups_from_pod_spec_only(rollout_, workload)};
  // If no tempo.yaml was read, the flags can still be checked against the policy's limits.
  if (!verdict.has_read_tempo_yaml() && policy::has_limits_on_tempo_settings(rollout_.policy))
    for (const policy::Setup& setup : verdict.setups) add_flag_violations(rollout_, setup, verdict);
  return verdict;
}

MountedVerdict MountedFiles::check_workload_with_config_maps(const Workload& workload,
                                                             Effort& checking_effort) {
  check::ConfigMapsByName config_maps;
  std::map<std::string, std::string> read_failures;
  for (const std::string& name : workload.config_map_names()) {
    if (const auto object = read_config_map(name))
      config_maps.emplace(name, *object);
    else
      read_failures.emplace(name, object.error().message);
  }

  check::CheckOptions options = rollout_.check_options();
  options.tempo.budget_and_cache = {.effort = &checking_effort, .cache = &cache_};
  // The ConfigMaps are already in the cluster, so the rules that cover only updates apply too.
  options.tempo.is_stored = true;
  // The check also returns decompressed copies of the files, for the later comparison.
  auto decompression_limits = policy::budget_of(rollout_.policy).limits;
  decompression_limits.effort = &comparison_effort_;
  check::MountedCheckResult mounted_check = check_mounted_config_maps(
      rollout_.policy, options, workload.facts, config_maps, decompression_limits);

  MountedVerdict verdict{.setups = std::move(mounted_check.setups)};
  for (const Installation& installation : mounted_check.installations) {
    record_unreadable_or_missing_files(installation, read_failures, verdict);
    for (const discovery::TempoFile& file : installation.files) {
      const std::string name = parse_config_map_name(file.object);
      if (const auto role =
              classify_key_as_config_or_overrides(mounted_check.installations, name, file.key);
          !role.empty())
        verdict.files[role] = {.config_map = name, .key = file.key};
    }
    const auto config =
        std::ranges::find(installation.files, Content::config, &discovery::TempoFile::kind);
    if (config != installation.files.end())
      verdict.tempo_config_map_name = parse_config_map_name(config->object);
  }
  for (const check::CheckResult& result : mounted_check.results)
    add_config_map_findings(result, mounted_check.installations, verdict);
  mark_absent_and_oversized_config_maps(rollout_.question.fetched, parsed_config_maps_, verdict);
  return verdict;
}

}  // namespace tempo_admission::admission
