#include "app/manual/help.hpp"

#include <cstddef>
#include <memory>
#include <set>
#include <sstream>
#include <string>

#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {

std::string wrapped_and_indented(const std::string& description) {
  constexpr std::size_t columns = 100;
  const std::string indent(5, ' ');
  std::string text;
  std::string line = indent;
  std::istringstream words(description);
  for (std::string word; words >> word; line += ' ' + word) {
    if (line.size() + 1 + word.size() <= columns) continue;
    text += line + '\n';
    line = indent;
  }
  return text + line + '\n';
}

namespace {

class HelpFormatter : public CLI::Formatter {
  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    std::string head = "  " + make_option_name(option, is_positional);
    if (option->get_type_size() != 0 && !option->get_type_name().empty())
      head += ' ' + option->get_type_name();
    if (!option->get_default_str().empty()) head += " (default " + option->get_default_str() + ')';
    if (option->get_required()) head += " (required)";
    if (!option->get_envname().empty()) head += " [" + option->get_envname() + ']';
    std::set<std::string> excluded;  // CLI11 has them in the order of their addresses
    for (const CLI::Option* other : option->get_excludes()) excluded.insert(other->get_name());
    std::string description = option->get_description();
    if (!excluded.empty()) description += " (not with " + joined(excluded, " or ") + ')';
    return head + '\n' + wrapped_and_indented(description);
  }
};

}  // namespace

std::shared_ptr<CLI::FormatterBase> help_formatter() {
  return std::make_shared<HelpFormatter>();
}

}  // namespace tempo_admission::app
