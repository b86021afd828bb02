// What a check finds, with places in the user's files. Knows nothing of output formats.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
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

// A line as it may be shown; empty if it must not be. Copies share it: many findings can be on one
// line, and a line can be as long as the file.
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

// What --fix does about a finding. commented_out: Tempo loads the file, without the setting.
enum class FixOutcome : std::uint8_t { left, fixed, commented_out };

struct ReportedFinding {
  policy::Finding finding;
  std::optional<Position> in_file = {};  // position in the file; nullopt if it cannot be mapped
  Excerpt excerpt = {};                  // the finding's line
  // Of each edit of the finding: the same in the file; nullopt if it cannot be mapped.
  std::vector<std::optional<Edit>> edits_in_file = {};
  std::string file = {};  // of these positions; empty: the file of the result
  // Of the key whose value the finding is about: the next best place if in_file is unknown.
  std::optional<Position> key_in_file = {};
  // Where several installations share its file: the places of those that have it.
  std::vector<std::string> installations = {};
  std::vector<std::string> tenants = {};  // whose retention a loss is about; "*": all others
  std::string written_path = {};  // for people, where a chart has made the finding's path of
                                  // another Only `check --upgrade` sets these.
  FixOutcome after_fix = FixOutcome::left;
  bool is_new = false;  // the Tempo that runs now does not have this finding
  // It would stop Tempo, but what is not known of the installation may remove it.
  bool may_stop_tempo = false;
  bool may_be_rejected = false;  // the same for a finding by which Tempo does not load the file
  bool may_be_outage = false;    // It would be an outage if all of the installation were known.
  // In a scan: its rule enforces, and only the ratchet has lowered the finding's mode.
  bool is_tolerated = false;
  bool is_covered_by_another = false;  // For people, one finding speaks for its whole release.

  // False if it has no edits, or if they cannot be written in the file.
  [[nodiscard]] bool is_fixable() const {
    return !edits_in_file.empty() &&
           std::ranges::all_of(edits_in_file, [](const auto& edit) { return edit.has_value(); });
  }
  // The best known place in the file; nullopt: only the object's is.
  [[nodiscard]] std::optional<Position> place() const { return in_file ? in_file : key_in_file; }
};

// True if the edits must not be in a report; --fix applies them all the same.
[[nodiscard]] inline bool shows_secrets(const std::vector<Edit>& edits) {
  return std::any_of(edits.begin(), edits.end(), [](const Edit& edit) {
    const bool has_url = edit.replacement.find("://") != std::string::npos;
    return edit.may_have_secrets || has_url;
  });
}

// A finding that the policy has turned off.
struct SuppressedReport {
  ReportedFinding reported;
  std::string reason;
};

// Why the enforcing webhook refuses the next edit of a stored object, unless the edit corrects it.
struct BlockedEdit {
  std::string tenant;  // Only edits of this tenant are refused. Empty: every edit of the file is.
  Diagnostic reason;
};

// What the user wrote. The last two are judged in a ConfigMap that exists nowhere, and `name` is
// the key of a part.
enum class Written : std::uint8_t { object, file, part_of_file };

// One object that a rule selects, or that an API server would refuse.
struct CheckResult {
  std::string file;
  std::uint32_t line = 1;  // where the object starts
  std::string kind;
  std::string namespace_name;
  std::string name;  // or generateName
  std::vector<kube::PatchOp> patch;
  std::vector<Edit> patch_edits = {};  // the patch in the file; empty if it cannot be written there
  std::optional<bool> tempo_accepts;
  std::optional<bool> tempo_runs;
  std::string tempo_version;  // empty: no overrides file was judged
  policy::VersionSource tempo_version_from = policy::VersionSource::fallback;
  // What runs now, for `check --upgrade`; nullopt for objects without Tempo's files.
  std::optional<tempo::Version> upgraded_from = {};
  std::string older_release = {};    // "2.3", if `upgraded_from` only stands in for it
  tempo::VersionSet loaded_by = {};  // if the version is unknown: those known to load the files
  std::vector<ReportedFinding> findings;
  std::vector<std::string> keys = {};  // of a ConfigMap: those that rules judge
  std::map<policy::TextFormat, std::string> mounted_keys = {};  // and that a container reads
  std::vector<SuppressedReport> suppressed = {};                // at most 100 of each rule
  std::size_t suppressed_count = 0;                             // all of them
  Written written = Written::object;
  bool is_preview = false;    // the result is that of a corrected text which was not saved
  bool is_partial = false;    // there is no verdict, because its installation lacks something
  bool is_unguarded = false;  // of a stored object: no rule applies to an edit of it, or of a file
  bool lacks_tempo_labels = false;  // of a stored Service, which `scan --annotate` then skips
  bool is_upgraded = false;         // it runs the Tempo that an upgrade leads to, or a newer one
  std::string installation = {};    // the place of the nearest one that it belongs to; may be empty
  // `tempo_version` with its patch, if a flag or the policy has decided it; otherwise empty.
  std::string judged_as = {};
  // The file that a chart or the operator makes of this part of a file; otherwise empty.
  std::string becomes = {};
  // An error of its own is listed once, under another result that reads the same lines.
  bool has_denial_listed_elsewhere = false;
  std::vector<BlockedEdit> blocked_edits = {};  // of a stored object
  // The same for the rules and limits that the policy itself holds in a lower mode.
  std::vector<BlockedEdit> audited_edits = {};

  [[nodiscard]] bool allowed() const {
    return !has_denial_listed_elsewhere &&
           std::ranges::none_of(findings, policy::denies, &ReportedFinding::finding);
  }
};

