// The report for people: every finding with its position, its line and a caret below.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/report/denial_recap.hpp"
#include "app/report/fewer_findings.hpp"
#include "app/report/pending_annotations.hpp"
#include "app/report/report.hpp"
#include "app/report/tempo_verdict.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::size_t excerpt_columns = 100;
constexpr std::size_t columns_before_caret = 60;

// A window of one line, one column per code point. "..." marks where the line is cut.
std::string window(std::string_view line, std::size_t from) {
  std::string shown(from > 0 ? "..." : "");
  line = skip_code_points(line, from + shown.size());
  for (auto columns = shown.size(); columns < excerpt_columns && !line.empty(); ++columns) {
    const CodePoint next = first_code_point(line);
    shown += line.substr(0, next.length);
    line.remove_prefix(next.length);
  }
  if (!line.empty()) shown += "...";
  return shown;
}

void put_excerpt(TerminalText& text, const ReportedFinding& reported) {
  if (reported.excerpt.text().empty()) return;
  const Position position = reported.in_file.value_or(reported.finding.what.position);
  const std::size_t before = position.column == 0 ? 0 : position.column - 1;
  const std::size_t from = before > columns_before_caret ? before - columns_before_caret : 0;
  std::string number = std::to_string(position.line);
  number.insert(0, 6 - std::min<std::size_t>(number.size(), 6), ' ');
  text.put(number + " | ", Style::dim).put(window(reported.excerpt.text(), from)).end_line();
  text.put("       | ", Style::dim).put(std::string(before - from, ' ')).put("^", Style::red);
  text.end_line();
}

// Whether a finding names the policy's rule and its mode, which matter only to a webhook's users.
enum class Rule : std::uint8_t { named, left_out };

bool names_rule(const policy::Finding& finding, Rule rule) {
  const bool is_built_in = is_one_of(finding.rule, {"check", "scan", "helm", "kubernetes"});
  return !is_built_in && (finding.what.from_policy || rule == Rule::named);
}

std::string fix_label(const CheckResult& result, const ReportedFinding& reported) {
  if (!has_fix(result, reported) || reported.after_fix == check::FixOutcome::left) return "";
  return reported.after_fix == check::FixOutcome::fixed ? "fixable with --fix"
                                                        : "--fix leaves a comment to resolve";
}

// "rule overrides (enforce), overrides.yaml team-a.ingestion.rate_limit_byte": the path names the
// tenant even if several share the line through an alias or merge key. A line within the key is
// given only if the file has none for it.
std::string origin(const CheckResult& result, const ReportedFinding& reported, Rule rule) {
  const policy::Finding& finding = reported.finding;
  std::vector<std::string> parts;
  const std::string mode(to_string(finding.mode));
  if (names_rule(finding, rule)) parts.push_back("rule " + finding.rule + " (" + mode + ")");
  std::vector<std::string> place;
  if (result.written == Written::object) place.push_back(finding.key);
  if (!finding.what.path.empty())
    place.push_back(reported.written_path.empty() ? finding.what.path : reported.written_path);
  if (!reported.in_file && finding.what.position.known())
    place.push_back("(line " + std::to_string(finding.what.position.line) + " of the value)");
  if (!finding.key.empty() && !place.empty())
    parts.push_back((parts.empty() ? "at " : "") + joined(place, " "));
  if (const auto label = fix_label(result, reported); !label.empty()) parts.push_back(label);
  return joined(parts);
}

void put_concerned(TerminalText& text, std::span<const std::string> installations) {
  constexpr std::size_t shown = 5;
  if (installations.empty()) return;
  text.put("       = for " + first_few(installations, shown), Style::dim);
  text.end_line();
}

std::string skipped_text(const SkippedFiles& skipped) {
  std::vector<std::string> parts;
  const auto add = [&parts](std::size_t count, const std::string& what) {
    if (count > 0) parts.push_back(std::to_string(count) + what);
  };
  add(skipped.hidden, " hidden");
  add(skipped.links, skipped.links == 1 ? " symbolic link" : " symbolic links");
  add(skipped.excluded, " excluded");
  add(skipped.other, " with another extension");
  add(skipped.no_object, " without Tempo's settings");
  return joined(parts);
}

