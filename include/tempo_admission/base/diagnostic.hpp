// One problem found in a user's file, described so that the user can fix it. Knows nothing of
// rules, modes or where the file came from.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/position.hpp"

namespace tempo_admission {

// An error must be fixed before the file is used; a warning may be intended.
enum class Severity : unsigned char { warning, error };

// How much a warning matters. It ranks findings in reports, and an outage makes `check` and `scan`
// fail. It never decides whether the webhook refuses a write.
enum class Impact : std::uint8_t {
  minor,  // What runs is already what the owner wrote.
  ordinary,
  outage  // For certain, spans or queries fail now, or the next pod does.
};

[[nodiscard]] constexpr std::string_view to_string(Impact impact) {
  if (impact == Impact::ordinary) return "ordinary";
  return impact == Impact::minor ? "minor" : "outage";
}

[[nodiscard]] constexpr Impact outage_if(bool is_certain) {
  return is_certain ? Impact::outage : Impact::ordinary;
}

// When the program that reads the file exits because of the problem.
enum class Fatal : unsigned char {
  never,
  load,   // while it loads the file: at startup and at every reload
  start,  // after loading, before it is ready
  later   // while running: when the value is first used
};
// The name used in reports; "" for `never`.
[[nodiscard]] constexpr std::string_view to_string(Fatal fatal) {
  constexpr std::array<std::string_view, 4> names = {"", "load", "start", "later"};
  return names[static_cast<std::size_t>(fatal)];
}

// A replacement in the text that a diagnostic is about.
struct Edit {
  Position begin;
  Position end;  // exclusive
  std::string replacement;
  bool may_have_secrets = false;  // the replacement repeats text of the file: never show it

  friend bool operator==(const Edit&, const Edit&) = default;
};

// What is wrong in general, for programs that do not know the code.
enum class Cause : unsigned char {
  invalid,
  missing,
  duplicate,
  forbidden,
  not_allowed,  // not one of the allowed values
  caller        // whoever makes the change may not
};

// An error may rest on records that do not cover the Tempo that runs. A suppression for the error's
// path can then lift it: the file is read on as if Tempo accepted that key or value.
enum class Lift : std::uint8_t { impossible, possible, applied };

// The tenant index of a finding that does not belong to one tenant.
inline constexpr std::uint32_t no_tenant = 0xFFFFFFFF;

// A case of a finding that other code words in its own way, so that nobody searches a message.
enum class Detail : std::uint8_t {
  none,
  adds_tenant,             // a loss concerns only tenants that get their first entry
  advises_removal,         // the hint says to remove the key
  announces_refusal,       // a warning says that the webhook may refuse the real write
  belongs_in_defaults,     // a limit stands beside `overrides.defaults`
  unread_retention,        // tempo.yaml has the retention only for another module
  depends_on_collector,    // one scrape is by a monitor, and the other by annotations
  advises_replicas,        // the hint is about a number of pods, and not about the finding's field
  lacks_partitions,        // Kafka's topic is created with fewer partitions than live-stores
  lacks_processors,        // nothing gives the metrics-generator a processor
  loses_processors,        // a first entry omits the processors that its tenant has had
  may_gain_processors,     // a tenant has none, but Tempo's API for overrides can add one
  probes_closed_port,      // a probe asks a port on which Tempo does not listen
  probes_wrong_scheme,     // a probe speaks plain HTTP to a port with TLS, or the reverse
  probes_loopback,         // a probe asks a port that Tempo opens only on localhost
  probes_prefixed_path,    // a probe asks a path that `http_path_prefix` takes away
  probes_mutual_tls,       // an HTTP probe asks a port that requires a client certificate
  probes_sidecar,          // only an injected sidecar could answer a probe
  lacks_receivers,         // other pods reach no receiver of a distributor
  lacks_volume,            // nothing is mounted where Tempo keeps its traces
  lists_supported_fields,  // no known name is near
  cannot_make_directory,   // Tempo exits, because its user may not create a directory in the image
  fails_to_start,          // the container cannot start, as when its command is a flag
  ignored_opt_out,         // an unread key is meant to turn off a feature that stays on
  escapes_disabled_compaction  // a tenant loses `compaction_disabled` of the defaults
};

[[nodiscard]] constexpr bool is_probe_that_must_fail(Detail detail) {
  return detail == Detail::probes_closed_port || detail == Detail::probes_wrong_scheme ||
         detail == Detail::probes_loopback || detail == Detail::probes_prefixed_path ||
         detail == Detail::probes_mutual_tls;
}

// Returns whether a warning says that Tempo's container cannot start. Unlike a probe that must
// fail, such a warning never causes a refusal, and does not affect whether a namespace is ready to
// be enforced.
[[nodiscard]] constexpr bool is_warning_of_failed_start(Detail detail) {
  return detail == Detail::cannot_make_directory || detail == Detail::fails_to_start;
}

// A plain value that owns its strings.
struct Diagnostic {
  std::string code;  // stable identifier, e.g. "overrides/unknown-field"; documented in docs/
  Severity severity = Severity::error;
  std::string message;  // what is wrong: one sentence, without the position
  // The path in the document, e.g. "team-a.ingestion.rate_limit_bytes"; may be empty.
  std::string path;
  Position position;                 // unknown if the problem concerns the whole file
  std::string hint;                  // how to fix it; may be empty
  bool tempo_rejects = false;        // the configured Tempo version refuses to load the file
  Fatal tempo_fatal = Fatal::never;  // Tempo exits because of it
  Cause cause = Cause::invalid;
  bool from_policy = false;  // a requirement of the policy: the Tempo version makes no difference
  // Applied together, they remove the finding and cause no error. Empty: the hint is advice.
  std::vector<Edit> edits = {};
  // Why it has none although others with its code do: "tenant 'a' has other errors".
  std::string no_edits_because = {};
  // An index into the tenants of the file. The path cannot tell, because a name may imitate a path.
  std::uint32_t tenant = no_tenant;
  // The tenant by name, for suppressions; empty if the finding concerns none, or several.
  std::string tenant_name = {};
  // What is at fault, to tell an old finding from a new one. It may be a credential, so it is
  // compared and never shown. A rule sets it unless it is the scalar at `position`.
  std::string offending_value = {};
  std::uint32_t part = 0;  // the index of the text, if several texts are checked as one file
  // The fields of tempo.yaml that the hint quotes with their whole paths. Where the user writes
  // something else than that file, such as Helm values, each is replaced by its name there.
  std::vector<std::string> hint_paths = {};
  bool is_old = false;        // the stored object has it too
  bool is_tolerated = false;  // it is an error that only the ratchet lets pass
  Detail detail = Detail::none;
  bool is_of_some_versions = false;  // the version is not known, and not all that may run have it
  // What the policy's author says about the broken rule or limit.
  std::vector<std::string> reasons = {};
  Impact impact = Impact::ordinary;
  Lift lift = Lift::impossible;
  bool states_consequence = false;  // the message says that Tempo would crash or not start
  bool advises_scan = false;        // the hint only sends the reader to `scan`
  bool names_tenant = false;        // the first clause of the message has the name of its tenant
  // The file's values that the message repeats. An excerpt of the line need not mask them.
  std::vector<std::string> quoted_values = {};
  // What the hint proposes for the key or value at `position`. It stays if the edits are removed.
  std::string correction = {};

