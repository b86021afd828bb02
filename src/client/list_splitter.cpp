#include "client/list_splitter.hpp"
#include <string>
#include <string_view>
#include "tempo_admission/base/result.hpp"

namespace tempo_admission::client {

void ListSplitter::track_json_nesting(char c) {
  if (is_in_string_) {
    is_in_string_ = is_escaped_ || c != '"';
    is_escaped_ = !is_escaped_ && c == '\\';
  } else if (c == '{' || c == '[') {
    if (++depth_ == 2) is_in_array_ = c == '[';
  } else if (c == '}' || c == ']') {
    --depth_;
  } else {
    is_in_string_ = c == '"';
  }
}

Result<void> ListSplitter::add(std::string_view bytes) {
  for (const char c : bytes) {
    const bool was_in_item = depth_ > 2 && is_in_array_;
    track_json_nesting(c);
    if (was_in_item || (depth_ > 2 && is_in_array_))
      item_ += c;
    else if (c != ',' || !is_between_items())
      envelope_ += c;
    if (!was_in_item || !is_between_items()) continue;
    if (auto visited = visit_(item_); !visited) return visited;
    item_.clear();
  }
  if (item_.size() + envelope_.size() > object_limit_bytes)
    return failure("an object is larger than " + std::to_string(object_limit_bytes >> 20) + " MiB");
  return {};
}

}  // namespace tempo_admission::client
