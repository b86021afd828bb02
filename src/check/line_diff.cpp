#include "tempo_admission/check/line_diff.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/words.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "check/judge/unfinished_fixes.hpp"
#include "check/place/shown_lines.hpp"

namespace tempo_admission::check {
namespace {

using TextLines = std::vector<std::string_view>;  // each with its line break

constexpr std::size_t context = 3;
constexpr std::int64_t max_changes = 2000;  // the search takes the square of it

TextLines lines_of(std::string_view text) {
  TextLines lines;
  while (!text.empty()) {
    const auto end = std::min(text.find('\n'), text.size() - 1) + 1;
    lines.push_back(text.substr(0, end));
    text.remove_prefix(end);
  }
  return lines;
}

// Lines [old_begin, old_end) became [new_begin, new_end).
struct Change {
  std::size_t old_begin = 0;
  std::size_t old_end = 0;
  std::size_t new_begin = 0;
  std::size_t new_end = 0;
};

// E. Myers, An O(ND) Difference Algorithm and Its Variations, 1986: the shortest way from (0, 0) to
// (old.size(), new.size()), where equal lines are diagonal steps.
class LineComparison {
 public:
  LineComparison(const TextLines& before, const TextLines& after) : old_(before), new_(after) {
    while (first_ < old_.size() && first_ < new_.size() && old_[first_] == new_[first_]) ++first_;
    old_end_ = old_.size();
    new_end_ = new_.size();
    while (old_end_ > first_ && new_end_ > first_ && old_[old_end_ - 1] == new_[new_end_ - 1]) {
      --old_end_;
      --new_end_;
    }
  }

  std::vector<Change> changes() {
    if (old_end_ == first_ && new_end_ == first_) return {};
    if (!search()) return {{first_, old_end_, first_, new_end_}};
    return trace_back();
  }

 private:
  // How far the furthest path reaches on each diagonal, for each number of changes so far.
  using Reach = std::vector<std::int64_t>;

  [[nodiscard]] std::int64_t width() const { return static_cast<std::int64_t>(old_end_ - first_); }
  [[nodiscard]] std::int64_t height() const { return static_cast<std::int64_t>(new_end_ - first_); }
  [[nodiscard]] bool is_equal(std::int64_t x, std::int64_t y) const {
    return old_[first_ + static_cast<std::size_t>(x)] == new_[first_ + static_cast<std::size_t>(y)];
  }
  static std::int64_t& at(Reach& reach, std::int64_t diagonal) {
    return reach[static_cast<std::size_t>(diagonal + static_cast<std::int64_t>(reach.size() / 2))];
  }
  // A new line (down) rather than a lost one (right) leads to this diagonal.
  static bool comes_down(Reach& reach, std::int64_t diagonal, std::int64_t count) {
    return diagonal == -count ||
           (diagonal != count && at(reach, diagonal - 1) < at(reach, diagonal + 1));
  }

  bool search() {
    Reach reach(2 * static_cast<std::size_t>(std::min(max_changes, width() + height())) + 3, 0);
    for (std::int64_t count = 0; count <= std::min(max_changes, width() + height()); ++count) {
      reached_.push_back(reach);
      for (std::int64_t diagonal = -count; diagonal <= count; diagonal += 2) {
        std::int64_t x = comes_down(reach, diagonal, count) ? at(reach, diagonal + 1)
                                                            : at(reach, diagonal - 1) + 1;
        while (x < width() && x - diagonal < height() && is_equal(x, x - diagonal)) ++x;
        at(reach, diagonal) = x;
        if (x >= width() && x - diagonal >= height()) return true;
      }
    }
    return false;
  }

  std::vector<Change> trace_back() {
    std::vector<Change> changes;
    std::int64_t x = width();
    std::int64_t y = height();
    for (auto count = static_cast<std::int64_t>(reached_.size()) - 1; count > 0; --count) {
      Reach& reach = reached_[static_cast<std::size_t>(count)];
      const bool is_new = comes_down(reach, x - y, count);
      const std::int64_t diagonal = x - y + (is_new ? 1 : -1);
      x = at(reach, diagonal);
      y = x - diagonal;
      const auto old_line = first_ + static_cast<std::size_t>(x);
      const auto new_line = first_ + static_cast<std::size_t>(y);
      const Change step{old_line, old_line + (is_new ? 0 : 1), new_line,
                        new_line + (is_new ? 1 : 0)};
      if (!changes.empty() && changes.back().old_begin == step.old_end &&
          changes.back().new_begin == step.new_end) {
        changes.back().old_begin = step.old_begin;
        changes.back().new_begin = step.new_begin;
      } else {
        changes.push_back(step);
      }
    }
    std::reverse(changes.begin(), changes.end());
    return changes;
  }

