// Tempo replaces ${VARIABLE} in its files only if it runs with -config.expand-env. If it is not
// known whether Tempo has that flag, the files are checked in two "readings": literally, and with
// their variables expanded. This header joins the two results into one.
#pragma once

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"

namespace tempo_admission::policy {

// The search for findings is cut short if the request uses up its budget of work.
enum class Search : bool { complete, cut_short };

// Merges the results of checking the files without (`literal`) and with (`expanded`) variable
// expansion, so that a file passes if it is valid in either reading.
//
// A finding that both readings have is kept as it is. So is a finding about lost traces or an
// inherited retention, which does not depend on the flag.
//
// Any other finding gets a prefix such as "with -config.expand-env: ", and loses its automatic fix.
// It becomes a warning, unless each reading has a different error, so that Tempo fails both ways.
//
// If `search` is `cut_short`, the expanded files were not fully checked and may be invalid too. The
// errors in `literal` then stay errors.
//
// `collector` applies the policy to findings, and is used here to turn them into warnings.
[[nodiscard]] ReviewResult for_either_reading(ReviewResult literal, ReviewResult expanded,
                                              Search search, const FindingCollector& collector);

}  // namespace tempo_admission::policy
