#include "admission/planned_workloads.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "admission/failing_probes.hpp"
#include "admission/helm_release.hpp"
#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/release_plan.hpp"
#include "admission/rollout.hpp"
#include "admission/running_pods.hpp"
#include "admission/written_config_map.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::admission {
namespace {

// Calls `visit` with a review of the workload, if the policy selects it and the budget suffices.
void visit_workload(const ReleasePlan& plan, const kube::Object& planned, const auto& visit) {
  const kube::AdmissionRequest request = planned_request(plan.question.request, planned);
  const policy::Question write{.request = request, .now = plan.question.now};
  const auto rule = policy::find_rollout_rule(plan.policy, write);
  if (!rule || !plan.budget.spend(steps_per_planned_object, "checking a release")) return;
  Rollout rollout{.policy = plan.policy, .question = write, .rule = *rule};
  if (auto workload = read_workload(rollout, planned, plan.budget)) visit(rollout, *workload);
}

// Returns whether a pod's volumes refer to a ConfigMap that is not among `names`. This must know
// every kind of volume in which discovery::add_volume_mounts() finds a ConfigMap.
bool has_other_config_map(kube::JsonValue volumes, const std::set<std::string>& names) {
  for (const auto& [index, volume] : volumes) {
    const kube::JsonValue source = volume["configMap"];
    if ((source.is(kube::JsonType::object) &&
         !names.contains(std::string(source["name"].string_or_empty()))) ||
        has_other_config_map(volume["projected"]["sources"], names))
      return true;
  }
  return false;
}

// Returns a key that is equal for workloads that read the overrides file in the same way.
std::string how_files_are_read(const Workload& workload) {
  std::string text = workload.image_version();
  for (const discovery::Container& container : workload.containers()) {
    for (const char* flag : {"config.file", "config.expand-env", "config.enable-legacy-overrides"})
      if (const auto passed = container_spec(container).process.effective_flag(flag))
        text.append(flag).append("=").append(passed->value).append("\n");
    for (const discovery::Mount& mount : container_spec(container).mounts)
      if (!mount.object.empty())
        text += mount.object + ':' + mount.source + ':' + mount.path + '\n';
  }
  return text;
}

// Checks workloads with the release's Secrets, and one version of its ConfigMaps.
class ReleaseFiles {
 public:
  ReleaseFiles(const ReleasePlan& plan, policy::Fetched config_maps)
      : plan_(plan), fetched_(std::move(config_maps)) {
    for (const kube::Object& secret : plan.release.secrets)
      fetched_.config_maps[std::string(planned_secret_prefix).append(secret.name())] = {
          .json = written_config_map(secret, {})};
  }

  // The verdict is empty if the budget does not suffice.
  [[nodiscard]] MountedVerdict check(Workload workload) {
    // An overrides file may have thousands of tenants, so it is checked once. For later workloads,
    // its mount is renamed to a Secret, which the check does not read.
    std::string& checked_tenants = checked_tenants_[how_files_are_read(workload)];
    for (discovery::Container& container : workload.facts.declared.containers)
      for (discovery::Mount& mount : container.reader.mounts)
        if (!checked_tenants.empty() && parse_config_map_name(mount.object) == checked_tenants)
          mount.object = "Secret/" + checked_tenants;
        else
          redirect_if_planned_secret(mount);
    MountedVerdict verdict = files_.check_workload_with_config_maps(workload, plan_.budget);
    if (const auto tenants = verdict.files.find("overrides");
        tenants != verdict.files.end() &&
        tenants->second.config_map != verdict.tempo_config_map_name)
      checked_tenants = tenants->second.config_map;
    // Helm keeps the keys that a controller has added to a Secret.
    std::erase_if(verdict.fatal_findings, [](const MountedFinding& finding) {
      return finding.is_in_secret() && finding.code == code::scan_missing_file.code;
    });
    return plan_.budget.is_spent() ? MountedVerdict() : std::move(verdict);
  }

