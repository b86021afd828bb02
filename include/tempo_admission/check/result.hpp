// The results of a check, with locations in the user's files. They are independent of the output
// format.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/check/endpoints.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

// A source line to show with a finding. It is empty if the line must not be shown. Copies share the
// string, because one line can have many findings and can be as long as the whole file.
class Excerpt {
 public:
  Excerpt() = default;
  explicit Excerpt(std::string line)
      : line_(std::make_shared<const std::string>(std::move(line))) {}

  [[nodiscard]] std::string_view text() const {
    return line_ ? std::string_view(*line_) : std::string_view();
  }

 private:
  std::shared_ptr<const std::string> line_;
};

// What --fix does about a finding. `commented_out` means that the setting is commented out so that
// Tempo can load the file.
enum class FixOutcome : std::uint8_t { left, fixed, commented_out };

struct ReportedFinding {
  policy::Finding finding;
  std::optional<Position> in_file = {};  // position in the file; nullopt if it cannot be mapped
  Excerpt excerpt = {};                  // the finding's line
  // The finding's edits, mapped to positions in the file. An edit that cannot be mapped is nullopt.
  std::vector<std::optional<Edit>> edits_in_file = {};
  // The file that the positions refer to. If empty, it is the file of the `CheckResult`.
  std::string file = {};
  // The position of the key whose value the finding is about. It is the fallback for `in_file`.
  std::optional<Position> key_in_file = {};
  // If several installations share the file, the locations of the ones that have this finding.
  std::vector<std::string> installations = {};
  // For a finding about lost traces, the affected tenants. "*" means all unlisted tenants.
  std::vector<std::string> tenants = {};
  // The path of the field in the user's input, such as "tenantsByName.shop.write". It is set only
  // if a chart or the operator generates a different path from it.
  std::string written_path = {};
  FixOutcome after_fix = FixOutcome::left;  // set by predict_fixes() and plan_upgrade()
  bool is_new = false;  // set by plan_upgrade() if the running version does not have this finding
  // If a finding is downgraded to a warning because its installation is only partly known, these
  // three flags record how serious it was before.
  bool may_stop_tempo = false;
  bool may_be_rejected = false;  // Tempo would refuse to load the file
  bool may_be_outage = false;
  // Set by a scan if the finding's rule is enforced, but the webhook allows edits because the
  // stored object already has this error.
  bool is_tolerated = false;
  // True if human-readable reports omit this finding, because the hint of an equal finding on
  // another Service already covers the whole Helm release.
  bool is_covered_by_another = false;

  // Returns true if the finding has edits, and all of them can be applied to the file.
  [[nodiscard]] bool is_fixable() const {
    return !edits_in_file.empty() &&
           std::ranges::all_of(edits_in_file, [](const auto& edit) { return edit.has_value(); });
  }
  // Returns the best known position in the file, or nullopt if only the object's line is known.
  [[nodiscard]] std::optional<Position> place() const { return in_file ? in_file : key_in_file; }
};

// Returns true if the edits may contain credentials, so that a report must not show them. --fix
// still applies them.
[[nodiscard]] inline bool shows_secrets(const std::vector<Edit>& edits) {
  return std::any_of(edits.begin(), edits.end(), [](const Edit& edit) {
    const bool has_url = edit.replacement.find("://") != std::string::npos;
    return edit.may_have_secrets || has_url;
  });
}

// A finding that the policy suppresses.
struct SuppressedReport {
  ReportedFinding reported;
  std::string reason;
};

// A reason why the enforcing webhook would refuse the next edit of a stored object, unless that
// edit fixes the problem.
struct BlockedEdit {
  // The tenant whose edits are refused. If empty, every edit of the file is refused.
  std::string tenant;
  Diagnostic reason;
};

// What the user's input was: a Kubernetes object, a plain file, or one part of a file, such as a
// Helm value. The last two are checked inside a placeholder ConfigMap. For `part_of_file`, the
// result's `name` is the key of that part.
enum class Written : std::uint8_t { object, file, part_of_file };

