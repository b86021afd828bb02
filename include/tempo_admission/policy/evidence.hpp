// What a finding about a write rests on, and whether that is enough to refuse the write. Rules
// state their evidence, and do not ask for strictUpdates or for a dry run to weigh it.
#pragma once

#include <cstdint>
#include <initializer_list>

#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// A finding without any of these follows from the request alone.
enum class Evidence : std::uint8_t {
  workload,          // a pod template, beside the ConfigMaps that are stored now
  neighbour,         // the other stored ConfigMap, which may be the next to change
  incomplete,        // an object that was not seen may make the write harmless
  unverifiable,      // a known value gives way to one that no review can show to be harmless
  unread_neighbour,  // the same, but only because the other ConfigMap was not read
  outage,            // by the stored object, this write makes Tempo refuse all spans of a tenant
  undo,              // the write only takes back what the last change gave
  protects_no_pod    // the stored workload has the same fault, and needs a way out of it
};

class EvidenceSet {
 public:
  constexpr EvidenceSet() = default;
  constexpr EvidenceSet(std::initializer_list<Evidence> all) {
    for (const Evidence one : all) add(one);
  }

  constexpr void add(Evidence one) { bits_ |= bit_of(one); }
  [[nodiscard]] constexpr bool has(Evidence one) const { return (bits_ & bit_of(one)) != 0; }

 private:
  static constexpr unsigned bit_of(Evidence one) { return 1U << static_cast<unsigned>(one); }

  unsigned bits_ = 0;
};

// A dry run has not stored the other objects of the same change.
enum class Write : bool { stored, dry_run };

enum class Enforcement : std::uint8_t {
  by_severity,  // the policy's severity for the code decides
  confirm,      // it is an error, as a certain loss is
  warn          // it is a warning, whatever its severity
};

[[nodiscard]] Enforcement enforcement_of(EvidenceSet evidence, const Model& model, Write write);

}  // namespace tempo_admission::policy