  // True if Tempo rejects the file or exits; no policy may lower such a finding and no cap may hide
  // it.
  [[nodiscard]] bool stops_tempo() const { return tempo_rejects || tempo_fatal != Fatal::never; }
  [[nodiscard]] bool is_minor() const {
    return severity == Severity::warning && impact == Impact::minor;
  }
  [[nodiscard]] bool is_outage() const {
    return severity == Severity::warning && impact == Impact::outage;
  }
};

using Diagnostics = std::vector<Diagnostic>;

inline void end_hint_with(Diagnostic& diagnostic, std::string_view clause) {
  diagnostic.hint.append(diagnostic.hint.empty() ? "" : "; ").append(clause);
}

// Adds a reason of the policy's author, unless it is empty.
inline void add_reason(Diagnostic& diagnostic, const std::string& reason) {
  if (!reason.empty()) diagnostic.reasons.push_back(reason);
}

// A report prints the reasons as the last clauses of the hint.
[[nodiscard]] inline std::string hint_with_reasons(const Diagnostic& diagnostic) {
  std::string hint = diagnostic.hint;
  for (const std::string& reason : diagnostic.reasons)
    hint.append(hint.empty() ? "" : "; ").append(reason);
  return hint;
}

// The clause goes in front, because a hint may end in YAML to paste.
inline void start_hint_with(Diagnostic& diagnostic, std::string_view clause) {
  diagnostic.hint.insert(0, std::string(clause) + (diagnostic.hint.empty() ? "" : "; "));
}

// For a Diagnostic or an UnlistedFinding that may not apply to the Tempo that reads the file.
template <class Finding>
void lower_to_warning(Finding& finding) {
  finding.severity = Severity::warning;
  finding.tempo_rejects = false;
  finding.tempo_fatal = Fatal::never;
}

// For a finding that rests on something which is not known.
inline void doubt_outage(Diagnostic& diagnostic) {
  if (diagnostic.impact == Impact::outage) diagnostic.impact = Impact::ordinary;
}

// "policy.yaml:14:7: unknown key 'anotations' (did you mean 'annotations'?)"
[[nodiscard]] inline std::string describe(std::string_view file, const Diagnostic& diagnostic) {
  std::string line(file);
  if (diagnostic.position.known()) {
    line += ':' + std::to_string(diagnostic.position.line) + ':' +
            std::to_string(diagnostic.position.column);
  }
  line += ": " + diagnostic.message;
  if (!diagnostic.hint.empty()) line += " (" + diagnostic.hint + ")";
  return line;
}

}  // namespace tempo_admission