// True if --fix tries the finding's edits. Whoever reads a Secret by accident should not find it
// changed.
[[nodiscard]] inline bool has_fix(const CheckResult& result, const ReportedFinding& reported) {
  return reported.is_fixable() && result.kind != "Secret";
}

[[nodiscard]] bool keeps_tempo_from_starting(const Diagnostic& problem);
// The same for a finding that no doubt has lowered to a warning.
[[nodiscard]] bool prevents_restart(const ReportedFinding& found);
// True for a probe of the kubelet that cannot succeed.
[[nodiscard]] bool is_failing_probe(const Diagnostic& problem);
// True if either of these two holds.
[[nodiscard]] bool fails_new_pods(const ReportedFinding& found);
// Returns true for a warning which says that no new pod becomes ready. It covers more cases than
// is_failing_probe(), and those do not affect whether a namespace is ready to be enforced.
[[nodiscard]] bool is_outage_of_new_pods(const Diagnostic& problem);

// "KIND/NAME" of a CheckResult or a NotJudgedObject.
[[nodiscard]] std::string name_in_namespace(const auto& object) {
  return object.kind + '/' + object.name;
}

// The annotations that a patch adds, by their keys.
[[nodiscard]] std::map<std::string, std::string> annotations_in(
    const std::vector<kube::PatchOp>& patch);

// True if Tempo is known to load the object's files, a finding says why it does not, or an upgrade
// leaves them alone.
[[nodiscard]] bool has_tempo_verdict(const CheckResult& result);

// Visits the suppressed findings too.
void for_each_finding(CheckResult& result, const auto& visit) {
  for (ReportedFinding& found : result.findings) visit(found);
  for (SuppressedReport& one : result.suppressed) visit(one.reported);
}

// The file that the finding's positions are in.
[[nodiscard]] inline const std::string& file_of(const CheckResult& result,
                                                const ReportedFinding& reported) {
  return reported.file.empty() ? result.file : reported.file;
}

// What looks like Tempo's, and no rule judges.
struct NotJudgedObject {
  std::string file;
  std::uint32_t line = 1;  // where the object starts
  std::string kind;
  std::string namespace_name;
  std::string name;  // or generateName
  std::string key;   // of a ConfigMap; empty: the whole object
  std::string reason;
  Written written = Written::object;
  std::string installation = {};  // the place of the one that it makes partial; may be empty
  bool lacks_rule = false;        // it would be judged if a rule selected it
  std::string hint = {};          // as of a finding
};

// A Service of Tempo that no rule selects. That is no finding, and no gap.
struct UnselectedService {
  std::string file;
  std::uint32_t line = 1;  // where the object starts
  std::string namespace_name;
  std::string name;  // or generateName
  std::string reason;
  std::string hint = {};  // as of a finding
};

// What a search in directories left out.
struct SkippedFiles {
  std::size_t hidden = 0;                          // and directories
  std::size_t links = 0;                           // symbolic ones
  std::size_t excluded = 0;                        // by the user
  std::size_t other = 0;                           // neither YAML nor JSON, by name
  std::size_t no_object = 0;                       // YAML or JSON without anything of Tempo's
  std::map<std::string, std::string> unread = {};  // why each of these files cannot be read

  [[nodiscard]] std::size_t all() const { return hidden + links + excluded + other + no_object; }
  friend bool operator==(const SkippedFiles&, const SkippedFiles&) = default;
};

// An installation as a report lists it.
struct ListedInstallation {
  Place place;
  discovery::Tool tool = discovery::Tool::manifests;
  helm::ChartVersion chart = {};
  std::string tempo_version = {};  // empty: not known
  bool is_complete = true;         // otherwise the report lists what it lacks as not judged
  bool is_unpinned = false;        // its image has the tag `latest`, or none
  std::string name = {};           // in a scan: of its Helm release, or else of its workload
};

struct CheckReport {
  std::size_t files = 0;
  std::size_t objects = 0;  // read, whether or not a rule selects them
  std::vector<CheckResult> results;
  std::vector<NotJudgedObject> not_judged = {};
  SkippedFiles skipped = {};
  std::vector<ListedInstallation> installations = {};
  std::optional<std::size_t> old = {};  // findings that --base has left out; of the last part
  std::vector<UnselectedService> unselected = {};
  // If the only object is a Service: a sentence for each of the user's rules that misses it.
  std::vector<std::string> missed_rules = {};
};

// The Services of a release are known only when its chart has been applied.
using ServicesByRelease = std::map<const discovery::Installation*, discovery::ExposedServices>;

// All that a check of some texts gives.
struct CheckRun {
  CheckReport report;
  std::vector<Endpoint> endpoints;
  std::vector<std::string> failures;             // "FILE: why it could not be judged"
  std::vector<std::string> notes;                // what was assumed about the texts
  std::vector<std::string> fix_notes;            // what fix_all() corrected, and what it left
  std::vector<ResolvedInstallation> parts = {};  // of the installations, if they were asked for
  ServicesByRelease exposed_services = {};       // of the releases among the options' installations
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
  std::size_t losses = 0;  // findings about lost traces, among those two
  std::size_t suppressed = 0;
  std::size_t not_judged = 0;
  SkippedFiles skipped = {};
  bool is_cut = false;             // not all findings were looked for: there may be more
  std::size_t tempo_verdicts = 0;  // results with has_tempo_verdict()
  bool is_preview = false;         // as for one of its results
  std::optional<std::size_t> old = {};

  Summary& operator+=(const CheckReport& report);
  Summary& operator+=(const CheckResult& result);
};

[[nodiscard]] Summary summarize(const CheckReport& report);

}  // namespace tempo_admission::check
