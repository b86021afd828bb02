#include "tempo_admission/check/mounted_config_maps.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "check/judge/gaps.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/resolve/parts.hpp"
#include "check/resolve/resolved.hpp"
#include "check/resolve/setups.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/config_map_facts.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Content;
using discovery::Installation;

// Checks the ConfigMaps that a workload mounts. It treats each ConfigMap as a file with the
// ConfigMap's name.
class MountedConfigMapChecker {
 public:
  MountedConfigMapChecker(const policy::Policy& policy, const CheckOptions& options,
                          const ConfigMapsByName& config_maps)
      : policy_(policy), options_(options), config_maps_(config_maps) {}

  [[nodiscard]] std::vector<Installation> find_installations(
      const discovery::FileFacts& workload) const {
    std::vector<discovery::FileFacts> facts{workload};
    for (const auto& [name, object] : config_maps_)
      facts.push_back(
          discovery::facts_of_config_map({name, 1, options_.namespace_name}, name, object));
    const auto no_text = [](const std::string&) { return std::optional<std::string>(); };
    std::vector<Installation> installations = discovery::survey(facts, {}, no_text).installations;
    std::erase_if(installations,
                  [](const Installation& installation) { return installation.readers.empty(); });
    return installations;
  }

  // Returns the installation together with the contents of its files. This includes files that no
  // rule selects, because comparing the workload with its previous version needs them too.
  [[nodiscard]] ResolvedInstallation load_installation_files(const Installation& installation,
                                                             const yaml::Limits& limits) const {
    ResolvedInstallation part{installation};
    part.setup.image_tag = installation.tempo_version;
    part.setup.containers = running_containers(installation);
    for (const discovery::TempoFile& file : installation.files) {
      if (file.kind == Content::other) continue;
      const kube::Object& object = config_maps_.at(file.file);
      if (part.setup.image_tag.empty())
        part.setup.image_tag = object.labels().find(kube::version_label).value_or("");
      const auto format =
          file.kind == Content::config ? policy::TextFormat::config : policy::TextFormat::overrides;
      if (auto text = policy::read_config_map_file(object, file.key, limits))
        part.add({format, *std::move(text)},
                 {.key = file.key,
                  .holder = {.planned = metadata_for_rule_selectors(object, file.key)}});
    }
    return part;
  }

  // Checks each ConfigMap of the installation. tempo.yaml is checked first, so that its errors are
  // found even if a huge overrides file then uses up the CPU budget.
  [[nodiscard]] std::vector<CheckResult> judge(const Installation& installation) const {
    const Installation* const installation_ptr = &installation;
    CheckOptions options = options_;
    options.installations = {&installation_ptr, 1};
    const SetupIndex setups(options);
    std::vector<CheckResult> results;
    for (const discovery::TempoFile& file : installation.files) {
      if (file.kind == Content::other ||
          std::ranges::count(results, file.file, &CheckResult::name) > 0)
        continue;
      const Creation creation = make_config_map_create_request(file.file);
      const Subject subject{.file = file.file, .asked = creation};
      for (const InputGroup& group : setups.input_groups_for(subject))
        results.push_back(judge(creation, group.inputs.front()));
    }
    return results;
  }

 private:
  [[nodiscard]] Creation make_config_map_create_request(const std::string& name) const {
    return {.object = {},
            .group = {},
            .version = "v1",
            .kind = "ConfigMap",
            .resource = "configmaps",
            .namespace_name = options_.namespace_name,
            .name = name};
  }

  [[nodiscard]] CheckResult judge(const Creation& creation, const CheckInput& input) const {
    const kube::Object& object = config_maps_.at(creation.name);
    const kube::AdmissionRequest request = request_of(creation, object.json());
    policy::Decision decision = policy::decide(policy_, {.request = request,
                                                         .now = options_.now,
                                                         .setup = input.setup,
                                                         .holder = input.holder,
                                                         .terms = options_.tempo});
    InputResult input_result{.input = &input};
    input_result.result.name = creation.name;
    for (policy::Finding& finding : decision.findings) {
      input_result.texts.try_emplace(finding.key, object.data().find(finding.key).value_or(""));
      input_result.result.findings.push_back({std::move(finding)});
    }
    drop_findings_on_unknown_values(input_result, input.setup.gaps);
    downgrade_uncertain_findings(input_result.result, input.setup.gaps);
    return std::move(input_result.result);
  }

  const policy::Policy& policy_;
  const CheckOptions& options_;
  const ConfigMapsByName& config_maps_;
};

}  // namespace

MountedCheckResult check_mounted_config_maps(const policy::Policy& policy,
                                             const CheckOptions& options,
                                             const discovery::FileFacts& workload,
                                             const ConfigMapsByName& config_maps,
                                             const yaml::Limits& unpack_limits) {
  const MountedConfigMapChecker check(policy, options, config_maps);
  MountedCheckResult run{.installations = check.find_installations(workload)};
  std::vector<ResolvedInstallation> parts;
  for (const Installation& installation : run.installations) {
    for (CheckResult& result : check.judge(installation)) run.results.push_back(std::move(result));
    parts.push_back(check.load_installation_files(installation, unpack_limits));
  }
  for (const ResolvedInstallation& resolved :
       merge_partial_installations(policy, options.tempo, std::move(parts)).tempos)
    run.setups.push_back(setup_with_chosen_tempo_version(policy, options.tempo, resolved));
  return run;
}

}  // namespace tempo_admission::check
