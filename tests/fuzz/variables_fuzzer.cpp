// A text with variables made from any bytes, for each way in which tools write them: what is not
// known stays as it is written, and a value is not expanded again.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "discovery/text/variables.hpp"
#include "fuzz/invariant.hpp"
#include "tempo_admission/discovery/layer.hpp"

namespace tempo_admission::discovery {
namespace {

using fuzz::expect;
using Unset = Variables::Unset;

void check_tool(const std::string& text, Variables variables) {
  variables.defined = {{"A", "$B${B}$(B)"}, {"B", ""}, {"SECRET", std::nullopt}};
  const ExpandedText result = expand(text, variables);
  for (const std::string& unknown : result.unknown)
    expect(text.find(unknown) != text.npos && result.text.find(unknown) != text.npos,
           "an unknown variable stays as it is written");
  const ExpandedText longer = expand((variables.has_braces ? "${A}" : "$(A)") + text, variables);
  expect(longer.text == "$B${B}$(B)" + result.text && longer.unknown == result.unknown,
         "a value is not expanded again, and does not change what follows it");
}

void check(const std::string& text) {
  expect(expand(text, {}).text == text, "a tool without variables changes nothing");
  for (const Unset unset : {Unset::unknown, Unset::default_or_unknown, Unset::default_or_empty}) {
    check_tool(text, {.has_braces = true, .unset = unset});
    check_tool(text, {.has_parentheses = true, .unset = unset});
    check_tool(text, {.has_braces = true, .has_bare_names = true, .unset = unset});
  }
  const Variables shell{.has_braces = true, .has_parentheses = true, .has_bare_names = true};
  std::string escaped;
  for (const char c : text) escaped.append(c == '$' ? 2 : 1, c);
  const ExpandedText literal = expand(escaped, shell);
  expect(literal.text == text && literal.unknown.empty(), "'$$' is a dollar sign");
  // Deep enough: seven variables, which no seed has.
  const auto count = expand(text, shell).unknown.size();
  fuzz::reached(count);
  fuzz::planted_bug(count > 6);
}

}  // namespace
}  // namespace tempo_admission::discovery

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  tempo_admission::discovery::check(std::string(data, data + size));
  return 0;
}