// A hint may end in YAML to paste, so its further lines are prefixed with spaces only.
void put_hint(TerminalText& text, std::string_view hint) {
  while (hint.ends_with('\n')) hint.remove_suffix(1);
  if (hint.empty()) return;
  const LineIndex lines(hint);
  text.put("       = ", Style::dim).put("hint: ").put(lines.line(1)).end_line();
  for (std::uint32_t line = 2; line <= lines.line_count(); ++line) {
    text.put("         ").put(lines.line(line)).end_line();
  }
}

void put_finding(TerminalText& text, const CheckResult& result, const ReportedFinding& reported,
                 Rule rule) {
  const Diagnostic& what = reported.finding.what;
  const bool error = what.severity == Severity::error;
  text.put("  ").put(place_of(result, reported) + ": ", Style::bold);
  text.put(error ? "error: " : "warning: ", error ? Style::red : Style::yellow);
  text.put(what.message).put(" ").put("[" + what.code + "]", Style::dim).end_line();
  put_excerpt(text, reported);
  put_hint(text, hint_of(reported.finding));
  put_concerned(text, reported.installations);
  if (const auto from = origin(result, reported, rule); !from.empty())
    text.put("       = " + from, Style::dim).end_line();
}

void put_note(TerminalText& text, const MinorNote& note) {
  if (!note.empty()) text.put("  " + note.text(), Style::dim).end_line();
}

void put_patch(TerminalText& text, const CheckResult& result) {
  for (const auto& [key, value] : check::annotations_in(result.patch))
    text.put("  ").put("+ " + key + ": " + in_quotes(value, '"'), Style::green).end_line();
}

void put_not_judged(TerminalText& text, const NotJudgedObject& object) {
  text.put("  ").put(place_of(object) + ": ", Style::bold).put("not judged: ", Style::yellow);
  const bool is_named = object.written == Written::file || !object.installation.empty();
  text.put(is_named ? object.reason : why_not_judged(object)).end_line();
  put_hint(text, object.hint);
}

void put_not_judged(TerminalText& text, std::span<const NotJudgedObject> objects, Listed listed) {
  constexpr std::size_t shown = 50;
  if (objects.empty()) return;
  text.put("These may hold Tempo's settings:", Style::bold).end_line();
  for (const auto& one : objects.first(std::min(shown, objects.size()))) put_not_judged(text, one);
  if (objects.size() > shown)
    text.put("  and " + std::to_string(objects.size() - shown) + " more, in --format json")
        .end_line();
  std::string hint =
      "give the object the labels of a rule, or the policy a rule for its name and key";
  if (listed != Listed::of_cluster) hint += "; --all-configmaps ignores labels";
  if (std::ranges::any_of(
          objects, [](const auto& object) { return object.lacks_rule && object.hint.empty(); }))
    put_hint(text, hint);
  text.end_line();
}

void put_unselected(TerminalText& text, std::span<check::UnselectedService> services) {
  constexpr std::size_t shown = 20;
  if (services.empty()) return;
  // The cut must not take those that have something to paste.
  std::ranges::stable_partition(services,
                                [](const auto& service) { return !service.hint.empty(); });
  text.put("The rules leave out these Services:", Style::bold).end_line();
  for (const auto& one : services.first(std::min(shown, services.size()))) {
    text.put("  ")
        .put(one.namespace_name + (one.namespace_name.empty() ? "" : "/") + one.name + ": ",
             Style::bold)
        .put(one.reason)
        .end_line();
    put_hint(text, one.hint);
  }
  if (services.size() > shown)
    text.put("  and " + std::to_string(services.size() - shown) + " more, in --format json")
        .end_line();
  text.end_line();
}

void put_missed_rules(TerminalText& text, std::vector<std::string> sentences,
                      std::span<const check::UnselectedService> explained) {
  for (const check::UnselectedService& service : explained) std::erase(sentences, service.reason);
  if (sentences.empty()) return;
  text.put("These rules of yours miss the Service:", Style::bold).end_line();
  for (const std::string& sentence : sentences) text.put("  " + sentence).end_line();
  text.end_line();
}