// The result for one object that a rule selects, or that an API server would refuse.
struct CheckResult {
  std::string file;
  std::uint32_t line = 1;  // where the object starts
  std::string kind;
  std::string namespace_name;
  std::string name;  // or generateName
  std::vector<kube::PatchOp> patch;
  // `patch` as edits of the file. Empty if the patch cannot be written there.
  std::vector<Edit> patch_edits = {};
  std::optional<bool> tempo_accepts;
  std::optional<bool> tempo_runs;
  std::string tempo_version;  // empty if none of Tempo's files was checked
  policy::VersionSource tempo_version_from = policy::VersionSource::fallback;
  // For `check --upgrade`, the version that runs now. It is nullopt for objects without Tempo's
  // files.
  std::optional<tempo::Version> upgraded_from = {};
  // If the running Tempo is a release that this program does not support, its version, such as
  // "2.3". `upgraded_from` is then only an approximation.
  std::string unrecorded_release = {};
  // If Tempo's version is unknown, the versions that are known to load the files.
  tempo::VersionSet loaded_by = {};
  std::vector<ReportedFinding> findings;
  std::vector<std::string> keys = {};  // the ConfigMap keys that rules check
  std::map<policy::TextFormat, std::string> mounted_keys = {};  // the keys that containers read
  std::vector<SuppressedReport> suppressed = {};                // at most 100 for each rule
  std::size_t suppressed_count = 0;                             // includes those beyond that limit
  Written written = Written::object;
  bool is_preview = false;  // the result describes a fixed file that was not saved
  bool is_partial = false;  // there is no verdict, because the installation is only partly known
  // Set by a scan if no rule applies to an edit of the object, or of one of its files.
  bool is_unguarded = false;
  // Set by a scan for a Service without Tempo's labels, which `scan --annotate` skips.
  bool lacks_tempo_labels = false;
  bool is_upgraded = false;  // already runs the upgrade's target version or a newer one
  // The location of the installation that the object belongs to, or "". If there are several, it is
  // the one whose files are closest to the object's file.
  std::string installation = {};
  // The full Tempo version, including the patch number, if a flag or the policy chose it. Otherwise
  // empty.
  std::string judged_as = {};
  // The name of the file that a chart or the operator generates from this input, if any.
  std::string becomes = {};
  // True if an error that denies this object was removed from `findings` as a duplicate, because
  // another result for the same lines already lists it.
  bool has_denial_listed_elsewhere = false;
  std::vector<BlockedEdit> blocked_edits = {};  // set only by a scan
  // Like `blocked_edits`, but caused by rules whose mode is below the policy's strictest mode.
  // These edits would be refused only if those rules were enforced too.
  std::vector<BlockedEdit> audited_edits = {};

  [[nodiscard]] bool allowed() const {
    return !has_denial_listed_elsewhere &&
           std::ranges::none_of(findings, policy::denies, &ReportedFinding::finding);
  }
};

// Returns true if --fix tries the finding's edits. It never edits a Secret, because the user may
// have passed one in by accident.
[[nodiscard]] inline bool has_fix(const CheckResult& result, const ReportedFinding& reported) {
  return reported.is_fixable() && result.kind != "Secret";
}

[[nodiscard]] bool keeps_tempo_from_starting(const Diagnostic& problem);
// Returns true if the finding keeps Tempo from starting and has not been downgraded to a warning.
[[nodiscard]] bool prevents_restart(const ReportedFinding& reported);
// Returns true for a finding about a kubelet probe that cannot succeed.
[[nodiscard]] bool is_failing_probe(const Diagnostic& problem);
// Returns true if prevents_restart() or is_failing_probe() holds.
[[nodiscard]] bool fails_new_pods(const ReportedFinding& reported);
// Returns true for a warning that new pods will not become ready: a probe must fail, or the
// container cannot start. Only the first case, is_failing_probe(), counts against enforcing the
// policy in the namespace.
[[nodiscard]] bool predicts_unready_pods(const Diagnostic& problem);

// Returns "KIND/NAME" for a CheckResult or a NotJudgedObject.
[[nodiscard]] std::string format_kind_and_name(const auto& object) {
  return object.kind + '/' + object.name;
}

// Returns the annotations that a patch adds.
[[nodiscard]] std::map<std::string, std::string> annotations_in(
    const std::vector<kube::PatchOp>& patch);

// Returns true if there is an answer to whether Tempo runs with the object's files: Tempo is known
// to load them, a finding explains why it does not, or the object is already upgraded.
[[nodiscard]] bool has_tempo_verdict(const CheckResult& result);

// Calls `visit` for each finding of the result, including the suppressed ones.
void for_each_finding(CheckResult& result, const auto& visit) {
  for (ReportedFinding& reported : result.findings) visit(reported);
  for (SuppressedReport& suppressed : result.suppressed) visit(suppressed.reported);
}

// Returns the file that the finding's positions refer to.
[[nodiscard]] inline const std::string& file_of(const CheckResult& result,
                                                const ReportedFinding& reported) {
  return reported.file.empty() ? result.file : reported.file;
}

// An object or file that seems to belong to Tempo, but that no rule checks.
struct NotJudgedObject {
  std::string file;
  std::uint32_t line = 1;  // where the object starts
  std::string kind;
  std::string namespace_name;
  std::string name;  // or generateName
  std::string key;   // a ConfigMap key, or empty for the whole object
  std::string reason;
  Written written = Written::object;
  // The location of the installation that is only partly known because this object is unchecked. It
  // may be empty.
  std::string installation = {};
  bool lacks_rule = false;  // it would be checked if a rule selected it
  std::string hint = {};    // advice for the user
};

