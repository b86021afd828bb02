// The page of an upgrade: what breaks, what changes meaning, and what --fix does about it.
#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <memory>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/report/json_parts.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;

using Item = const ReportedFinding*;

// Makes users' text one line of the page.
using Escape = std::string (*)(std::string_view);

// What an upgrade means for one object.
struct Part {
  const CheckResult* result;
  std::vector<Item> breaks;
  std::vector<Item> changes;
  std::set<Item> may_break;  // of the changes
};

bool ends_cut_list(const ReportedFinding& found) {
  return found.finding.what.code == code::tenants_more_findings.code;
}

bool is_change(const ReportedFinding& found, const CheckResult& result) {
  const auto& what = found.finding.what;
  if (what.code == code::config_changed_default.code) return result.kind != "Secret";
  return what.code == code::manifest_unfinished_fix.code || (found.is_new && !ends_cut_list(found));
}

// A warning may break the upgrade if it is an error for all that is known, or is about a directory
// that Tempo's user may be unable to write.
bool may_break(const ReportedFinding& found) {
  return found.may_stop_tempo || found.finding.what.code == code::config_unwritable_path.code;
}

bool breaks_tempo(const Diagnostic& what) {
  return what.stops_tempo() || (is_newer_field(what.code) && what.severity == Severity::error);
}

std::vector<Part> parts_of(const CheckReport& report) {
  std::vector<Part> parts;
  for (const CheckResult& result : report.results) {
    Part part{&result, {}, {}, {}};
    for (const ReportedFinding& found : result.findings) {
      if (policy::is_about_loss(found.finding.what)) continue;
      if (breaks_tempo(found.finding.what))
        part.breaks.push_back(&found);
      else if (is_change(found, result))
        part.changes.push_back(&found);
    }
    for (const Item change : part.changes)
      if (may_break(*change)) part.may_break.insert(change);
    if (!part.breaks.empty() || !part.changes.empty()) parts.push_back(std::move(part));
  }
  return parts;
}

// One line for each item; the hint is its first line.
void put_items(std::string& text, const char* title, const std::vector<Item>& items,
               const CheckResult& result, Escape escape) {
  if (items.empty()) return;
  text += std::string(title) + "\n\n";
  for (const Item found : items) {
    const auto& what = found->finding.what;
    std::string hint = hint_with_reasons(what);
    hint = hint.substr(0, hint.find('\n'));
    if (hint.ends_with(':')) hint.pop_back();  // more lines follow
    std::string line = place_of(result, *found) + ": " + what.message;
    if (result.kind == "Secret" && !what.path.empty()) line += ": " + what.path;
    if (!hint.empty()) line += "; " + hint;
    if (found->after_fix == FixOutcome::fixed) line += " (--fix can do this)";
    if (found->after_fix == FixOutcome::commented_out) line += " (--fix only comments it out)";
    text += "- " + escape(line) + '\n';
  }
  text += '\n';
}

std::vector<Item> losses_in(const CheckResult& result) {
  std::vector<Item> losses;
  for (const ReportedFinding& found : result.findings)
    if (policy::is_about_loss(found.finding.what)) losses.push_back(&found);
  return losses;
}

// They come first, because they cannot be undone.
std::string page_of_losses(const CheckReport& report, bool is_markdown) {
  const Escape escape = is_markdown ? markdown_text : one_terminal_line;
  std::string text;
  for (const CheckResult& result : report.results)
    for (const Item found : losses_in(result)) {
      const Diagnostic& what = found->finding.what;
      std::string line = place_of(result, *found) + ": " + what.message;
      const std::string hint = hint_of(found->finding);
      if (!hint.empty()) line += "; " + hint.substr(0, hint.find('\n'));
      text += "- " + escape(line) + '\n';
      if (!what.hint.empty() && !found->finding.loss.confirmation.empty())
        text += "  " + escape(found->finding.loss.confirmation) + '\n';
    }
  return text.empty() ? ""
                      : (is_markdown ? "## Lost traces\n\n" : "Lost traces:\n\n") + text + '\n';
}

