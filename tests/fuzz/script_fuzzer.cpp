// A script made from any bytes: what the shell would not run adds no release, and neither hides nor
// changes one.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

#include "discovery/text/shell.hpp"
#include "discovery/tools/commands.hpp"
#include "fuzz/invariant.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {
namespace {

using fuzz::expect;

auto summary_of(const std::string& script) {
  std::vector<std::tuple<std::string, std::string, std::size_t, std::size_t>> all;
  for (const ReleaseReference& release : find_releases_in_script("up.sh", script))
    all.emplace_back(release.chart.name, release.chart.version, release.layers.size(),
                     release.origin.gaps.size());
  return all;
}

std::string in_single_quotes(const std::string& text) {
  std::string word = "'";
  for (const char c : text) word += c == '\'' ? R"('\'')" : std::string(1, c);
  return word + '\'';
}

void check(const std::string& text) {
  const std::string word = in_single_quotes(text);
  const auto commands = parse_shell_commands("echo " + word);
  expect(commands.size() == 1 && commands[0].words.size() == 2, "a quoted text is one word");
  const auto own = summary_of(text);
  expect(summary_of("echo " + word + '\n' + text) == own, "a text that is printed is not run");
  expect(summary_of("# " + text.substr(0, text.find_first_of("\r\n")) + '\n' + text) == own,
         "a comment is not run");

  const auto lines = std::ranges::count_if(text, [](char c) { return c == '\n' || c == '\r'; }) + 1;
  for (const char* file : {"up.sh", "Makefile"})
    for (const ReleaseReference& release : find_releases_in_script(file, text))
      expect(release.origin.place.line <= lines, "a release is in a line of the file");
  // Deep enough: a third release that has values, which no seed has.
  fuzz::reached(own.size());
  fuzz::planted_bug(own.size() > 2 && std::get<2>(own[2]) > 0);
}

}  // namespace
}  // namespace tempo_admission::discovery

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  tempo_admission::discovery::check(std::string(data, data + size));
  return 0;
}
