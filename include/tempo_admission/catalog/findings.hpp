// The catalog of findings: a constant in `code` for each row of findings.inc, and the one way to
// make a diagnostic. Knows nothing of when a finding applies.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission {

// What Tempo does with a file that has the problem; this decides the default severity.
enum class Effect : unsigned char {
  refused,      // it does not load the file: an error
  fatal_load,   // it crashes while loading the file: an error
  fatal_start,  // it loads the file and exits before it is ready: an error
  fatal_later,  // it loads the file and crashes when it uses the value: an error
  error,        // something other than Tempo refuses it
  warning       // it works, but not as the author meant it
};

// The file is refused: by the decoder, or because loading it crashes Tempo.
[[nodiscard]] constexpr bool is_refused(Effect effect) {
  return effect == Effect::refused || effect == Effect::fatal_load;
}

// When Tempo exits because of the problem.
[[nodiscard]] constexpr Fatal fatal_of(Effect effect) {
  if (effect == Effect::fatal_load) return Fatal::load;
  if (effect == Effect::fatal_start) return Fatal::start;
  return effect == Effect::fatal_later ? Fatal::later : Fatal::never;
}

// The default severity. A policy may choose another one unless the problem stops Tempo.
[[nodiscard]] constexpr Severity severity_of(Effect effect) {
  return effect == Effect::warning ? Severity::warning : Severity::error;
}

// The kind of unknown name that a finding reports, if a later release of Tempo may have added it.
enum class NewName : unsigned char {
  none,
  value,  // It is a flag, or a value from a fixed list.
  field,
  section  // It is a key directly below a tenant, or beside `overrides`.
};

struct FindingInfo {
  std::string_view code;  // "overrides/unknown-field": never renamed, its meaning never changes
  Effect effect = Effect::error;
  std::string_view meaning;  // one line, for the list of all codes
  Cause cause = Cause::invalid;
  std::string_view otherwise = {};  // when it has another severity: "error if ..."; may be empty
  bool is_about_absence = false;    // values that were not read may remove it, whatever its cause
  bool needs_all_values = false;    // what one values file lacks for it, another one may add
  bool is_about_update = false;     // only an update or a deletion shows it
  // It breaks `limits`, `allowedFields`, `tenantIds`, `maxTenants` or `maxChange`, which an undo
  // may do. The protections against a writer, a removal or a change of a field are no limits.
  bool breaks_a_limit = false;
  // Raising its severity refuses nothing more. It depends on a pod as well as on the file, or is
  // about the handling of the request itself.
  bool is_only_advice = false;
  bool is_about_pod = false;        // about its volumes, ports, probes or arguments
  bool is_about_container = false;  // its place is a flag or a probe, and in none of Tempo's files
  // Spans or queries may fail, so the warning is repeated whenever pods roll for a new tempo.yaml.
  bool may_disrupt = false;
  // Whether it can be about one tenant, if the other codes with its prefix differ in that.
  std::optional<bool> may_have_tenant = std::nullopt;
  Impact impact = Impact::ordinary;  // A rule sets another one where the case decides.
  NewName new_name = NewName::none;  // Only a rule sets it.

  // Tempo refuses the file or crashes: always an error, whatever a policy says.
  [[nodiscard]] constexpr bool stops_tempo() const {
    return effect != Effect::error && effect != Effect::warning;
  }
};

namespace code {
#define FINDING(constant, name, consequence, ...) \
  inline constexpr FindingInfo constant{          \
      .code = name, .effect = Effect::consequence, .meaning = __VA_ARGS__};
#include "tempo_admission/catalog/findings.inc"
#undef FINDING
}  // namespace code

// These findings are about fields that no record has, so their paths cannot be looked up.
[[nodiscard]] constexpr bool is_newer_field(std::string_view finding_code) {
  return finding_code == code::config_newer_field.code ||
         finding_code == code::overrides_newer_field.code;
}

// Returns whether the finding rests on the records of Tempo's releases, so that a release which
// they do not cover may accept the file. Errors of YAML and empty tenants hold for every release.
[[nodiscard]] constexpr bool rests_on_records(const FindingInfo& info) {
  if (!info.stops_tempo()) return is_newer_field(info.code);
  return info.cause != Cause::duplicate && info.code != code::overrides_null_tenant.code &&
         (info.code.starts_with("config/") || info.code.starts_with("overrides/") ||
          info.code.starts_with("manifest/"));
}

// Every row, in the order of the file.
[[nodiscard]] std::span<const FindingInfo* const> all_findings();

// Returns null if the code is unknown. Linear time.
[[nodiscard]] const FindingInfo* find_finding(std::string_view code);

// The row of the diagnostic's code; an empty one if it has none.
[[nodiscard]] const FindingInfo& catalog_row(const Diagnostic& what);

// A diagnostic with the severity, the impact, the cause and the effect on Tempo that its row has. A
// caller for which one of them differs sets it afterwards. If the effect is fatal, the message must
// say what would happen to Tempo.
[[nodiscard]] Diagnostic diagnostic(const FindingInfo& info, Position position, std::string message,
                                    std::string hint = {}, std::string path = {});

}  // namespace tempo_admission
