#include "check/run/partial.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>
#include "check/run/upgrade_start.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/nearest.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Gap;
using discovery::Lack;

constexpr std::array codes_of_absence = {
    code::config_empty_value.code, code::config_dies_on_null.code,
    code::declared_unknown_tenant.code, code::declared_unknown_policy.code};

bool has_variable(std::string_view text, Gaps gaps) {
  return std::ranges::any_of(gaps, [text](const Gap& gap) {
    return !gap.variable.empty() && text.find(gap.variable) != text.npos;
  });
}

}  // namespace

bool is_about_absence(const Diagnostic& what) {
  return what.cause == Cause::missing || std::ranges::count(codes_of_absence, what.code) > 0;
}

void demote(ReportedFinding& found) {
  Diagnostic& what = found.finding.what;
  what.severity = Severity::warning;
  what.tempo_rejects = false;
  what.tempo_fatal = Fatal::never;
  what.edits.clear();
  what.no_edits_because.clear();
  found.edits_in_file.clear();
  if (auto& omitted = found.finding.omitted) omitted->warnings += std::exchange(omitted->errors, 0);
}

void forget_variables(CheckResult& result, Gaps gaps,
                      const std::function<std::string_view(const policy::Finding&)>& text_of) {
  if (std::ranges::all_of(gaps, &std::string::empty, &Gap::variable)) return;
  std::map<std::string, LineIndex> texts;  // by key
  for (ReportedFinding& found : std::exchange(result.findings, {})) {
    const policy::Finding& finding = found.finding;
    const LineIndex& lines = texts.try_emplace(finding.key, text_of(finding)).first->second;
    const auto rest =
        finding.what.position.known() ? lines.rest_of_line(finding.what.position) : "";
    if (has_variable(rest.substr(0, rest.find(": ")), gaps)) continue;
    if (has_variable(rest, gaps)) demote(found);
    result.findings.push_back(std::move(found));
  }
}

void soften(CheckResult& result, Gaps gaps) {
  const auto worst = gaps.empty() ? Lack::file : std::ranges::max(gaps, {}, &Gap::lack).lack;
  if (worst == Lack::file) return;
  for (ReportedFinding& found : result.findings) {
    const Diagnostic& what = found.finding.what;
    if (worst == Lack::patch || what.severity == Severity::warning || is_about_absence(what))
      demote(found);
  }
  const auto any = [&](auto holds) {
    return std::ranges::any_of(result.findings, holds, &ReportedFinding::finding);
  };
  result.allowed = !any([](const policy::Finding& one) { return policy::denies(one); });
  if (any([](const policy::Finding& one) { return one.what.stops_tempo(); })) return;
  result.tempo_accepts = result.tempo_runs = std::nullopt;
  result.is_partial = true;
}

bool reads(const discovery::Installation& installation, const CheckResult& result) {
  return installation.release ||
         std::ranges::any_of(installation.files, [&result](const discovery::TempoFile& one) {
           return one.file == result.file &&
                  (one.object.empty() || one.object == result.kind + '/' + result.name);
         });
}

void note_installations(std::span<const discovery::Installation* const> installations,
                        CheckReport& report) {
  if (installations.empty()) return;
  for (CheckResult& result : report.results) {
    const auto* best = *std::ranges::max_element(installations, {}, [&result](const auto* one) {
      const discovery::Place& at = one->place;
      const bool is_above = at.file == result.file && at.line <= result.line;
      return std::tuple(reads(*one, result), discovery::closeness(at.file, result.file),
                        is_above ? at.line : 0);
    });
    if (result.tempo_version.empty() || result.written == Written::part_of_file ||
        reads(*best, result))
      result.installation = best->place.text();
  }
}

void list_installation(const discovery::Installation& installation, Gaps gaps,
                       const std::string& namespace_name, CheckReport& report) {
  const discovery::Place& own = installation.place;
  report.installations.push_back({own, installation.tool, installation.chart,
                                  installation.tempo_version, gaps.empty(),
                                  unpinned_reader(installation) != nullptr});
  for (const Gap& gap : gaps)
    report.not_judged.push_back(
        {.file = gap.place.file.empty() ? own.file : gap.place.file,
         .line = gap.place.file.empty() ? own.line : gap.place.line,
         .kind = installation.readers.empty() ? "Release" : "Container",
         .namespace_name = own.namespace_name.empty() ? namespace_name : own.namespace_name,
         .name = installation.name.empty() ? "values" : installation.name,
         .key = {},
         .reason = gap.reason,
         .written = Written::part_of_file,
         .installation = own.text()});
}

}  // namespace tempo_admission::check
