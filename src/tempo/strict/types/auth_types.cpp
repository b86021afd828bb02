// Blocks of credentials that validate themselves: Azure AD, AWS SigV4, client certificates. No
// message quotes a value.
#include <algorithm>
#include <array>
#include <initializer_list>

#include "tempo/strict/types/block_fields.hpp"
#include "tempo/strict/types/own_types.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::tempo::own_types {
namespace {

using yaml::GoNode;

// [\w\s:/.-]
bool is_scope_character(char c) {
  constexpr std::string_view others = "_ \t\n\f\r:/.-";
  return is_letter(c) || is_digit(c) || others.find(c) != std::string_view::npos;
}

constexpr std::array<std::string_view, 4> azure_methods = {"managed_identity", "workload_identity",
                                                           "oauth", "sdk"};

using FieldNames = std::initializer_list<std::string_view>;

TypeFault missing_field(const BlockFields& azure, std::string_view method, FieldNames names) {
  const auto fields = azure.block(method);
  for (const auto name : names)
    if (fields.text(name).empty())
      return ValueFault{fields.place_of(name),
                        "expected " + in_quotes(name) + " in " + in_quotes(method)};
  return std::nullopt;
}

// Of those that are given.
TypeFault bad_uuid(const BlockFields& fields, FieldNames names) {
  for (const auto name : names)
    if (!fields.text(name).empty() && !is_uuid(fields.text(name)))
      return ValueFault{fields.last(name), "expected " + in_quotes(name) + " to be a UUID",
                        "for example 00000000-0000-0000-0000-000000000000"};
  return std::nullopt;
}

TypeFault azure_method_fault(const BlockFields& fields) {
  std::string_view method;
  for (const auto name : azure_methods) {
    if (!fields.has(name)) continue;
    if (!method.empty())
      return ValueFault{fields.node(), "both " + in_quotes(method) + " and " + in_quotes(name),
                        "keep one of them"};
    method = name;
  }
  if (method.empty())
    return ValueFault{fields.node(), "expected a way to authenticate, such as 'managed_identity'"};
  if (method == "sdk") return std::nullopt;
  if (method == "workload_identity") {
    if (auto fault = missing_field(fields, method, {"client_id", "tenant_id"})) return fault;
    return bad_uuid(fields.block(method), {"client_id", "tenant_id"});
  }
  // Any tenant_id is accepted here: Prometheus looks at the error of the match, not at its result.
  if (method == "oauth")
    if (auto fault = missing_field(fields, method, {"client_id", "client_secret", "tenant_id"}))
      return fault;
  return bad_uuid(fields.block(method), {"client_id"});
}

}  // namespace

TypeFault check_azuread(GoNode node, TenantRegexes&) {
  const BlockFields fields(node);
  if (!is_one_of(fields.text("cloud"), {"", "AzurePublic", "AzureGovernment", "AzureChina"}))
    return unexpected(fields.last("cloud"), "a cloud (AzurePublic, AzureGovernment or AzureChina)",
                      "");
  const auto scope = fields.text("scope");
  if (!std::all_of(scope.begin(), scope.end(), is_scope_character))
    return ValueFault{fields.last("scope"),
                      "expected a scope of letters, digits, spaces and the characters _ : / . -"};
  return azure_method_fault(fields);
}

TypeFault check_azuread_with_client_id(GoNode node, TenantRegexes& regexes) {
  if (auto fault = check_azuread(node, regexes)) return fault;
  const BlockFields fields(node);
  constexpr std::string_view section = "managed_identity";
  if (!fields.has(section)) return std::nullopt;
  return missing_field(fields, section, {"client_id"});
}

TypeFault check_sigv4(GoNode node, TenantRegexes&) {
  const BlockFields fields(node);
  const bool has_key = !fields.text("access_key").empty();
  const bool has_secret = !fields.text("secret_key").empty();
  if (has_key != has_secret)
    return ValueFault{fields.last(has_key ? "access_key" : "secret_key"),
                      "expected both 'access_key' and 'secret_key', or neither",
                      "without them, AWS' default credentials are used"};
  if (!fields.text("external_id").empty() && fields.text("role_arn").empty())
    return ValueFault{fields.last("external_id"), "'external_id' requires 'role_arn'"};
  return std::nullopt;
}

TypeFault check_tls(GoNode node, TenantRegexes&) {
  const BlockFields fields(node);
  const auto given = [&](const std::string& name) {
    return fields.given({name, name + "_file", name + "_ref"});
  };
  for (const std::string name : {"ca", "cert", "key"})
    if (given(name) > 1)
      return ValueFault{
          node, "more than one of '" + name + "', '" + name + "_file' and '" + name + "_ref'",
          "keep one of them"};
  if (given("cert") != given("key")) {
    const bool has_key = given("key") != 0;
    return ValueFault{node,
                      has_key ? "a client key requires 'cert' or 'cert_file'"
                              : "a client certificate requires 'key' or 'key_file'",
                      "a client certificate needs both"};
  }
  return std::nullopt;
}

}  // namespace tempo_admission::tempo::own_types
