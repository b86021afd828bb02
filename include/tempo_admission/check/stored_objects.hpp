// Judges the objects that a cluster stores. They are handed in one by one, and only Tempo's are
// kept. Knows nothing of HTTP.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/exceptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/reach.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::check {

struct StoredKind {
  std::string_view group;  // empty: the core group
  std::string_view kind;
  std::string_view resource;
  std::string_view version = "v1";
  std::string_view granted_by = {};  // the chart's value, if a scan is complete without the kind

  [[nodiscard]] std::string api_version() const {
    return (group.empty() ? "" : std::string(group) + '/') + std::string(version);
  }
  [[nodiscard]] bool is_operator_kind() const { return group == policy::operator_group; }
  [[nodiscard]] bool is_network_kind() const { return group == "networking.k8s.io"; }
  [[nodiscard]] bool is_optional() const { return !granted_by.empty(); }
};

// Objects must be handed in in this order: earlier kinds say which of the later ones are Tempo's.
inline constexpr std::array stored_kinds = {
    StoredKind{"", "Namespace", "namespaces"},  // needed only for the webhook's namespaceSelector
    StoredKind{"apps", "Deployment", "deployments"},
    StoredKind{"apps", "StatefulSet", "statefulsets"},
    StoredKind{"apps", "DaemonSet", "daemonsets"},
    StoredKind{"", "ConfigMap", "configmaps"},
    StoredKind{"", "Service", "services"},
    StoredKind{"monitoring.coreos.com", "ServiceMonitor", "servicemonitors"},
    StoredKind{"monitoring.coreos.com", "PodMonitor", "podmonitors", "v1", "scan.podMonitors"},
    StoredKind{"networking.k8s.io", "NetworkPolicy", "networkpolicies", "v1", "scan.network"},
    StoredKind{"networking.k8s.io", "Ingress", "ingresses", "v1", "scan.network"},
    StoredKind{policy::operator_group, "TempoStack", "tempostacks", "v1alpha1", "scan.operator"},
    StoredKind{policy::operator_group, "TempoMonolithic", "tempomonolithics", "v1alpha1",
               "scan.operator"},
};

// How the webhook is installed, beside its policy.
struct InstalledWebhook {
  kube::LabelSelector namespaces, objects;
  std::optional<policy::Mode> mode;  // its --mode, which changes no finding; nullopt: not known
  bool annotates = false;            // the scan has it patch the Services that lack annotations
  // It is sent workloads and reads their ConfigMaps, or is not known to do less.
  bool checks_workloads = true;
};

struct ObjectReference {
  std::string api_version;
  std::string uid;
  std::string release = {};  // the label app.kubernetes.io/instance
};

// Whose next edit is refused.
struct RefusedEdits {
  std::set<std::string> objects = {};  // whatever the edit is about
  std::set<std::string> tenants = {};

  [[nodiscard]] bool empty() const { return objects.empty() && tenants.empty(); }
};

// What enforcing would mean for one namespace. Objects are named as "KIND/NAME".
struct NamespaceReadiness {
  policy::Mode mode = policy::Mode::off;  // the strictest that applies now
  RefusedEdits blocked = {};
  RefusedEdits audited = {};  // once the rules and limits in a lower mode are enforced too
  std::set<std::string> patched = {};
  std::set<std::string> unguarded = {};
  std::set<std::string> unread_secrets = {};  // that a rule guards
  std::set<std::string> wrongly_scraped = {};
  std::size_t errors = 0;
  bool is_cut = false;            // a search ended early, so there may be more errors
  bool cannot_restart = false;    // one of those errors keeps Tempo's next pod from starting
  bool is_exempt = false;         // the policy leaves the namespace alone
  bool is_complete = false;       // the scan has listed and judged everything
  bool has_other_policy = false;  // in the installed webhook
  bool runs_webhook = false;      // The webhook runs here, and never checks its own namespace.
  bool has_unsent_rule = false;   // whose objects here the API server does not send
  bool is_webhook_unresponsive = false;  // the webhook is known not to answer
};

// The policy of a scan, beside that of the installed webhook.
struct UsedPolicy {
  enum class Installed : std::uint8_t { unknown, none, same, differs };

