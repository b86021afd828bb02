#include "check/fix/fix_texts.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "check/fix/fix.hpp"
#include "check/input/subject.hpp"
#include "check/judge/scrape_findings.hpp"
#include "check/judge/unfinished_fixes.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/fixing.hpp"

namespace tempo_admission::check {
namespace {

std::string_view why_taken_back(const Fixed& fixed) {
  if (fixed.has_losing_edits)
    return "with this edit, or one near it, stored traces may be lost; make it yourself if you "
           "mean it";
  return fixed.has_harmful_edits
             ? "with this edit, or one near it, other values would change or could not be read"
             : "this edit, or one near it, would cause another error";
}

bool has_no_rate_to_copy(const CheckResult& result, const Diagnostic& what) {
  return what.code == code::overrides_no_rate_limit.code &&
         std::ranges::none_of(result.findings, [](const ReportedFinding& other) {
           return other.finding.what.code == code::configmap_defaults_lost.code &&
                  !other.finding.what.edits.empty();
         });
}

// "" if a finding of this kind is never fixed.
std::string_view why_left(const CheckOptions& options, const Fixed& fixed,
                          const CheckResult& result, const ReportedFinding& found) {
  if (options.tempo.keeps_defaults && has_no_rate_to_copy(result, found.finding.what))
    return "the rate is written as 0, or its default is not known without Tempo's version and all "
           "of tempo.yaml";
  if (found.finding.what.edits.empty()) return found.finding.what.no_edits_because;
  if (result.kind == "Secret") return "a Secret is never edited";
  if (found.is_fixable()) return why_taken_back(fixed);
  if (found.finding.what.code == code::configmap_defaults_lost.code)
    return "--fix cannot edit a tenant written as an alias, as JSON, with escapes or in another "
           "unusual form";
  return options.input == InputKind::helm_values
             ? "in Helm values, only names, single values and flat tenants in block style are "
               "corrected"
             : "--fix cannot edit text that is encoded, folded or escaped";
}

// What is usually fixed, and was not: once for each object and reason.
void note_what_is_left(const CheckOptions& options, const Fixed& fixed,
                       std::vector<std::string>& notes) {
  for (const CheckResult& result : fixed.judged.report.results) {
    std::map<std::string_view, std::size_t> reasons;
    for (const ReportedFinding& found : result.findings)
      if (const auto why = why_left(options, fixed, result, found); !why.empty()) ++reasons[why];
    if (!result.patch_edits.empty())
      ++reasons[why_taken_back(fixed)];
    else if (!result.patch.empty())
      ++reasons
          ["--fix cannot edit these annotations, or they would cause a second or a failing scrape"];
    for (const auto& [reason, count] : reasons)
      notes.push_back(result.file + ':' + std::to_string(result.line) + ": " +
                      counted(count, "finding") + " left to you: " + std::string(reason));
  }
}

using ObjectName = std::pair<std::string, std::string>;  // with its namespace

// The Services that must not be annotated. Texts are fixed one by one, and only all together show
// these.
std::set<ObjectName> wrongly_scraped_services(const CheckOptions& options,
                                              const std::vector<NamedText>& texts,
                                              const Checks& checks) {
  std::set<ObjectName> services;
  if (texts.size() < 2 || options.input != InputKind::manifests) return services;
  for (const CheckResult& result : checks.check(options, texts).report.results)
    if (result.kind == "Service" && is_wrongly_scraped(result))
      services.emplace(result.namespace_name, result.name);
  return services;
}

// What belongs together: Helm values are merged, and the defaults of a release may be in another
// file than its tenants. Other texts are fixed one by one.
std::vector<std::vector<NamedText>> batches_of(const CheckOptions& options,
                                               std::vector<NamedText> texts) {
  std::vector<std::vector<NamedText>> batches;
  const bool is_release =
      options.tempo.keeps_defaults && std::ranges::none_of(texts, is_encrypted, &NamedText::text);
  if (is_release || options.input == InputKind::helm_values) return {std::move(texts)};
  for (NamedText& text : texts) batches.emplace_back().push_back(std::move(text));
  return batches;
}

// "" if the texts may be edited.
std::string_view why_sealed(const std::vector<NamedText>& texts) {
  std::size_t encrypted = 0;
  for (const NamedText& one : texts) {
    // Its invalid parts could not be written back.
    if (has_utf16_mark(one.original) && !is_valid_utf8(one.text))
      return "not valid UTF-16; save the file as UTF-8";
    if (is_encrypted(one.text)) ++encrypted;
  }
  // SOPS keeps a checksum of all values, and refuses a file that was changed.
  return encrypted == texts.size() ? "encrypted with SOPS; fix the decrypted file" : "";
}

Fixed fix_unless_sealed(const std::vector<NamedText>& texts, const Judge& judge,
                        const Checks& checks) {
  if (!why_sealed(texts).empty()) return {.texts = texts, .judged = judge(texts)};
  Fixed fixed = fix(texts, judge);
  // Few fixes lose anything, so only one that does is made again, with a look at each edit.
  const auto loses_traces = [&](const std::vector<NamedText>& after) {
    return after != texts && checks.loses_traces(texts, after);
  };
  if (loses_traces(fixed.texts)) fixed = fix(texts, judge, loses_traces);
  return fixed;
}

// A file in which a setting is only a comment loads, and does something else than before: that is
// an error of --fix. Returns how many there are.
std::size_t fail_on_comments(const NamedText& fixed, CheckReport& report) {
  // A check finds them only in files that have a result.
  CheckResult own;
  own.findings = unfinished_fixes(LineIndex(fixed.text));
  const auto count = own.findings.size();
  const auto raise = [&](CheckResult& result) {
    std::size_t raised = 0;
    for (ReportedFinding& found : result.findings) {
      if (found.finding.what.code != code::manifest_unfinished_fix.code) continue;
      found.finding.what.severity = Severity::error;
      if (file_of(result, found) == fixed.file) ++raised;
    }
    return raised;
  };
  std::size_t reported = 0;
  for (CheckResult& result : report.results) reported += raise(result);
  if (count == 0 || reported > 0) return count;
  own.file = fixed.file;
  own.kind = "File";
  own.name = fixed.file;
  own.written = Written::file;
  return raise(report.results.emplace_back(std::move(own)));
}

// Checks texts, and leaves out the annotations that must not be written. Borrows `checks`.
Judge judge_for_edits(const CheckOptions& options, std::set<ObjectName> skipped,
                      const Checks& checks) {
  return [options, &checks, skipped = std::move(skipped)](const std::vector<NamedText>& some) {
    CheckRun run = checks.check(options, some);
    const auto is_secret = [&](const auto& entry) {
      return options.file_of_value.contains(entry.second);
    };
    for (CheckResult& result : run.report.results)
      if (std::ranges::any_of(annotations_in(result.patch), is_secret) ||
          skipped.contains({result.namespace_name, result.name}))
        result.patch_edits.clear();
    return run;
  };
}

// Texts that were fixed together.
struct Correction {
  std::vector<NamedText> before;
  Fixed fixed;
  bool is_written = true;

