// Checks a workload with the ConfigMaps that it mounts, to learn for example that a new image of
// Tempo would not start with the stored tempo.yaml. The findings are sorted into a verdict with
// three groups: faults that stop Tempo, breaches of the policy's limits (such as a minimum
// retention), and the rest.
//
// An installation lists which ConfigMaps and keys one Tempo reads. A setup holds that Tempo's
// version, flags and file contents. `rollout` is the review of the workload.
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
constexpr const char* too_costly = "it is too large or too complex for the webhook";

// Returns which of Tempo's files is at this key of the ConfigMap, or "" if no container reads it.
std::string_view file_at(const std::vector<Installation>& installations, const std::string& name,
                         const std::string& key) {
  for (const Installation& installation : installations)
    for (const discovery::TempoFile& file : installation.files) {
      if (file.key != key || config_map_in(file.object) != name) continue;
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

bool keeps_tempo_from_starting(const Diagnostic& problem) {
  return problem.tempo_rejects || problem.tempo_fatal == Fatal::load ||
         problem.tempo_fatal == Fatal::start;
}

bool is_about_size(const Diagnostic& problem) {
  return problem.code.starts_with("yaml/too-") ||
         problem.code == code::configmap_unpacks_too_large.code;
}

// Returns the finding without its message. The message may quote the file, which the sender of the
// review may have no right to read.
MountedFinding without_quotes(const policy::Finding& finding, const std::string& config_map,
                              std::string_view file) {
  const Diagnostic& problem = finding.what;
  return {.config_map = config_map,
          .file = file,
          .line = problem.position.line,
          .code = catalog_row(problem).code,
          .meaning = policy::meaning_of(problem),
          .detail = problem.detail,
          .mode = problem.from_policy ? finding.mode : policy::Mode::enforce};
}

// Describes a broken limit. Its `identity` recognizes the same breach in the old and the new
// workload. It uses the wording of the limit (`demand`), because an upgrade may move the setting to
// another path.
MountedBreach breach_of(const policy::Finding& finding, const policy::BrokenLimit& limit,
                        MountedFinding unquoted) {
  const Diagnostic& problem = finding.what;
  policy::EvidenceSet evidence = finding.evidence;
  evidence.add(evidence_if(problem.severity == Severity::warning, policy::Evidence::advice));
  return {.finding = std::move(unquoted),
          .limit = limit,
          .identity = limit.demand + '\0' + problem.tenant_name + '\0' + problem.offending_value,
          .evidence = evidence};
}

// Sorts the findings about one ConfigMap into the verdict. It skips those about keys that Tempo
// does not read, and about the version label, which the ConfigMap's own review reports.
void add_findings(const check::CheckResult& result, const std::vector<Installation>& installations,
                  MountedVerdict& verdict) {
  for (const check::ReportedFinding& reported : result.findings) {
    const Diagnostic& problem = reported.finding.what;
    const FindingInfo* const info = find_finding(problem.code);
    const auto file = file_at(installations, result.name, reported.finding.key);
    if (info == nullptr || file.empty() || problem.code == code::manifest_version_differs.code)
      continue;
    const bool stops_tempo = keeps_tempo_from_starting(problem);
    MountedFinding unquoted = without_quotes(reported.finding, result.name, file);
    if (!stops_tempo && is_about_size(problem)) {
      if (verdict.unread.emplace(result.name, too_costly).second)
        verdict.too_large.insert(result.name);
    } else if (const auto& limit = reported.finding.broken_limit) {
      verdict.breaches.push_back(breach_of(reported.finding, *limit, std::move(unquoted)));
    } else {
      (stops_tempo ? verdict.stop_tempo : verdict.others).insert(std::move(unquoted));
    }
  }
}

// Sorts the gaps, which are the inputs of Tempo that the check could not see, by their cause: an
// unread ConfigMap, a Secret, or a missing file. An unread ConfigMap without any of Tempo's files
// causes no gap, and so is not reported.
void add_gaps(const Installation& installation, const std::map<std::string, std::string>& unread,
              MountedVerdict& verdict) {
  for (const Gap& gap : installation.gaps) {
    const std::string name = config_map_in(gap.source);
    if (const auto unread_entry = unread.find(name); unread_entry != unread.end())
      verdict.unread.insert(*unread_entry);
    else if (gap.source.starts_with(secret_prefix))
      verdict.secrets.insert(
          gap.source.substr(secret_prefix.size(), gap.source.rfind('/') - secret_prefix.size()));
    else if (check::is_missing(installation, gap))
      verdict.stop_tempo.insert(
          {.config_map = name, .file = std::string_view(), .code = code::scan_missing_file.code});
  }
}

// Marks the unread ConfigMaps that are too large or do not exist. One that was never fetched counts
// as too large, because the workload mounts more than the webhook fetches.
void classify_unread_config_maps(const policy::Fetched& fetched,
                                 const std::map<std::string, policy::FetchedObject>& decoded,
                                 MountedVerdict& verdict) {
  for (const auto& [name, reason] : verdict.unread) {
    const auto entry = fetched.config_maps.find(name);
    if (entry == fetched.config_maps.end() || entry->second.is_too_large ||
        has_too_many_keys(decoded.at(name).object()))
      verdict.too_large.insert(name);
    else if (entry->second.is_absent)
      verdict.absent.insert(name);
  }
}

// Returns what is known of each Tempo in the pod without reading a ConfigMap.
std::vector<policy::Setup> setups_without_files(const Rollout& rollout, const Workload& workload) {
  std::vector<policy::Setup> setups;
  for (const discovery::Container& container : workload.containers()) {
    const bool has_tempos_image_or_name = container.is_evident;
    if (!has_tempos_image_or_name) continue;
    const discovery::WorkloadContainer& spec = container.reader;
    policy::Setup& setup =
        setups.emplace_back(policy::Setup{.image_tag = spec.tag, .containers = {spec.process}});
    setup.version = policy::config_versions(rollout.policy, setup, rollout.question.terms).front();
  }
  return setups;
}

// Applies the policy to this Tempo as if its tempo.yaml were empty, so that only its flags and its
// built-in defaults count. The rules take only requests, so this makes up the creation of a
// ConfigMap.
policy::Decision decide_with_empty_config(const Rollout& rollout, const policy::Setup& setup) {
  kube::JsonReader reader;
  const kube::Object empty_config_map(reader.read({R"({"data": {"tempo.yaml": "{}"}})"}).value());
  const kube::AdmissionRequest request =
      kube::config_map_request(rollout.request.namespace_name, /*stored=*/{}, empty_config_map);
  // The holder tells the rules which key of the ConfigMap has Tempo's configuration.
  const policy::Holder holder{.keys = {{policy::TextFormat::config, "tempo.yaml"}}};
  // With `is_stored`, the rules that cover only updates apply to this creation too.
  const policy::Terms terms{.asker = policy::Asker::rollout, .is_stored = true};
  return decide(rollout.policy, {.request = request,
                                 .now = rollout.question.now,
                                 .setup = setup,
                                 .holder = holder,
                                 .terms = terms});
}

// Adds the limits that Tempo's flags break, for a workload whose tempo.yaml could not be read. A
// flag wins over the file, so a breach in a field that a flag sets holds whatever the file says.
void add_breaches_of_flags(const Rollout& rollout, const policy::Setup& setup,
                           MountedVerdict& verdict) {
  const tempo::EffectiveConfig flags(
      {.version = setup.version->version, .containers = setup.containers});
  policy::Decision decision = decide_with_empty_config(rollout, setup);
  for (policy::Finding& finding : decision.findings) {
    const auto& limit = finding.broken_limit;
    if (!limit || flags.flags_for(limit->field).empty()) continue;
    finding.evidence.add(policy::Evidence::incomplete);
    verdict.breaches.push_back(
        breach_of(finding, *limit, without_quotes(finding, /*config_map=*/"", /*file=*/"")));
  }
}

}  // namespace

std::string MountedFinding::place() const {
  const std::string line_suffix = line == 0 ? "" : ", line " + std::to_string(line);
  return "ConfigMap " + in_quotes(config_map) +
         (file.empty() ? "" : " (" + std::string(file) + line_suffix + ")");
}

// An Effort is a budget of work. The caller first checks the new and the old workload, each on a
// full budget, and then compares their files to find lost traces. That comparison reuses the parsed
// files, so a third of a budget is enough for it.
MountedFiles::MountedFiles(const Rollout& rollout)
    : rollout_(rollout), comparison_effort_(policy::budget_of(rollout.policy).steps / 3) {}

// Returns a ConfigMap that was fetched for this review, or the reason why it cannot be checked.
Result<kube::Object> MountedFiles::read(const std::string& name) {
  const policy::Fetched& fetched = rollout_.question.fetched;
  if (!fetched.config_maps.contains(name))
    return failure("the workload mounts too many ConfigMaps");
  const policy::FetchedObject& stored = decoded_.try_emplace(name, fetched, name).first->second;
  const kube::Object& object = stored.object();
  if (!object.present()) return failure(stored.failure());
  if (has_too_many_keys(object)) return failure(too_costly);
  return object;
}

MountedVerdict MountedFiles::judge(const Workload& workload) {
  const bool may_read_config_maps = rollout_.question.fetched.is_allowed;
  MountedVerdict verdict = may_read_config_maps
                               ? judge_with_files(workload)
                               : MountedVerdict{.setups = setups_without_files(rollout_, workload)};
  // If no tempo.yaml was read, the flags can still be checked against the policy's limits.
  if (!verdict.has_read_tempo_yaml() && policy::has_limits(rollout_.policy))
    for (const policy::Setup& setup : verdict.setups)
      add_breaches_of_flags(rollout_, setup, verdict);
  return verdict;
}

MountedVerdict MountedFiles::judge_with_files(const Workload& workload) {
  check::ConfigMapsByName config_maps;
  std::map<std::string, std::string> unread;
  for (const std::string& name : workload.config_maps()) {
    if (const auto object = read(name))
      config_maps.emplace(name, *object);
    else
      unread.emplace(name, object.error().message);
  }

  auto [unpacking_bounds, steps] = policy::budget_of(rollout_.policy);
  Effort checking_effort(steps);
  check::CheckOptions options = rollout_.options();
  options.tempo.work = {.effort = &checking_effort, .cache = &cache_};
  // The ConfigMaps are already in the cluster, so the rules that cover only updates apply too.
  options.tempo.is_stored = true;
  // Besides checking the files, check_mounted() unpacks them into the setups. That serves the later
  // comparison of the two workloads, so the comparison's budget pays for it.
  unpacking_bounds.effort = &comparison_effort_;
  check::MountedRun run =
      check_mounted(rollout_.policy, options, workload.facts, config_maps, unpacking_bounds);

  MountedVerdict verdict{.setups = std::move(run.setups)};
  for (const Installation& installation : run.installations) {
    add_gaps(installation, unread, verdict);
    const auto config =
        std::ranges::find(installation.files, Content::config, &discovery::TempoFile::kind);
    if (config != installation.files.end()) verdict.with_config = config_map_in(config->object);
  }
  for (const check::CheckResult& result : run.results)
    add_findings(result, run.installations, verdict);
  classify_unread_config_maps(rollout_.question.fetched, decoded_, verdict);
  return verdict;
}

}  // namespace tempo_admission::admission