  std::string name;
  std::vector<std::string> effects;
  Installed installed = Installed::unknown;
  std::string why_unknown;
  // For each installed rule whose objects the API server does not send: its name, and why not.
  std::vector<std::string> unsent;
};

// A Service to which the webhook adds these annotations at its next write.
struct UnannotatedService {
  std::string namespace_name, name, uid;
  std::map<std::string, std::string> annotations = {};
};

// The file of a result is "NAMESPACE/KIND/NAME", and that of a finding in a ConfigMap ends with
// "/KEY".
struct StoredReport {
  CheckReport report;
  UsedPolicy policy;
  std::map<std::string, ObjectReference> references;  // by the file of a result
  std::vector<std::string> failures;                  // why an object could not be judged
  std::vector<ResolvedInstallation> parts;   // of the installations, if the options ask for them
  std::vector<ResolvedInstallation> tempos;  // whole, of the namespaces that are judged
  std::map<std::string, NamespaceReadiness> namespaces;  // those with something of Tempo's
  std::vector<UnannotatedService> to_annotate;           // empty unless the webhook annotates
  std::set<std::string> unlisted_kinds;                  // the scan is complete without them
  std::vector<policy::Reach> reach;                      // of the user's own rules and limits
  std::vector<policy::PolicyException> suppressions;     // those in use
};

// How the webhook decides on a resource of tempo-operator.
using OperatorResourceDecider = policy::Decision (*)(const policy::Policy&,
                                                     const policy::Question&);

class StoredObjects {
 public:
  StoredObjects(const policy::Policy& policy, CheckOptions options, InstalledWebhook webhook,
                OperatorResourceDecider decide_on_resource)
      : policy_(policy),
        options_(std::move(options)),
        webhook_(std::move(webhook)),
        decide_on_resource_(decide_on_resource) {
    options_.tempo.is_stored = true;
  }

  // `json` is an item of a list, which need not say its kind. An object that is handed in twice is
  // judged once. Error: it is not valid JSON.
  [[nodiscard]] Result<void> add(const StoredKind& kind, std::string_view json);

  // Objects of the network matter only beside tokens for the gateway.
  [[nodiscard]] bool has_tokens() const { return !namespaces_with_tokens_.empty(); }

  // Says that the scan may not list a kind that it can do without.
  void skip(const StoredKind& kind) { stored_.unlisted_kinds.emplace(kind.kind); }

  // Judges what was kept as check_all() or plan_upgrade() does, but an object is denied only if the
  // webhook would deny an edit. A Service that lacks annotations has a finding: nothing adds them
  // until it is written. With `failures`, which say what was not listed, no file counts as missing.
  [[nodiscard]] StoredReport judge(std::vector<std::string> failures) &&;

 private:
  struct IncomingObject;  // an object that is being added

  struct TrackedObject {
    std::string manifest;
    ObjectReference reference;
    const StoredKind* kind = nullptr;  // one of stored_kinds
    bool is_sent = true;               // by the selectors of the webhook
    bool has_team_limits = false;
    std::string service_labels = {};              // as JSON; empty for other kinds
    std::string pod_labels = {};                  // the same of a workload's pods
    std::optional<policy::Finding> missing = {};  // the annotations that a Service lacks
    std::vector<policy::Finding> different_values = {};
    std::optional<policy::Finding> leftovers = {};
    std::optional<Diagnostic> unguarded = {};  // of a workload
    std::optional<UnselectedService> unlabelled = {};
    std::string json_with_managed_fields =
        {};  // the JSON of a Service, which shows who wrote its annotations
    // The last update of each key of a ConfigMap, and the last write of a workload's pod template.
    std::map<std::string, std::chrono::sys_seconds> updated = {};
    std::optional<std::chrono::sys_seconds> last_rollout = {};
    bool has_chart_checksum = false;
    bool is_rollout_complete = false;  // as kube::is_rollout_complete()
  };
  using ObjectsByFile = std::map<std::string, TrackedObject>;  // by file

