// The same fault should not always refuse a write. For example, an old error in one tenant's
// settings must not block the edit of another tenant. So a rule attaches evidence to each finding:
// facts such as "the fault is old" or "the fault is uncertain". The rule only states the facts.
// FindingCollector later turns them into a refusal or a warning.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace tempo_admission::policy {

// A finding can have several of these facts at once. A finding with none is new and certain.
enum class Evidence : std::uint8_t {
  // Is the fault certain?

  // The review could not see an input that matters, such as a mounted ConfigMap. The finding
  // only warns, unless the policy has `strictUpdates`.
  incomplete,
  // No review can tell whether the change loses traces, as when a bucket's name becomes ${BUCKET}.
  // With `strictUpdates`, that counts as a certain loss.
  certain_if_strict,
  // The fault exists only if Tempo runs with -config.expand-env, or only if it runs without.
  one_reading,
  // No rule selects the object. Its files merely look like Tempo's.
  unlabelled,

  // Is the finding only a notice?

  advice,               // The finding is worth knowing, but this write breaks nothing.
  unchecked_secret,     // A file is in a Secret, and no rule checks Secrets.
  patched_if_enforced,  // A rule that only warns or audits would repair the Service by its patch.

  // Does the stored object already have the fault?

  old,             // This is the usual case. The write passes.
  kept_by_edit,    // The write edits the faulty tenant, and so must correct that tenant's errors.
  improved,        // The write edits the faulty tenant, but only improves it, as a throttle does.
  just_corrected,  // The last change removed the fault, and another user would undo that change.
  no_worse,        // The fault is worth a reminder at each write, as a nearly full ConfigMap is.
  old_annotation,  // The fault is in the annotations of a Service.

  // Does the write lose traces?

  outage,     // Tempo would start to refuse all spans of a tenant.
  undo,       // The write only takes back the last change. Its own writer may break a limit so.
  confirmed,  // The user has declared in the policy that this loss is intended.
  // Tempo has two files: tempo.yaml and the per-tenant overrides. A write may hold only one file.
  // The ConfigMap with the other file is then the "neighbour".
  neighbour,         // The neighbour was read, and reveals the loss.
  unread_neighbour,  // The new retention may be set in a neighbour that was not read.

  // Does a retention break a limit of the policy, such as "at least 10d"?

  retention_limit,  // Every such finding has this fact.
  inherited,        // In addition, the retention follows from both of Tempo's files together.
  fetched_file,     // One of the two files was fetched from the cluster. Advice can have this too.

  // Does the write start pods?

  // A pod template was checked together with the ConfigMaps that are stored now.
  workload,
  // A refusal would save no healthy pod, for example because the old pods are already failing.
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
  constexpr void add(EvidenceSet more) { bits_ |= more.bits_; }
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

[[nodiscard]] constexpr EvidenceSet evidence_if(bool holds, Evidence evidence) {
  return holds ? EvidenceSet{evidence} : EvidenceSet();
}

// An excuse says why a violation does not refuse a write.
enum class Excuse : std::uint8_t {
  none,
  ratchet,
  confirmation,
  suppression,
  undo,
  improvement,
  severity,       // The code is a warning under this policy.
  failing_pods,   // A refusal would save no healthy pod.
  never_refused,  // This kind of write only warns, as the removal of an entry does.
  dry_run,
  uncertain,
  unlabelled,
  warn_mode,
  audit_mode,
  exempt_user
};

// Returns the word for the log and the audit annotation.
[[nodiscard]] std::string_view to_string(Excuse excuse);

// Says whether the API server will store the object, or only tries the write. Evidence from other
// objects weighs less in a dry run, because their updates have not been stored either.
enum class Write : bool { stored, dry_run };

}  // namespace tempo_admission::policy
