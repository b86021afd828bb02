// Reads a policy file: returns the compiled policy, or all its errors at once.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

struct LoadOptions {
  std::optional<Mode> ceiling = {};  // --mode
  std::optional<tempo::ParsedVersion> tempo_version =
      {};  // --tempo-version: overrides rule, label and default
  // Returns the value of a fromFile entry: the content of that file in --values-dir. Called only
  // while loading, on the calling thread.
  std::function<Result<std::string>(std::string_view name)> read_value = {};
  bool knows_values = true;  // false: any value that a Service has counts as the file's
  // Rules for tenants select each ConfigMap with their key, whatever else they ask of it.
  bool judges_all_config_maps = false;
  // Always exempt, whatever the policy says: the webhook's own namespace.
  std::vector<std::string> exempt_namespaces = {};
};

// The chart's values outside `policy` that change what the webhook does. Loading applies none.
struct ChartSettings {
  std::optional<Mode> mode = {};  // nullopt: the values set none, or an invalid one
  bool has_invalid_mode = false;
  bool reads_config_maps = true;
  std::vector<std::string> selectors = {};  // "namespaceSelector" and "objectSelector", if set
};

struct LoadedPolicy {
  Policy policy;
  Diagnostics warnings;      // e.g. two rules that may both match set one key to different values
  std::string extends = {};  // the name of the preset; empty if the file stands alone
  std::string merged = {};   // with `extends` or values: the same as a file that stands alone
  std::vector<std::string> exempt_namespaces = {};
  std::optional<ChartSettings> chart = {};  // nullopt for a policy file
};

// `yaml` is a policy file, or has values of the chart tempo-admission.
// Error: all diagnostics, each with its position. Never partial: one error means no policy.
[[nodiscard]] Result<LoadedPolicy, Diagnostics> load_policy(std::string_view yaml,
                                                            const LoadOptions& options = {});

// The same for several files of values, which are merged as Helm merges them. A diagnostic has only
// a line to tell its file, so the caller must start each text below the end of the one before.
[[nodiscard]] Result<LoadedPolicy, Diagnostics> load_merged_values(
    const std::vector<std::string>& texts, const LoadOptions& options);

// Whether two files that load and stand alone differ at most in their layout, in rules that are
// off, and in who may confirm a loss.
[[nodiscard]] bool judge_alike(std::string_view one, std::string_view other);

// The YAML of a policy compiled into the program ("default", "scrape-gossip-ring"); nullopt if the
// name is unknown. The view is valid for the life of the program.
[[nodiscard]] std::optional<std::string_view> preset(std::string_view name);
[[nodiscard]] std::vector<std::string_view> preset_names();
// JSON Schema (draft 2020-12) of the policy file.
[[nodiscard]] std::string_view policy_schema();

}  // namespace tempo_admission::policy
