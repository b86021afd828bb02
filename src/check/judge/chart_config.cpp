#include "check/judge/chart_config.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "check/judge/gaps.hpp"
#include "check/judge/object_evaluator.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/judge/upgrade_start.hpp"
#include "check/resolve/made_files.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using helm::TenantFile;

// The version that the values install: that of the image, or else that of a known chart.
std::optional<tempo::ParsedVersion> installed_version(const TenantFile& file) {
  if (const auto of_image = tempo::parse_version(file.tempo.image_tag)) return *of_image;
  if (const auto of_chart = tempo::parse_version(effective_version_label(file))) return *of_chart;
  return std::nullopt;
}

// The charts differ from one Tempo to the next, so each version that may run is asked on its own.
std::vector<policy::ChosenVersion> one_by_one(policy::ChosenVersion newest) {
  std::vector<policy::ChosenVersion> all;
  for (const tempo::Version version : std::exchange(newest.other_versions, {})) {
    all.push_back(newest);
    all.back().version = version;
    all.back().is_newer = false;
    all.back().later = tempo::Later::no;
  }
  all.push_back(std::move(newest));
  return all;
}

// The file of the first chart that installs this Tempo or a later one; else the last.
const TenantFile& file_for(std::span<const TenantFile> files, tempo::Version version) {
  const auto found = std::ranges::find_if(files, [version](const TenantFile& file) {
    const auto of_chart = tempo::parse_version(file.tempo.of_chart);
    return of_chart && minor_of(of_chart->version) >= minor_of(version);
  });
  return found == files.end() ? files.back() : *found;
}

// Whether the finding holds whatever templates and unknown values make of the file.
bool is_certain(const Diagnostic& what, const TenantFile& file, const LineIndex& text) {
  const std::string_view line = what.position.known() ? text.line(what.position.line) : "";
  if (line.find("{{") != line.npos || line.find(operator_variable_start) != line.npos) return false;
  if (file.is_of_operator && what.code == code::config_legacy_overrides.code) return false;
  if (what.code == code::configmap_plaintext_credential.code) return true;
  if (file.kind == TenantFile::Kind::config_part)
    return what.tempo_rejects || (what.from_policy && is_in_user_written_text(what, file));
  return file.is_exact || file.is_written || !is_about_absence(what);
}

// Whether a finding in the chart's own fields counts. An error does if this Tempo surely reads
// them, unless Helm refuses the values, which is then its cause. A warning does unless other values
// may replace the field.
bool counts_in_chart(const Diagnostic& what, const CheckOptions& options, tempo::Version version,
                     const TenantFile& file) {
  const auto installed = installed_version(file);
  const bool runs_chart =
      file.is_exact && (options.tempo.version || (installed && installed->version == version));
  if (what.stops_tempo())
    return runs_chart && std::ranges::none_of(file.changes, &Diagnostic::stops_tempo);
  if (file.is_of_operator) return file.is_whole && what.from_policy;
  // The new chart writes these blocks for components that the old one did not run.
  if (what.code == code::config_changed_default.code)
    return !what.path.starts_with("live_store.") && !what.path.starts_with("block_builder.");
  // The ballast is reported only if no other values can change the memory limit, so that finding
  // counts too.
  return file.is_whole ||
         (runs_chart && is_one_of(what.code, {code::config_broken_ring.code,
                                              code::manifest_memory_ballast.code}));
}

// The findings in a chart's tempo.yaml for one version of Tempo.
struct VersionResult {
  InputResult checked;
  bool loads = false;  // the whole file, so that its rules could run
  tempo::Version version = tempo::default_version;

  [[nodiscard]] const std::vector<ReportedFinding>& findings() const {
    return checked.result.findings;
  }
};

// The user cannot edit the chart's own text, and other values may replace it.
void mark_as_charts(Diagnostic& what) {
  what.cause = Cause::missing;
  what.edits.clear();
  what.no_edits_because.clear();
}

