#include "app/report/file_table.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::app {
namespace {

FileTable::Row row_of(const std::string& name, const Summary& summary) {
  return {one_terminal_line(name),         std::to_string(summary.selected),
          std::to_string(summary.patched), std::to_string(summary.denied),
          std::to_string(summary.errors),  std::to_string(summary.warnings)};
}

// Helm merges several files into one result.
std::string file_at_fault(const CheckResult& result) {
  const auto error = std::ranges::find_if(result.findings, [](const ReportedFinding& found) {
    return found.finding.what.severity == Severity::error;
  });
  if (error != result.findings.end()) return file_of(result, *error);
  return result.findings.empty() ? result.file : file_of(result, result.findings.front());
}

}  // namespace

void FileTable::add(const CheckReport& part) {
  std::map<std::string, Summary> files;
  for (const CheckResult& result : part.results) files[file_at_fault(result)] += result;
  std::size_t silent = part.files - std::min(part.files, files.size());  // nothing was selected
  for (auto& [file, summary] : files) {
    summary.files = 1;
    if (summary.errors + summary.warnings == 0)
      clean_ += summary;
    else if (with_findings_.size() < max_files)
      with_findings_.push_back({file, summary});
    else
      others_ += summary;
  }
  clean_.files += silent;
}

std::vector<FileTable::Row> FileTable::rows() const {
  if (with_findings_.empty() || with_findings_.size() + clean_.files < 2) return {};
  std::vector<Row> rows{{"file", "judged", "patched", "denied", "errors", "warnings"}};
  Summary total = clean_;
  total += others_;
  for (const Entry& entry : with_findings_) {
    rows.push_back(row_of(entry.file, entry.summary));
    total += entry.summary;
  }
  if (others_.files > 0)
    rows.push_back(row_of(std::to_string(others_.files) + " more files", others_));
  if (clean_.files > 0)
    rows.push_back(row_of(counted(clean_.files, "file") + " without findings", clean_));
  rows.push_back(row_of("total", total));
  return rows;
}

std::vector<std::string> FileTable::lines() const {
  const auto cells = rows();
  std::array<std::uint32_t, std::tuple_size_v<Row>> widths{};
  for (const Row& row : cells)
    for (std::size_t i = 0; i < row.size(); ++i)
      widths[i] = std::max(widths[i], code_points_in(row[i]));
  std::vector<std::string> lines;
  for (const Row& row : cells) {
    std::string line = row[0] + std::string(widths[0] - code_points_in(row[0]), ' ');
    for (std::size_t i = 1; i < row.size(); ++i)
      line += std::string(widths[i] - row[i].size() + 2, ' ') + row[i];
    lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace tempo_admission::app
