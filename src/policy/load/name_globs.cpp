// Warns of globs in a policy that look like regular expressions, or that no valid name of a
// namespace, an object, a tenant or a port can match.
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

// Describes the valid names of one kind.
struct NameGrammar {
  std::string_view noun;
  std::string_view punctuation;  // The characters that a glob may have besides letters and digits.
  bool is_dns_name;              // A DNS name has no capitals, and no dash at either end.
  std::size_t max_bytes;
};

// The rules come from k8s.io/apimachinery's validation, and from ValidTenantID in Grafana's dskit.
constexpr auto name_grammars = std::to_array<NameGrammar>({
    {.noun = "namespace", .punctuation = "*?-", .is_dns_name = true, .max_bytes = 63},
    {.noun = "object", .punctuation = "*?-.", .is_dns_name = true, .max_bytes = 253},
    {.noun = "tenant", .punctuation = "*?-.!_'()", .is_dns_name = false, .max_bytes = 150},
    {.noun = "port", .punctuation = "-", .is_dns_name = true, .max_bytes = 63},
});

// Returns whether some valid name may match the glob.
bool can_match_a_valid_name(std::string_view glob, const NameGrammar& grammar) {
  const auto is_allowed = [&](char c) {
    return is_upper(c)
               ? !grammar.is_dns_name
               : is_letter_or_digit(c) || grammar.punctuation.find(c) != std::string_view::npos;
  };
  const bool has_dash_at_edge = glob.starts_with('-') || glob.ends_with('-');
  // A '*' may match nothing, so it does not count towards the length.
  const auto stars = static_cast<std::size_t>(std::ranges::count(glob, '*'));
  return std::ranges::all_of(glob, is_allowed) && !(grammar.is_dns_name && has_dash_at_edge) &&
         glob.size() - stars <= grammar.max_bytes;
}

// Returns whether the glob has the marks of a regular expression. After a letter or a digit, ".*"
// is accepted, because "eu.*" is a sensible glob for "eu.shop". In "team-.*" it is likely a
// mistake.
bool looks_like_regex(std::string_view glob) {
  const auto dot_star = glob.find(".*");
  const bool has_lone_dot = dot_star != std::string_view::npos &&
                            (dot_star == 0 || !is_letter_or_digit(glob[dot_star - 1]));
  return has_lone_dot || glob.starts_with('^') || glob.ends_with('$') ||
         glob.find(".+") != std::string_view::npos;
}

}  // namespace

void warn_if_unmatchable(const Location& glob, NameOf name_kind) {
  const std::string_view text = glob.node.text();
  const char* hint = name_kind == NameOf::port
                         ? "list each port by its whole name"
                         : "a glob knows only '*' for any run of characters and "
                           "'?' for one; list alternatives one by one";
  if (looks_like_regex(text))
    return glob.warning(code::policy_no_effect,
                        in_quotes(text) + " is not read as a regular expression", hint);
  if (name_kind == NameOf::any) return;
  if (name_kind == NameOf::port && !text.empty() && std::ranges::all_of(text, is_digit))
    return glob.warning(code::policy_no_effect,
                        in_quotes(text) + " is read as the name of a port, not as its number",
                        "write the number without quotes");
  // The grammars are in the order of the enum NameOf. Its first value, `any`, has no grammar.
  const NameGrammar& grammar = name_grammars.at(static_cast<std::size_t>(name_kind) - 1);
  if (!can_match_a_valid_name(text, grammar))
    glob.warning(
        code::policy_no_effect,
        "no " + std::string(grammar.noun) + " can have a name that matches " + in_quotes(text),
        hint);
}

Globs read_name_globs(const Location& location, NameOf name_kind) {
  if (location.is(yaml::NodeKind::sequence))
    for (const Location& item : read_list(location)) warn_if_unmatchable(item, name_kind);
  return read_globs(location);
}

}  // namespace tempo_admission::policy
