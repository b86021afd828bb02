#include "tempo_admission/discovery/file_facts.hpp"

#include <algorithm>

#include "discovery/file_names.hpp"
#include "discovery/trees.hpp"
#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission::discovery {

bool says_tempo(std::string_view text) {
  for (const std::string_view word : {"empo", "EMPO"}) {
    std::string_view rest = text.substr(std::min<std::size_t>(1, text.size()));
    for (auto at = offset_of(rest, word); at != rest.npos; at = offset_of(rest, word)) {
      const char before = text[text.size() - rest.size() + at - 1];
      rest.remove_prefix(at + word.size());
      if (to_lower(before) == 't' && !rest.starts_with(word == "empo" ? 'r' : 'R')) return true;
    }
  }
  return false;
}

bool has_template_ending(std::string_view file) {
  const auto name = name_of(file);
  return has_any_word(name, {".template.", ".tmpl.", ".tpl."}) ||
         std::ranges::any_of(
             Words{".gotmpl", ".j2", ".jinja", ".jinja2", ".template", ".tftpl", ".tmpl", ".tpl"},
             [&](auto ending) { return name.ends_with(ending); });
}

bool may_have_commands(std::string_view file) {
  return std::ranges::any_of(Words{".tf", ".sh", ".bash", ".zsh", ".mk", "akefile", "ustfile"},
                             [&](auto ending) { return file.ends_with(ending); });
}

bool is_kustomization(std::string_view file) {
  return is_one_of(name_of(file), {"kustomization.yaml", "kustomization.yml", "Kustomization"});
}

}  // namespace tempo_admission::discovery
