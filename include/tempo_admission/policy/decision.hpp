// The answer to one admission request: what the caller receives and what is only recorded. Knows
// nothing of how it was reached.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
struct Tenant;
}

namespace tempo_admission::policy {

// The findings of a rule that are not listed.
struct Omitted {
  std::size_t errors = 0;
  std::size_t warnings = 0;
  bool is_cut = false;  // the search ended early, so there may be more
  // Those of them whose code is known, by code and severity.
  std::map<std::pair<std::string, Severity>, std::size_t> by_code = {};

  friend bool operator==(const Omitted&, const Omitted&) = default;
};

// The end of a hint that ends with a command for the shell.
struct Step {
  std::size_t start = 0;       // in the hint
  bool needs_webhook = false;  // the command works only if the webhook enforces the rule
};

// A setting of tempo.yaml, or of its flag, that breaks a limit. These words quote only the policy.
struct BrokenLimit {
  std::string field;   // its path in tempo.yaml; empty if the check ignores flags
  std::string demand;  // "the retention must be at least 10d"
  std::string reason;
};

// The members of a Finding that only a loss of traces has. An error that a suppression can lift has
// a `confirmation` too.
struct LossDetails {
  // The entry for the policy's suppressions, and the same for the owners' ConfigMap, which is empty
  // if it has no such form.
  std::string confirmation = {};
  std::string owners_entry = {};
  std::size_t expired_confirmations = 0;  // the owners' entries that would have covered it
  // Of a shorter retention: its tenants, without those whose names the writer may not learn.
  std::vector<std::string> losing_tenants = {};
};

// The members of a Finding that are only about the annotations of a Service.
struct AnnotationDetails {
  std::string missing = {};  // "key=value", if the finding is that a Service lacks this annotation
  // "key=value", if the finding is that the webhook would replace a value that it has added.
  std::string update = {};
  std::vector<std::string> keys_to_remove = {};  // of a Service's leftover annotations
};

// A diagnostic and the rule that produced it.
struct Finding {
  std::string rule = {};  // the rule's name in the policy
  Mode mode = Mode::off;  // the rule's, under the ceiling
  std::string key = {};   // of the ConfigMap's data, e.g. "overrides.yaml"; empty for Services
  Diagnostic what;        // its position is relative to the key's value
  EvidenceSet evidence = {};
  std::optional<Omitted> omitted = {};  // only in the finding that ends a capped list
  std::optional<Step> step = {};
  std::optional<BrokenLimit> broken_limit = {};
  // The rule that the hint introduces. It quotes the policy, so it is never written to a cluster.
  std::string rule_to_add = {};
  // Why this violation is only a warning. FindingCollector::weigh() sets it.
  Excuse excuse = Excuse::none;
  // Every error has this for the webhook's answer. For a report, only one has it in `what.reasons`.
  std::string reason_of_rule = {};
  LossDetails loss = {};
  AnnotationDetails annotation = {};
};

// Returns `advice`, followed by the clause that introduces the finding's confirmation, if any.
[[nodiscard]] inline std::string or_confirm(std::string advice, const Finding& finding) {
  if (finding.loss.confirmation.empty()) return advice;
  if (advice.ends_with("confirm the change")) return advice + " in the policy's suppressions";
  if (finding.what.lift != Lift::possible)
    return advice + "; or confirm the change in the policy's suppressions";
  if (!advice.empty())
    advice += advice.find('\n') != advice.npos ? "\n" : advice.ends_with('?') ? " " : "; ";
  return advice + "if your Tempo accepts this, confirm that in the policy's suppressions";
}

inline constexpr const char* note_on_improvement =
    "this is only a warning, because the edit improves the tenant";

// This is the `key` of every finding about a workload.
inline constexpr std::string_view pod_template_key = "spec.template";

// As a report prints it: a rule or a confirmation follows in a line of its own.
[[nodiscard]] inline std::string hint_of(const Finding& finding) {
  std::string hint = hint_with_reasons(finding.what);
  if (!finding.rule_to_add.empty()) return hint + ":\n" + finding.rule_to_add;
  const bool has_offer = !hint.empty() || finding.what.lift == Lift::possible;
  if (!has_offer || finding.loss.confirmation.empty()) return hint;
  return or_confirm(hint, finding) + ":\n" + finding.loss.confirmation;
}

// What a finding does, once FindingCollector has weighed it. A suppressed one does nothing.
enum class Action : std::uint8_t { refuse, warn, record };

[[nodiscard]] inline Action action_of(const Finding& finding) {
  if (finding.mode == Mode::enforce && finding.what.severity == Severity::error)
    return Action::refuse;
  return finding.mode >= Mode::warn ? Action::warn : Action::record;
}

// A request is denied if and only if one of its findings denies.
[[nodiscard]] inline bool denies(const Finding& finding) {
  return action_of(finding) == Action::refuse;
}

[[nodiscard]] inline bool denies_for_retention(const Finding& finding) {
  return denies(finding) && finding.evidence.has(Evidence::retention_limit);
}

// What audit and warn count as `would_deny`. No mode would deny an object that no rule selects.
[[nodiscard]] inline bool denies_if_enforced(const Finding& finding) {
  return finding.what.severity == Severity::error && !finding.evidence.has(Evidence::unlabelled) &&
         !finding.evidence.has(Evidence::patched_if_enforced);
}

// Returns the finding that ends a capped list, with its words for these counts.
[[nodiscard]] Finding with_omitted(Finding end_of_list, Omitted omitted);

// A change to one tenant, for the audit record. Secrets and free text are "<redacted>".
struct TenantChange {
  // A change of `access` is about a declaration, and has only `after`: a line of
  // tempo::access_changes().
  enum class What : std::uint8_t { added, removed, changed, access } what = What::changed;
  std::string tenant;
  std::string field;  // scoped path; empty for added and removed
  std::string before;
  std::string after;
  bool sets_number = false;                         // `after` is a number, a size or a duration
  std::shared_ptr<const tempo::Tenant> entry = {};  // of a tenant that is added to the overrides
  std::size_t omitted = 0;  // changes of fields that follow this one, and are only counted
};

// The number of changes, with the omitted ones.
[[nodiscard]] std::size_t full_count(const std::vector<TenantChange>& changes);

// The fields that an added tenant sets, as changes without a tenant.
[[nodiscard]] std::vector<TenantChange> first_values_of(const TenantChange& added);

// A violation that a write brings in. An exempt user's write is not judged, so it has a field and
// its new number in place of a code.
struct ExcusedViolation {
  Excuse excuse = Excuse::none;
  std::string tenant = {};  // empty if there is none, or the writer may not learn it
  std::string code = {};
  std::string field = {};
  std::string value = {};

