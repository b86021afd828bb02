// The input of a check: the contents of files, and the options that describe how to read them.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

// The name and the contents of one input file.
struct NamedText {
  std::string file;  // as named on the command line
  std::string text;  // UTF-8 without a byte order mark; it may be invalid
  // The bytes of a file with a byte order mark. Empty for any other file, whose bytes are `text`.
  std::string original = {};

  [[nodiscard]] const std::string& bytes() const { return original.empty() ? text : original; }
  friend bool operator==(const NamedText&, const NamedText&) = default;
};

enum class InputKind : std::uint8_t { manifests, overrides, helm_values, config };

struct CheckOptions {
  InputKind input = InputKind::manifests;
  std::optional<kube::Phase> phase = {};  // nullopt: mutate, then validate the result
  // The value of --mode. It becomes the mode of the findings in a tempo.yaml, except for the policy
  // violations that the webhook will see too.
  std::optional<policy::Mode> ceiling = {};
  // The current time, which commands always set. If it is nullopt, every policy entry with an end
  // date counts as expired.
  std::optional<std::chrono::sys_seconds> now = std::chrono::sys_seconds();
  std::string namespace_name = "default";  // for objects without a namespace
  policy::Terms tempo = {};
  // True if the user specified `tempo.upgraded_from`. Otherwise that version is a guess, and a
  // version found in the files takes precedence.
  bool names_running_version = false;
  // The chart that Helm values are for. If empty, it is detected from the files or their keys.
  helm::ChartVersion chart = {};
  // True if a chart from the current repository without a version is read as the newest release.
  // Otherwise it is read as any release. See report_findings_for_newest_charts().
  bool assumes_newest_charts = false;
  // Given the file of a release that names no chart, returns the chart that was guessed for it in
  // the base of a comparison, or "". It may be null.
  std::function<std::string(const std::string&)> chart_guessed_in_base = {};
  // The installations that read the input files. They must outlive the check. If the list is empty,
  // the way in which Helm values are merged is derived from the values themselves, and all other
  // files are checked using only the options above.
  std::span<const discovery::Installation* const> installations = {};
  // The input files, and the files that declare `installations`, that nothing seems to deploy.
  std::set<std::string> undeployed_files = {};
  // True if a directory search found the files. Documents and objects that are unrelated to Tempo
  // are then skipped.
  bool is_search = false;
  // Maps each secret annotation value to the file that the policy read it from (`fromFile`).
  // Results show the file's name instead of the value, and --fix never writes the value.
  std::map<std::string, std::string> file_of_value = {};
  bool include_installation_parts = false;  // whether to fill in CheckRun::parts
  // The CPU budget for finding changes that lose traces, shared by the whole check. Null means
  // unlimited.
  Effort* effort_for_losses = nullptr;
  // The name of the Helm release. It is included when the webhook suggests how to confirm an
  // intended loss of traces.
  std::string release = {};

  // Returns true if the webhook runs this check to review a workload or an operator resource. The
  // policy's caps on the number of findings and on the work per file then apply.
  [[nodiscard]] bool is_review() const { return tempo.asker == policy::Asker::rollout; }
  // Returns true if the user chose a namespace for the objects that have none.
  [[nodiscard]] bool has_explicit_namespace() const { return namespace_name != "default"; }
};

// The destination of fixed files.
struct FixTarget {
  // Called once for each input file, even if it is unchanged. `after` has the same encoding as
  // `before`. If it returns an error, the file counts as unchanged.
  std::function<Result<void>(const NamedText& before, const NamedText& after)> write;
  bool is_preview = false;  // `write` only shows the changes
};

}  // namespace tempo_admission::check
