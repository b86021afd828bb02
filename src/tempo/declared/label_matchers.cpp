#include "tempo/declared/checks.hpp"

#include <algorithm>
#include <cstddef>
#include <string>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/go_duration.hpp"

namespace tempo_admission::tempo {
namespace {

class MatcherReader {
 public:
  MatcherReader(std::string_view text, TenantRegexes& regexes) : rest_(text), regexes_(regexes) {}

  Result<void> read_selector() {
    if (!take("{")) return failure("does not start with '{'");
    if (take("}")) return failure("has no matcher: it would match everything");
    while (true) {
      if (auto matcher = read_matcher(); !matcher) return matcher;
      const bool more = take(",");
      if (take("}")) break;
      if (!more) return failure("has no ',' or '}' after a matcher");
    }
    skip_space();
    return rest_.empty() ? Result<void>() : failure("continues after '}'");
  }

 private:
  Result<void> read_matcher() {
    skip_space();
    const auto name = take_while(rest_, [](char c) { return is_letter_or_digit(c) || c == '_'; });
    if (name.empty() || is_digit(name.front()))
      return failure("has a matcher without a label name");
    const bool regex = take("=~") || take("!~");
    if (!regex && !take("!=") && !take("="))
      return failure("has no operator (=, !=, =~ or !~) after the label " + std::string(name));
    std::string value;
    if (!take_quoted(value))
      return failure("has no quoted value for the label " + std::string(name));
    if (regex && regexes_.fault_of(value))
      return failure("has a regular expression that does not compile for the label " +
                     std::string(name));
    return {};
  }

  void skip_space() {
    rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n"), rest_.size()));
  }

  bool take(std::string_view sign) {
    skip_space();
    if (!rest_.starts_with(sign)) return false;
    rest_.remove_prefix(sign.size());
    return true;
  }

  // Only escaped quotes and backslashes are unescaped: the regular expression reads the rest.
  bool take_quoted(std::string& value) {
    if (!take("\"")) return false;
    for (std::size_t i = 0; i < rest_.size(); ++i) {
      if (rest_[i] == '"') {
        rest_.remove_prefix(i + 1);
        return true;
      }
      const bool escape = rest_[i] == '\\' && i + 1 < rest_.size();
      if (escape && (rest_[i + 1] == '"' || rest_[i + 1] == '\\')) ++i;
      value += rest_[i];
    }
    return false;
  }

  std::string_view rest_;
  TenantRegexes& regexes_;
};

}  // namespace

Result<void> check_label_matchers(std::string_view selector, TenantRegexes& regexes) {
  return MatcherReader(selector, regexes).read_selector();
}

}  // namespace tempo_admission::tempo
