// The same fault should not always refuse a write. For example, an error that the stored ConfigMap
// already has must not block the edit of another tenant. So a rule attaches evidence to each
// finding: facts such as "the fault is old" or "the fault is uncertain". The rule only states the
// facts. The table in src/policy/verdict/finding_collector.cpp turns them into a refusal or a
// warning.
//
// Tempo has two files, tempo.yaml and the per-tenant overrides. If they are in two ConfigMaps, each
// ConfigMap is the other's "neighbour".
#pragma once

#include <cstdint>
#include <initializer_list>

namespace tempo_admission::policy {

// A finding without any evidence is new and certain, and follows from the request alone.
enum class Evidence : std::uint8_t {
  // The first group says what the finding rests on.

  // A pod template was checked together with the ConfigMaps that are stored now.
  workload,
  // Only the neighbour reveals this loss of traces, and the next write may change the neighbour.
  neighbour,
  // An object that the review has not seen may make the write harmless.
  incomplete,
  // No review can tell whether the change loses traces, as when a bucket's name becomes ${BUCKET}.
  unverifiable,
  // A known retention is replaced, and only reading the neighbour could remove a doubt about the
  // new retention.
  unread_neighbour,
  // The fault exists only if Tempo runs with -config.expand-env, or only if it runs without.
  one_reading,
  // No rule selects the object. Its files merely look like Tempo's.
  unlabelled,
  // The finding is worth knowing, but shows nothing that this write breaks.
  advice,
  // A retention breaks a limit of the policy. Unlike a loss of traces, the user cannot confirm that
  // as intended.
  retention_limit,
  // The retention that breaks the limit follows from both of Tempo's files together.
  inherited,
  // To check that limit, one of the two files was fetched from the cluster. In a dry run, the
  // fetched file may be about to be replaced.
  stored_file,
  // The finding only says that no rule checks a file, because the file is in a Secret.
  unchecked_secret,

  // The second group says how the write relates to what is stored.

  // The stored object has the same fault, and the rule tolerates old faults. The finding becomes a
  // warning with the remark "already present before this change".
  old,
  // The write does not worsen a lasting condition, such as a ConfigMap that is nearly full. An
  // error is tolerated as old, but a warning is repeated as if it were new.
  no_worse,
  // The write edits a tenant and leaves that tenant's fault in place. A warning is tolerated as
  // old, but an error must be corrected now.
  kept_by_edit,
  // The stored Service has the same fault in its annotations. Each write gets a warning about it.
  old_annotation,
  // The write newly makes Tempo refuse all spans of a tenant.
  outage,
  // The write only takes back what the last change gave, such as a longer retention.
  undo,
  // An entry in the policy's suppressions confirms this very change as intended.
  confirmed,
  // Refusing the write would save no healthy pod, for example because the stored workload is
  // already failing. A refusal could even block the repair.
  protects_no_pod,
  // The workload seems to be made for an update of its ConfigMap that is not stored yet.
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

// Says whether the API server will store the object, or only tries the write. Evidence from other
// objects weighs less in a dry run, because their updates have not been stored either.
enum class Write : bool { stored, dry_run };

}  // namespace tempo_admission::policy
