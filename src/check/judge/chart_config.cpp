#include "check/judge/chart_config.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>
#include "check/judge/gaps.hpp"
#include "check/judge/judged.hpp"
#include "check/judge/object.hpp"
#include "check/judge/upgrade_start.hpp"
#include "check/resolve/made_files.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using helm::TenantFile;

// The version that the values install: that of the image, or else that of a known chart.
std::optional<tempo::ParsedVersion> installed_version(const TenantFile& file) {
  if (const auto of_image = tempo::parse_version(file.tempo.image_tag)) return *of_image;
  if (const auto of_chart = tempo::parse_version(deciding_label(file))) return *of_chart;
  return std::nullopt;
}

// The charts differ from one Tempo to the next, so each version that may run is asked on its own.
std::vector<policy::ChosenVersion> one_by_one(policy::ChosenVersion newest) {
  std::vector<policy::ChosenVersion> all;
  for (const tempo::Version version : std::exchange(newest.others, {})) {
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
  if (what.position.known() && text.line(what.position.line).find("{{") != std::string_view::npos)
    return false;
  if (what.code == code::configmap_plaintext_credential.code) return true;
  if (file.kind == TenantFile::Kind::config_part)
    return what.tempo_rejects || (what.from_policy && is_in_users_text(what, file));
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
  // The new chart writes these blocks for components that the old one did not run.
  if (what.code == code::config_changed_default.code)
    return !what.path.starts_with("live_store.") && !what.path.starts_with("block_builder.");
  return file.is_whole || (runs_chart && what.code == code::config_broken_ring.code);
}

// What one version of Tempo says.
struct Opinion {
  Answer answer;
  bool loads = false;  // the whole file, so that its rules could run

  [[nodiscard]] const std::vector<ReportedFinding>& findings() const {
    return answer.result.findings;
  }
};

// The user cannot edit the chart's own text, and other values may replace it.
void mark_as_charts(Diagnostic& what) {
  what.cause = Cause::missing;
  what.edits.clear();
  what.no_edits_because.clear();
}

// Leaves the findings that the values cause. Tempo's verdict goes with an error that is left out.
Opinion opinion_of(Answer answer, const CheckOptions& options, tempo::Version version) {
  const TenantFile& file = *answer.form;
  const LineIndex text(file.text);
  CheckResult& result = answer.result;
  const bool loads = result.tempo_accepts.value_or(true);
  const auto counts = [&](const Diagnostic& what) {
    return is_certain(what, file, text) &&
           (is_in_users_text(what, file) || counts_in_chart(what, options, version, file));
  };
  bool has_verdict = file.is_exact && file.kind == TenantFile::Kind::config;
  for (ReportedFinding& found : std::exchange(result.findings, {})) {
    Diagnostic& what = found.finding.what;
    if (!counts(what)) {
      has_verdict = has_verdict && !what.stops_tempo();
      continue;
    }
    if (!is_in_users_text(what, file)) mark_as_charts(what);
    result.findings.push_back(std::move(found));
  }
  std::erase_if(result.suppressed,
                [&](const SuppressedReport& one) { return !counts(one.reported.finding.what); });
  result.suppressed_count = result.suppressed.size();
  if (!has_verdict) result.tempo_accepts = result.tempo_runs = std::nullopt;
  return {std::move(answer), loads};
}

// A version that refuses only the chart's own fields comes last. Fewer refusals are better, and
// then those deeper in the file: that version knows more of it.
auto rank_of(const Opinion& opinion) {
  std::ptrdiff_t refusals = 0;
  std::ptrdiff_t depth = 0;
  for (const ReportedFinding& found : opinion.findings()) {
    if (found.finding.what.tempo_rejects) ++refusals;
    depth += std::ranges::count(found.finding.what.path, '.');
  }
  return std::tuple(!opinion.loads && refusals == 0, refusals, -depth);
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

// Where several versions may run, the values are refused only if all refuse them. Other findings
// need the vote of every version that loads the file.
Answer agreed(std::vector<Opinion> opinions) {
  if (opinions.size() == 1) return std::move(opinions.front().answer);
  std::ranges::reverse(opinions);
  Answer best = std::ranges::min_element(opinions, {}, rank_of)->answer;
  std::erase_if(best.result.findings, [&](const ReportedFinding& found) {
    const auto cause = cause_of(found, *best.form);
    const auto objects = [&](const Opinion& other) {
      const auto is_same = [&](const ReportedFinding& one) {
        return one.finding.what.code == cause.first && cause_of(one, *other.answer.form) == cause;
      };
      return other.loads && std::ranges::none_of(other.findings(), is_same);
    };
    return std::ranges::any_of(opinions, objects);
  });
  return best;
}

}  // namespace

bool is_in_users_text(const Diagnostic& what, const TenantFile& file) {
  return file.is_written ||
         (file.origin && what.position.known() && file.origin->in_file(what.position));
}

Result<Answer> judge_chart_config(const policy::Policy& policy, const CheckOptions& options,
                                  const Reading& reading, Asker& asker) {
  policy::Setup setup = reading.setup;
  Answer answer;
  for (const auto& chosen : policy::config_versions(
           policy, reading.setup, options.tempo, reading.holder.planned, reading.namespace_name)) {
    std::vector<Opinion> opinions;
    for (const policy::ChosenVersion& one : one_by_one(chosen)) {
      const TenantFile& form = file_for(reading.subject->made, one.version);
      setup.version = one;
      auto asked = asker.about_file(reading, form.text, setup);
      if (!asked) return asked;
      asked->form = &form;
      forget_variables(*asked, setup.gaps);
      opinions.push_back(opinion_of(*std::move(asked), options, one.version));
    }
    answer = agreed(std::move(opinions));
    if (!answer.result.findings.empty()) break;
  }
  return answer;
}

Diagnostics check_image(const TenantFile& file, const CheckResult& result) {
  Diagnostics found;
  const helm::RunningTempo& tempo = file.tempo;
  const std::string& tag = tempo.image_tag;
  const bool knows_label =
      !file.chart.empty() && !tempo.label.empty() && !tempo.label.ends_with(tempo::or_later);
  if (result.tempo_version_from == policy::VersionSource::image && knows_label &&
      tempo::release_of(tag) != tempo::release_of(tempo.label))
    found.push_back(diagnostic(
        code::manifest_version_differs, tempo.tag_position,
        "the image is Tempo " + tag + ", but the chart labels its objects with " + tempo.label,
        "the webhook takes the version from the label; set tempoVersion in its policy, or "
        "use the chart for this Tempo"));
  const auto own = tempo::parse_version(deciding_label(file));
  if (tag == "latest" && own && own->version < version_of_latest)
    found.push_back(unpinned_image(tempo.tag_position, own->version));
  return found;
}

}  // namespace tempo_admission::check
