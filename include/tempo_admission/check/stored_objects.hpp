// Checks the objects that are stored in a cluster, for `scan`. The caller fetches them and adds
// them one by one, and only those related to Tempo are kept.
#pragma once

#include <array>
#include <chrono>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/label_index.hpp"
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
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

struct StoredKind {
  std::string_view group;  // empty: the core group
  std::string_view kind;
  std::string_view resource;
  std::string_view version = "v1";
  // For an optional kind, the Helm value that grants the scan permission to list it. Otherwise
  // empty.
  std::string_view granted_by = {};

  [[nodiscard]] std::string api_version() const {
    return (group.empty() ? "" : std::string(group) + '/') + std::string(version);
  }
  [[nodiscard]] bool is_operator_kind() const { return group == policy::operator_group; }
  [[nodiscard]] bool is_in_networking_api_group() const { return group == "networking.k8s.io"; }
  [[nodiscard]] bool is_optional() const { return !granted_by.empty(); }
};

// The kinds that a scan lists. Objects must be added in this order, because objects of the earlier
// kinds determine which later objects belong to Tempo.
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

// A scan that needs every error of a file lists this many. It is documented in docs/limits.md.
inline constexpr std::size_t max_errors_of_long_list = 10'000;

// The installed policy in a preview of another one, with the settings that it runs with.
struct ReplacedPolicy {
  policy::Policy policy;
  std::optional<tempo::ParsedVersion> tempo_version;
  kube::LabelSelector namespaces, objects;
};

// The settings of the installed webhook, other than its policy.
struct InstalledWebhook {
  kube::LabelSelector namespaces, objects;
  // The webhook's --mode, or nullopt if unknown. It does not change which findings there are.
  std::optional<policy::Mode> mode;
  // True if the scan should make the webhook patch the Services that lack annotations.
  bool annotates = false;
  // False if the webhook is known not to receive workloads, or not to read their ConfigMaps.
  bool checks_workloads = true;
  // False if the webhook is known not to receive Helm's releases, or not to read ConfigMaps.
  bool checks_releases = true;
  // If this is set, the scan checks the same objects under that policy too.
  std::optional<ReplacedPolicy> replaced = {};
};

struct ObjectReference {
  std::string api_version;
  std::string uid;
  std::string release = {};  // the label app.kubernetes.io/instance
};

// The objects and tenants whose next edit the webhook would refuse.
struct BlockedObjectsAndTenants {
  std::set<std::string> objects = {};  // every edit of these objects is refused
  std::set<std::string> tenants = {};

  [[nodiscard]] bool empty() const { return objects.empty() && tenants.empty(); }
};

// Describes what would happen in one namespace if the policy were enforced. Objects are listed as
// "KIND/NAME".
struct EnforcementReadiness {
  policy::Mode mode = policy::Mode::off;  // the strictest mode that applies now
  BlockedObjectsAndTenants blocked = {};
  // Edits that would be refused only if the rules in less strict modes were enforced too.
  BlockedObjectsAndTenants audited = {};
  std::set<std::string> patched = {};
  std::set<std::string> unguarded = {};
  // The Secrets that the webhook checks but a scan cannot read.
  std::set<std::string> unread_secrets = {};
  std::set<std::string> wrongly_scraped = {};
  std::size_t errors = 0;
  bool is_cut = false;            // checking stopped early, so there may be more errors
  bool cannot_restart = false;    // a finding keeps new Tempo pods from starting
  bool is_exempt = false;         // the policy exempts the namespace
  bool is_complete = false;       // the scan listed and checked everything
  bool has_other_policy = false;  // the installed webhook uses a different policy
  bool runs_webhook = false;      // The webhook runs here, and never checks its own namespace.
  // True if a rule selects objects that the API server never sends to the webhook.
  bool has_unsent_rule = false;
  bool is_webhook_unresponsive = false;
};

// The policy that a scan used, and how it compares with the policy of the installed webhook.
struct UsedPolicy {
  enum class Installed : std::uint8_t { unknown, none, same, differs };

  std::string name;
  std::vector<std::string> effects;
  Installed installed = Installed::unknown;
  std::string why_unknown;
  // The rules of the installed policy that select objects which the API server does not send to the
  // webhook. Each entry includes the reason.
  std::vector<std::string> unsent;
};

// A Service to which the webhook adds these annotations at its next write.
struct UnannotatedService {
  std::string namespace_name, name, uid;
  std::map<std::string, std::string> annotations = {};
};

// Identifies an error independently of the policy, whose limits appear in the error's message.
struct Violation {
  std::string object, key, tenant, field, code;

  std::strong_ordering operator<=>(const Violation&) const = default;
};

// The result is the same before and after the URLs in a report are redacted.
[[nodiscard]] Violation violation_of(const CheckResult& result, const policy::Finding& finding);