// A version that refuses only a variable may load the file once that has its value.
void overlook_variables(InputResult& checked, Gaps gaps) {
  const auto has_refusal = [&] {
    return std::ranges::any_of(checked.result.findings, [](const ReportedFinding& found) {
      return found.finding.what.tempo_rejects;
    });
  };
  const bool had_refusal = has_refusal();
  drop_findings_on_unknown_values(checked, gaps);
  if (had_refusal && !has_refusal())
    checked.result.tempo_accepts = checked.result.tempo_runs = std::nullopt;
}

// A chart that writes flat limits of its own has no key for the scoped format.
void excuse_flat_format_of_chart(InputResult& checked, const policy::FindingCollector& collector) {
  for (ReportedFinding& found : checked.result.findings) {
    Diagnostic& problem = found.finding.what;
    if (problem.code != code::config_legacy_overrides.code ||
        collector.has_severity_override(problem))
      continue;
    const TenantFile& file = *checked.rendered_config;
    if (!file.is_written && file.key_of && file.key_of("overrides.defaults").path.empty())
      problem.impact = Impact::minor;
  }
}

// Leaves the findings that the values cause. Tempo's verdict goes with an error that is left out.
VersionResult result_for_version(InputResult checked, const CheckOptions& options,
                                 tempo::Version version) {
  const TenantFile& file = *checked.rendered_config;
  const LineIndex text(file.text);
  CheckResult& result = checked.result;
  const bool loads = result.tempo_accepts.value_or(true);
  const auto counts = [&](const Diagnostic& what) {
    return is_certain(what, file, text) &&
           (is_in_user_written_text(what, file) || counts_in_chart(what, options, version, file));
  };
  bool has_verdict = file.is_exact && file.kind == TenantFile::Kind::config;
  for (ReportedFinding& found : std::exchange(result.findings, {})) {
    Diagnostic& what = found.finding.what;
    if (!counts(what)) {
      has_verdict = has_verdict && !what.stops_tempo();
      continue;
    }
    if (!is_in_user_written_text(what, file)) mark_as_charts(what);
    result.findings.push_back(std::move(found));
  }
  std::erase_if(result.suppressed,
                [&](const SuppressedReport& one) { return !counts(one.reported.finding.what); });
  result.suppressed_count = result.suppressed.size();
  if (!has_verdict) result.tempo_accepts = result.tempo_runs = std::nullopt;
  return {std::move(checked), loads, version};
}

// A version that refuses only the chart's own fields comes last. Fewer refusals are better, and
// then those deeper in the file: that version knows more of it.
auto rank_of(const VersionResult& of_version) {
  std::ptrdiff_t refusals = 0;
  std::ptrdiff_t depth = 0;
  for (const ReportedFinding& found : of_version.findings()) {
    if (found.finding.what.tempo_rejects) ++refusals;
    depth += std::ranges::count(found.finding.what.path, '.');
  }
  return std::tuple(!of_version.loads && refusals == 0, refusals, -depth);
}

// Releases of a chart write a value at different places, so a finding is known by the key of the
// values that it comes from.
std::pair<std::string, Position> cause_of(const ReportedFinding& found, const TenantFile& file) {
  const Diagnostic& what = found.finding.what;
  const bool is_mapped = file.origin && what.position.known();
  if (const auto at = is_mapped ? file.origin->in_file(what.position) : std::nullopt)
    return {what.code, *at};
  return {what.code, file.key_of ? file.key_of(what.path).position : Position()};
}

// A later operator may run the newest Tempo, so a field that only it knows is no certain error.
void excuse_newer_fields(CheckResult& result) {
  for (ReportedFinding& found : result.findings) {
    const Diagnostic& what = found.finding.what;
    const bool is_newer = what.code == code::config_unknown_field.code &&
                          tempo::is_config_field(what.path, tempo::known_versions.back()) &&
                          !tempo::is_config_field(what.path, tempo::Version::v2_10);
    if (!is_newer) continue;
    downgrade_to_warning(found);
    result.tempo_accepts = result.tempo_runs = std::nullopt;
  }
}

