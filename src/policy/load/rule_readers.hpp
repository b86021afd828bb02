// Readers of a policy's rules and of what it makes of findings. What is wrong is reported, and the
// rest is read.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "policy/load/filter.hpp"
#include "policy/load/policy_reader.hpp"
#include "policy/model/limit_value.hpp"
#include "policy/model/model.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::policy {

// The fields that `limits` can be about.
struct LimitedFields {
  bool (*is_field)(std::string_view path);
  bool (*is_section)(std::string_view path);
  std::string (*nearest)(std::string_view path);  // as did_you_mean()
  FieldReader read;
  std::string_view example;  // a path
  bool of_tenants = true;    // so that a limit can be for some of them
};
extern const LimitedFields tenant_fields;

// Reads `limits` and `tenantIds`: the allowed values of fields, and the names of tenants.
[[nodiscard]] std::vector<Limit> read_limits(const Location& location, const LimitedFields& fields,
                                             LoadReport& report);
[[nodiscard]] TenantNameRules read_tenant_id_rules(const Location& location, LoadReport& report);
// Reads a path of `limits` or `changes`; some known Tempo version must have it.
enum class PathOf : std::uint8_t { field, field_or_section };
[[nodiscard]] std::optional<std::string> read_path(const Location& location,
                                                   const LimitedFields& fields, PathOf what,
                                                   LoadReport& report);

// Reads one entry of `services`, and the annotations common to all of them.
[[nodiscard]] ServiceRule read_service_rule(const Location& location,
                                            const InheritedMode& inherited,
                                            const LoadOptions& options, LoadReport& report);
[[nodiscard]] std::vector<AnnotationRule> read_annotations(const Location& location,
                                                           const LoadOptions& options,
                                                           LoadReport& report);

// Reads one entry of `tenants`, and one of `configs`.
[[nodiscard]] TextRule read_tenant_rule(const Location& location, const InheritedMode& inherited,
                                        LoadReport& report);
[[nodiscard]] TextRule read_config_rule(const Location& location, const InheritedMode& inherited,
                                        LoadReport& report);
// Reads `key` or `keys`, one of which a rule must have: the keys of ConfigMaps that it is about.
[[nodiscard]] std::vector<std::string> read_keys(const Section& rule);
// Reads a Tempo version; reports if a different known version is used instead.
[[nodiscard]] std::optional<tempo::ParsedVersion> read_version(const Location& location,
                                                               LoadReport& report);

// Reads `severity` and `suppressions`.
[[nodiscard]] std::map<std::string, Severity, std::less<>> read_severities(const Location& location,
                                                                           LoadReport& report);
[[nodiscard]] std::vector<Suppression> read_suppressions(const Location& location,
                                                         LoadReport& report);

// Finds rules that set one annotation to different values and may both match a Service.
// `locations[i]` is the position of services[i]. Reports a warning for each pair and key.
void warn_of_conflicts(const Model& model, const std::vector<Location>& locations,
                       LoadReport& report);

}  // namespace tempo_admission::policy