// A part of the summary. An effect that is not known does not count as a loss.
std::string counts_of_losses(const CheckReport& report) {
  std::size_t certain = 0;
  std::size_t unknown = 0;
  for (const CheckResult& result : report.results)
    for (const Item found : losses_in(result))
      ++(found->finding.what.code == code::change_loses_traces.code ? certain : unknown);
  std::string text;
  if (certain > 0) text += ", " + counted(certain, "way") + " to lose traces";
  if (unknown > 0) text += ", " + counted(unknown, "unknown effect") + " on stored traces";
  return text;
}

bool has_verdict(const CheckReport& report) {
  return std::ranges::any_of(report.results, check::has_tempo_verdict);
}

std::string summary_of(const CheckReport& report, const std::vector<Part>& parts,
                       const std::string& to) {
  std::vector<Item> all;
  for (const Part& part : parts) all.insert(all.end(), part.breaks.begin(), part.breaks.end());
  const std::size_t breaks = all.size();
  for (const Part& part : parts) all.insert(all.end(), part.changes.begin(), part.changes.end());
  if (all.empty() && summarize(report).losses == 0)
    return has_verdict(report) ? "Nothing that was judged breaks or changes.\n"
                               : "Nothing was judged, so what the upgrade breaks is not known.\n";
  const auto fixed = std::ranges::count(all, FixOutcome::fixed, &ReportedFinding::after_fix);
  const auto comments =
      std::ranges::count(all, FixOutcome::commented_out, &ReportedFinding::after_fix);
  std::size_t may_break = 0;
  for (const Part& part : parts) may_break += part.may_break.size();
  std::string text =
      counted(breaks, "error") + " for Tempo " + to + ", " + counted(all.size() - breaks, "change");
  if (may_break > 0) text += ", of which " + std::to_string(may_break) + " may break it";
  text += counts_of_losses(report) + ".\n";
  if (fixed + comments > 0)
    text += "With --fix --tempo-version " + to + " in place of --upgrade " + to + ", check fixes " +
            (fixed == 0 ? "none" : std::to_string(fixed)) + " of them.\n";
  if (comments > 0)
    text += "It comments out " + counted(static_cast<std::size_t>(comments), "setting") +
            ", which will no longer apply: carry over what you still need.\n";
  return text;
}

// The findings that keep Tempo's verdict open.
bool is_in_way_of_verdict(const ReportedFinding& found) {
  constexpr std::array codes = {code::yaml_too_large.code,        code::yaml_too_many_nodes.code,
                                code::yaml_too_deep.code,         code::yaml_too_costly.code,
                                code::overrides_older_field.code, code::config_older_field.code,
                                code::overrides_newer_field.code, code::config_newer_field.code};
  return std::ranges::count(codes, found.finding.what.code) > 0;
}

std::string why_no_verdict(const CheckResult& result) {
  if (result.is_partial)
    return "no verdict: its installation is partial, so what is listed as a change may break";
  const auto found = std::ranges::find_if(result.findings, is_in_way_of_verdict);
  if (found != result.findings.end()) return found->finding.what.message;
  for (const ReportedFinding& other : result.findings)
    if (other.finding.what.code != code::config_changed_default.code)
      return other.finding.what.message;
  return result.findings.empty() ? "not read to the end" : "cannot tell whether Tempo loads it";
}

bool has_tempo_file(const CheckResult& result) {
  return !result.tempo_version.empty() || has_tempo_verdict(result);
}

// Objects with their reasons, because silence would look like success.
auto not_judged_in(const CheckReport& report) {
  std::vector<std::pair<std::string, std::string>> all;
  if (std::ranges::none_of(report.results, has_tempo_file))
    all.emplace_back("Tempo's files",
                     "found no tempo.yaml or overrides file that could be judged; pass their "
                     "ConfigMaps, or a file with --config or --overrides");
  const auto name_of = [](const auto& object) {
    return title_of(object) + " (" + place_of(object) + ')';
  };
  for (const NotJudgedObject& object : report.not_judged)
    all.emplace_back(name_of(object),
                     (object.key.empty() ? "" : object.key + ": ") + object.reason);
  for (const CheckResult& result : report.results) {
    if (std::ranges::any_of(result.findings, ends_cut_list))
      all.emplace_back(name_of(result), "too many findings to list; fix these and check again");
    if (has_tempo_file(result) && !has_tempo_verdict(result))
      all.emplace_back(name_of(result), why_no_verdict(result));
  }
  return all;
}