  void add_workload(const IncomingObject& item);
  void add_config_map(const IncomingObject& item);
  void add_confirmations(const IncomingObject& item);
  void add_service(const IncomingObject& item);
  void add_monitor(const IncomingObject& item);
  void add_operator_resource(const IncomingObject& item);
  TrackedObject& track(const IncomingObject& item, std::string_view namespace_name);
  // True if the selector matches these labels of an object that is kept for the namespace.
  [[nodiscard]] bool selects_tracked_object(const kube::LabelSelector& selector,
                                            std::string TrackedObject::* labels,
                                            std::string_view namespace_name) const;
  [[nodiscard]] policy::Question build_question(const IncomingObject& item) const;
  void record_unjudged_config_map(const IncomingObject& item);
  void report_on_object(const Place& place, Diagnostic what, ObjectsByFile& objects,
                        std::vector<std::string> keys_to_remove = {});
  void report_unread_retention(const discovery::Installation& one, ObjectsByFile& objects);
  void discount_outages_if_pods_ready(const discovery::Installation& tempo, ObjectsByFile& objects);
  [[nodiscard]] bool cannot_restart(const discovery::Installation& tempo,
                                    std::size_t first_result) const;
  void report_not_restarted(const discovery::Installation& one, ObjectsByFile& objects);
  void report_sub_path_overrides(const discovery::Installation& tempo, ObjectsByFile& objects);
  [[nodiscard]] bool is_guarded_secret(const NotJudgedObject& file,
                                       const TrackedObject& workload) const;
  void record_unjudged_file(const NotJudgedObject& file);
  void report_gaps(const discovery::Installation& one, ObjectsByFile& objects);
  void report_missing_file(const Gap& gap, ObjectsByFile& objects);
  void report_deferred_findings(ObjectsByFile& objects);
  // True if the selectors of the webhook let the request through to it.
  [[nodiscard]] bool passes_selectors(const kube::AdmissionRequest& request) const;
  void report_unguarded_files(const kube::AdmissionRequest& update, bool is_sent,
                              CheckResult& result) const;
  [[nodiscard]] policy::Decision decide_edit(const policy::Policy& policy,
                                             const kube::AdmissionRequest& update,
                                             policy::Terms terms) const;
  void record_effect_of_enforcing(const kube::AdmissionRequest& update, CheckResult& result);
  void plan_annotations(const kube::Object& service, const policy::Decision& edit_decision,
                        CheckResult& result);
  void judge_next_edit(kube::AdmissionRequest update, CheckResult& result);
  void summarize_namespaces();
  void record_operator_files(const std::string& namespace_name, std::string manifest);
  void record_used_suppressions(const CheckResult& result);
  void summarize_policy_use();
  void list_installation(const discovery::Installation& tempo, const ObjectsByFile& objects);
  void judge_namespace(ObjectsByFile& objects);
  void judge_provisioning(const ResolvedInstallations& all, ObjectsByFile& objects);
  void judge_neighbours();
  void merge_check_run(CheckRun run, ObjectsByFile& objects);

  policy::Policy policy_;
  CheckOptions options_;
  InstalledWebhook webhook_;
  OperatorResourceDecider decide_on_resource_;
  std::set<std::string, std::less<>> excluded_namespaces_;  // namespaces, by the webhook's selector
  std::set<std::string, std::less<>> namespaces_with_tokens_;  // namespaces
  kube::JsonReader reader_;
  std::map<std::string, ObjectsByFile, std::less<>> namespaces_;
  std::set<std::string> mounted_objects_;  // the files of the objects that Tempo containers mount
  std::map<std::string, NotJudgedObject> not_judged_;  // by file and key
  std::set<std::string>
      possibly_foreign_files_;  // the keys of those among them that may be another product's
  std::set<std::string> guarded_secrets_;  // and of those that the webhook checks
  std::vector<discovery::ExposedServices> exposed_services_;
  discovery::ExternalReferences external_references_{.is_one_cluster = true};
  std::vector<policy::PlannedFile> planned_files_;
  policy::UsedSuppressions used_suppressions_{policy_, options_.now};
  StoredReport stored_;
};

}  // namespace tempo_admission::check