// What one policy does to the stored objects, regardless of the webhook's --mode.
struct PolicyOutcome {
  // Each violation has its strictest mode, even if the ratchet tolerates it.
  std::map<Violation, policy::Mode> violations;
  // The annotations that the next update sets, by Service. The values may be secret.
  std::map<std::string, std::map<std::string, std::string>> annotations;
  bool is_cut = false;  // there may be more violations
};

// The results of a scan. A result's `file` is "NAMESPACE/KIND/NAME". For a finding inside a
// ConfigMap, "/KEY" is appended.
struct ScanResults {
  CheckReport report;
  UsedPolicy policy;
  std::map<std::string, ObjectReference> references;  // by CheckResult::file
  std::vector<std::string> failures;                  // why objects could not be checked
  // What the stored objects show of each installation, for use with merge_partial_installations().
  // It is filled in only if `CheckOptions::include_installation_parts` is set.
  std::vector<ResolvedInstallation> parts;
  std::vector<ResolvedInstallation> tempos;  // the whole installations in the checked namespaces
  std::map<std::string, EnforcementReadiness> namespaces;  // only namespaces with Tempo objects
  std::vector<UnannotatedService> to_annotate;  // empty unless InstalledWebhook::annotates is set
  std::set<std::string> unlisted_kinds;         // optional kinds that were skipped
  // The Helm releases of Tempo that are not checked as a whole, as "NAMESPACE/NAME", by reason.
  std::map<std::string, std::set<std::string>> unchecked_releases;
  // How many objects each rule and each limit of the user's policy applies to.
  std::vector<policy::Reach> reach;
  std::vector<policy::PolicyException> suppressions;  // the suppressions that were used
  // These two are filled in only if `InstalledWebhook::replaced` is set. The second is also nullopt
  // if an object could not be checked under the replaced policy.
  PolicyOutcome outcome;
  std::optional<PolicyOutcome> replaced_outcome;
};

