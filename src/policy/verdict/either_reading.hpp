// This header makes one decision for a Tempo that may run with or without -config.expand-env
// (`expandEnv: auto`). Each of the two cases is a "reading" of its files.
#pragma once

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"

namespace tempo_admission::policy {

// This says whether the search for findings reached the end of the files.
enum class Search : bool { complete, cut_short };

// Joins what the same rules found in the same object with and without -config.expand-env. The
// result has an error if both have one, for the same reason or for different ones; any
// other error becomes a warning. A finding of only one reading names that reading and has no edits.
// The errors of one reading stand if they hold with either flag, or if the search was cut short.
[[nodiscard]] Decision for_either_reading(Decision literal, Decision expanded, Search search,
                                          const FindingCollector& collector);

}  // namespace tempo_admission::policy
