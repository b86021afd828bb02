// Reads what every rule has: its name and mode, and which objects it selects.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/load/policy_reader.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// The file's default mode, and the ceiling for all rules.
struct InheritedMode {
  Mode mode = Mode::audit;
  Mode ceiling = Mode::enforce;
};

// Reads the keys that every rule has.
void read_rule(const Section& section, const InheritedMode& inherited,
               std::initializer_list<kube::Operation> default_operations, Rule& rule);
// Reads a mapping of labels or annotations to a glob, or a list of them; `check` is for the keys.
[[nodiscard]] std::vector<LabelGlobs> read_value_globs(const Location& location,
                                                       Result<void> (*check)(std::string_view),
                                                       LoadReport& report);
[[nodiscard]] std::optional<Mode> read_mode(const Location& location, LoadReport& report);
// Returns what is wrong with a glob, or "" if it is valid.
[[nodiscard]] std::string glob_fault(std::string_view glob);

}  // namespace tempo_admission::policy
