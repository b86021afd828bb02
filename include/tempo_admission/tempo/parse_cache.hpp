// The files that one review has parsed, so that it parses none twice, however many Tempos read it.
#pragma once

#include <algorithm>
#include <deque>
#include <memory>
#include <string>
#include <string_view>

namespace tempo_admission::tempo {

struct ConfigDocument;
struct OverridesDocument;

// A file is parsed within the limits and the effort of its first reader. Results that point into a
// file point into the cache. Not thread-safe.
class ParseCache {
 public:
  struct File {
    std::string text;
    bool is_expanded = false;
    std::shared_ptr<const ConfigDocument> as_config = {};
    std::shared_ptr<OverridesDocument> as_overrides = {};
  };

  // -config.expand-env makes another file of a text with a reference, an escape or a zero byte.
  [[nodiscard]] File& file_of(std::string_view text, bool expands_env) {
    const auto has = [text](char c) { return text.find(c) != std::string_view::npos; };
    const bool is_expanded = expands_env && (has('$') || has('\\') || has('\0'));
    const auto known = std::ranges::find_if(files_, [&](const File& one) {
      return one.is_expanded == is_expanded && one.text == text;
    });
    return known != files_.end() ? *known
                                 : files_.emplace_back(File{std::string(text), is_expanded});
  }

 private:
  std::deque<File> files_;
};

}  // namespace tempo_admission::tempo
