#include "app/fix/edited_text.hpp"

#include <iterator>
#include <utility>

namespace tempo_admission::app {
namespace {

void append_with_crlf(std::string& text, std::string_view lines) {
  for (const char c : lines) {
    if (c == '\n') text += '\r';
    text += c;
  }
}

}  // namespace

bool EditedText::overlaps(const Changes& others, std::size_t begin, const Change& one) const {
  const auto next = others.lower_bound(begin);
  if (next != others.end() && (next->first == begin || next->first < one.end)) return true;
  return next != others.begin() && std::prev(next)->second.end > begin;
}

bool EditedText::add(const std::vector<Edit>& edits) {
  Changes own;
  for (const Edit& edit : edits) {
    const auto begin = lines_.offset_of(edit.begin);
    Change change{lines_.offset_of(edit.end), edit.replacement};
    // Most edits come in the order of the text, and need no search.
    if (!changes_.empty() && begin <= changes_.rbegin()->second.end) {
      const auto taken = changes_.find(begin);
      if (taken != changes_.end() && taken->second == change) continue;
      if (overlaps(changes_, begin, change)) return false;
    }
    if (overlaps(own, begin, change)) return false;
    own.emplace(begin, std::move(change));
  }
  while (!own.empty()) changes_.insert(changes_.end(), own.extract(own.begin()));
  return true;
}

std::string EditedText::result() const {
  const auto first_end = text_.find('\n');
  const bool has_crlf = first_end != 0 && first_end != text_.npos && text_[first_end - 1] == '\r';
  std::string text;
  text.reserve(text_.size());
  std::size_t done = 0;
  for (const auto& [begin, change] : changes_) {
    text += text_.substr(done, begin - done);
    if (has_crlf)
      append_with_crlf(text, change.replacement);
    else
      text += change.replacement;
    done = change.end;
  }
  text += text_.substr(done);
  return text;
}

}  // namespace tempo_admission::app