 private:
  void redirect_if_planned_secret(discovery::Mount& mount) const {
    constexpr std::string_view kind = "Secret/";
    if (!mount.object.starts_with(kind)) return;
    const std::string name = std::string(planned_secret_prefix) + mount.object.substr(kind.size());
    if (fetched_.config_maps.contains(name)) mount.object = "ConfigMap/" + name;
  }

  const ReleasePlan& plan_;
  policy::Fetched fetched_;
  const policy::Question question_{
      .request = plan_.question.request, .now = plan_.question.now, .fetched = fetched_};
  const Rollout rollout_{.policy = plan_.policy, .question = question_, .rule = {}};
  MountedFiles files_{rollout_};
  std::map<std::string, std::string> checked_tenants_;  // The keys are from how_files_are_read().
};

// Lines are not compared, because an edit moves them. The stored Secret cannot be read, so only a
// flag can be an old fault of a Secret's reader.
void drop_old_faults(std::set<MountedFinding>& faults, const std::set<MountedFinding>& stored) {
  const auto identity = [](const MountedFinding& fault) {
    return std::tie(fault.config_map, fault.file_role, fault.code, fault.detail);
  };
  std::erase_if(faults, [&](const MountedFinding& fault) {
    return (!fault.is_in_secret() || fault.code == code::manifest_unknown_flag.code) &&
           std::ranges::count(stored, identity(fault), identity) > 0;
  });
}

class PlannedWorkloads {
 public:
  PlannedWorkloads(const ReleasePlan& plan, const policy::Fetched& planned, ChangedFiles changed)
      : plan_(plan),
        planned_files_(plan, planned),
        changes_only_tenants_(changed == ChangedFiles::only_tenants) {}

  PlannedWorkloadsResult run() && {
    const auto check = [&](Rollout& rollout, const Workload& workload) {
      if (workload.containers().empty() || result_.refused.size() >= max_refused_objects) return;
      if (replicas_of(rollout.request.object) > 0) check_start(rollout, workload);
      note_kafka_reader(rollout, workload);
    };
    for (const kube::Object& planned : plan_.release.workloads)
      visit_workload(plan_, planned, check);
    if (!changes_only_tenants_) check_block_builders();
    return std::move(result_);
  }

 private:
  // The workload with the most replicas of one target.
  struct Largest {
    kube::Object object;
    policy::RuleHit rule;
    std::int64_t replicas = -1;
  };

  void check_start(Rollout& rollout, const Workload& workload) {
    MountedVerdict verdict = planned_files_.check(workload);
    for (const auto& [name, reason] : verdict.unread_config_maps)
      if (!verdict.absent_config_maps.contains(name)) result_.unread_config_map = name;
    std::set<MountedFinding>& probes = verdict.nonfatal_findings;
    std::erase_if(probes, [&](const MountedFinding& finding) {
      return !is_probe_that_must_fail(finding.detail) || !verdict.fatal_findings.empty();
    });
    if (!probes.empty() || (changes_only_tenants_ && !verdict.fatal_findings.empty())) {
      if (!stored_files_) stored_files_.emplace(plan_, plan_.question.fetched);
      const MountedVerdict with_stored_files = stored_files_->check(workload);
      if (plan_.budget.is_spent()) return;
      drop_old_faults(probes, with_stored_files.nonfatal_findings);
      drop_old_faults(verdict.fatal_findings, with_stored_files.fatal_findings);
    }
    check_start_of_planned_workload(rollout, workload, verdict);
    if (is_upgrade(plan_.question.request))
      for (policy::Finding& finding : rollout.result.findings)
        end_hint_with(finding.what, "if this fault is old, repair it, or scale the workload to 0");
    if (!probes.empty()) {
      Diagnostic problem = describe_failing_probe(*probes.begin());
      end_hint_with(problem, "if something else answers the probe, suppress this code");
      rollout.add(pod_template_field, std::move(problem), {policy::Evidence::workload});
    }
    add_if_refused(rollout);
  }