// A Tempo Service that no rule selects. It is listed only for information, and counts neither as a
// finding nor as unchecked input.
struct UnselectedService {
  std::string file;
  std::uint32_t line = 1;  // where the object starts
  std::string namespace_name;
  std::string name;  // or generateName
  std::string reason;
  std::string hint = {};  // advice for the user
};

// Counts the files that a directory search skipped.
struct SkippedFiles {
  std::size_t hidden = 0;                          // hidden files and directories
  std::size_t links = 0;                           // symbolic links
  std::size_t excluded = 0;                        // excluded by the user
  std::size_t other = 0;                           // the name is not that of a YAML or JSON file
  std::size_t no_object = 0;                       // YAML or JSON that is unrelated to Tempo
  std::map<std::string, std::string> unread = {};  // the error for each unreadable file

  [[nodiscard]] std::size_t all() const { return hidden + links + excluded + other + no_object; }
  friend bool operator==(const SkippedFiles&, const SkippedFiles&) = default;
};

// An installation as a report lists it.
struct ListedInstallation {
  Place place;
  discovery::Tool tool = discovery::Tool::manifests;
  helm::ChartVersion chart = {};
  std::string tempo_version = {};  // empty if unknown
  bool is_complete = true;         // if false, `CheckReport::not_judged` lists the missing parts
  bool is_unpinned = false;        // its image has the tag `latest`, or none
  std::string name = {};  // Set by a scan: the name of the Helm release, or else of the workload.
  bool may_hide_settings = false;  // A missing part is not merely assumed to change nothing.
};

struct CheckReport {
  std::size_t files = 0;
  std::size_t objects = 0;  // all objects that were read, whether or not a rule selects them
  std::vector<CheckResult> results;
  std::vector<NotJudgedObject> not_judged = {};
  SkippedFiles skipped = {};
  std::vector<ListedInstallation> installations = {};
  // The number of findings that --base omitted because the base has them too. If a report is
  // produced in parts, the count in the last part is the total.
  std::optional<std::size_t> old = {};
  std::vector<UnselectedService> unselected = {};
  // If the input is a single Service, this has one explanation for each of the user's rules that
  // does not select the Service.
  std::vector<std::string> missed_rules = {};
};

// Returns the report's result that has the same `key` as `other`, a result of another run. If there
// is none, adds one about the same input, without findings and without a verdict.
CheckResult& find_or_add_result(const CheckResult& other, const auto& key, CheckReport& report) {
  const auto existing = std::ranges::find(report.results, std::invoke(key, other), key);
  if (existing != report.results.end()) return *existing;
  CheckResult& result = report.results.emplace_back();
  result.file = other.file;
  result.line = other.line;
  result.kind = other.kind;
  result.namespace_name = other.namespace_name;
  result.name = other.name;
  result.written = other.written;
  return result;
}

// The Services of each Helm release. They are known only after its values have been resolved.
using ServicesByRelease = std::map<const discovery::Installation*, discovery::ExposedServices>;

// Everything that one call of the checker returns.
struct CheckRun {
  CheckReport report;
  std::vector<Endpoint> endpoints;
  std::vector<std::string> failures;  // "FILE: why it could not be judged"
  std::vector<std::string> notes;     // assumptions that were made about the input
  std::vector<std::string>
      fix_notes;  // what apply_automatic_fixes() fixed, and what it could not fix
  // What the checked files show of each installation, for use with merge_partial_installations().
  // It is filled in only if `CheckOptions::include_installation_parts` is set.
  std::vector<ResolvedInstallation> parts = {};
  ServicesByRelease exposed_services = {};  // for the releases in CheckOptions::installations
  // The locations of the releases whose chart is from the current repository and has no version.
  std::set<std::string> unpinned_releases = {};
};

struct Summary {
  std::size_t files = 0;
  std::size_t objects = 0;
  std::size_t selected = 0;
  std::size_t allowed = 0;
  std::size_t denied = 0;
  std::size_t patched = 0;
  std::size_t errors = 0;
  std::size_t warnings = 0;
  std::size_t losses = 0;  // the errors and warnings that are about lost traces
  // The codes of the warnings that are outages. In an upgrade plan, only new ones count.
  std::set<std::string> outage_codes = {};
  std::size_t suppressed = 0;
  std::size_t not_judged = 0;
  SkippedFiles skipped = {};
  bool is_cut = false;             // checking stopped early, so there may be more findings
  std::size_t tempo_verdicts = 0;  // results with has_tempo_verdict()
  bool is_preview = false;         // at least one result is a preview
  std::optional<std::size_t> old = {};

  Summary& operator+=(const CheckReport& report);
  Summary& operator+=(const CheckResult& result);
};

[[nodiscard]] Summary summarize(const CheckReport& report);

}  // namespace tempo_admission::check
