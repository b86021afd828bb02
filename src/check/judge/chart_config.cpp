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
#include "check/resolve/chart_generated_files.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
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

// Returns the Tempo version that the values install: the image tag, or else the version of a known
// chart. Returns nullopt if neither can be parsed.
std::optional<tempo::ParsedVersion> installed_tempo_version(const TenantFile& file) {
  if (const auto image_version = tempo::parse_version(file.tempo.image_tag)) return *image_version;
  if (const auto chart_version = tempo::parse_version(effective_version_label(file)))
    return *chart_version;
  return std::nullopt;
}

// Returns one `ChosenVersion` for each Tempo version that may run. They are checked separately,
// because each version has a different chart.
std::vector<policy::ChosenVersion> split_into_single_versions(policy::ChosenVersion newest) {
  std::vector<policy::ChosenVersion> versions;
  for (const tempo::Version version : std::exchange(newest.other_versions, {})) {
    versions.push_back(newest);
    versions.back().version = version;
    versions.back().fit = tempo::Fit::unknown;
  }
  versions.push_back(std::move(newest));
  return versions;
}

// Returns the generated tempo.yaml to check for Tempo `version`. `files` has one for each possible
// chart release, oldest first. It picks the first release that installs this or a later Tempo, and
// otherwise the last one.
const TenantFile& chart_config_for_tempo_version(std::span<const TenantFile> files,
                                                 tempo::Version version) {
  const auto found = std::ranges::find_if(files, [version](const TenantFile& file) {
    const auto chart_version = tempo::parse_version(file.tempo.of_chart);
    return chart_version && minor_of(chart_version->version) >= minor_of(version);
  });
  return found == files.end() ? files.back() : *found;
}

// Returns true if the finding holds regardless of what templates and unknown values expand to.
bool is_certain(const Diagnostic& diagnostic, const TenantFile& file, const LineIndex& text) {
  if (is_on_unexpanded_line(diagnostic, text)) return false;
  if (file.is_of_operator && diagnostic.code == code::config_legacy_overrides.code) return false;
  if (diagnostic.code == code::configmap_plaintext_credential.code) return true;
  if (file.kind == TenantFile::Kind::config_part)
    return diagnostic.tempo_rejects ||
           (diagnostic.from_policy && is_in_user_written_text(diagnostic, file));
  // The chart may pass Kafka's credentials as flags, which are known only with its version.
  const bool may_lack_flags = diagnostic.code == code::config_contradiction.code &&
                              diagnostic.path.starts_with("ingest.kafka.sasl_");
  return file.is_exact || file.is_written || !(is_about_absence(diagnostic) || may_lack_flags);
}

// Returns true if a finding should be reported although it is about a field that the chart's
// templates write. Such a finding needs more certainty. An error that stops Tempo requires that
// this Tempo version is known to run with this chart, and that no error in the Helm values already
// explains it. Most other findings require that all Helm values are known.
bool should_report_finding_in_chart_template(const Diagnostic& diagnostic,
                                             const CheckOptions& options, tempo::Version version,
                                             const TenantFile& file) {
  const auto installed = installed_tempo_version(file);
  const bool runs_chart =
      file.is_exact && (options.tempo.version || (installed && installed->version == version));
  if (diagnostic.stops_tempo())
    return runs_chart && std::ranges::none_of(file.changes, &Diagnostic::stops_tempo);
  if (file.is_of_operator) return file.is_whole && diagnostic.from_policy;
  // After an upgrade, the chart writes these sections for components that did not run before, so
  // their changed defaults affect nobody.
  if (diagnostic.code == code::config_changed_default.code)
    return !diagnostic.path.starts_with("live_store.") &&
           !diagnostic.path.starts_with("block_builder.");
  // A finding about the memory ballast is safe to report, because its rule already requires that no
  // unknown values can change the memory limit.
  return file.is_whole ||
         (runs_chart && is_one_of(diagnostic.code, {code::config_broken_ring.code,
                                                    code::manifest_memory_ballast.code}));
}

// The findings in a chart's tempo.yaml for one version of Tempo.
struct VersionResult {
  InputResult input_result;
  bool loads = false;  // this version loads the whole file, so all rules could run
  tempo::Version version = tempo::default_version;

  [[nodiscard]] const std::vector<ReportedFinding>& findings() const {
    return input_result.result.findings;
  }
};

// Marks a finding as caused by the chart's templates. The user cannot edit those, and additional
// values may override them.
void mark_as_caused_by_chart(Diagnostic& diagnostic) {
  diagnostic.cause = Cause::missing;
  diagnostic.edits.clear();
  diagnostic.no_edits_because.clear();
}