// Within one minor, only the patches tell the two versions apart.
bool is_of_patches(const CheckResult& result, const Upgrade& upgrade) {
  return result.upgraded_from && !result.is_upgraded &&
         to_string(*result.upgraded_from) == upgrade.to;
}

std::string name_of_start(const CheckResult& result, const Upgrade& upgrade) {
  if (!result.unrecorded_release.empty()) return result.unrecorded_release;
  if (!upgrade.unknown_from.empty()) return upgrade.unknown_from;
  if (!result.upgraded_from) return std::string(upgrade.from);
  const tempo::Version from = *result.upgraded_from;
  return is_of_patches(result, upgrade) ? exact_name(from) : std::string(to_string(from));
}

std::string name_of_goal(const CheckReport& report, const Upgrade& upgrade) {
  for (const CheckResult& result : report.results)
    if (is_of_patches(result, upgrade)) return upgrade.to_patch;
  return std::string(upgrade.to);
}

// True if every Tempo is at the goal, or beyond it.
bool is_done(const CheckReport& report) {
  return std::ranges::any_of(report.results, &CheckResult::is_upgraded) &&
         std::ranges::all_of(report.results, [](const CheckResult& result) {
           return result.is_upgraded || !result.upgraded_from;
         });
}

// Where the plan does not start from the version in its heading.
std::set<std::string> other_starts(const CheckReport& report, const Upgrade& upgrade) {
  std::set<std::string> lines;
  for (const CheckResult& result : report.results)
    if (result.is_upgraded)
      lines.insert((result.installation.empty() ? place_of(result) : result.installation) +
                   " runs Tempo " + name_of_start(result, upgrade) +
                   " already; if an older one is still deployed, name it with --tempo-version");
  for (const check::ListedInstallation& one : report.installations)
    if (one.is_unpinned)
      lines.insert(one.place.text() + " runs 'latest', which any pull upgrades; pin its tag first");
  return lines;
}

// What runs now, of all objects that say it and need the upgrade; oldest first.
std::vector<std::string> versions_in(const CheckReport& report, const Upgrade& upgrade) {
  std::set<std::pair<tempo::Version, std::string>> known;
  const bool takes_all = is_done(report);
  for (const CheckResult& result : report.results)
    if (result.upgraded_from && (!result.is_upgraded || takes_all))
      known.emplace(minor_of(*result.upgraded_from), name_of_start(result, upgrade));
  std::vector<std::string> names;
  for (const auto& [minor, name] : known) names.push_back(name);
  if (names.empty()) names.emplace_back(upgrade.from);
  return names;
}

// What was not judged, and the counts. These must not pass for the whole truth if there is any.
std::string end_of_page(const CheckReport& report, const std::vector<Part>& parts,
                        const Upgrade& upgrade, Escape escape) {
  std::string summary = summary_of(report, parts, std::string(upgrade.to));
  const auto unjudged = not_judged_in(report);
  if (unjudged.empty()) return summary;
  std::string text = "Not judged:\n\n";
  for (const auto& [object, reason] : unjudged)
    text += "- " + escape(object + ": " + reason) + '\n';
  text += '\n' + summary;
  const bool has_plan = !parts.empty() || has_verdict(report);
  if (has_plan)
    text += "The plan is not complete: " + std::to_string(unjudged.size()) + " not judged.\n";
  return text;
}

std::string as_page(const CheckReport& report, const std::vector<Part>& parts,
                    const Upgrade& upgrade, bool is_markdown) {
  const Escape escape = is_markdown ? markdown_text : one_terminal_line;
  const std::string goal = name_of_goal(report, upgrade);
  std::string text = is_markdown ? "# " : "";
  text += is_done(report) ? "Nothing to upgrade to Tempo " + goal + "\n\n"
                          : "From Tempo " + joined(versions_in(report, upgrade), " and ") + " to " +
                                goal + "\n\n";
  text += page_of_losses(report, is_markdown);
  for (const std::string& line : other_starts(report, upgrade)) text += escape(line) + "\n\n";
  for (const Part& part : parts) {
    const CheckResult& result = *part.result;
    text += (is_markdown ? "## " : "") + escape(title_of(result) + " (" + place_of(result) + ')') +
            "\n\n";
    put_items(text, "Breaks:", part.breaks, result, escape);
    std::vector<Item> may_break;
    std::vector<Item> harmless;
    for (const Item found : part.changes)
      (part.may_break.contains(found) ? may_break : harmless).push_back(found);
    put_items(text, "May break:", may_break, result, escape);
    put_items(text, "Changes:", harmless, result, escape);
  }
  text += end_of_page(report, parts, upgrade, escape);
  return text + (is_markdown ? failures_as_markdown : failures_as_text)(upgrade.failures);
}

