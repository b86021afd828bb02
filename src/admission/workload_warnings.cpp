#include "admission/workload_warnings.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/config_map_request.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/tempo/listening.hpp"

namespace tempo_admission::admission {
namespace {

// Every release has one workload that takes spans. It says what all its components would repeat.
bool speaks_for_release(const Workload& workload) {
  return std::ranges::any_of(workload.containers(), [](const discovery::Container& one) {
    return is_one_of(one.reader.process.value_of("target"),
                     {"", "all", "distributor", "scalable-single-binary"});
  });
}

bool is_about_own_pod(std::string_view code) {
  return is_one_of(code, {code::config_unkept_path.code, code::config_unwritable_path.code,
                          code::config_closed_port.code, code::manifest_health_check.code});
}

// A chart gives all its components the same ports, and probes that ask those.
bool has_probes_of_release(const discovery::Container& container) {
  const TempoContainer& process = container.reader.process;
  const auto is_declared = [&](const ExposedPort& port) { return container.declares(port.number); };
  return !container.release.empty() && !process.may_set(tempo::http_port_flag) &&
         std::ranges::all_of(process.probed_ports, is_declared);
}

// The stored workload is judged with today's files, too. Its pods may have started with another
// port, so a failing probe is news to every rollout.
bool is_news(const MountedFinding& found, const Workload& workload, const MountedVerdict& stored) {
  if (found.detail != Detail::probes_closed_port) return !stored.others.contains(found);
  return speaks_for_release(workload) ||
         !std::ranges::all_of(workload.containers(), has_probes_of_release);
}

// What the writer was told when this ConfigMap was created.
std::set<std::string, std::less<>> codes_of_own_review(const Rollout& rollout,
                                                       const kube::Object& config_map) {
  const kube::AdmissionRequest request =
      kube::config_map_request(rollout.request.namespace_name, {}, config_map);
  std::set<std::string, std::less<>> codes;
  const policy::Terms terms{.asker = policy::Asker::rollout};
  for (const policy::Finding& one :
       decide(rollout.policy, {.request = request, .terms = terms}).findings)
    if (!one.what.is_of_some_versions) codes.insert(one.what.code);
  return codes;
}

// A first install causes all its findings, and each is said once.
void drop_what_others_say(const Rollout& rollout, MountedFiles& files, const Workload& workload,
                          std::vector<MountedFinding>& all) {
  if (!speaks_for_release(workload))
    std::erase_if(all, [](const MountedFinding& one) { return !is_about_own_pod(one.code); });
  std::map<std::string, std::set<std::string, std::less<>>> said;
  std::erase_if(all, [&](const MountedFinding& one) {
    const auto [codes, is_first] = said.try_emplace(one.config_map);
    if (const auto object = files.read(one.config_map); object && is_first)
      codes->second = codes_of_own_review(rollout, *object);
    return codes->second.contains(one.code);
  });
}

std::string hint_for(const Rollout& rollout, const MountedFinding& found) {
  if (const auto advice = policy::advice_for(found.detail); !advice.empty())
    return std::string(advice);
  return "run: " + policy::scan_command(rollout.request.namespace_name).text();
}

policy::Finding warning_of(const Rollout& rollout, const MountedFinding& found) {
  const std::string message = "in " + found.place() + ": " + std::string(found.meaning);
  return {.mode = found.mode,
          .what = diagnostic(*find_finding(found.code), {}, message, hint_for(rollout, found)),
          .evidence = {policy::Evidence::advice}};
}

}  // namespace

void add_new_warnings(Rollout& rollout, MountedFiles& files, const Workload& workload,
                      const MountedVerdict& stored, const MountedVerdict& verdict) {
  if (!stored.stop_tempo.empty() || rollout.is_refused()) return;
  std::vector<MountedFinding> all(verdict.others.begin(), verdict.others.end());
  if (!rollout.request.old_object.present()) drop_what_others_say(rollout, files, workload, all);
  for (const MountedFinding& found : all)
    if (is_news(found, workload, stored)) rollout.add(pod_field, warning_of(rollout, found));
}

}  // namespace tempo_admission::admission
