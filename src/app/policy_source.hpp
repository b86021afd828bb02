// Loads a policy from a file or a preset. The only place where policies are read from files.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/command.hpp"
#include "app/input_file.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::app {

inline constexpr std::string_view preset_prefix = "preset:";

// The file of a value: an annotation cannot be larger.
inline constexpr std::size_t value_limit_bytes = 256U << 10;

struct PolicyText {
  std::string name;  // the name shown in diagnostics
  std::string yaml;
  std::vector<PolicyText> later_values = {};  // files that Helm would merge into this one
};

// `source` is a file (at most 1 MiB) or "preset:NAME". Error: one line.
[[nodiscard]] Result<PolicyText> read_policy_text(const std::string& source,
                                                  FileKind kind = FileKind::any);

// A loaded policy and its warnings, one line each.
struct ReadyPolicy {
  policy::Policy policy;
  std::vector<std::string> warnings;
  std::map<std::string, std::string>
      file_of_value;         // by value of a fromFile entry; secret, never print it
  std::string extends = {};  // these three as in policy::LoadedPolicy
  std::string merged = {};   // never empty
  std::vector<std::string> exempt_namespaces = {};
  std::optional<policy::ChartSettings> chart =
      {};  // nullopt unless it comes from the chart's values
};

using Lines = std::vector<std::string>;

// Error: all diagnostics, a line each, with its position. Reads the values of fromFile entries.
[[nodiscard]] Result<ReadyPolicy, Lines> compile_policy(const PolicyText& text,
                                                        const PolicyChoice& choice);

// Applies the `mode` of the chart's values as the chart would, unless --mode is given, and adds a
// warning that says so. `check` and `scan` do not use this, because an audit must not weaken them.
void apply_mode_of_values(const PolicyChoice& choice, ReadyPolicy& ready);

}  // namespace tempo_admission::app
