// Applies the edits of findings until none is left. Knows nothing of where texts are from, or where
// they go.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// What is found in these texts; it must not depend on anything else.
using Judge = std::function<CheckRun(const std::vector<NamedText>&)>;

// Whether the way from the original texts to these may lose traces.
using LosesTraces = std::function<bool(const std::vector<NamedText>&)>;

struct Fixed {
  std::vector<NamedText> texts;    // in the order given
  CheckRun judged;                 // of these texts
  std::size_t count = 0;           // of findings, and of Services that got annotations
  bool has_harmful_edits = false;  // some that are left would change other values
  bool has_losing_edits = false;   // some that are left may lose traces
};

// Texts without edits come back byte for byte, after one judgement. What is edited is read and
// judged again; edits that change other values, or uncover or cause an error, are taken back. So
// are those of which `loses_traces` says so.
[[nodiscard]] Fixed fix(std::vector<NamedText> texts, const Judge& judge,
                        const LosesTraces& loses_traces = {});

}  // namespace tempo_admission::check