// "Tempo 2.9.0 at apps/tempo.yaml:7 (Argo CD, chart tempo 1.24.4)"
std::string heading_of(const check::ListedInstallation& installation) {
  const std::string& name = installation.chart.name;
  const std::string& version = installation.chart.version;
  const std::string unknown = installation.is_unpinned ? "latest" : "of unknown version";
  return "Tempo " + (installation.tempo_version.empty() ? unknown : installation.tempo_version) +
         " at " + installation.place.text() + " (" + std::string(to_string(installation.tool)) +
         (name.empty() ? "" : ", chart " + name + (version.empty() ? "" : ' ' + version)) +
         (installation.is_complete ? ")" : ", partial)");
}

// `pending` is the number of warnings about annotations that the enforcing webhook would add.
void put_counts(TerminalText& text, const std::string& subject, const Summary& summary,
                std::size_t pending = 0) {
  if (summary.skipped.all() > 0)
    text.put("skipped: " + skipped_text(summary.skipped), Style::dim).end_line();
  text.put(summary.is_preview ? "nothing was written; these changes would leave " : subject);
  text.put(at_least_if(summary.is_cut)).put(counted(summary.errors, "error") + ", ");
  text.put(counted(summary.warnings, "warning"));
  if (pending > 0) text.put(" (" + std::to_string(pending) + " for pending annotations)");
  if (summary.suppressed > 0) text.put(", " + std::to_string(summary.suppressed) + " suppressed");
  if (summary.not_judged > 0) text.put(", " + std::to_string(summary.not_judged) + " not judged");
  if (summary.old) text.put("; " + left_out(*summary.old));
  text.end_line();
}

// "allowed" alone would say that every key was judged.
void put_what_is_allowed(TerminalText& text, const CheckResult& result) {
  if (!result.keys.empty()) text.put(" (" + joined(result.keys) + ')');
}

// What a webhook would answer.
void put_answer(TerminalText& text, const CheckResult& result) {
  if (!result.allowed())
    text.put("refused", Style::red);
  else if (result.is_unguarded)
    text.put("unguarded", Style::yellow);
  else
    text.put(result.patch.empty() ? "allowed" : "patched", Style::green);
  if (result.allowed()) put_what_is_allowed(text, result);
  if (result.tempo_version.empty()) return;
  const auto is_denial_by_rule = [](const ReportedFinding& found) {
    return denies(found.finding) && names_rule(found.finding, Rule::named);
  };
  const bool is_denied_by_policy =
      !result.allowed() && std::ranges::any_of(result.findings, is_denial_by_rule) &&
      result.tempo_accepts == true && result.tempo_runs != false && !only_some_load(result);
  text.put(is_denied_by_policy ? " by the policy; " : ", ");
}

// One resource can give Tempo two files, so the title says which one the verdict is about.
void put_title(TerminalText& text, const CheckResult& result) {
  text.put(title_of(result), Style::bold);
  if (result.becomes == "tenants.yaml") text.put(" (the declaration of tempo-tenants)");
  const bool has_verdict = !result.tempo_version.empty();
  if (has_verdict && !result.becomes.empty() && result.becomes != result.name)
    text.put(" (" + result.becomes + ')');
}

void put_result(TerminalText& text, const CheckResult& result) {
  const bool is_object = result.written == Written::object;
  put_title(text, result);
  text.put("  ");
  if (result.written != Written::file) text.put(place_of(result), Style::dim).put("  ");
  if (result.is_preview)
    text.put(result.allowed() ? "would pass with these changes" : "fails even with these changes",
             result.allowed() ? Style::yellow : Style::red);
  if (!result.is_preview && is_object) put_answer(text, result);
  if (!result.is_preview && !result.tempo_version.empty()) text.put(tempo_verdict(result));
  text.end_line();
  put_patch(text, result);
  if (!result.patch_edits.empty())
    text.put("  the webhook would add these; without it, check --fix writes them", Style::dim)
        .end_line();
  for (const ReportedFinding& reported : result.findings)
    put_finding(text, result, reported, is_object ? Rule::named : Rule::left_out);
}

// "8 tenants violate the policy", or "" if none does. A preview lists only new violations.
std::string violating_tenants(const CheckResult& result, const Summary& summary) {
  std::set<std::string_view> tenants;
  bool may_be_more = false;
  for (const ReportedFinding& reported : result.findings) {
    const Diagnostic& what = reported.finding.what;
    may_be_more |= reported.finding.omitted.has_value();
    if (what.from_policy && what.severity == Severity::error)
      tenants.insert(policy::shown_tenant(what));
  }
  tenants.erase("");
  if (tenants.empty()) return {};
  return at_least_if(may_be_more) + counted(tenants.size(), "tenant") +
         (summary.old > 0U ? " newly" : "") + (tenants.size() == 1 ? " violates" : " violate") +
         " the policy";
}

