#include "app/fix/fix_files.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "app/check/subject.hpp"
#include "app/check/unfinished_fixes.hpp"
#include "app/fix/edited_text.hpp"
#include "app/fix/fix.hpp"
#include "app/fix/replace_file.hpp"
#include "app/output.hpp"
#include "tempo_admission/base/clean_text.hpp"

namespace tempo_admission::app {
namespace {

bool has_secret(const std::vector<kube::PatchOp>& patch, const SecretValues& secrets) {
  return std::ranges::any_of(patch, [&](const kube::PatchOp& op) {
    if (const auto* value = std::get_if<std::string>(&op.value)) return secrets.contains(*value);
    return std::ranges::any_of(std::get<1>(op.value),
                               [&](const auto& entry) { return secrets.contains(entry.second); });
  });
}

// "" if a finding of this kind is never fixed.
std::string_view why_left(const CheckCommand& command, const CheckResult& result,
                          const ReportedFinding& found) {
  if (found.finding.what.edits.empty()) return found.finding.what.no_edits_because;
  if (result.kind == "Secret") return "a Secret is never edited";
  const bool is_mapped =
      std::ranges::all_of(found.edits_in_file, [](const auto& edit) { return edit.has_value(); });
  if (is_mapped) return "this edit, or one near it, would cause another error";
  return command.input == InputKind::helm_values
             ? "in Helm values, only names and single values are corrected"
             : "the text is packed, folded or escaped there";
}

// What is usually fixed, and was not: once for each object and reason.
void note_what_is_left(const CheckCommand& command, const CheckReport& report,
                       std::vector<std::string>& notes) {
  for (const CheckResult& result : report.results) {
    std::map<std::string_view, std::size_t> reasons;
    for (const ReportedFinding& found : result.findings)
      if (const auto why = why_left(command, result, found); !why.empty()) ++reasons[why];
    if (!result.patch.empty())
      ++reasons["its annotations are secret, have no plain place, or a ServiceMonitor scrapes it"];
    for (const auto& [reason, count] : reasons)
      notes.push_back(result.file + ':' + std::to_string(result.line) + ": " +
                      counted(count, "finding") + " left to you: " + std::string(reason));
  }
}

using ObjectName = std::pair<std::string, std::string>;  // with its namespace

// What the texts say about each other. Returns the Services that a ServiceMonitor selects:
// annotations would have them scraped twice.
std::set<ObjectName> note_others(const CheckCommand& command, const std::vector<NamedText>& texts,
                                 Checker& checker) {
  std::set<ObjectName> monitored;
  const bool has_monitors = std::ranges::any_of(
      texts, [](const NamedText& one) { return one.text.find("ServiceMonitor") != one.text.npos; });
  if (texts.size() < 2 && !has_monitors) return monitored;
  for (const Endpoint& endpoint : note_objects(command, texts, checker).endpoints())
    if (std::ranges::any_of(endpoint.scraped_by,
                            [](const std::string& who) { return who != by_annotations; }))
      monitored.emplace(endpoint.namespace_name, endpoint.service);
  return monitored;
}

// Returns false if the text could not be written.
bool put(const CheckCommand& command, const NamedText& before, const NamedText& after,
         Judged& judged) {
  if (command.fix == FixMode::diff) {
    print_text(line_diff(one_terminal_line(before.file), before.text, after.text));
    return true;
  }
  if (before.file == "-") {
    print_text(after.text);
    return true;
  }
  if (before.text == after.text) return true;
  const auto written = replace_file(before, after.text);
  if (!written) judged.failures.push_back(written.error().message);
  return written.has_value();
}

// How many entries are comments with something to decide.
std::size_t marks_in(const std::vector<NamedText>& texts) {
  std::size_t count = 0;
  for (const NamedText& one : texts)
    for (auto at = one.text.find(fix_marker); at != one.text.npos;
         at = one.text.find(fix_marker, at + 1))
      ++count;
  return count;
}

// What belongs together: Helm values are merged, other texts are fixed one by one.
std::vector<std::vector<NamedText>> batches_of(const CheckCommand& command,
                                               std::vector<NamedText> texts) {
  std::vector<std::vector<NamedText>> batches;
  if (command.input == InputKind::helm_values) {
    batches.push_back(std::move(texts));
    return batches;
  }
  for (NamedText& text : texts) batches.emplace_back().push_back(std::move(text));
  return batches;
}

// SOPS keeps a checksum of all values, and refuses a file that was changed.
bool is_sealed(const std::vector<NamedText>& texts) {
  return std::ranges::all_of(texts, [](const NamedText& one) { return is_encrypted(one.text); });
}

Fixed fix_unless_sealed(std::vector<NamedText> texts, const Judge& judge) {
  if (is_sealed(texts)) return {.texts = texts, .judged = judge(texts)};
  return fix(std::move(texts), judge);
}

bool lacks_excerpts(const CheckReport& report) {
  return std::ranges::any_of(report.results, [](const CheckResult& result) {
    return std::ranges::any_of(result.findings, &ReportedFinding::lacks_excerpt);
  });
}

// `judge` uses `checker`.
void fix_batch(const CheckCommand& command, const std::vector<NamedText>& before,
               const Judge& judge, Checker& checker, Judged& judged) {
  checker.set_excerpts(ExcerptsFor::unfixable);
  Fixed fixed = fix_unless_sealed(before, judge);
  checker.set_excerpts(ExcerptsFor::all);
  if (lacks_excerpts(fixed.judged.report)) fixed.judged = judge(fixed.texts);
  std::vector<std::string> notes;
  bool is_written = true;
  for (std::size_t i = 0; i < before.size(); ++i)
    is_written = put(command, before[i], fixed.texts[i], judged) && is_written;
  if (!is_written) {  // the report is about what is there
    fixed.judged = judge(before);
    return add(std::move(fixed.judged), judged);
  }
  if (fixed.count > 0)
    notes.push_back(before.front().file + ": " + counted(fixed.count, "finding") +
                    (command.fix == FixMode::diff ? " can be fixed" : " fixed"));
  const auto comments = marks_in(fixed.texts);
  if (comments > 0 && comments > marks_in(before))
    notes.push_back(before.front().file + ": decide what to do at each \"# tempo-admission:\" (" +
                    counted(comments - marks_in(before), "comment") + ')');
  if (!is_sealed(before))
    note_what_is_left(command, fixed.judged.report, notes);
  else if (!fixed.judged.report.results.empty())
    notes.push_back(before.front().file +
                    ": not fixed: encrypted with SOPS; fix the decrypted file");
  print_notes(notes);
  add(std::move(fixed.judged), judged);
}

// Borrows all but the texts.
Judge judge_among(const CheckCommand& command, const std::vector<NamedText>& texts,
                  Checker& checker, const SecretValues& secrets) {
  return [&command, &checker, &secrets,
          monitored = note_others(command, texts, checker)](const std::vector<NamedText>& some) {
    Judged found;
    check_texts(command, some, checker, found);
    for (CheckResult& result : found.report.results)
      if (has_secret(result.patch, secrets) ||
          monitored.contains({result.namespace_name, result.name}))
        result.patch_edits.clear();
    return found;
  };
}

}  // namespace

void fix_texts(const CheckCommand& command, std::vector<NamedText> texts, Checker& checker,
               const SecretValues& secrets, Judged& judged) {
  std::set<std::string> names;
  std::erase_if(texts, [&](const NamedText& one) { return !names.insert(one.file).second; });
  const Judge judge = judge_among(command, texts, checker, secrets);
  for (const auto& batch : batches_of(command, std::move(texts)))
    if (!batch.empty()) fix_batch(command, batch, judge, checker, judged);
}

CheckReport report_after_fix(const CheckCommand& command, std::vector<NamedText> texts,
                             Checker& checker, const SecretValues& secrets) {
  const Judge judge = judge_among(command, texts, checker, secrets);
  Judged judged;
  for (auto& batch : batches_of(command, std::move(texts)))
    add(fix_unless_sealed(std::move(batch), judge).judged, judged);
  return std::move(judged.report);
}

}  // namespace tempo_admission::app
