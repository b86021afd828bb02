#include "helm/template_reads.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission::helm {

// Records the path after each ".Values" in a template: "a.b." for ".Values.a.b", and "" if the
// template uses all values.
void KeysReadByTemplates::add(std::string_view text) {
  constexpr std::string_view start = ".Values";
  if (text.find("{{") == std::string_view::npos) return;
  for (auto at = text.find(start); at != std::string_view::npos; at = text.find(start)) {
    text.remove_prefix(at + start.size());
    const std::string path(text.begin(), std::ranges::find_if_not(text, [](char c) {
                             return is_letter_or_digit(c) || c == '_' || c == '.';
                           }));
    paths_.insert(path.empty() ? path : path.substr(1) + '.');
  }
}

void KeysReadByTemplates::add(const Value& value) {
  add(string_of(&value));
  for (const Value& item : value.items) add(item);
  for (const Member& member : value.members) add(member.value);
}

bool KeysReadByTemplates::may_read(std::string_view key) const {
  const std::string path = std::string(key) + '.';
  const auto below = paths_.lower_bound(path);
  if (paths_.contains("") || (below != paths_.end() && below->starts_with(path))) return true;
  for (auto dot = path.find('.'); dot != std::string::npos; dot = path.find('.', dot + 1))
    if (paths_.contains(std::string_view(path).substr(0, dot + 1))) return true;
  return false;
}

}  // namespace tempo_admission::helm