// Drops the findings about unknown values. If they were the only reason for Tempo to reject the
// file, the verdict becomes unknown, because the file may load once the values are filled in.
void drop_findings_and_verdict_on_unknown_values(InputResult& input_result, Gaps gaps) {
  const auto has_refusal = [&] {
    return std::ranges::any_of(input_result.result.findings, [](const ReportedFinding& reported) {
      return reported.finding.what.tempo_rejects;
    });
  };
  const bool had_refusal = has_refusal();
  drop_findings_on_unknown_values(input_result, gaps);
  if (had_refusal && !has_refusal())
    input_result.result.tempo_accepts = input_result.result.tempo_runs = std::nullopt;
}

// Lowers the impact of the finding about the legacy overrides format if the user cannot avoid it:
// the chart itself writes that format, and has no Helm key for `overrides.defaults`.
void lower_impact_if_chart_forces_legacy_overrides(InputResult& input_result,
                                                   const policy::FindingCollector& collector) {
  for (ReportedFinding& reported : input_result.result.findings) {
    Diagnostic& problem = reported.finding.what;
    if (problem.code != code::config_legacy_overrides.code ||
        collector.has_severity_override(problem))
      continue;
    const TenantFile& file = *input_result.rendered_config;
    if (!file.is_written && file.key_of && file.key_of("overrides.defaults").path.empty())
      problem.impact = Impact::minor;
  }
}

// Keeps only the findings that should be reported for this Tempo version. If an error that stops
// Tempo is dropped, it becomes unknown whether Tempo loads the file.
VersionResult filter_findings_for_version(InputResult input_result, const CheckOptions& options,
                                          tempo::Version version) {
  const TenantFile& file = *input_result.rendered_config;
  const LineIndex text(file.text);
  CheckResult& result = input_result.result;
  const bool loads = result.tempo_accepts.value_or(true);
  const auto should_report = [&](const Diagnostic& diagnostic) {
    return is_certain(diagnostic, file, text) &&
           (is_in_user_written_text(diagnostic, file) ||
            should_report_finding_in_chart_template(diagnostic, options, version, file));
  };
  bool has_verdict = file.is_exact && file.kind == TenantFile::Kind::config;
  for (ReportedFinding& reported : std::exchange(result.findings, {})) {
    Diagnostic& diagnostic = reported.finding.what;
    if (!should_report(diagnostic)) {
      has_verdict = has_verdict && !diagnostic.stops_tempo();
      continue;
    }
    if (!is_in_user_written_text(diagnostic, file)) mark_as_caused_by_chart(diagnostic);
    result.findings.push_back(std::move(reported));
  }
  std::erase_if(result.suppressed, [&](const SuppressedReport& suppressed) {
    return !should_report(suppressed.reported.finding.what);
  });
  result.suppressed_count = result.suppressed.size();
  if (!has_verdict) result.tempo_accepts = result.tempo_runs = std::nullopt;
  return {std::move(input_result), loads, version};
}

// Returns a sort key that is lowest for the Tempo version that fits the file best. A version ranks
// last if it rejects only fields that the chart itself writes. The others are ranked by the number
// of rejections, fewest first. Ties go to the version whose findings have deeper paths, because it
// recognizes more of the file.
auto version_fit_rank(const VersionResult& version_result) {
  std::ptrdiff_t refusals = 0;
  std::ptrdiff_t depth = 0;
  for (const ReportedFinding& reported : version_result.findings()) {
    if (reported.finding.what.tempo_rejects) ++refusals;
    depth += std::ranges::count(reported.finding.what.path, '.');
  }
  return std::tuple(!version_result.loads && refusals == 0, refusals, -depth);
}

// Identifies a finding by its code and the position of its cause in the Helm values. The position
// in tempo.yaml would not do, because it differs between chart releases.
std::pair<std::string, Position> finding_identity_in_helm_values(const ReportedFinding& reported,
                                                                 const TenantFile& file) {
  const Diagnostic& diagnostic = reported.finding.what;
  const bool is_mapped = file.origin && diagnostic.position.known();
  if (const auto position = is_mapped ? file.origin->in_file(diagnostic.position) : std::nullopt)
    return {diagnostic.code, *position};
  return {diagnostic.code, file.key_of ? file.key_of(diagnostic.path).position : Position()};
}

// Downgrades errors about unknown fields that the newest Tempo does know, because a future release
// of tempo-operator may run that Tempo.
void downgrade_errors_for_tempo_3_fields(CheckResult& result) {
  for (ReportedFinding& reported : result.findings) {
    const Diagnostic& diagnostic = reported.finding.what;
    const bool is_newer = diagnostic.code == code::config_unknown_field.code &&
                          tempo::is_config_field(diagnostic.path, tempo::known_versions.back()) &&
                          !tempo::is_config_field(diagnostic.path, tempo::Version::v2_10);
    if (!is_newer) continue;
    downgrade_to_warning(reported);
    result.tempo_accepts = result.tempo_runs = std::nullopt;
  }
}

