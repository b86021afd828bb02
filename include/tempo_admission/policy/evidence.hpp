// The same fault should not always refuse a write. For example, an old error in one tenant's
// settings must not block the edit of another tenant. So a rule attaches evidence to each finding:
// facts such as "the fault is old" or "the fault is uncertain". The rule only states the facts.
// FindingCollector later turns them into a refusal or a warning.
#pragma once

#include <cstdint>
#include <initializer_list>

namespace tempo_admission::policy {

// A finding without any evidence is new and certain, and follows from the request alone.
enum class Evidence : std::uint8_t {
  // The first group says what the finding rests on.

  // A pod template was checked together with the ConfigMaps that are stored now.
  workload,
  // The write would lose stored traces, judging by the "neighbour". Tempo's two files, tempo.yaml
  // and the per-tenant overrides, may be in two ConfigMaps, and each is then the other's neighbour.
  // The loss may never happen, because the user may update the neighbour next.
  neighbour,
  // The write looks faulty, but the review has not seen every object that matters. For example, one
  // of the mounted ConfigMaps could not be read.
  incomplete,
  // No review can tell whether the change loses traces, as when a bucket's name becomes ${BUCKET}.
  unverifiable,
  // The write replaces a known retention, and the new retention may be set in a neighbour that was
  // not read. For example, a tenant loses its own 30d and falls back to the default in tempo.yaml.
  // A strict policy treats that risk as a certain loss of traces.
  unread_neighbour,
  // The fault exists only if Tempo runs with -config.expand-env, or only if it runs without.
  one_reading,
  // No rule selects the object. Its files merely look like Tempo's.
  unlabelled,
  // The finding is worth knowing, but shows nothing that this write breaks.
  advice,
  // A retention breaks a limit of the policy, such as "at least 10d".
  retention_limit,
  // A retention breaks a limit, and it takes both of Tempo's files to work out that retention. For
  // example, a tenant inherits the default of tempo.yaml.
  inherited,
  // A retention was worked out with a file that the webhook fetched from the cluster.
  stored_file,
  // The finding only says that no rule checks a file, because the file is in a Secret.
  unchecked_secret,

  // The second group says how the write relates to what is stored.

  // The stored object already has the same fault. The finding only warns, and is marked "already
  // present before this change".
  old,
  // The write does not worsen a lasting condition, such as a ConfigMap that is nearly full. The
  // finding never refuses the write. Only an error is marked as already present, because a warning
  // is worth repeating.
  no_worse,
  // The write edits a tenant and leaves that tenant's old fault in place. An error still refuses
  // the write, because whoever edits a tenant must correct it. A mere warning is marked as already
  // present.
  kept_by_edit,
  // The stored Service has the same fault in its annotations. Each write gets a warning about it.
  old_annotation,
  // The write newly makes Tempo refuse all spans of a tenant.
  outage,
  // The write only takes back what the last change gave, such as a longer retention.
  undo,
  // The user has declared in the policy that this very loss of traces is intended.
  confirmed,
  // Refusing the write would save no healthy pod, for example because the stored workload is
  // already failing. A refusal could even block the repair.
  protects_no_pod,
  // The workload seems to expect a new tempo.yaml, but the cluster still has the old file.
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
