#include "admission/mounted_files.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admission/manifest.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::admission {
namespace {

using discovery::Content;
using discovery::Installation;

constexpr std::string_view config_map_prefix = "ConfigMap/";
constexpr std::string_view secret_prefix = "Secret/";
constexpr const char* too_costly = "it is too large or too complex for the webhook";

// "a" of "ConfigMap/a" and of "ConfigMap/a/KEY"; empty for other sources.
std::string config_map_in(std::string_view source) {
  if (!source.starts_with(config_map_prefix)) return {};
  source.remove_prefix(config_map_prefix.size());
  return std::string(source.substr(0, source.find('/')));
}

// The error completes "could not be read: ".
Result<std::string> read_config_map(const Rollout& rollout, const std::string& name,
                                    std::size_t max_bytes, Effort& effort) {
  constexpr std::size_t max_values = 500;
  if (!rollout.question.fetched.config_maps.contains(name))
    return failure("the workload mounts too many ConfigMaps");
  const policy::FetchedObject stored(rollout.question.fetched, name);
  if (!stored.object().present()) return failure(stored.failure());
  auto manifest = manifest_of(stored.object().json(),
                              {.api_version = "v1",
                               .kind = "ConfigMap",
                               .name = name,
                               .namespace_name = rollout.request.namespace_name,
                               .max_values = max_values,
                               .max_bytes = max_bytes},
                              {"data", "binaryData"}, effort);
  if (!manifest) return failure(too_costly);
  return *std::move(manifest);
}

// Which of Tempo's files this key is; empty if no container reads it.
std::string_view file_at(const std::vector<Installation>& installations, const std::string& name,
                         const std::string& key) {
  for (const Installation& one : installations)
    for (const discovery::TempoFile& file : one.files) {
      if (file.key != key || config_map_in(file.object) != name) continue;
      if (file.kind == Content::config) return "tempo.yaml";
      if (file.kind == Content::overrides) return "overrides";
    }
  return {};
}

// These are about the label of the ConfigMap, and about its own review.
bool is_about_label(const Diagnostic& what) {
  return what.code == code::manifest_version_differs.code ||
         what.code == code::manifest_webhook_refuses.code;
}

void add_findings(const check::CheckResult& result, const std::vector<Installation>& installations,
                  MountedVerdict& verdict) {
  for (const check::ReportedFinding& found : result.findings) {
    const Diagnostic& what = found.finding.what;
    const FindingInfo* const info = find_finding(what.code);
    const auto file = file_at(installations, result.name, found.finding.key);
    if (info == nullptr || file.empty() || is_about_label(what)) continue;
    const bool stops =
        what.tempo_rejects || what.tempo_fatal == Fatal::load || what.tempo_fatal == Fatal::start;
    if (!stops && what.code.starts_with("yaml/too-"))
      verdict.unread.emplace(result.name, too_costly);
    else
      (stops ? verdict.stop_tempo : verdict.others)
          .insert({result.name, file, what.position.line, info->code});
  }
}

// A ConfigMap that holds none of Tempo's files leaves no gap, so it need not be read.
void add_gaps(const Installation& installation, const std::map<std::string, std::string>& unread,
              MountedVerdict& verdict) {
  for (const Gap& gap : installation.gaps) {
    const std::string name = config_map_in(gap.source);
    if (const auto why = unread.find(name); why != unread.end())
      verdict.unread.insert(*why);
    else if (gap.source.starts_with(secret_prefix))
      verdict.secrets.insert(
          gap.source.substr(secret_prefix.size(), gap.source.rfind('/') - secret_prefix.size()));
    else if (check::is_missing(installation, gap))
      verdict.stop_tempo.insert({name, {}, 0, code::scan_missing_file.code});
  }
}

std::vector<policy::Setup> setups_of_containers(const policy::Policy& policy,
                                                const check::CheckOptions& options,
                                                std::vector<check::ResolvedInstallation> parts) {
  std::erase_if(parts, [](const auto& part) { return part.installation.readers.empty(); });
  // Containers are known even if none of their files is.
  for (const Installation* one : options.installations) parts.push_back({*one});
  std::vector<policy::Setup> setups;
  for (check::ResolvedInstallation& one :
       join_parts(policy, options.tempo, std::move(parts)).tempos) {
    if (one.setup.image_tag.empty()) one.setup.image_tag = one.installation.tempo_version;
    if (!one.setup.containers.empty())
      setups.push_back(setup_with_version(policy, options.tempo, one));
  }
  return setups;
}

}  // namespace

std::vector<std::string> Workload::config_maps() const {
  std::vector<std::string> names;
  for (const discovery::Container& container : containers)
    for (const discovery::Mount& mount : container.reader.mounts)
      if (auto name = config_map_in(mount.object);
          !name.empty() && std::ranges::count(names, name) == 0)
        names.push_back(std::move(name));
  return names;
}

// Of the two budgets of a review, one pays for reading and one for judging. Each is shared by the
// two workloads and their containers. A file is parsed about four times, and judged twice.
MountedVerdict judge_mounted_files(const Rollout& rollout, const Workload& workload) {
  auto [limits, steps] = policy::budget_of(rollout.policy);
  steps /= 2 * std::max<std::uint64_t>(workload.containers.size(), 1);
  Effort for_reading(steps / 4);

  check::Manifests manifests{{"review/workload", workload.manifest}};
  std::map<std::string, std::string> unread;
  for (const std::string& name : workload.config_maps()) {
    if (auto manifest = read_config_map(rollout, name, limits.max_bytes, for_reading))
      manifests.emplace("review/configmap:" + name, *std::move(manifest));
    else
      unread.emplace(name, manifest.error().message);
  }
  const std::vector<Installation> installations = check::survey_of(manifests).installations;
  MountedVerdict verdict;
  std::vector<const Installation*> borrowed;
  for (const Installation& one : installations) {
    if (one.readers.empty()) continue;
    borrowed.push_back(&one);
    add_gaps(one, unread, verdict);
  }
  check::CheckOptions options = rollout.options();
  options.installations = borrowed;
  options.tempo.is_stored = true;
  steps /= 2 * std::max<std::uint64_t>(manifests.size() - 1, 1);
  options.wants_parts = true;
  check::CheckRun run = check_all(policy::with_steps(rollout.policy, steps), options,
                                  check::texts_of(std::move(manifests)));
  for (const check::CheckResult& result : run.report.results)
    add_findings(result, installations, verdict);
  for (const auto& [name, why] : verdict.unread)
    if (policy::FetchedObject(rollout.question.fetched, name).is_absent())
      verdict.absent.insert(name);
  verdict.setups = setups_of_containers(rollout.policy, options, std::move(run.parts));
  return verdict;
}

}  // namespace tempo_admission::admission
