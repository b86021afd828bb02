#include "tempo_admission/check/check.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "check/fix/fix_texts.hpp"
#include "check/fix/upgrade_plan.hpp"
#include "check/run/checker.hpp"
#include "check/run/partial.hpp"
#include "check/run/scraped_twice.hpp"
#include "check/run/text_check.hpp"
#include "check/run/upgrade_start.hpp"

namespace tempo_admission::check {
namespace {

// Reports end up in CI logs, so values of fromFile entries are replaced by their file's name.
void hide_file_values(std::vector<kube::PatchOp>& patch,
                      const std::map<std::string, std::string>& file_of_value) {
  const auto hide = [&file_of_value](std::string& value) {
    const auto file = file_of_value.find(value);
    if (file != file_of_value.end()) value = "<from file " + file->second + ">";
  };
  for (kube::PatchOp& op : patch) {
    if (auto* value = std::get_if<std::string>(&op.value)) {
      hide(*value);
      continue;
    }
    for (auto& entry : std::get<std::map<std::string, std::string>>(op.value)) hide(entry.second);
  }
}

// Adds what only all objects together show.
CheckRun finished(Judged judged, const CheckOptions& options, Checker& checker) {
  judged.endpoints = judged.objects.endpoints();
  note_double_scrapes(judged.endpoints, judged.report);
  judged.releases.check(checker, judged.report);
  note_installations(options.installations, judged.report);
  leave_upgraded_alone(options, judged.report);
  for (CheckResult& result : judged.report.results)
    hide_file_values(result.patch, options.file_of_value);
  return std::move(static_cast<CheckRun&>(judged));
}

CheckReport report_for(const policy::Policy& policy, CheckOptions options, tempo::Version version,
                       const std::vector<NamedText>& texts) {
  options.tempo.version = tempo::ParsedVersion{.version = version};
  options.tempo.upgraded_from.reset();
  Checker checker(policy, options);
  Judged judged;
  check_texts(options, texts, checker, judged);
  return std::move(judged.report);
}

}  // namespace

CheckRun check_all(const policy::Policy& policy, const CheckOptions& options,
                   std::vector<NamedText> texts) {
  Checker checker(policy, options);
  Judged judged;
  const auto is_unpinned = [](const auto* one) { return unpinned_reader(*one) != nullptr; };
  const bool is_judged_again = std::ranges::any_of(options.installations, is_unpinned);
  check_texts(options, is_judged_again ? texts : std::exchange(texts, {}), checker, judged);
  const auto again = [&](auto version) { return report_for(policy, options, version, texts); };
  if (is_judged_again) note_unpinned_images(options, again, judged.report);
  return finished(std::move(judged), options, checker);
}

CheckRun fix_all(const policy::Policy& policy, const CheckOptions& options,
                 std::vector<NamedText> texts, const FixTarget& target) {
  Checker checker(policy, options);
  Judged judged;
  fix_texts(options, std::move(texts), checker, target, judged);
  return finished(std::move(judged), options, checker);
}

CheckRun plan_upgrade(const policy::Policy& policy, const CheckOptions& options,
                      const std::vector<NamedText>& texts) {
  Checker checker(policy, options);
  Judged judged;
  check_texts(options, texts, checker, judged);
  std::set<tempo::Version> running;
  for (const CheckResult& result : judged.report.results)
    if (result.upgraded_from) running.insert(*result.upgraded_from);
  for (const tempo::Version version : running)
    note_new_findings(report_for(policy, options, version, texts), version, judged.report);
  note_fix_outcomes(report_after_fix(options, texts, checker), judged.report);
  return finished(std::move(judged), options, checker);
}

}  // namespace tempo_admission::check
