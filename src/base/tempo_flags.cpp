#include "tempo_admission/base/tempo_flags.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/words.hpp"

namespace tempo_admission {
namespace {

using Parsing = PassedFlag::Parsing;
using ValueFrom = PassedFlag::ValueFrom;

struct TypedFlag {
  std::string_view name;
  FlagType type = FlagType::unchecked;
};

constexpr auto typed_flags = std::to_array<TypedFlag>({
#define FLAG(name, releases, ...) {name, __VA_OPT__(FlagType::__VA_ARGS__)},
#include "tempo_admission/base/tempo_flags.inc"
#undef FLAG
});
static_assert(std::ranges::is_sorted(typed_flags, {}, &TypedFlag::name));

bool has_variable_or_template(std::string_view word) {
  return std::ranges::any_of(word, [](char c) { return c == '$' || c == '{'; });
}

// Parses the flag in the first word, with its value. An unknown flag may be a boolean flag from a
// future Tempo release, so it does not consume a following flag as its value.
PassedFlag parse_leading_flag(std::span<const std::string> words) {
  const std::string_view word = words.front();
  const std::string_view name = go_flag_name(word);
  if (const auto equals = word.find('='); equals != std::string_view::npos)
    return {.name = name, .value = word.substr(equals + 1)};
  const FlagType type = type_of_flag(name);
  if (type == FlagType::boolean)
    return {.name = name, .value = "true", .value_from = ValueFrom::bare_switch};
  if (words.size() == 1 || (type == FlagType::unknown && words[1].starts_with('-')))
    return {.name = name, .value_from = ValueFrom::nowhere};
  return {.name = name, .value = words[1], .value_from = ValueFrom::next_argument};
}

// Decides whether Go keeps parsing flags when it expects a flag and finds `word`. A non-flag stops
// the parsing, and a variable makes the rest uncertain.
Parsing flag_parsing_state_after_word(std::string_view word) {
  const std::string_view name = go_flag_name(word);
  if (has_variable_or_template(name.empty() ? word : name)) return Parsing::presumed;
  return name.empty() ? Parsing::after_stray_word : Parsing::parsed;
}

// Removes the program name from the start of `words`, if there is one. Returns `presumed` if the
// program is not Tempo, because a wrapper may not pass the flags on.
Parsing skip_program_name(std::span<const std::string>& words) {
  if (words.empty() || words.front().starts_with('-')) return Parsing::parsed;
  const bool is_tempo = ('/' + words.front()).ends_with("/tempo");
  words = words.subspan(1);
  return is_tempo ? Parsing::parsed : Parsing::presumed;
}

}  // namespace

FlagType type_of_flag(std::string_view name) {
  const auto* const found = std::ranges::lower_bound(typed_flags, name, {}, &TypedFlag::name);
  return found != typed_flags.end() && found->name == name ? found->type : FlagType::unknown;
}

// The -config.* flags below always take effect, because Tempo searches for them in a separate pass
// that restarts at every word.
bool PassedFlag::takes_effect() const {
  return parsing == Parsing::parsed || parsing == Parsing::presumed ||
         is_one_of(name, {"config.file", "config.expand-env", "config.verify",
                          "config.verify-errors-only"});
}

bool PassedFlag::is_on() const {
  return value_from != ValueFrom::own_argument ||
         is_one_of(value, {"1", "t", "T", "true", "TRUE", "True"});
}

std::vector<PassedFlag> parse_tempo_flags(std::span<const std::string> words) {
  Parsing parsing = skip_program_name(words);
  std::vector<PassedFlag> flags;
  flags.reserve(words.size());
  for (; !words.empty(); words = words.subspan(1)) {
    if (parsing == Parsing::parsed) {
      parsing = flag_parsing_state_after_word(words.front());
      if (parsing == Parsing::after_stray_word && !flags.empty())
        flags.back().stray_word = words.front();
    }
    if (go_flag_name(words.front()).empty()) continue;
    flags.emplace_back(parse_leading_flag(words)).parsing = parsing;
    if (parsing != Parsing::parsed || flags.back().value_from != ValueFrom::next_argument) continue;

    // The next word is this flag's value, even if it looks like a flag.
    words = words.subspan(1);
    if (!go_flag_name(words.front()).empty())
      flags.emplace_back(parse_leading_flag(words)).parsing = Parsing::taken_as_value;
  }
  return flags;
}

}  // namespace tempo_admission