  [[nodiscard]] const std::vector<NamedText>& after() const {
    return is_written ? fixed.texts : before;
  }
};

std::vector<Correction> corrections_of(const CheckOptions& options, std::vector<NamedText> texts,
                                       const Judge& judge, const Checks& checks) {
  std::vector<Correction> corrections;
  for (auto& batch : batches_of(options, std::move(texts)))
    if (!batch.empty()) corrections.push_back({batch, fix_unless_sealed(batch, judge, checks)});
  return corrections;
}

std::vector<NamedText> texts_after(const std::vector<Correction>& corrections) {
  std::vector<NamedText> texts;
  for (const Correction& one : corrections)
    texts.insert(texts.end(), one.after().begin(), one.after().end());
  return texts;
}

void write_texts(const FixTarget& target, Correction& correction,
                 std::vector<std::string>& failures) {
  for (std::size_t i = 0; i < correction.before.size(); ++i) {
    const auto written = target.write(correction.before[i], correction.fixed.texts[i]);
    if (written) continue;
    failures.push_back(written.error().message);
    correction.is_written = false;
  }
}

void mark_as_preview(const std::vector<NamedText>& texts, CheckReport& report) {
  for (CheckResult& result : report.results)
    if (std::ranges::count(texts, result.file, &NamedText::file) > 0) result.is_preview = true;
}

// Says what was done to the texts, and what is left to the user.
void describe_correction(const CheckOptions& options, const FixTarget& target,
                         const Correction& correction, CheckRun& run) {
  const auto& [before, fixed, is_written] = correction;
  auto& notes = run.fix_notes;
  const auto changed = std::ranges::mismatch(before, fixed.texts).in1;
  const std::string& file = (changed == before.end() ? before.front() : *changed).file;
  if (target.is_preview && changed != before.end()) mark_as_preview(before, run.report);
  if (fixed.count > 0)
    notes.push_back(file + ": " + counted(fixed.count, "finding") +
                    (target.is_preview ? " can be fixed" : " fixed"));
  for (const NamedText& one : fixed.texts)
    if (const auto comments = fail_on_comments(one, run.report); comments > 0)
      notes.push_back(one.file + ": decide what to do at each \"# tempo-admission:\" (" +
                      counted(comments, "comment") + ')');
  if (const auto why = why_sealed(before); why.empty())
    note_what_is_left(options, fixed, notes);
  else if (!fixed.judged.report.results.empty())
    notes.push_back(file + ": not fixed: " + std::string(why));
}

}  // namespace

// The report is an ordinary check of what is written: with the caps and the budget of the webhook,
// which the search for edits does not have.
CheckRun fix_texts(const CheckOptions& options, std::vector<NamedText> texts, const Checks& checks,
                   const FixTarget& target) {
  std::set<std::string> names;
  std::erase_if(texts, [&](const NamedText& one) { return !names.insert(one.file).second; });
  const auto skipped = wrongly_scraped_services(options, texts, checks);
  CheckOptions uncapped = options;
  uncapped.tempo.max_findings = tempo::no_findings_cap;
  auto corrections =
      corrections_of(options, std::move(texts), judge_for_edits(uncapped, skipped, checks), checks);
  std::vector<std::string> failures;
  for (Correction& one : corrections) write_texts(target, one, failures);
  CheckRun run = judge_for_edits(options, skipped, checks)(texts_after(corrections));
  run.failures.insert(run.failures.begin(), failures.begin(), failures.end());
  for (const Correction& one : corrections)
    if (one.is_written) describe_correction(options, target, one, run);
  return run;
}

}  // namespace tempo_admission::check
