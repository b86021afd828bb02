#include "check/judge/offending_values.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include "check/judge/unplaced_results.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {
namespace {

// Returns the plain or quoted scalar at the start of `line`. Returns "" for a key, since the
// finding's path already has it. It works on the raw line, because the YAML may be invalid.
std::string_view leading_scalar(std::string_view line) {
  constexpr std::size_t max_bytes = 256;
  line = line.substr(0, max_bytes);
  const bool is_quoted = line.starts_with('"') || line.starts_with('\'');
  if (is_quoted) {
    const std::string_view inside = line.substr(1, line.find(line.front(), 1) - 1);
    const std::size_t end = inside.size() + 2;
    return end < line.size() && line[end] == ':' ? std::string_view() : inside;
  }
  line = line.substr(0, line.find(" #"));
  line = without_blanks_around(line.substr(0, line.find_first_of(",]}")));
  const bool is_key = line.ends_with(':') || line.find(": ") != line.npos;
  return is_key ? std::string_view() : line;
}

}  // namespace

void fill_offending_values(InputResult& input_result) {
  std::map<std::string, LineIndex> texts;  // by key
  for (ReportedFinding& reported : input_result.result.findings) {
    const std::string& key = reported.finding.key;
    Diagnostic& diagnostic = reported.finding.what;
    if (key.empty() || !diagnostic.position.known() || !diagnostic.offending_value.empty())
      continue;
    const LineIndex& lines = texts.try_emplace(key, input_result.texts[key]).first->second;
    diagnostic.offending_value = leading_scalar(lines.rest_of_line(diagnostic.position));
  }
}

}  // namespace tempo_admission::check
