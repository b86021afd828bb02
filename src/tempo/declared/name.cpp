#include "tempo/declared/checks.hpp"

#include <algorithm>
#include <cstddef>

#include "tempo/findings/quoting.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::size_t shortest_name = 3;  // admin API v3, like max_name
constexpr std::size_t max_name = 64;
// The chart's Job derives the names of access policies with it.
constexpr std::string_view derived_prefix = "write-";

bool is_harmless_in_a_shell(char c) {
  const bool beyond_ascii = static_cast<unsigned char>(c) >= 0x80;
  return is_letter_or_digit(c) || beyond_ascii || c == '-' || c == '_' || c == '.';
}

bool is_good(std::string_view name) {
  return has_dns_label_form(name) && name.size() >= shortest_name && name.size() <= max_name;
}

// The valid name nearest to what was written; may be empty.
std::string corrected(std::string_view name) {
  std::string result;
  for (const char c : lower_case(name)) result += is_lower_or_digit(c) ? c : '-';
  return std::string(without_blanks_around(result, "-"));
}

std::string naming_hint(std::string_view name) {
  // A name may be as long as the file, and the budget pays for only one search of it.
  const bool is_near = name.size() <= 2 * max_name && may_repeat(name);
  const std::string better = is_near ? corrected(name) : "";
  if (is_good(better)) return "write '" + better + "'";
  return "use 3 to 64 of a-z 0-9 -, with a letter or digit at both ends";
}

std::string subject(NamedThing thing, std::string_view name) {
  return std::string(to_string(thing)) + " name " + quoted_or_redacted(name);
}

std::optional<NameFault> tenant_fault(NamedThing thing, std::string_view name) {
  if (check_tenant_id(name) == TenantIdFault::reserved)
    return NameFault{&code::declared_reserved_name,
                     quoted_or_redacted(name) +
                         " is reserved: Tempo stores an object of that name in its bucket",
                     "choose another name"};
  if (thing == NamedThing::tenant && name.size() + derived_prefix.size() > max_name)
    return NameFault{&code::declared_long_name,
                     "tenant name is longer than 58 characters: the admin API refuses the access "
                     "policies write-NAME and read-NAME",
                     "use at most 58 characters", /*quotes_name=*/false};
  return std::nullopt;
}

// A user name is TENANT|TENANT.SCOPE.TOKEN, so a dot would end the tenant.
std::optional<NameFault> gateway_tenant_fault(std::string_view name) {
  const auto is_allowed = [](char c) { return is_letter_or_digit(c) || c == '-' || c == '_'; };
  if (!name.empty() && name.size() <= max_name && std::ranges::all_of(name, is_allowed))
    return tenant_fault(NamedThing::gateway_tenant, name);
  return NameFault{&code::declared_bad_name,
                   subject(NamedThing::tenant, name) + " is not valid at the gateway",
                   "use 1 to 64 of A-Z a-z 0-9 - _"};
}

}  // namespace

std::string_view to_string(NamedThing thing) {
  if (thing == NamedThing::access_policy) return "access policy";
  return thing == NamedThing::token ? "token" : "tenant";
}

std::optional<NameFault> check_declared_name(NamedThing thing, std::string_view name) {
  if (thing == NamedThing::gateway_tenant) return gateway_tenant_fault(name);
  if (name.empty())
    return NameFault{&code::declared_bad_name, std::string(to_string(thing)) + " name is empty",
                     naming_hint(name)};
  if (!std::all_of(name.begin(), name.end(), is_harmless_in_a_shell))
    return NameFault{&code::declared_shell_metacharacter,
                     "shell metacharacter in " + subject(thing, name) +
                         ": the provisioner's Job would interpret it",
                     naming_hint(name)};
  if (!has_dns_label_form(name))
    return NameFault{&code::declared_bad_name,
                     subject(thing, name) +
                         " is not valid: Tempo, the admin API and Kubernetes must all accept it",
                     naming_hint(name)};
  if (!is_good(name))
    return NameFault{
        &code::declared_bad_name,
        subject(thing, name) +
            (name.size() < shortest_name ? " is shorter than 3" : " is longer than 64") +
            " characters",
        "use 3 to 64 characters"};
  return thing == NamedThing::tenant ? tenant_fault(thing, name) : std::nullopt;
}

}  // namespace tempo_admission::tempo