// Merges the results for all Tempo versions that may run. The file counts as rejected only if every
// version rejects it. Any other finding is kept only if it occurs with every version that loads the
// file.
InputResult merge_version_results(std::vector<VersionResult> by_version) {
  // This program imitates the tempo.yaml that tempo-operator generates for Tempo 2. Tempo 3 skips
  // the sections of that file that it no longer has, so its results count only if there are no
  // others.
  const auto is_too_new = [](const VersionResult& candidate) {
    return candidate.input_result.rendered_config->is_of_operator &&
           candidate.version >= tempo::Version::v3_0;
  };
  if (!is_too_new(by_version.front())) std::erase_if(by_version, is_too_new);
  if (by_version.size() == 1) return std::move(by_version.front().input_result);
  std::ranges::reverse(by_version);
  InputResult best = std::ranges::min_element(by_version, {}, version_fit_rank)->input_result;
  for (const VersionResult& other : by_version) {
    if (!other.loads) continue;
    std::set<std::pair<std::string, Position>> causes;
    for (const ReportedFinding& reported : other.findings())
      causes.insert(finding_identity_in_helm_values(reported, *other.input_result.rendered_config));
    std::erase_if(best.result.findings, [&](const ReportedFinding& reported) {
      return !causes.contains(finding_identity_in_helm_values(reported, *best.rendered_config));
    });
  }
  if (!best.rendered_config->is_of_operator) return best;
  downgrade_errors_for_tempo_3_fields(best.result);
  for (const VersionResult& candidate : by_version)
    if (candidate.loads)
      best.result.loaded_by = best.result.loaded_by | tempo::VersionSet::of(candidate.version);
  return best;
}

}  // namespace

bool is_in_user_written_text(const Diagnostic& diagnostic, const TenantFile& file) {
  return file.is_written ||
         (file.origin && diagnostic.position.known() && file.origin->in_file(diagnostic.position));
}

bool is_on_unexpanded_line(const Diagnostic& diagnostic, const LineIndex& text) {
  const std::string_view line =
      diagnostic.position.known() ? text.line(diagnostic.position.line) : "";
  return line.find("{{") != line.npos || line.find(operator_variable_start) != line.npos;
}

Result<InputResult> check_generated_tempo_config(const policy::Policy& policy,
                                                 const CheckOptions& options,
                                                 const CheckInput& input,
                                                 ObjectEvaluator& evaluator) {
  policy::Setup setup = input.setup;
  InputResult input_result;
  for (const auto& chosen_version : policy::choose_config_versions(
           policy, input.setup, options.tempo, input.holder.planned, input.namespace_name)) {
    std::vector<VersionResult> by_version;
    for (const policy::ChosenVersion& single : split_into_single_versions(chosen_version)) {
      const TenantFile& rendered_config =
          chart_config_for_tempo_version(input.subject->made, single.version);
      setup.version = single;
      auto evaluated = evaluator.evaluate_file(input, rendered_config.text, setup);
      if (!evaluated) return evaluated;
      evaluated->rendered_config = &rendered_config;
      drop_findings_and_verdict_on_unknown_values(*evaluated, setup.gaps);
      by_version.push_back(
          filter_findings_for_version(*std::move(evaluated), options, single.version));
    }
    input_result = merge_version_results(std::move(by_version));
    if (!input_result.result.findings.empty()) break;
  }
  lower_impact_if_chart_forces_legacy_overrides(
      input_result, policy::FindingCollector(policy.model(), options.now));
  return input_result;
}

Diagnostics check_image(const TenantFile& file, const CheckResult& result) {
  Diagnostics diagnostics;
  const helm::RunningTempo& tempo = file.tempo;
  const std::string& tag = tempo.image_tag;
  const bool is_label_known =
      !file.chart.empty() && !tempo.label.empty() && !tempo.label.ends_with(tempo::or_later);
  if (result.tempo_version_from == policy::VersionSource::image && is_label_known &&
      tempo::release_of(tag) != tempo::release_of(version_label_seen_by_webhook(file)))
    diagnostics.push_back(diagnostic(
        code::manifest_version_differs, tempo.tag_position,
        "the image is Tempo " + tag + ", but the chart labels its objects with " +
            version_label_seen_by_webhook(file),
        "the webhook takes the version from the label; add tempo-admission.io/tempo-version to "
        "global.commonLabels, set tempoVersion in its policy, or "
        "use the chart for this Tempo"));
  const auto chart_version = tempo::parse_version(effective_version_label(file));
  if (tag == "latest" && chart_version && chart_version->version < version_of_latest)
    diagnostics.push_back(unpinned_image_diagnostic(tempo.tag_position, chart_version->version));
  return diagnostics;
}

}  // namespace tempo_admission::check