  std::strong_ordering operator<=>(const ExcusedViolation&) const = default;
};

// Why a write was admitted despite its violations.
struct Excused {
  std::set<ExcusedViolation> violations = {};
  std::size_t old = 0;  // violations that the stored object has too
  bool is_cut = false;  // there may be more of both

  [[nodiscard]] bool empty() const { return violations.empty() && old == 0; }
};

// A rule that selected the object, and what it did or would have done.
struct RuleHit {
  std::size_t rule = 0;  // index into Policy::rules()
  Mode mode = Mode::off;
  bool would_patch = false;    // it had annotations to add (added when mode is enforce)
  bool would_deny = false;     // one of its findings denies, or would if it were enforced
  bool is_unlabelled = false;  // the object lacks its labels, so most errors only warn
};

// A finding that the policy has turned off.
struct SuppressedFinding {
  Finding finding;
  std::string reason;
};

// The verdict on the files of one kind in an object; nullopt: not read to the end.
struct FileVerdict {
  TextFormat kind = TextFormat::overrides;
  std::optional<bool> accepts;  // would Tempo load them?
  std::optional<bool> runs;     // and run with them?
};

// The merged results of all rules for one object, from which the decision is concluded.
struct ReviewResult {
  std::vector<kube::PatchOp>
      patch;  // sent: of rules in enforce; empty unless the phase is mutate and allowed
  std::vector<kube::PatchOp>
      would_patch;                // not sent: what rules in warn and audit would have added
  std::vector<Finding> findings;  // every broken rule, in policy order
  std::vector<SuppressedFinding> suppressed;  // at most 100 of each rule
  std::size_t suppressed_count = 0;           // all of them
  // While the rules run, this has only the violations that neither list above has room for.
  Excused excused;
  std::vector<RuleHit> rules;         // every rule that selected the object; empty: no rule applies
  std::vector<TenantChange> changes;  // in a tenant ConfigMap
  std::optional<bool> tempo_accepts;  // would this Tempo load the file? nullopt: no overrides file,
                                      // or not read to the end
  std::optional<bool> tempo_runs;     // and run with it? false also where a finding is fatal
  std::vector<FileVerdict> files;     // the same for each kind of file that Tempo reads
  std::optional<tempo::Version> tempo_version;  // the version it was judged for
  VersionSource tempo_version_from = VersionSource::fallback;
  tempo::Fit tempo_fit = tempo::Fit::exact;  // of the release that runs, to `tempo_version`
  tempo::VersionSet loaded_by;      // if that is unknown: the versions known to load the files
  bool depends_on_version = false;  // something stops this Tempo that would not stop another
  bool is_of_copy = false;          // a preflight copy or a planned write, which no Tempo reads
  bool lacks_changes = false;       // a file could not be compared, so `changes` is incomplete
};

// The result of a review, and the response that follows from it.
struct Decision : ReviewResult {
  bool allowed = true;
  std::optional<kube::Status> denial = {};  // present exactly when not allowed
  std::vector<std::string> warnings =
      {};  // to the caller: few, each safe as an HTTP Warning header
  // These are sorted, and deterministic for the object.
  std::vector<std::pair<std::string, std::string>> audit_annotations = {};
  bool is_of_exempt_user = false;  // rules select the object, but only its changes are recorded
};

// What the finding says, in words that quote no file. They are valid for the life of the program.
[[nodiscard]] std::string_view meaning_of(const Diagnostic& what);

// The tenant that any output may name beside the finding; empty if there is none. `tenant_name`
// itself serves suppressions, and may come from a Secret or from a fetched ConfigMap.
[[nodiscard]] std::string_view shown_tenant(const Diagnostic& what);

// The message, with that tenant in front unless the message names it already.
[[nodiscard]] std::string message_with_tenant(const Diagnostic& what);

// The part of the path that message_with_tenant() leaves unsaid. If the message names
// 'rate_limit_bytes', that is "ingestion" of "shop.ingestion.rate_limit_bytes".
[[nodiscard]] std::string_view unsaid_path(const Diagnostic& what);

// A hint that quotes no file either; empty if this case has none.
[[nodiscard]] std::string_view advice_for(Detail detail);

}  // namespace tempo_admission::policy
