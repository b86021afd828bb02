// What a rule knows about its finding. A rule only states it; FindingCollector weighs it against
// the policy, by the table in src/policy/verdict/finding_collector.cpp.
#pragma once

#include <cstdint>
#include <initializer_list>

namespace tempo_admission::policy {

// A finding without any of these is new and certain, and follows from the request alone.
enum class Evidence : std::uint8_t {
  // What it rests on.
  workload,          // a pod template, beside the ConfigMaps that are stored now
  neighbour,         // the other stored ConfigMap, which may be the next to change
  incomplete,        // an object that was not seen may make the write harmless
  unverifiable,      // a known value gives way to one that no review can show to be harmless
  unread_neighbour,  // the same, but only because the other ConfigMap was not read
  one_reading,       // it holds only with -config.expand-env, or only without it
  unlabelled,        // no rule selects the object, whose files only look like Tempo's
  advice,            // it is worth knowing, but shows nothing that this write breaks
  retention_limit,   // a limit under `retention`, which no confirmation lifts
  inherited,         // both files, as the reading that shows the most has them
  stored_file,       // a file of the other ConfigMap, which a dry run has not replaced
  unchecked_secret,  // it only says that a file in a Secret is under no rule

  // What the write does.
  old,               // it keeps what the stored object had, and the ratchet is on
  no_worse,          // the same, but a warning is worth repeating
  kept_by_edit,      // it edits a tenant that had this, and such an edit must correct its errors
  old_annotation,    // it keeps what the stored Service had, of which every writer is warned
  outage,            // by the stored object, it makes Tempo refuse all spans of a tenant
  undo,              // it only takes back what the last change gave
  confirmed,         // an entry of the suppressions names this very change
  protects_no_pod,   // the stored workload has the same fault, and needs a way out of it
  awaits_config_map  // it may only follow from the refusal of a ConfigMap, which has the cause
};

class EvidenceSet {
 public:
  constexpr EvidenceSet() = default;
  constexpr EvidenceSet(std::initializer_list<Evidence> all) {
    for (const Evidence one : all) add(one);
  }

  constexpr void add(Evidence one) { bits_ |= bit_of(one); }
  constexpr void add(EvidenceSet more) { bits_ |= more.bits_; }
  [[nodiscard]] constexpr bool has(Evidence one) const { return (bits_ & bit_of(one)) != 0; }
  [[nodiscard]] constexpr bool empty() const { return bits_ == 0; }

 private:
  static constexpr unsigned bit_of(Evidence one) { return 1U << static_cast<unsigned>(one); }

  unsigned bits_ = 0;
};

[[nodiscard]] constexpr EvidenceSet evidence_if(bool holds, Evidence evidence) {
  return holds ? EvidenceSet{evidence} : EvidenceSet();
}

// A dry run has not stored the other objects of the same change.
enum class Write : bool { stored, dry_run };

}  // namespace tempo_admission::policy