// Where several versions may run, the values are refused only if all refuse them. Other findings
// need the vote of every version that loads the file.
InputResult agreed(std::vector<VersionResult> by_version) {
  // The recorded operator's file is for Tempo 2, and a later Tempo skips the blocks that it lacks.
  const auto is_too_new = [](const VersionResult& one) {
    return one.checked.rendered_config->is_of_operator && one.version >= tempo::Version::v3_0;
  };
  if (!is_too_new(by_version.front())) std::erase_if(by_version, is_too_new);
  if (by_version.size() == 1) return std::move(by_version.front().checked);
  std::ranges::reverse(by_version);
  InputResult best = std::ranges::min_element(by_version, {}, rank_of)->checked;
  for (const VersionResult& other : by_version) {
    if (!other.loads) continue;
    std::set<std::pair<std::string, Position>> causes;
    for (const ReportedFinding& found : other.findings())
      causes.insert(cause_of(found, *other.checked.rendered_config));
    std::erase_if(best.result.findings, [&](const ReportedFinding& found) {
      return !causes.contains(cause_of(found, *best.rendered_config));
    });
  }
  if (!best.rendered_config->is_of_operator) return best;
  excuse_newer_fields(best.result);
  for (const VersionResult& one : by_version)
    if (one.loads)
      best.result.loaded_by = best.result.loaded_by | tempo::VersionSet::of(one.version);
  return best;
}

}  // namespace

bool is_in_user_written_text(const Diagnostic& what, const TenantFile& file) {
  return file.is_written ||
         (file.origin && what.position.known() && file.origin->in_file(what.position));
}

Result<InputResult> judge_chart_config(const policy::Policy& policy, const CheckOptions& options,
                                       const CheckInput& input, ObjectEvaluator& evaluator) {
  policy::Setup setup = input.setup;
  InputResult checked;
  for (const auto& chosen : policy::choose_config_versions(
           policy, input.setup, options.tempo, input.holder.planned, input.namespace_name)) {
    std::vector<VersionResult> by_version;
    for (const policy::ChosenVersion& one : one_by_one(chosen)) {
      const TenantFile& rendered_config = file_for(input.subject->made, one.version);
      setup.version = one;
      auto asked = evaluator.evaluate_file(input, rendered_config.text, setup);
      if (!asked) return asked;
      asked->rendered_config = &rendered_config;
      overlook_variables(*asked, setup.gaps);
      by_version.push_back(result_for_version(*std::move(asked), options, one.version));
    }
    checked = agreed(std::move(by_version));
    if (!checked.result.findings.empty()) break;
  }
  excuse_flat_format_of_chart(checked, policy::FindingCollector(policy.model(), options.now));
  return checked;
}

Diagnostics check_image(const TenantFile& file, const CheckResult& result) {
  Diagnostics found;
  const helm::RunningTempo& tempo = file.tempo;
  const std::string& tag = tempo.image_tag;
  const bool is_label_known =
      !file.chart.empty() && !tempo.label.empty() && !tempo.label.ends_with(tempo::or_later);
  if (result.tempo_version_from == policy::VersionSource::image && is_label_known &&
      tempo::release_of(tag) != tempo::release_of(version_label_seen_by_webhook(file)))
    found.push_back(diagnostic(
        code::manifest_version_differs, tempo.tag_position,
        "the image is Tempo " + tag + ", but the chart labels its objects with " +
            version_label_seen_by_webhook(file),
        "the webhook takes the version from the label; add tempo-admission.io/tempo-version to "
        "global.commonLabels, set tempoVersion in its policy, or "
        "use the chart for this Tempo"));
  const auto own = tempo::parse_version(effective_version_label(file));
  if (tag == "latest" && own && own->version < version_of_latest)
    found.push_back(unpinned_image_diagnostic(tempo.tag_position, own->version));
  return found;
}

}  // namespace tempo_admission::check
