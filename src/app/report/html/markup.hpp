// Builds HTML that is safe from injection: a string is escaped when it is converted to Html, and
// element and class names must be literals.
#pragma once

#include <algorithm>
#include <cmath>
#include <string>
#include <string_view>
#include <utility>

#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::app {

// The name of an element, with its attributes: "td class=error".
struct Tag {
  consteval Tag(const char* literal) : start(literal) {}

  std::string_view start;
};

class Html {
 public:
  Html() = default;
  Html(const std::string& text) : markup_(xml_text(one_terminal_line(text))) {}
  Html(const char* text) : Html(std::string(text)) {}
  Html(Tag tag, const Html& content)
      : markup_('<' + std::string(tag.start) + '>' + content.markup_ + "</" +
                std::string(tag.start.substr(0, tag.start.find(' '))) + '>') {}

  // Returns an empty element that fills the given fraction of its parent's width.
  [[nodiscard]] static Html bar_fill(double fraction) {
    Html bar;
    const auto percent = std::lround(100 * std::clamp(fraction, 0.0, 1.0));
    bar.markup_ = "<i style=\"width:" + std::to_string(percent) + "%\"></i>";
    return bar;
  }

  // Returns a table cell that carries its column's heading. On a phone, rows are shown as cards,
  // and each cell displays that heading.
  [[nodiscard]] static Html labelled_cell(const std::string& heading, const Html& content) {
    Html cell;
    cell.markup_ =
        "<td data-heading=\"" + Html(heading).markup_ + "\">" + content.markup_ + "</td>";
    return cell;
  }

  Html& operator+=(const Html& more) {
    markup_ += more.markup_;
    return *this;
  }
  [[nodiscard]] friend Html operator+(Html start, const Html& end) {
    return std::move(start += end);
  }

  [[nodiscard]] bool empty() const { return markup_.empty(); }
  [[nodiscard]] const std::string& markup() const { return markup_; }

 private:
  std::string markup_;
};

// Renders the first line of a hint as text, and any further lines as code, because they are a
// command or YAML to paste.
[[nodiscard]] inline Html hint_as_html(std::string_view hint) {
  if (hint.empty()) return {};
  const Html first("small", std::string(take_line(hint)));
  Html lines;
  while (!hint.empty()) lines += Html("code", std::string(take_line(hint)));
  return lines.empty() ? first : first + Html("pre", lines);
}

// Returns a table that scrolls horizontally on a narrow screen. `rows` are `tr` elements.
[[nodiscard]] Html html_table(Tag table, const auto& headings, const Html& rows) {
  Html head;
  for (const auto& heading : headings) head += Html("th scope=col", heading);
  return {"div class=scroll", Html(table, Html("thead", Html("tr", head)) + Html("tbody", rows))};
}

}  // namespace tempo_admission::app
