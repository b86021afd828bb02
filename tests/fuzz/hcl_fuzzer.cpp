// A Terraform file made from any bytes: comments add nothing, and a string keeps its text and ends
// where it should.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>

#include "discovery/text/hcl.hpp"
#include "fuzz/invariant.hpp"

namespace tempo_admission::discovery {
namespace {

using fuzz::expect;

// Lines do not count.
bool are_alike(const Hcl& a, const Hcl& b) {
  return a.kind == b.kind && a.key == b.key && a.text == b.text &&
         std::ranges::equal(a.items, b.items, are_alike);
}

std::size_t depth_of(const Hcl& value) {
  std::size_t deepest = 0;
  for (const Hcl& item : value.items) deepest = std::max(deepest, depth_of(item) + 1);
  return deepest;
}

std::string in_double_quotes(const std::string& text) {
  std::string written = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\' || c == '\n') written += '\\';
    written += c == '\n' ? 'n' : c;
  }
  return written + '"';
}

void check(const std::string& text) {
  const Hcl file = read_hcl(text);
  const auto line = text.substr(0, text.find('\n'));
  expect(are_alike(file, read_hcl("# " + line + "\n// " + line + '\n' + text)),
         "a line of comment adds nothing");
  expect(are_alike(file, read_hcl("/* " + text.substr(0, text.find("*/")) + " */" + text)),
         "a block of comment adds nothing");

  const auto literal = text.substr(0, text.find("${"));
  Hcl longer = read_hcl("a = " + in_double_quotes(literal) + '\n' + text);
  expect(!longer.items.empty() && longer.items.front().text == literal, "a string keeps its text");
  longer.items.erase(longer.items.begin());
  expect(are_alike(file, longer), "a string does not change what follows it");
  // Deep enough: values in six levels, which no seed has.
  const auto depth = depth_of(file);
  expect(depth <= 51, "nesting is bounded");
  fuzz::reached(depth);
  fuzz::planted_bug(depth > 5);
}

}  // namespace
}  // namespace tempo_admission::discovery

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  tempo_admission::discovery::check(std::string(data, data + size));
  return 0;
}
