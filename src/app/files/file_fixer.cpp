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
#include "tempo_admission/base/utf16.hpp"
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
                                       const std::string& after) {
  if (mode == FixMode::diff)
    print_text(check::line_diff(one_terminal_line(before.file), as_utf8(before.text).value_or(""),
                                as_utf8(after).value_or("")));
  else if (before.file == "-")
    print_text(after);
  else if (before.text != after)
    return replace_file(before, after);
  return {};
}

bool is_on_command_line(const std::string& file, const CheckCommand& command) {
  std::error_code ignored;
  return std::ranges::any_of(command.files, [&](const auto& argument) {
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
  const auto write = [&](const NamedText& before, const std::string& after) -> Result<void> {
    final_texts.push_back(before);
    if (before.text != after && git.ignores(before.file) &&
        !is_on_command_line(before.file, command)) {
      has_skipped_file = true;
      notes.push_back(before.file + ": not fixed: Git ignores it; name the file to fix it");
      return {};
    }
    return write_or_print_fixed_file(command.fix, before, after).map([&] {
      if (std::exchange(final_texts.back().text, after) == after) return;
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

}  // namespace tempo_admission::app