  const TextLines& old_;
  const TextLines& new_;
  std::size_t first_ = 0;  // that differs
  std::size_t old_end_ = 0;
  std::size_t new_end_ = 0;
  std::vector<Reach> reached_;
};

std::string range(std::size_t begin, std::size_t end) {
  const auto count = end - begin;
  return std::to_string(count == 0 ? begin : begin + 1) +
         (count == 1 ? "" : "," + std::to_string(count));
}

// What the lines of a text may hold that is not the user's: the address on which --fix opens a
// port, and its comments too if the user's text has none like them.
enum class Ours : std::uint8_t { nothing, address, address_and_comments };

// True if the line has only the names of Tempo's receivers, and what is ours.
bool has_no_text_of_user(std::string_view line, Ours ours) {
  constexpr std::string_view any_host = "\"0.0.0.0:";
  line = line.substr(0, line.find('\n'));
  LineReader reader(line);
  for (LineReader::Token token; reader.next(token);) {
    const auto word = line.substr(token.begin, token.end - token.begin);
    const bool is_address = word.starts_with(any_host) && word.size() <= any_host.size() + 6 &&
                            word.find_first_not_of("0123456789\"", any_host.size()) == word.npos;
    const bool is_name =
        token.is_key &&
        is_one_of(word, {"receivers", "otlp", "jaeger", "zipkin", "opencensus", "protocols", "grpc",
                         "http", "thrift_http", "thrift_binary", "thrift_compact", "endpoint"});
    const bool is_comment = word.starts_with(fix_marker) && ours == Ours::address_and_comments;
    if (!is_name && !is_comment && !(is_address && ours != Ours::nothing)) return false;
  }
  return true;
}

struct Text {
  Text(std::string_view text, Ours ours) : lines(lines_of(text)), shown(lines_to_show(lines)) {
    for (std::size_t i = 0; i < lines.size(); ++i)
      shown[i] = (shown[i] || has_no_text_of_user(lines[i], ours)) && !has_runner_command(lines[i]);
  }

  TextLines lines;
  std::vector<bool> shown;
};

void put(std::string& diff, char mark, const Text& text, std::size_t number) {
  auto line = text.lines[number];
  if (!text.shown[number])
    line = has_runner_command(line) ? "<may be a command of a CI runner>\n"
                                    : "<may hold a credential>\n";
  diff += mark;
  diff += line;
  if (!line.ends_with('\n')) diff += "\n\\ No newline at end of file\n";
}

// How many lines can be shown in a row, from this one on.
std::size_t shown_below(const Text& text, std::size_t line, std::size_t most) {
  std::size_t count = 0;
  while (count < most && line + count < text.shown.size() && text.shown[line + count]) ++count;
  return count;
}

// Changes that are near each other, with the lines around them.
std::string hunk(const Text& before, const Text& after, const std::vector<Change>& all,
                 std::size_t first, std::size_t last) {
  const auto begin = all[first].old_begin;
  std::size_t lead = 0;
  while (lead < std::min(context, begin) && before.shown[begin - lead - 1]) ++lead;
  const auto trail = shown_below(before, all[last].old_end, context);
  std::string diff = "@@ -" + range(all[first].old_begin - lead, all[last].old_end + trail) + " +" +
                     range(all[first].new_begin - lead, all[last].new_end + trail) + " @@\n";
  auto line = all[first].old_begin - lead;
  for (auto i = first; i <= last; ++i) {
    for (; line < all[i].old_begin; ++line) put(diff, ' ', before, line);
    for (; line < all[i].old_end; ++line) put(diff, '-', before, line);
    for (auto added = all[i].new_begin; added < all[i].new_end; ++added)
      put(diff, '+', after, added);
  }
  for (const auto end = all[last].old_end + trail; line < end; ++line) put(diff, ' ', before, line);
  return diff;
}

}  // namespace

std::string line_diff(std::string_view file, std::string_view before, std::string_view after) {
  const Text old_text(before, Ours::nothing);
  const bool may_imitate = before.find("tempo-admission:") != std::string_view::npos;
  const Text new_text(after, may_imitate ? Ours::address : Ours::address_and_comments);
  const auto changes = LineComparison(old_text.lines, new_text.lines).changes();
  if (changes.empty()) return {};
  std::string diff = "--- " + std::string(file) + "\n+++ " + std::string(file) + '\n';
  for (std::size_t first = 0; first < changes.size();) {
    auto last = first;
    const auto is_near = [&](std::size_t next) {
      const auto end = changes[next - 1].old_end;
      const auto gap = changes[next].old_begin - end;
      return gap <= 2 * context && shown_below(old_text, end, gap) == gap;
    };
    while (last + 1 < changes.size() && is_near(last + 1)) ++last;
    diff += hunk(old_text, new_text, changes, first, last);
    first = last + 1;
  }
  return diff;
}

}  // namespace tempo_admission::check
