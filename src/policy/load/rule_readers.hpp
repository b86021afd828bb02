// Readers of a policy's rules and of what it makes of findings. What is wrong is reported, and the
// rest is read.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <vector>

#include "policy/model/limit_value.hpp"
#include "policy/model/model.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::policy {

// The file's default mode, and the ceiling for all rules.
struct InheritedMode {
  Mode mode = Mode::audit;
  Mode ceiling = Mode::enforce;
};

// Reads the keys that every rule has, and returns the section, which may have `own_keys` too. The
// default operations are CREATE, UPDATE and those that the rule has already.
[[nodiscard]] Section read_rule(const Location& location, const Words& own_keys,
                                const InheritedMode& inherited, Rule& rule);
[[nodiscard]] std::optional<std::size_t> read_mode(const Location& location);
[[nodiscard]] std::optional<std::chrono::sys_days> read_date(const Location& location);
// What is wrong with a glob, or "".
[[nodiscard]] std::string glob_fault(std::string_view glob);
[[nodiscard]] std::string read_glob(const Location& location);
[[nodiscard]] Globs read_globs(const Location& location);
// Reads a list whose items are the glob of a user, or {group: GLOB}.
[[nodiscard]] Users read_users(const Location& location);
// Reads a mapping of labels or annotations to a glob, or a list of them; `check` is for the keys.
[[nodiscard]] std::vector<LabelGlobs> read_value_globs(const Location& location,
                                                       Result<void> (*check)(std::string_view));

// The fields that `limits` can be about.
struct LimitedFields {
  bool (*is_field)(std::string_view path);
  bool (*is_section)(std::string_view path);
  Words (*paths)();
  FieldReader read;
  std::string_view example;  // a path
  bool of_tenants = true;    // so that a limit can be for some of them
};
extern const LimitedFields tenant_fields;

// Reads `limits` and `tenantIds`: the allowed values of fields, and the names of tenants.
[[nodiscard]] std::vector<Limit> read_limits(const Location& location, const LimitedFields& fields);
[[nodiscard]] TenantNameRules read_tenant_id_rules(const Location& location);
// Reads a path of `limits` or `changes`, which some known Tempo version must have; else "".
enum class PathOf : std::uint8_t { field, field_or_section };
[[nodiscard]] std::string read_path(const Location& location, const LimitedFields& fields,
                                    PathOf what);

// Reads `namespaceModes`. `strictest` is the mode of a namespace that no entry matches.
[[nodiscard]] std::vector<NamespaceMode> read_namespace_modes(const Location& location,
                                                              Mode strictest, Globs exempt);

// Reads `retention`.
[[nodiscard]] std::vector<Limit> read_retention(const Location& location,
                                                const InheritedMode& inherited);

// Reads one entry of `services`, and the annotations common to all of them.
[[nodiscard]] ServiceRule read_service_rule(const Location& location,
                                            const InheritedMode& inherited,
                                            const LoadOptions& options);
[[nodiscard]] std::vector<AnnotationRule> read_annotations(const Location& location,
                                                           const LoadOptions& options);

// Reads one entry of `tenants`, and one of `configs`.
[[nodiscard]] TextRule read_tenant_rule(const Location& location, const InheritedMode& inherited);
[[nodiscard]] TextRule read_config_rule(const Location& location, const InheritedMode& inherited);
// Reads `key` or `keys`, one of which a rule must have: the keys of ConfigMaps that it is about.
[[nodiscard]] std::vector<std::string> read_keys(const Section& rule);
// Reads a Tempo version; reports if a different known version is used instead.
[[nodiscard]] std::optional<tempo::ParsedVersion> read_version(const Location& location);

// Reads `severity` and `suppressions`.
[[nodiscard]] std::map<std::string, Severity, std::less<>> read_severities(
    const Location& location);
[[nodiscard]] std::vector<Suppression> read_suppressions(const Location& location);

// Finds rules that set one annotation to different values and may both match a Service.
// `locations[i]` is the position of services[i]. Reports a warning for each annotation that loses.
void warn_of_conflicts(const Model& model, const std::vector<Location>& locations);

// Finds the rules whose keys rule each other out, so that they select nothing.
void warn_if_idle(const Model& model, const ServiceRule& rule, const Location& location);
void warn_if_idle(const Model& model, const TextRule& rule, const Location& location);

}  // namespace tempo_admission::policy