// "overrides.yaml:4:7, in ingestion, audit mode". The title has named the object.
std::string place_in_object(const CheckResult& result, const ReportedFinding& reported) {
  const policy::Finding& finding = reported.finding;
  std::vector<std::string> parts;
  if (const std::string place = place_of(result, reported); place.starts_with(result.file + '/'))
    parts.push_back(place.substr(result.file.size() + 1));
  else if (file_of(result, reported) != result.file)
    parts.push_back(place);
  else if (!finding.key.empty())
    parts.push_back(finding.key);
  const std::string_view path =
      reported.written_path.empty() ? policy::unsaid_path(finding.what) : reported.written_path;
  if (!path.empty() && !finding.key.empty()) parts.push_back("in " + std::string(path));
  if (finding.what.severity == Severity::error && !denies(finding) && !reported.is_tolerated &&
      names_rule(finding, Rule::named))
    parts.push_back(std::string(to_string(finding.mode)) + " mode");
  return joined(parts);
}

void put_stored_title(TerminalText& text, const CheckResult& result, const Summary& summary) {
  std::vector<std::string> verdicts{result.tempo_version.empty() ? "" : tempo_verdict(result),
                                    violating_tenants(result, summary)};
  const bool runs = result.tempo_accepts == true && result.tempo_runs != false &&
                    result.tempo_version_from != policy::VersionSource::unknown;
  if (runs && !only_some_load(result) && !verdicts.back().empty())
    verdicts = {verdicts.back() + " (read as Tempo " +
                (result.judged_as.empty() ? result.tempo_version : result.judged_as) + ')'};
  if (!result.allowed())
    verdicts.emplace_back("its next write would be refused");
  else if (result.is_unguarded)
    verdicts.emplace_back("it is unguarded");
  std::erase(verdicts, "");
  put_title(text, result);
  text.put(verdicts.empty() ? ":" : ": ").put(joined(verdicts, ", and ")).end_line();
}

// A stored object has no file to open, so its findings lead with the tenant and not with a place.
void put_stored_result(TerminalText& text, const CheckResult& result, const Summary& summary) {
  put_stored_title(text, result, summary);
  std::string last_hint;
  for (const ReportedFinding& reported : result.findings) {
    const Diagnostic& what = reported.finding.what;
    const bool is_error = what.severity == Severity::error;
    text.put(is_error ? "  error: " : "  warning: ", is_error ? Style::red : Style::yellow);
    const std::string place = place_in_object(result, reported);
    text.put(policy::message_with_tenant(what));
    text.put((place.empty() ? "" : " (" + place + ')') + " [" + what.code + ']', Style::dim)
        .end_line();
    // The message about a limit has all that its line would show.
    if (!what.from_policy) put_excerpt(text, reported);
    if (const std::string hint = hint_of(reported.finding); std::exchange(last_hint, hint) != hint)
      put_hint(text, hint);
    put_concerned(text, reported.installations);
  }
}

std::string answers_of(const Summary& summary) {
  const bool is_of_cluster = summary.files == 0;
  if (is_of_cluster) return "Checked " + counted(summary.selected, "object") + ": ";
  return counted(summary.files, "file") + ", " + counted(summary.objects, "object") + ", " +
         std::to_string(summary.selected) +
         " selected by a rule: " + std::to_string(summary.allowed) + " allowed (" +
         std::to_string(summary.patched) + " patched), " + std::to_string(summary.denied) +
         " refused; ";
}

// Lists each object with its verdict.
class TextWriter : public ReportWriter {
 public:
  TextWriter(Colour colour, Listed listed, MinorFindings minor)
      : colour_(colour), listed_(listed), minor_(minor) {}