OrderedJson list_of(const std::vector<Item>& items, const CheckResult& result,
                    const std::set<Item>& may_break = {}) {
  OrderedJson list = OrderedJson::array();
  for (const Item found : items) {
    const auto& what = found->finding.what;
    const auto place = found->place().value_or(Position{});
    list.push_back({{"code", what.code},
                    {"message", what.message},
                    {"hint", or_null(hint_of(found->finding))},
                    {"key", found->finding.key},
                    {"path", or_null(what.path)},
                    {"file", file_of(result, *found)},
                    {"line", or_null(place.line)},
                    {"column", or_null(place.column)},
                    {"fixable", found->after_fix == FixOutcome::fixed},
                    {"commentedOut", found->after_fix == FixOutcome::commented_out}});
    if (may_break.contains(found)) list.back()["mayBreak"] = true;
  }
  return list;
}

std::string as_json(const CheckReport& report, const std::vector<Part>& parts,
                    const Upgrade& upgrade) {
  OrderedJson objects = OrderedJson::array();
  for (const Part& part : parts)
    objects.push_back({{"file", part.result->file},
                       {"line", part.result->line},
                       {"kind", part.result->kind},
                       {"namespace", part.result->namespace_name},
                       {"name", part.result->name},
                       {"from", name_of_start(*part.result, upgrade)},
                       {"breaks", list_of(part.breaks, *part.result)},
                       {"changes", list_of(part.changes, *part.result, part.may_break)}});
  OrderedJson losses = OrderedJson::array();
  for (const CheckResult& result : report.results)
    for (OrderedJson& loss : list_of(losses_in(result), result)) losses.push_back(std::move(loss));
  OrderedJson unjudged = OrderedJson::array();
  for (const auto& [object, reason] : not_judged_in(report))
    unjudged.push_back({{"object", object}, {"reason", reason}});
  OrderedJson whole;
  if (!upgrade.settings.is_null()) whole["settings"] = upgrade.settings;
  whole.update({{"from", versions_in(report, upgrade).front()},
                {"to", name_of_goal(report, upgrade)},
                {"losses", std::move(losses)},
                {"objects", std::move(objects)},
                {"notJudged", std::move(unjudged)},
                {"failures", failures_as_json(upgrade.failures)}});
  return json_part(whole, 0) + '\n';
}

// The plan needs the whole report first.
class UpgradeWriter : public ReportWriter {
 public:
  UpgradeWriter(const ReportCommand& command, const ReportExtras& extras)
      : command_(command), settings_(extras.settings) {}

  std::string add(CheckReport part) override {
    std::ranges::move(part.results, std::back_inserter(whole_.results));
    std::ranges::move(part.not_judged, std::back_inserter(whole_.not_judged));
    std::ranges::move(part.installations, std::back_inserter(whole_.installations));
    return {};
  }

  std::string end() override {
    const tempo::Release goal = command_.upgrade_to.release;
    const std::string minor = to_string(goal.without_patch());
    Upgrade upgrade{to_string(*command_.options.tempo.upgraded_from), minor, to_string(goal)};
    if (const auto given = tempo::release_of(command_.policy.tempo_version_text);
        given != upgrade.from)
      upgrade.unknown_from = given;
    upgrade.failures = failures();
    upgrade.settings = settings_;
    return write_upgrade(whole_, upgrade, command_.format);
  }

 private:
  const ReportCommand& command_;
  OrderedJson settings_;
  CheckReport whole_;
};

}  // namespace

std::unique_ptr<ReportWriter> upgrade_writer(const ReportCommand& command,
                                             const ReportExtras& extras) {
  return std::make_unique<UpgradeWriter>(command, extras);
}

std::string write_upgrade(const CheckReport& report, const Upgrade& upgrade, ReportFormat format) {
  const auto parts = parts_of(report);
  if (format == ReportFormat::json) return as_json(report, parts, upgrade);
  return as_page(report, parts, upgrade, format == ReportFormat::markdown);
}

}  // namespace tempo_admission::app
