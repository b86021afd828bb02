#include "app/files/file_fixer.hpp"

#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "app/command.hpp"
#include "app/files/git_ignore.hpp"
#include "app/files/replace_file.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/line_diff.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

// Prints a diff in diff mode, prints the fixed contents for standard input, and otherwise replaces
// the file.
Result<void> write_or_print_fixed_file(FixMode mode, const NamedText& before,
                                       const NamedText& after) {
  // A diff of the first line applies only if it has the byte order mark too.
  const std::string mark(before.original.starts_with(byte_order_mark) ? byte_order_mark : "");
  if (mode == FixMode::diff)
    print_text(
        check::line_diff(one_terminal_line(before.file), mark + before.text, mark + after.text));
  else if (before.file == "-")
    print_text(after.bytes());
  else if (before != after)
    return replace_file(before, after.bytes());
  return {};
}

bool is_skipped(const std::string& file, const CheckCommand& command, GitIgnore& git) {
  std::error_code ignored;
  return git.ignores(file) && std::ranges::none_of(command.files, [&](const auto& argument) {
           return std::filesystem::equivalent(argument, file, ignored);
         });
}

}  // namespace

check::CheckRun fix_files(const CheckCommand& command, GitIgnore& git, const policy::Policy& policy,
                          const check::CheckOptions& options, std::vector<NamedText> texts) {
  const bool is_preview = command.fix == FixMode::diff;
  std::vector<NamedText> final_texts;
  std::vector<std::string> notes;
  bool has_skipped_file = false;
  bool has_changed = false;
  const auto write = [&](const NamedText& before, const NamedText& after) -> Result<void> {
    final_texts.push_back(before);
    if (before != after && is_skipped(before.file, command, git)) {
      has_skipped_file = true;
      notes.push_back(before.file + ": not fixed: Git ignores it; name the file to fix it");
      return {};
    }
    return write_or_print_fixed_file(command.fix, before, after).map([&] {
      if (std::exchange(final_texts.back(), after) == after) return;
      has_changed = true;
      notes.push_back(before.file + (is_preview ? ": can be fixed" : ": fixed"));
    });
  };
  auto run = check::apply_automatic_fixes(policy, options, std::move(texts), {write, is_preview});
  if (!has_skipped_file) return run;
  // The report of apply_automatic_fixes() assumes that every fix was written, so check the files
  // again.
  run.report = check::check_all(policy, options, std::move(final_texts)).report;
  run.fix_notes = std::move(notes);
  for (check::CheckResult& result : run.report.results) {
    result.is_preview = is_preview && has_changed;
    for (check::ReportedFinding& reported : result.findings)
      if (reported.finding.what.code == code::manifest_unfinished_fix.code)
        reported.finding.what.severity = Severity::error;
  }
  return run;
}

void predict_fixes(const CheckCommand& command, const policy::Policy& policy,
                   const check::CheckOptions& options, std::vector<NamedText> texts,
                   check::CheckReport& report) {
  GitIgnore git;
  const auto write = [&](const NamedText& before, const NamedText& after) -> Result<void> {
    if (before == after || before.file == "-") return {};
    if (status_if_replaceable(before.file) && !is_skipped(before.file, command, git)) return {};
    return failure(before.file + ": not written");
  };
  check::predict_fixes(policy, options, std::move(texts), {write}, report);
}

}  // namespace tempo_admission::app
