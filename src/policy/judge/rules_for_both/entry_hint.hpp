// Words the hint that tells the user how to complete a tenant's entry.
#pragma once

#include <cstddef>
#include <string>

#include "policy/judge/rules_for_both/completed_entry.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/tempo/entry_text.hpp"

namespace tempo_admission::policy {

struct EntryHintOptions {
  const ChosenVersion& version;
  tempo::EntryFormat format = tempo::EntryFormat::scoped;
  bool may_print_entry = false;
  std::size_t max_entry_bytes = 0;
  // The caps get a clause of their own, for which a warning about them has room.
  bool names_caps_first = false;
  bool may_lack_defaults = false;  // The defaults of tempo.yaml apply, but are not all known.
};

// The hint ends in the whole entry if that may be printed and fits, and otherwise names the
// settings to add. The entry, or a long list, is on a second line. The hint never has a part of the
// entry as YAML, because Helm silently keeps only the last of two `ingestion` keys.
[[nodiscard]] std::string entry_hint(const CompletedEntry& completed,
                                     const EntryHintOptions& options);

}  // namespace tempo_admission::policy
