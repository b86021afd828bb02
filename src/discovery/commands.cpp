#include "discovery/commands.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "discovery/helm_names.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::discovery {
namespace {

// Each of the words is followed by what the column is called.
struct Language {
  std::string_view tool;
  std::array<std::string_view, 2> start;  // a release has both
  std::string_view chart;                 // empty: the word with a slash that names one
  std::string_view version;
  std::array<std::string_view, 2> file;
  std::array<std::string_view, 3> other_values;  // which are not read
};

constexpr Language terraform{
    "Terraform", {"resource ", "\"helm_release\""}, "chart",
    "version",   {"file", "templatefile"},          {"set", "yamlencode", "<<"}};
constexpr Language shell{"script",    {"helm ", "tempo"}, "",
                         "--version", {"-f", "--values"}, {"--set", "--reuse-values", "<<"}};

std::vector<std::string_view> words_of_statement(std::string_view text) {
  constexpr std::string_view separators = " \t\r\n\\\"'=()[],;";
  std::vector<std::string_view> words;
  while (!(text = without_blanks_around(text, separators)).empty()) {
    words.push_back(text.substr(0, text.find_first_of(separators)));
    text.remove_prefix(words.back().size());
  }
  return words;
}

// A variable at the start of a path is taken for the directory of the file or the repository.
LayerReference named_file(std::string_view path) {
  if (path.starts_with('$')) path.remove_prefix(path.find('/') + 1);
  return {LayerReference::By::any_file, std::string(path)};
}

ReleaseReference release_in(std::string_view statement, const Language& language) {
  ReleaseReference release{.tool = language.tool, .place = {}, .name = "tempo"};
  std::string_view before;
  for (const std::string_view word : words_of_statement(statement)) {
    const bool is_chart =
        language.chart.empty() ? word.find('/') != word.npos : before == language.chart;
    if (std::ranges::count(language.file, before) > 0)
      release.layers.push_back(named_file(word));
    else if (before == language.version && word.find_first_of("0123456789~^") == 0)
      release.chart.version = word;
    else if (is_chart && is_in_table(base_name(word)))
      release.chart.name = release.directory = word;
    if (std::ranges::any_of(language.other_values, [&](auto key) { return word.starts_with(key); }))
      release.is_complete = false;
    before = word;
  }
  return release;
}

bool installs_chart(std::string_view statement, const Language& language) {
  const auto has = [&](std::string_view word) { return statement.find(word) != statement.npos; };
  return std::ranges::all_of(language.start, has) &&
         (language.tool == terraform.tool || has(" install") || has(" upgrade"));
}

}  // namespace

std::vector<ReleaseReference> releases_in_commands(const std::string& file, std::string_view text) {
  const bool is_terraform = file.ends_with(".tf");
  const Language& language = is_terraform ? terraform : shell;
  std::vector<ReleaseReference> releases;
  std::string statement;
  std::uint32_t first = 1;
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    const std::string_view line = without_blanks_behind(take_line(text));
    if (statement.empty()) first = number;
    if (!without_blanks_around(line).starts_with('#')) statement.append(line).append("\n");
    const bool goes_on =
        is_terraform ? statement.starts_with("resource ") && line != "}" : line.ends_with('\\');
    if (goes_on && !text.empty()) continue;
    if (installs_chart(statement, language))
      if (auto release = release_in(statement, language); !release.chart.name.empty())
        releases.emplace_back(std::move(release)).place = {file, first};
    statement.clear();
  }
  return releases;
}

}  // namespace tempo_admission::discovery
