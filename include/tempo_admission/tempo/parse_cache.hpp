// Caches the files that one review has parsed, so that a file shared by several Tempo processes is
// parsed only once.
#pragma once

#include <algorithm>
#include <deque>
#include <memory>
#include <string>
#include <string_view>

namespace tempo_admission::tempo {

struct ConfigDocument;
struct OverridesDocument;

// Caches parsed files by their content. The first caller that needs a file parses it, with its own
// parser limits and CPU budget. The cache must outlive any result that points into a file. Not
// thread-safe.
class ParseCache {
 public:
  struct File {
    std::string text;
    bool is_expanded = false;
    std::shared_ptr<const ConfigDocument> as_config = {};
    std::shared_ptr<OverridesDocument> as_overrides = {};
  };

  // Finds or creates the cache entry for `text`. With -config.expand-env, a file gets a separate
  // entry if expansion may change it, that is, if it has a '$', a backslash or a zero byte.
  [[nodiscard]] File& file_of(std::string_view text, bool expands_env) {
    const auto contains = [text](char c) { return text.find(c) != std::string_view::npos; };
    const bool is_expanded = expands_env && (contains('$') || contains('\\') || contains('\0'));
    const auto found = std::ranges::find_if(files_, [&](const File& file) {
      return file.is_expanded == is_expanded && file.text == text;
    });
    return found != files_.end() ? *found
                                 : files_.emplace_back(File{std::string(text), is_expanded});
  }

 private:
  std::deque<File> files_;
};

}  // namespace tempo_admission::tempo
