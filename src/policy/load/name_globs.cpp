#include "policy/load/name_globs.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "policy/load/rule_readers.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

struct NameGrammar {
  std::string_view noun;
  std::string_view marks;  // that a glob for it may have besides letters and digits
  bool is_dns_name;
  std::size_t max_bytes;
};

// By NameOf, without `any`. Sources: k8s.io/apimachinery's validation, and dskit's ValidTenantID.
constexpr auto name_grammars = std::to_array<NameGrammar>({
    {"namespace", "*?-", true, 63},
    {"object", "*?-.", true, 253},
    {"tenant", "*?-.!_'()", false, 150},
    {"port", "-", true, 63},
});

bool can_match(std::string_view glob, const NameGrammar& grammar) {
  const auto is_allowed = [&](char c) {
    return is_upper(c) ? !grammar.is_dns_name
                       : is_letter_or_digit(c) || grammar.marks.find(c) != std::string_view::npos;
  };
  const bool has_mark_at_end = glob.starts_with('-') || glob.ends_with('-');
  const auto stars = static_cast<std::size_t>(std::ranges::count(glob, '*'));
  return std::ranges::all_of(glob, is_allowed) && !(grammar.is_dns_name && has_mark_at_end) &&
         glob.size() - stars <= grammar.max_bytes;
}

// "eu.*" may be meant as a glob, and "team-.*" hardly is.
bool looks_like_regex(std::string_view glob) {
  const auto any = glob.find(".*");
  const bool has_lone_dot =
      any != std::string_view::npos && (any == 0 || !is_letter_or_digit(glob[any - 1]));
  return has_lone_dot || glob.starts_with('^') || glob.ends_with('$') ||
         glob.find(".+") != std::string_view::npos;
}

}  // namespace

void warn_if_unmatchable(const Location& glob, NameOf what) {
  const std::string_view text = glob.node.text();
  const char* hint = what == NameOf::port ? "list each port by its whole name"
                                          : "a glob knows only '*' for any run of characters and "
                                            "'?' for one; list alternatives one by one";
  if (looks_like_regex(text))
    return glob.warning(code::policy_no_effect,
                        in_quotes(text) + " is not read as a regular expression", hint);
  if (what == NameOf::any) return;
  if (what == NameOf::port && !text.empty() && std::ranges::all_of(text, is_digit))
    return glob.warning(code::policy_no_effect,
                        in_quotes(text) + " is read as the name of a port, not as its number",
                        "write the port's name, such as http-metrics");
  const NameGrammar& grammar = name_grammars.at(static_cast<std::size_t>(what) - 1);
  if (!can_match(text, grammar))
    glob.warning(
        code::policy_no_effect,
        "no " + std::string(grammar.noun) + " can have a name that matches " + in_quotes(text),
        hint);
}

Globs read_name_globs(const Location& location, NameOf what) {
  if (location.is(yaml::NodeKind::sequence))
    for (const Location& item : read_list(location)) warn_if_unmatchable(item, what);
  return what == NameOf::port ? read_strings(location) : read_globs(location);
}

}  // namespace tempo_admission::policy
