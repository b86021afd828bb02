#include "check/run/values_config.hpp"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "check/input/subject.hpp"
#include "check/run/config_file.hpp"
#include "check/run/partial.hpp"
#include "check/run/source_map.hpp"
#include "check/run/upgrade_start.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/policy/bare_config.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using helm::TenantFile;

constexpr std::string_view without_key =
    "; this version of the chart has no key for it, except a whole 'config'";

// The version that the values install: that of the image, or else that of a known chart.
std::optional<tempo::ParsedVersion> installed_version(const TenantFile& file) {
  if (const auto of_image = tempo::parse_version(file.tempo.image_tag)) return *of_image;
  if (const auto of_chart = tempo::parse_version(deciding_label(file))) return *of_chart;
  return std::nullopt;
}

// The policy chooses as it does for the tenants.
std::vector<policy::ChosenVersion> versions_for(const CheckOptions& options,
                                                const policy::Policy& policy,
                                                const TenantFile& file) {
  const std::string label = deciding_label(file);
  return policy::config_versions(
      policy::with_flags(policy,
                         {.image_tag = file.tempo.image_tag, .version = options.tempo.version}),
      label.empty() ? std::nullopt : std::optional<std::string_view>(label));
}

// The charts differ from one Tempo to the next, so each version that may run is asked on its own.
std::vector<policy::ChosenVersion> one_by_one(policy::ChosenVersion newest) {
  std::vector<policy::ChosenVersion> all;
  for (const tempo::Version version : std::exchange(newest.others, {})) {
    all.push_back(newest);
    all.back().version = version;
    all.back().is_newer = false;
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
  if (file.kind == TenantFile::Kind::config_part) return what.tempo_rejects;
  return file.is_exact || file.is_written || !is_about_absence(what);
}

// Whether a name that a hint quotes is a path from the top of tempo.yaml, and not the name of a
// field beside the one that the finding is about.
bool is_path(std::string_view name, const Diagnostic& what) {
  const auto is_known = [](std::string_view path) {
    return tempo::is_config_field(path) || tempo::is_config_section(path);
  };
  const auto dot = name.find('.');
  if (dot != std::string_view::npos)
    return name.starts_with("overrides.") || is_known(name.substr(0, name.find('.', dot + 1)));
  const auto block = what.path.substr(0, what.path.rfind('.') + 1);
  return is_known(name) && (block.empty() || !is_known(block + std::string(name)));
}

// For a hint that names no path, and whose finding is not at the key that it is about.
void add_own_key(Diagnostic& what, const TenantFile& file) {
  const bool needs_other_chart = what.tempo_rejects && what.code != code::config_dies_on_null.code;
  if (what.hint.empty() || needs_other_chart || !is_path(what.path, what)) return;
  const helm::ValuesKey key = file.key_of(what.path);
  if (key.is_switch) return;
  what.hint += key.path.empty() ? std::string(without_key)
                                : "; the key in the values is " + in_quotes(key.path);
}

// Hints are written for tempo.yaml, whose fields have other names in the values.
void adapt_hint(Diagnostic& what, const TenantFile& file) {
  if (what.code == code::config_unexpanded_env.code && !file.tempo.how_to_expand.empty())
    what.hint = file.tempo.how_to_expand + ", unless your deployment tool replaces the variable";
  if (!file.key_of) return;
  if (what.code == code::config_dies_on_null.code) what.hint = "give this block its settings";
  if (!name_keys(what, file) &&
      (is_about_absence(what) || what.code == code::config_changed_default.code))
    add_own_key(what, file);
}

// For what the chart writes itself: at the key that changes it. If Tempo refuses it, the user can
// only choose another chart or image; the first such finding takes that `advice`.
policy::Finding as_of_chart(policy::Finding finding, const TenantFile& file, std::string& advice) {
  Diagnostic& what = finding.what;
  const bool blames_tag = what.stops_tempo() && file.tempo.tag_position.known();
  what.position = blames_tag ? file.tempo.tag_position : Position();
  if (!what.stops_tempo() && file.key_of) what.position = file.key_of(what.path).position;
  if (!what.position.known()) what.position = file.position;
  what.cause = Cause::missing;  // other values may replace the chart's own
  what.edits.clear();
  what.no_edits_because.clear();
  if (what.tempo_rejects || (what.stops_tempo() && is_path(what.path, what)))
    what.message = "in the tempo.yaml of the chart: " + what.message;
  const bool is_charts_flag = file.tempo.chart == "tempo" && what.path == "-mem-ballast-size-mbs";
  if (what.tempo_rejects || is_charts_flag) what.hint = std::exchange(advice, {});
  return finding;
}

// What one version of Tempo says.
struct Opinion {
  CheckResult result;
  bool loads = false;  // the whole file, so that its rules could run

  [[nodiscard]] std::ptrdiff_t refusals() const {
    return std::ranges::count_if(result.findings, [](const ReportedFinding& found) {
      return found.finding.what.tempo_rejects;
    });
  }
};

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

Opinion opinion_of(CheckOptions options, const policy::ChosenVersion& chosen,
                   const TenantFile& file, const LineIndex& lines) {
  const LineIndex text(file.text);
  options.is_config_map = file.is_config_map;
  CheckResult result = config_findings(options, chosen, file.text, text);
  const bool loads = result.tempo_accepts.value_or(true);
  const auto forget_verdict = [&result] {
    result.tempo_accepts = result.tempo_runs = std::nullopt;
  };
  if (!file.is_exact || file.kind != TenantFile::Kind::config) forget_verdict();
  Subject subject;
  SourceMap map(subject, lines);
  std::string advice = helm::advice_on_chart(file.tempo.chart, to_string(chosen.version));
  for (const ReportedFinding& whole : std::exchange(result.findings, {})) {
    const Diagnostic& what = whole.finding.what;
    if (file.origin) subject.origins.try_emplace(whole.finding.key, *file.origin);
    auto found = map.locate(whole.finding, file.text);
    const bool is_users = found.in_file || file.is_written;
    if (!is_users) found = map.in_file(as_of_chart(whole.finding, file, advice));
    adapt_hint(found.finding.what, file);
    if (is_certain(what, file, text) &&
        (is_users || counts_in_chart(what, options, chosen.version, file)))
      result.findings.push_back(std::move(found));
    else if (what.stops_tempo())
      forget_verdict();
  }
  return {std::move(result), loads};
}

// A version that refuses only the chart's own fields comes last. Fewer refusals are better, and
// then those deeper in the file: that version knows more of it.
auto rank_of(const Opinion& opinion) {
  std::ptrdiff_t depth = 0;
  for (const ReportedFinding& found : opinion.result.findings)
    depth += std::ranges::count(found.finding.what.path, '.');
  return std::tuple(!opinion.loads && opinion.refusals() == 0, opinion.refusals(), -depth);
}

// Where several versions may run, the values are refused only if all refuse them. Other findings
// need the vote of every version that loads the file.
CheckResult agreed(std::vector<Opinion> opinions) {
  std::ranges::reverse(opinions);
  Opinion best = *std::ranges::min_element(opinions, {}, rank_of);
  std::erase_if(best.result.findings, [&opinions](const ReportedFinding& found) {
    const auto is_same = [&found](const ReportedFinding& other) {
      return other.finding.what.code == found.finding.what.code && other.in_file == found.in_file;
    };
    return std::ranges::any_of(opinions, [&](const Opinion& other) {
      return other.loads && std::ranges::none_of(other.result.findings, is_same);
    });
  });
  return std::move(best.result);
}

// Flags win over what the values say. Variables are expanded if any component does it: the others
// often lack the flag because they do not use the fields that have variables.
void add_flags(const policy::Policy& policy, const TenantFile& file, CheckOptions& options) {
  policy::TempoFlags& flags = options.tempo;
  if (!flags.expand_env)
    flags.expand_env = file.tempo.some_expand_env || policy::expands_env(policy);
  // The text of a whole tempo.yaml does not show which of the charts it is for.
  if (flags.targets.empty() && !(file.is_written && file.chart.empty()))
    flags.targets = file.tempo.targets;
  // Values that name no chart may be one file of several, and another may hold the flags.
  if (file.is_exact && !file.chart.empty()) flags.containers = file.tempo.containers;
}

// What Helm changes, and an image of another minor than the one that the chart was made for.
Diagnostics chart_findings(const TenantFile& file, const CheckResult& result) {
  Diagnostics found = file.changes;
  const std::string& tag = file.tempo.image_tag;
  if (result.tempo_version_from == policy::VersionSource::image && !file.chart.empty() &&
      !file.tempo.of_chart.empty() &&
      tempo::release_of(tag) != tempo::release_of(file.tempo.of_chart))
    found.push_back(diagnostic(code::manifest_version_differs, file.tempo.tag_position,
                               "the image is Tempo " + tag +
                                   ", but the chart labels its objects with " + file.tempo.of_chart,
                               "the webhook goes by the label; set tempoVersion in its rule, or "
                               "use the chart for this Tempo"));
  const auto own = tempo::parse_version(deciding_label(file));
  if (tag == "latest" && own && own->version < tempo::known_versions.back())
    found.push_back(unpinned_image(file.tempo.tag_position, own->version));
  return found;
}

}  // namespace

