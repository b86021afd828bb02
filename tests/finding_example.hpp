// Reads the examples of a finding from its page, with the options in their comments
// ("version=2.10 expand-env").
#pragma once

#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/pages.hpp"

namespace tempo_admission {

struct FindingExample {
  std::string options;
  std::string text;          // empty if the page has no example
  bool is_fragment = false;  // it may get other findings than the one that it is about
};

// The block of YAML below the line that starts with this title.
inline FindingExample example_of(const FindingInfo& info, std::string_view title) {
  const auto between = [](std::string_view text, std::string_view open, std::string_view close) {
    const auto at = text.find(open);
    if (at == std::string_view::npos) return std::string();
    text.remove_prefix(at + open.size());
    return std::string(text.substr(0, text.find(close)));
  };
  const std::string block =
      between(page_section(info).markdown, "\n\n" + std::string(title), "```\n");
  return {.options = between(block, "<!-- ", " -->"),
          .text = between(block, "```yaml\n", "```"),
          .is_fragment = block.starts_with(" (a fragment)")};
}

inline FindingExample bad_example(const FindingInfo& info) {
  return example_of(info, "Bad");
}

inline FindingExample good_example(const FindingInfo& info) {
  return example_of(info, "Good");
}

// The findings whose code starts with one of the prefixes.
inline std::vector<const FindingInfo*> findings_of(
    std::initializer_list<std::string_view> prefixes) {
  std::vector<const FindingInfo*> found;
  for (const FindingInfo* info : all_findings())
    for (const std::string_view prefix : prefixes)
      if (info->code.starts_with(prefix)) found.push_back(info);
  return found;
}

// What each finding says of its bad example. `diagnostics_of` takes a FindingExample.
inline std::string record_of(const std::vector<const FindingInfo*>& findings,
                             const auto& diagnostics_of) {
  std::ostringstream record;
  for (const FindingInfo* info : findings)
    for (const Diagnostic& found : Diagnostics(diagnostics_of(bad_example(*info)))) {
      if (found.code != info->code) continue;
      record << found.code << (found.severity == Severity::error ? " error " : " warning ")
             << found.position.line << ':' << found.position.column
             << (found.path.empty() ? "" : " ") << found.path << "\n  " << found.message << '\n';
      if (const std::string hint = hint_with_reasons(found); !hint.empty())
        record << "  hint: " << hint << '\n';
    }
  return record.str();
}

// The value after "name=", empty if absent.
inline std::string option(const FindingExample& example, const std::string& name) {
  const auto options = " " + example.options;
  const auto begin = options.find(" " + name + "=");
  if (begin == std::string::npos) return "";
  const auto value = options.substr(begin + name.size() + 2);
  return value.substr(0, value.find(' '));
}

// The items of "name=a,b".
inline std::vector<std::string> list_option(const FindingExample& example,
                                            const std::string& name) {
  std::istringstream items(option(example, name));
  std::vector<std::string> list;
  for (std::string item; std::getline(items, item, ',');) list.push_back(item);
  return list;
}

inline bool has_flag(const FindingExample& example, std::string_view name) {
  return (" " + example.options + " ").find(" " + std::string(name) + " ") != std::string::npos;
}

// The documents of an example that are separated by "---".
inline std::vector<std::string> documents_of(const FindingExample& example) {
  constexpr std::string_view separator = "---\n";
  std::vector<std::string> documents(1);
  std::istringstream lines(example.text);
  for (std::string line; std::getline(lines, line);) {
    if (line + "\n" == separator)
      documents.emplace_back();
    else
      documents.back() += line + "\n";
  }
  return documents;
}

}  // namespace tempo_admission
