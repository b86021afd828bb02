// Evidence is what a rule knows about its finding, such as that the fault is old or uncertain. A
// rule only states it; FindingCollector weighs it against the policy, by the table in
// src/policy/verdict/finding_collector.cpp.
#pragma once

#include <cstdint>
#include <initializer_list>

namespace tempo_admission::policy {

// A finding without any of these is new and certain, and follows from the request alone.
enum class Evidence : std::uint8_t {
  // These values say what the finding rests on.
  workload,          // It rests on a pod template, beside the ConfigMaps that are stored now.
  neighbour,         // It rests on the ConfigMap with Tempo's other file, which may change next.
  incomplete,        // An object that was not seen may make the write harmless.
  unverifiable,      // A known value gives way to one that no review can show to be harmless.
  unread_neighbour,  // It is unverifiable only because the other ConfigMap was not read.
  one_reading,       // It holds only with -config.expand-env, or only without it.
  unlabelled,        // No rule selects the object, whose files only look like Tempo's.
  advice,            // It is worth knowing, but shows nothing that this write breaks.
  retention_limit,   // It is about a limit under `retention`, which no confirmation lifts.
  inherited,         // It is about a retention that follows from both of Tempo's files together.
  stored_file,       // It rests on another ConfigMap's file, which a dry run has not replaced.
  unchecked_secret,  // It only says that a file in a Secret is under no rule.

  // These values say what the write does.
  old,               // It keeps a fault of the stored object, and the rule tolerates old faults.
  no_worse,          // It keeps such a fault too, but a warning is worth repeating.
  kept_by_edit,      // It edits a tenant that had this fault, and so must correct its errors.
  old_annotation,    // It keeps what the stored Service had, of which every writer is warned.
  outage,            // It makes Tempo refuse all spans of a tenant, unlike the stored object.
  undo,              // It only takes back what the last change gave.
  confirmed,         // An entry of the suppressions names this very change.
  protects_no_pod,   // The stored workload has the same fault, and needs a way out of it.
  awaits_config_map  // Its fault may only follow from the refusal of a ConfigMap.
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

// A dry run has not stored the other objects of the same change.
enum class Write : bool { stored, dry_run };

}  // namespace tempo_admission::policy
