// The same error should not always refuse a write. For example, an old error in one tenant's
// settings must not block the edit of another tenant. So a rule attaches evidence to each finding:
// facts such as "the error is old" or "the error is uncertain". The rule only states the facts.
// FindingCollector later turns them into a refusal or a warning.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace tempo_admission::policy {

// A finding can have several of these facts at once. A finding with none is new and certain.
enum class Evidence : std::uint8_t {
  // Is the problem certain?

  // The problem depends on something that the review could not see, such as Tempo's version.
  incomplete,
  // It cannot be verified whether the change loses traces, for example because a bucket's name
  // becomes ${BUCKET}. This counts as a certain loss.
  unverifiable,
  // The problem exists only if Tempo runs with -config.expand-env, or only if it runs without.
  one_reading,
  // No rule selects the object. Its files merely look like Tempo's.
  unlabelled,
  // The update harms every version of Tempo, so it is enforced even without the labels.
  certain_harm,

  // Is the finding only a notice?

  advice,               // The finding is worth knowing, but this write breaks nothing.
  patched_if_enforced,  // The rule only warns or audits. If enforced, it would patch the Service.

  // Does the stored object already have the problem?

  old,           // The stored object has the same problem, so the write passes.
  kept_by_edit,  // The problem is old, but the write edits the affected tenant and so must fix it.
  improved,      // The write only improves the affected tenant, for example by throttling it.
  just_corrected,  // The previous write fixed the problem, and another user now brings it back.
  // The problem, such as a nearly full ConfigMap, gets no worse. It still gets a warning.
  no_worse,
  old_annotation,  // The stored Service has the same problem in its annotations.

  // Does the write lose traces?

  outage,  // Tempo would start to refuse all spans of a tenant, or stop generating its metrics.
  // The write only reverts the previous write, so a loss of traces needs no confirmation. If one
  // user made both writes, the revert may also violate a limit of the policy.
  undo,
  confirmed,  // The user has declared in the policy that this loss is intended.
  // Tempo's two files, tempo.yaml and the per-tenant overrides, may be in two ConfigMaps. While one
  // ConfigMap is written, the other is called its "neighbour".
  neighbour,         // The problem shows only together with the other ConfigMap's file.
  unread_neighbour,  // The other ConfigMap was not read, and may set the new retention.

  // Does a retention break a limit of the policy, such as "at least 10d"?

  retention_limit,  // Every finding about a violated retention limit has this evidence.
  inherited,        // The retention results from tempo.yaml and the overrides file together.
  fetched_file,     // The finding depends on a file that was fetched from the cluster.

  // Does the write start pods?

  // A pod template was checked together with the ConfigMaps that are stored now.
  workload,
  // A refusal would not protect any healthy pod, for example because the old pods are failing.
  protects_no_pod,
  // The pods seem to expect a new tempo.yaml, but the cluster still has the old file.
  awaits_config_map
};

class EvidenceSet {
 public:
  constexpr EvidenceSet() = default;
  constexpr EvidenceSet(std::initializer_list<Evidence> members) {
    for (const Evidence evidence : members) add(evidence);
  }

  constexpr void add(Evidence evidence) { bits_ |= bit_of(evidence); }
  constexpr void add(EvidenceSet other) { bits_ |= other.bits_; }
  [[nodiscard]] constexpr bool has(Evidence evidence) const {
    return (bits_ & bit_of(evidence)) != 0;
  }
  [[nodiscard]] constexpr bool empty() const { return bits_ == 0; }

 private:
  static constexpr unsigned bit_of(Evidence evidence) {
    return 1U << static_cast<unsigned>(evidence);
  }

  unsigned bits_ = 0;
};

[[nodiscard]] constexpr EvidenceSet evidence_if(bool condition, Evidence evidence) {
  return condition ? EvidenceSet{evidence} : EvidenceSet();
}

// The reason why a violation does not refuse a write.
enum class Excuse : std::uint8_t {
  none,
  ratchet,
  confirmation,
  suppression,
  undo,
  improvement,
  severity,       // The finding's code is only a warning under this policy.
  failing_pods,   // A refusal would not protect any healthy pod.
  never_refused,  // This kind of write, such as removing a tenant's entry, only ever warns.
  dry_run,
  uncertain,
  unlabelled,
  warn_mode,
  audit_mode,
  exempt_user
};

// Returns the excuse's name as it appears in the log and the audit annotation.
[[nodiscard]] std::string_view to_string(Excuse excuse);

// Whether the API server will store the object, or only performs a dry run. In a dry run, findings
// that depend on other objects are treated more mildly, because the updates of those objects have
// not been stored either.
enum class Write : bool { stored, dry_run };

}  // namespace tempo_admission::policy