// The webhook's decision function for a TempoStack or TempoMonolithic.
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
    if (webhook_.replaced) set_up_comparison(*webhook_.replaced);
  }

  // Adds one item of a list response, which may lack the field `kind`. An object that is added
  // twice is checked once. Fails if `json` is not valid JSON.
  [[nodiscard]] Result<void> add(const StoredKind& kind, std::string_view json);

  // Returns true if any namespace declares gateway tokens. NetworkPolicies and Ingresses need to be
  // listed only in that case.
  [[nodiscard]] bool has_declared_gateway_tokens() const {
    return !namespaces_with_tokens_.empty() ||
           (replaced_ && !replaced_->namespaces_with_tokens_.empty());
  }

  // Records that the scan is not allowed to list an optional kind.
  void skip(const StoredKind& kind) {
    stored_.unlisted_kinds.emplace(kind.kind);
    if (replaced_) replaced_->stored_.unlisted_kinds.emplace(kind.kind);
  }

  // Checks the added objects like check_all() or plan_upgrade(), with two differences. An object
  // counts as denied only if the webhook would deny an edit of it. A Service that lacks annotations
  // gets a finding, because nothing adds them until its next write.
  //
  // `failures` describes the list requests that failed. If there are any, no file is reported as
  // missing, since its ConfigMap may not have been listed.
  [[nodiscard]] ScanResults judge(std::vector<std::string> failures) &&;

 private:
  struct IncomingObject;  // an object that is being added

  struct TrackedObject {
    std::string manifest;
    ObjectReference reference;
    const StoredKind* kind = nullptr;  // one of stored_kinds
    bool is_sent = true;               // the webhook's selectors match the object
    bool has_team_limits = false;
    bool is_workload = false;
    std::optional<policy::Finding> unannotated = {};  // the annotations that a Service lacks
    std::vector<policy::Finding> different_values = {};
    std::optional<policy::Finding> leftovers = {};
    // Set for a workload that the webhook does not check because it lacks Tempo's label.
    std::optional<Diagnostic> unguarded = {};
    std::optional<UnselectedService> unlabelled = {};
    // The original JSON of a Service. Its managedFields show who wrote each annotation.
    std::string original_json = {};
    // When each key of a ConfigMap was last updated.
    std::map<std::string, std::chrono::sys_seconds> key_update_times = {};
    // When a workload's pod template was last written.
    std::optional<std::chrono::sys_seconds> last_rollout = {};
    bool has_chart_checksum = false;
    bool loses_traces_on_restart = false;  // New pods would ignore the retention in tempo.yaml.
    bool is_rollout_complete = false;      // the result of kube::is_rollout_complete()
  };
  using ObjectsByFile = std::map<std::string, TrackedObject>;

  void set_up_comparison(const ReplacedPolicy& replaced);
  [[nodiscard]] Result<void> add_under_own_policy(const StoredKind& kind, std::string_view json);
  void add_workload(const IncomingObject& item);
  void record_release_if_unchecked(const kube::Object& object);
  void add_config_map(const IncomingObject& item);
  void check_confirmations_config_map(const IncomingObject& item);
  void add_service(const IncomingObject& item);
  void add_monitor(const IncomingObject& item);
  void add_operator_resource(const IncomingObject& item);
  TrackedObject& track(const IncomingObject& item, std::string_view namespace_name);
  [[nodiscard]] policy::Question build_policy_input(const IncomingObject& item) const;
  void record_config_map_without_rule(const IncomingObject& item);
  void add_finding_to_object(const Place& place, Diagnostic problem, ObjectsByFile& objects,
                             std::vector<std::string> keys_to_remove = {});
  void report_retention_ignored_by_tempo_2(const discovery::Installation& tempo,
                                           ObjectsByFile& objects);
  void mark_outages_uncertain_if_pods_ready(const discovery::Installation& tempo,
                                            ObjectsByFile& objects);
  [[nodiscard]] bool cannot_restart(const discovery::Installation& tempo,
                                    std::size_t first_result) const;
  void report_workloads_needing_restart(const discovery::Installation& tempo,
                                        ObjectsByFile& objects);
  void report_overrides_mounted_with_sub_path(const discovery::Installation& tempo,
                                              ObjectsByFile& objects);
  [[nodiscard]] bool is_secret_checked_by_webhook(const NotJudgedObject& file,
                                                  const TrackedObject& workload) const;
  void record_unchecked_file_in_readiness(const NotJudgedObject& file);
  void report_missing_and_unreadable_files(const discovery::Installation& tempo,
                                           ObjectsByFile& objects);
  void report_missing_file(const Gap& gap, ObjectsByFile& objects);
  void report_leftover_annotations_and_missing_labels(ObjectsByFile& objects);
  // Returns true if the webhook's namespaceSelector and objectSelector match the request.
  [[nodiscard]] bool matches_webhook_selectors(const kube::AdmissionRequest& request) const;
  void report_files_skipped_by_webhook(const kube::AdmissionRequest& update, bool is_sent,
                                       CheckResult& result) const;
  [[nodiscard]] policy::Decision simulate_webhook_decision(const policy::Policy& policy,
                                                           const kube::AdmissionRequest& update,
                                                           policy::Terms terms) const;
  void record_effect_of_enforcing(const kube::AdmissionRequest& update, CheckResult& result);
  void plan_service_annotation_patch(const kube::Object& service,
                                     const policy::Decision& edit_decision, CheckResult& result);
  void predict_verdict_on_next_edit(kube::AdmissionRequest update, CheckResult& result);
  void record_violations(const CheckResult& result, policy::Mode ceiling);
  void summarize_namespaces();
  void record_files_generated_by_operator(const std::string& namespace_name, std::string manifest);
  void record_used_suppressions(const CheckResult& result);
  void summarize_policy_use();
  void add_to_installation_list(const discovery::Installation& tempo, const ObjectsByFile& objects);
  [[nodiscard]] CheckRun check_texts(CheckOptions options, std::vector<NamedText> texts) const;
  void check_namespace_objects(ObjectsByFile& objects);
  void check_added_objects();
  void check_tenant_provisioning(const ResolvedInstallations& installations,
                                 ObjectsByFile& objects);
  // Checks the network links, such as a client's address for Tempo. Each finding is reported on the
  // object that contains the address.
  void check_network_links();
  void merge_run_into_scan_results(CheckRun run, ObjectsByFile& objects);

  policy::Policy policy_;
  CheckOptions options_;
  InstalledWebhook webhook_;
  OperatorResourceDecider decide_on_resource_;
  std::set<std::string, std::less<>> excluded_namespaces_;  // not matched by namespaceSelector
  std::set<std::string, std::less<>> namespaces_with_tokens_;
  kube::JsonReader reader_;
  std::map<std::string, ObjectsByFile, std::less<>> namespaces_;
  LabelIndex service_labels_;              // of the tracked Services
  LabelIndex pod_labels_;                  // of the tracked workloads
  std::set<std::string> mounted_objects_;  // the objects that Tempo containers mount, by file
  std::map<std::string, NotJudgedObject> not_judged_;  // by file and key
  // The keys in `not_judged_` of the files that may belong to another product than Tempo.
  std::set<std::string> possibly_foreign_files_;
  // The keys in `not_judged_` of the files in Secrets, which the webhook checks but a scan cannot.
  std::set<std::string> guarded_secrets_;
  std::vector<discovery::ExposedServices> exposed_services_;
  discovery::ExternalReferences external_references_{.is_one_cluster = true};
  std::vector<policy::FileOutsideConfigMap> planned_files_;
  policy::UsedSuppressions used_suppressions_{policy_, options_.now};
  ScanResults stored_;
  std::unique_ptr<StoredObjects> replaced_;  // the same objects under `webhook_.replaced`
  bool is_compared_ = false;                 // true on both sides of that comparison
};

}  // namespace tempo_admission::check
