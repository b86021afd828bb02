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
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::admission {
namespace {

using discovery::Content;
using discovery::Installation;

constexpr std::string_view secret_prefix = "Secret/";
constexpr const char* too_costly = "it is too large or too complex for the webhook";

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

bool has_too_many_keys(const kube::Object& object) {
  constexpr std::size_t max_keys = 500;
  return object.data().entries().size_hint() + object.binary_data().entries().size_hint() >
         max_keys;
}

bool is_about_size(const Diagnostic& what) {
  return what.code.starts_with("yaml/too-") || what.code == code::configmap_unpacks_too_large.code;
}

// The version label of a ConfigMap matters only to its own review.
void add_findings(const check::CheckResult& result, const std::vector<Installation>& installations,
                  MountedVerdict& verdict) {
  for (const check::ReportedFinding& found : result.findings) {
    const Diagnostic& what = found.finding.what;
    const FindingInfo* const info = find_finding(what.code);
    const auto file = file_at(installations, result.name, found.finding.key);
    if (info == nullptr || file.empty() || what.code == code::manifest_version_differs.code)
      continue;
    const bool stops =
        what.tempo_rejects || what.tempo_fatal == Fatal::load || what.tempo_fatal == Fatal::start;
    if (!stops && is_about_size(what)) {
      if (verdict.unread.emplace(result.name, too_costly).second)
        verdict.too_large.insert(result.name);
    } else {
      (stops ? verdict.stop_tempo : verdict.others)
          .insert({result.name, file, what.position.line, info->code, policy::meaning_of(what),
                   what.detail});
    }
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

void sort_unread(const policy::Fetched& fetched,
                 const std::map<std::string, policy::FetchedObject>& decoded,
                 MountedVerdict& verdict) {
  for (const auto& [name, why] : verdict.unread) {
    const auto read = fetched.config_maps.find(name);
    if (read == fetched.config_maps.end() || read->second.is_too_large ||
        has_too_many_keys(decoded.at(name).object()))
      verdict.too_large.insert(name);
    else if (read->second.is_absent)
      verdict.absent.insert(name);
  }
}

}  // namespace

std::string MountedFinding::place() const {
  const std::string at = line == 0 ? "" : ", line " + std::to_string(line);
  return "ConfigMap " + in_quotes(config_map) +
         (file.empty() ? "" : " (" + std::string(file) + at + ")");
}

// Comparing finds the files parsed, so a third of a budget is enough for all tenants that fit one.
MountedFiles::MountedFiles(const Rollout& rollout)
    : rollout_(rollout), for_comparing_(policy::budget_of(rollout.policy).steps / 3) {}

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
  check::ConfigMapsByName config_maps;
  std::map<std::string, std::string> unread;
  for (const std::string& name : workload.config_maps()) {
    if (const auto object = read(name))
      config_maps.emplace(name, *object);
    else
      unread.emplace(name, object.error().message);
  }
  auto [limits, steps] = policy::budget_of(rollout_.policy);
  limits.effort = &for_comparing_;
  Effort effort(steps);
  check::CheckOptions options = rollout_.options();
  options.tempo.is_stored = true;
  options.tempo.work = {&effort, &cache_};
  check::MountedRun run =
      check_mounted(rollout_.policy, options, workload.facts, config_maps, limits);

  MountedVerdict verdict{.setups = std::move(run.setups)};
  for (const Installation& one : run.installations) {
    add_gaps(one, unread, verdict);
    const auto config = std::ranges::find(one.files, Content::config, &discovery::TempoFile::kind);
    if (config != one.files.end()) verdict.with_config = config_map_in(config->object);
  }
  for (const check::CheckResult& result : run.results)
    add_findings(result, run.installations, verdict);
  sort_unread(rollout_.question.fetched, decoded_, verdict);
  return verdict;
}

}  // namespace tempo_admission::admission
