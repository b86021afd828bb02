#include "check/input/joined_files.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::check {
namespace {

void shift(Edit& edit, std::uint32_t lines) {
  edit.begin.line -= lines;
  edit.end.line -= lines;
}

}  // namespace

void JoinedFiles::add(std::string name, std::string text) {
  if (!text.ends_with('\n')) text += '\n';
  const auto lines = LineIndex(text).line_count() - 1;
  files_.push_back({std::move(name), std::move(text), lines_});
  lines_ += lines;
}

std::string JoinedFiles::joined() const {
  std::string text;
  for (const File& file : files_) text += file.text;
  return text;
}

const JoinedFiles::File& JoinedFiles::file_at(std::uint32_t line) const {
  const auto next = std::ranges::lower_bound(files_, line, {}, &File::lines_before);
  return next == files_.begin() ? files_.front() : *std::prev(next);
}

void JoinedFiles::locate(CheckResult& result) const {
  const File& own = file_at(result.line);
  result.file = own.name;
  result.line -= own.lines_before;
  const auto locate_one = [&](ReportedFinding& found) {
    if (!found.in_file) return;
    const File& file = file_at(found.in_file->line);
    if (&file != &own) found.file = file.name;
    found.in_file->line -= file.lines_before;
    std::erase_if(found.edits_in_file,
                  [&](const auto& edit) { return edit && &file_at(edit->begin.line) != &file; });
    for (auto& edit : found.edits_in_file)
      if (edit) shift(*edit, file.lines_before);
  };
  for_each_finding(result, locate_one);
}

}  // namespace tempo_admission::check
