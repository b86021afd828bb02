// Makes one list of the results of installations that share files. Knows nothing of how they were
// judged.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "check/run/partial.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// What is found for one way of reading the files.
struct Judgement {
  std::vector<const discovery::Installation*> installations;
  Gaps gaps = {};
  std::vector<CheckResult> results = {};
  // The files and lines whose values count for it; nullopt: all.
  std::optional<std::set<std::pair<std::string, std::uint32_t>>> lines = {};
};

// Each finding is kept once, with the installations that have it; a result that has only findings
// of earlier ones is left out. An edit stays only if every other Tempo that reads its line makes it
// too.
[[nodiscard]] std::vector<CheckResult> combined(std::vector<Judgement> judgements);

// Of a Secret, reports may say where something is wrong, but not what is written there.
void hide_values(CheckResult& result);

}  // namespace tempo_admission::check