  std::string add(CheckReport part) override {
    summary_ += part;
    std::ranges::move(part.not_judged, std::back_inserter(not_judged_));
    if (listed_ != Listed::quiet) {
      std::ranges::move(part.unselected, std::back_inserter(unselected_));
      if (!part.missed_rules.empty()) missed_rules_ = std::move(part.missed_rules);
    }
    for (const CheckResult& result : part.results) {
      has_objects_ = has_objects_ || result.written == Written::object;
      pending_ +=
          static_cast<std::size_t>(std::ranges::count_if(result.findings, is_pending_annotation));
    }
    const std::string services =
        listed_ == Listed::all ? take_pending_services(part.results, colour_) : "";
    TerminalText text(colour_);
    for (CheckResult& result : part.results) {
      if (listed_ == Listed::of_cluster) std::erase_if(result.findings, is_told_by_release);
      if (listed_ == Listed::all || !result.findings.empty()) put_shortened(text, result);
      recap_.add(result);
    }
    return recap_.printed(text.take() + services);
  }

  std::string end() override {
    TerminalText text(colour_);
    put_unselected(text, unselected_);
    if (summary_.objects == 1) put_missed_rules(text, missed_rules_, unselected_);
    put_not_judged(text, not_judged_, listed_);
    const std::string rest = recap_.printed(text.take());
    if (listed_ == Listed::all) recap_.put(text, "refused: ");
    const bool has_answers = has_objects_ || listed_ == Listed::of_cluster;
    if (listed_ != Listed::quiet)
      put_counts(text, has_answers ? answers_of(summary_) : counted(summary_.files, "file") + ": ",
                 summary_, pending_);
    return rest + text.take() + failures_as_text(failures());
  }

 private:
  void put_shortened(TerminalText& text, CheckResult& result) const {
    MinorNote note;
    if (minor_ == MinorFindings::in_one_note) note.take_from(result);
    merge_causes(result, listed_);
    if (listed_ == Listed::of_cluster && result.findings.empty() && note.empty()) return;
    if (listed_ == Listed::of_cluster)
      put_stored_result(text, result, summary_);
    else
      put_result(text, result);
    put_note(text, note);
    text.end_line();
  }

  Colour colour_;
  Listed listed_;
  MinorFindings minor_;
  Summary summary_;
  DenialRecap recap_;
  bool has_objects_ = false;
  std::size_t pending_ = 0;  // warnings about pending annotations
  std::vector<std::string> missed_rules_;
  std::vector<NotJudgedObject> not_judged_;
  std::vector<check::UnselectedService> unselected_;
};

// What is said of one installation.
struct Section {
  std::string text;
  MinorNote note;
  std::size_t findings = 0;
  bool has_outage = false;
  Fatal fatal = Fatal::never;   // the earliest end of Tempo
  std::string judged_as;        // the version, if a flag or the policy has decided it
  std::set<std::string> hosts;  // other installations below which some of its findings are

  void count(const Diagnostic& what) {
    ++findings;
    has_outage |= what.impact == Impact::outage;
    if (what.severity != Severity::error || !what.stops_tempo()) return;
    const bool starts = what.tempo_fatal == Fatal::later && fatal != Fatal::start;
    fatal = starts ? Fatal::later : Fatal::start;
  }
};

// How to get the verdict that a partial installation lacks.
std::string_view way_to_verdict(discovery::Tool tool) {
  using discovery::Tool;
  if (tool == Tool::kustomize || tool == Tool::tempo_operator)
    return "for a full verdict, pipe the objects as they are deployed into 'check -'; --render "
           "does that where it can";
  if (tool == Tool::compose || tool == Tool::manifests || tool >= Tool::config)
    return "for a full verdict, check the files as Tempo gets them, with --config and --overrides";
  return "for a full verdict, pipe 'helm template' with all its values into 'check -'; --render "
         "does that where it can";
}

// Lists each installation, then its findings.
class SearchWriter : public ReportWriter {
 public:
  SearchWriter(Colour colour, MinorFindings minor) : colour_(colour), minor_(minor) {}

  std::string add(CheckReport part) override {
    summary_ += part;
    std::ranges::move(part.installations, std::back_inserter(installations_));
    std::ranges::move(part.unselected, std::back_inserter(unselected_));
    for (CheckResult& result : part.results) add_result(result);
    for (NotJudgedObject& object : part.not_judged) {
      TerminalText text(colour_);
      put_not_judged(text, object);
      if (object.installation.empty())
        not_judged_.push_back(std::move(object));
      else
        sections_[object.installation].text += text.take();
    }
    // A repository may have any number of objects outside of installations.
    constexpr std::size_t kept_bytes = 64 << 10;
    std::string& others = sections_[""].text;
    return others.size() > kept_bytes ? recap_.printed(std::exchange(others, {})) : std::string();
  }