  void note_kafka_reader(const Rollout& rollout, const Workload& workload) {
    for (const discovery::Container& container : workload.containers()) {
      const TempoContainer& process = container_spec(container).process;
      const std::string_view target = process.value_of("target");
      if (target != "live-store" && target != "block-builder") continue;
      kafka_readers_.facts.file = workload.facts.file;
      kafka_readers_.facts.content = workload.facts.content;
      kafka_readers_.facts.declared.containers.push_back(container);
      Largest& largest = target == "live-store" ? live_stores_ : builders_;
      if (process.replicas > largest.replicas)
        largest = {rollout.request.object, rollout.rule, *process.replicas};
    }
  }

  // The rule that `check` applies decides, because it knows how tempo.yaml assigns the partitions.
  void check_block_builders() {
    if (builders_.replicas < 0 || builders_.replicas >= live_stores_.replicas) return;
    const MountedVerdict verdict = planned_files_.check(kafka_readers_);
    const auto lacks_builders = [](const MountedFinding& finding) {
      return finding.detail == Detail::advises_replicas && finding.impact == Impact::outage;
    };
    if (std::ranges::none_of(verdict.nonfatal_findings, lacks_builders)) return;
    const std::string count = std::to_string(live_stores_.replicas);
    Diagnostic problem = diagnostic(
        code::change_loses_traces, Position(),
        count + " live-stores need " + count + " partitions, too many for " +
            counted(static_cast<std::size_t>(builders_.replicas), "block-builder") +
            "; some traces would never be stored",
        "run a block-builder for each partition, or raise block_builder.partitions_per_instance; "
        "check that Kafka's topic has " +
            count + " partitions");
    std::string subject = problem.message;
    for (const policy::Setup& setup : verdict.setups)
      if (const policy::Text* config = setup.text(policy::TextFormat::config))
        subject += config->bytes;
    const kube::AdmissionRequest request =
        planned_request(plan_.question.request, builders_.object);
    const policy::Question write{.request = request, .now = plan_.question.now};
    Rollout rollout{.policy = plan_.policy, .question = write, .rule = builders_.rule};
    if (auto loss = policy::make_release_loss(plan_.policy, write, std::move(problem), subject))
      rollout.add("spec.replicas", std::move(loss->finding), loss->handling);
    add_if_refused(rollout);
  }

  // All workloads mount the same files, so each reason is reported only for the first.
  void add_if_refused(Rollout& rollout) {
    std::erase_if(rollout.result.findings, [&](const policy::Finding& finding) {
      return !reasons_.insert(finding.what.message).second;
    });
    rollout.result.rules = {rollout.rule};
    if (rollout.is_refused())
      result_.refused.emplace_back(rollout.request.object, std::move(rollout.result));
  }

  const ReleasePlan& plan_;
  ReleaseFiles planned_files_;
  std::optional<ReleaseFiles> stored_files_;  // These are needed only if a fault may be old.
  const bool changes_only_tenants_;
  Workload kafka_readers_;  // This has the containers of all live-stores and block-builders.
  Largest live_stores_;
  Largest builders_;
  std::set<std::string> reasons_;
  PlannedWorkloadsResult result_;
};

}  // namespace

void add_planned_mounts(const ReleasePlan& plan, std::vector<std::string>& names) {
  std::set<std::string> known(names.begin(), names.end());
  const auto add_mounts = [&](const Rollout&, const Workload& workload) {
    for (const std::string& name : workload.config_map_names())
      if (known.insert(name).second) names.push_back(name);
  };
  // Reading a workload is costly, and most of them mount the same ConfigMaps.
  for (const kube::Object& planned : plan.release.workloads)
    if (has_other_config_map(pod_template_of(planned)["spec"]["volumes"], known))
      visit_workload(plan, planned, add_mounts);
}

PlannedWorkloadsResult check_planned_workloads(const ReleasePlan& plan,
                                               const policy::Fetched& planned,
                                               ChangedFiles changed) {
  return PlannedWorkloads(plan, planned, changed).run();
}

}  // namespace tempo_admission::admission
