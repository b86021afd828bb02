// What `check --base` leaves out of a report: the findings that the files had before a change.
#pragma once

#include <filesystem>
#include <set>

#include "app/report/report.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/tempo/fixing.hpp"

namespace tempo_admission::app {

class OldFindings {
 public:
  // Calls `judge` in the base as the working directory, so no other thread may run. The base stands
  // for the current directory, or else for the only one that is named, and is not searched again.
  Result<void> read_base(CheckCommand& command, const auto& judge) {
    namespace fs = std::filesystem;
    if (command.base.empty()) return {};
    std::error_code error;
    const auto here = other_ = fs::current_path(error);
    own_ = here / command.base;
    command.options.tempo.max_findings = tempo::no_findings_cap;  // counts cannot be compared
    CheckCommand in_base = command;
    for (std::string& file : in_base.files) {
      const auto name = std::exchange(file, fs::proximate(file, error));
      const bool is_outside = name == "-" || (file + '/').starts_with("../");
      const bool is_only = command.files.size() == 1 && fs::is_directory(name, error);
      if (is_only && (is_outside || !fs::exists(own_ / file, error)))
        other_ = here / std::exchange(file, ".");
      else if (is_outside)
        return failure("--base: name one directory, or paths below the current one, not " + name);
      if (file != name) prefix_ = (fs::path(name) / "").lexically_normal();
    }
    command.excluded.push_back("./" + fs::proximate(own_, other_, error).string());
    has_gaps_ = command.fail_on.has(FailCause::not_judged);
    if (fs::current_path(own_, error); !error) {
      judge(in_base);
      fs::current_path(here, error);
    }
    if (error) return failure("--base " + command.base + ": " + error.message());
    std::swap(own_, other_);
    count_ = 0;
    return {};
  }

  void add(CheckReport of_base) {
    erase_if(of_base, [this](const auto& name) { return names_.insert(name) != names_.end(); });
  }

  // Each old finding excuses one that is equal. Gaps are left out only where they would fail.
  void leave_out(CheckReport& report) {
    if (!count_) return;
    erase_if(report, [this](const auto& name) { return names_.extract(name) && ++*count_ > 0; });
  }
  [[nodiscard]] std::optional<std::size_t> count() const { return count_; }

 private:
  // Without the numbers that change when lines move. A file that only one tree has may have been
  // renamed, so all such files count as one.
  [[nodiscard]] std::string name_of(const std::string& file,
                                    std::initializer_list<std::string_view> words) const {
    std::string name;
    const auto is_end = [&name](std::string_view end) { return name.ends_with(end); };
    for (const char c : joined(words)) {
      if (!is_digit(c) || std::ranges::none_of(std::array{"line ", "takes ", "ml:", "["}, is_end))
        name += c;
      if (is_end(prefix_)) name.resize(name.size() - prefix_.size());
    }
    std::error_code ignored;
    const auto path = std::filesystem::proximate(file, own_, ignored);
    return name + '\0' + (exists(other_ / path, ignored) ? path.string() : "");
  }

  // A result that had only such findings goes with them.
  void erase_if(CheckReport& report, const auto& is_old) const {
    for (CheckResult& result : std::exchange(report.results, {})) {
      const auto gone = std::erase_if(result.findings, [&](const ReportedFinding& found) {
        const Diagnostic& what = found.finding.what;
        return is_old(
            name_of(file_of(result, found),
                    {result.kind, result.namespace_name, result.name, found.finding.key, what.code,
                     what.path, what.message, what.severity == Severity::error ? "!" : ""}));
      });
      if (gone == 0 || !result.findings.empty()) report.results.push_back(std::move(result));
    }
    std::erase_if(report.not_judged, [&](const NotJudgedObject& gap) {
      return has_gaps_ && is_old(name_of(gap.file, {gap.name, gap.key, gap.reason}));
    });
  }

  std::filesystem::path own_, other_;  // the tree that is judged, and its counterpart
  std::string prefix_;                 // of names in messages, which those of the base lack
  std::multiset<std::string> names_;
  std::optional<std::size_t> count_;  // of those that were left out; nullopt without a base
  bool has_gaps_ = false;
};

}  // namespace tempo_admission::app