  std::string end() override {
    std::string report;
    for (const auto& installation : installations_) report += text_of(installation);
    std::string others;
    TerminalText text(colour_);
    for (const auto& [place, section] : sections_) {
      put_note(text, section.note);
      others += section.text + text.take();
    }
    if (!others.empty())
      report += text.put("Other files:", Style::bold).end_line().take() + others + '\n';
    put_unselected(text, unselected_);
    put_not_judged(text, not_judged_, Listed::by_installation);
    report = recap_.printed(report + text.take());
    recap_.put(text, "failed: ");  // A repository's Tempo may never meet a webhook.
    put_counts(text, subject_of_counts(installations_.size(), summary_), summary_);
    return report + text.take() + failures_as_text(failures());
  }

 private:
  // A finding that several installations share is printed once, and counts for each.
  void add_result(CheckResult& result) {
    recap_.add(result);
    merge_causes(result, Listed::by_installation);
    Section& own = sections_[result.installation];
    if (!result.judged_as.empty()) own.judged_as = result.judged_as;
    TerminalText text(colour_);
    if (!result.patch_edits.empty()) {
      ++own.findings;
      text.put("  ").put(place_of(result) + ": ", Style::bold).put("note: " + title_of(result));
      put_patch(text.put(" lacks these annotations; check --fix writes them").end_line(), result);
      own.text += text.take();
    }
    for (const ReportedFinding& found : result.findings) add_finding(result, found);
  }

  // A note has no place of its own, so it needs the heading of an installation.
  void add_finding(const CheckResult& result, ReportedFinding found) {
    const auto places =
        found.installations.empty() ? std::vector{result.installation} : found.installations;
    const bool is_noted = minor_ == MinorFindings::in_one_note && found.finding.what.is_minor() &&
                          !places.front().empty();
    for (const std::string& place : places) {
      sections_[place].count(found.finding.what);
      if (is_noted)
        sections_[place].note.add(found);
      else if (place != places.front())
        sections_[place].hosts.insert(places.front());
    }
    if (is_noted) return;
    if (places.size() == 1) found.installations.clear();  // the heading names it
    TerminalText text(colour_);
    put_finding(text, result, found, Rule::left_out);
    sections_[places.front()].text += text.take();
  }

  // Takes the text out of the section, so that installations at one place do not repeat it.
  std::string text_of(const check::ListedInstallation& installation) {
    Section& section = sections_[installation.place.text()];
    TerminalText text(colour_);
    text.put(heading_of(installation), Style::bold);
    text.put(section.judged_as.empty() ? ": " : ", judged as " + section.judged_as + ": ");
    if (section.fatal != Fatal::never)
      text.put(section.fatal == Fatal::start ? "does not start" : "crashes later", Style::red);
    else if (section.has_outage)
      text.put(counted(section.findings, "finding") + ", with an outage", Style::red);
    else if (section.findings > 0)
      text.put(counted(section.findings, "finding"), Style::yellow);
    else if (summary_.old > 0U)
      text.put("no new findings");
    else
      text.put(installation.is_complete ? "no findings" : "no findings in what was judged");
    const std::string start = text.end_line().take() + std::exchange(section.text, {});
    if (!installation.is_complete) put_hint(text, way_to_verdict(installation.tool));
    put_note(text, std::exchange(section.note, {}));
    for (const std::string& host : section.hosts)
      text.put("  shares findings with " + host + ", where they are listed").end_line();
    return start + text.end_line().take();
  }

  Colour colour_;
  MinorFindings minor_;
  Summary summary_;
  DenialRecap recap_;
  std::vector<check::ListedInstallation> installations_;
  std::map<std::string, Section> sections_;  // by the installation's place; "": of none
  std::vector<NotJudgedObject> not_judged_;  // of no installation
  std::vector<check::UnselectedService> unselected_;
};

}  // namespace

std::unique_ptr<ReportWriter> text_writer(Colour colour, Listed listed, MinorFindings minor) {
  if (listed == Listed::by_installation) return std::make_unique<SearchWriter>(colour, minor);
  return std::make_unique<TextWriter>(colour, listed, minor);
}

}  // namespace tempo_admission::app