std::string deciding_label(const TenantFile& file) {
  const bool has_label = !file.chart.empty() && !tempo::parse_version(file.tempo.image_tag);
  return has_label ? file.tempo.of_chart : std::string();
}

bool name_keys(Diagnostic& what, const TenantFile& file) {
  std::string& hint = what.hint;
  bool has_path = false;
  bool lacks_key = false;
  for (auto at = hint.find(" '"); at != std::string::npos; at = hint.find(" '", at + 1)) {
    const auto name = hint.substr(at + 2, hint.find('\'', at + 2) - at - 2);
    if (!is_path(name, what)) continue;
    has_path = true;
    const helm::ValuesKey key = file.key_of(name);
    if (key.is_switch) {
      hint = "set " + in_quotes(key.path) + " to true";
      return true;
    }
    lacks_key = lacks_key || key.path.empty();
    if (!key.path.empty()) hint.replace(at + 2, name.size(), key.path);
  }
  if (lacks_key) hint += without_key;
  return has_path;
}

CheckResult check_config_of_values(CheckOptions options, const policy::Policy& policy,
                                   std::span<const TenantFile> files, const LineIndex& lines) {
  const TenantFile& last = files.back();
  add_flags(policy, last, options);
  UpgradeStart start = upgrade_start(options, {last.tempo.image_tag, deciding_label(last)});
  options.tempo.upgraded_from = start.version;
  CheckResult result;
  for (const auto& chosen : versions_for(options, policy, last)) {
    std::vector<Opinion> opinions;
    for (const auto& one : one_by_one(chosen))
      opinions.push_back(opinion_of(options, one, file_for(files, one.version), lines));
    result = agreed(std::move(opinions));
    if (!result.findings.empty()) break;
  }
  const Subject none;
  SourceMap map(none, lines);
  for (const Diagnostic& change : chart_findings(last, result))
    result.findings.push_back(
        map.in_file({.rule = "helm", .mode = policy::Mode::enforce, .key = {}, .what = change}));
  std::ranges::stable_sort(result.findings, {}, &ReportedFinding::in_file);
  result.older_release = std::move(start.older_release);
  result.name = last.path;
  result.line = last.position.line;
  weigh_findings(policy, options.now, result);
  return result;
}

}  // namespace tempo_admission::check
