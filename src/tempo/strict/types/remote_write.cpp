// Prometheus' remote_write: its own rules, those of its HTTP client, and those of its blocks of
// credentials (Azure AD, AWS SigV4, client certificates). No message quotes a value.
#include <algorithm>
#include <array>
#include <initializer_list>
#include <string>

#include "tempo/findings/later_release.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/strict/types/go_texts.hpp"
#include "tempo/strict/types/own_types.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::tempo::own_types {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::string_view jwt_bearer = "urn:ietf:params:oauth:grant-type:jwt-bearer";

// Those of `headers` are compared in lower case, those of `http_headers` in Go's canonical form.
bool is_reserved_header(std::string_view lower) {
  return is_one_of(
      lower, {"accept-encoding", "connection", "content-encoding", "content-length", "content-type",
              "host", "keep-alive", "proxy-authenticate", "proxy-authorization", "user-agent",
              "www-authenticate", "x-amz-content-sha256", "x-amz-date", "x-amz-security-token",
              "x-prometheus-remote-read-version", "x-prometheus-remote-write-version"});
}

ValueFault conflict_at(GoNode node, const std::string& names) {
  return {node, "more than one of " + names, "keep one of them"};
}

ValueFault reserved_at(GoNode key, std::string_view name) {
  return {key, "header " + quoted_excerpt(name) + " may not be set: Prometheus sets it",
          "remove the line"};
}

bool has_bearer(const BlockFields& fields) {
  return fields.given({"bearer_token", "bearer_token_file"}) > 0;
}

// Of three ways to give one credential.
TypeFault several_fault(const BlockFields& block, const std::string& name) {
  if (block.given({name, name + "_file", name + "_ref"}) < 2) return std::nullopt;
  return conflict_at(block.node(), "'" + name + "', '" + name + "_file' and '" + name + "_ref'");
}

TypeFault relabel_fault(const BlockFields& fields) {
  const auto rules = fields.last("write_relabel_configs");
  if (!rules || rules.kind() != NodeKind::sequence) return std::nullopt;
  for (std::size_t i = 0; i < rules.size(); ++i)
    if (rules.item(i).keeps_old_value())
      return ValueFault{rules.item(i), "empty relabeling rule", "remove the item"};
  return std::nullopt;
}

TypeFault headers_fault(const BlockFields& fields) {
  for (const auto key : fields.keys("headers")) {
    const auto name = go_lower_case(key.as_string());
    if (name == "authorization")
      return ValueFault{key, "header 'Authorization' may not be set here",
                        "use basic_auth, authorization, oauth2, sigv4 or azuread"};
    if (is_reserved_header(name)) return reserved_at(key, name);
  }
  return std::nullopt;
}

// Go leaves a name that is not a token unchanged; it is then not a reserved one.
TypeFault http_headers_fault(const BlockFields& fields) {
  for (const auto key : fields.keys("http_headers")) {
    const auto name = lower_case(key.as_string());
    if (name == "authorization" || name == "x-prometheus-scrape-timeout-seconds" ||
        is_reserved_header(name))
      return reserved_at(key, name);
  }
  return std::nullopt;
}

// An empty value is allowed only if `names` has one.
TypeFault unless_one_of(GoNode node, std::initializer_list<std::string_view> names,
                        std::string_view wanted) {
  if (!node || is_one_of(node.as_string(), names)) return std::nullopt;
  ValueFault fault = unexpected(node, wanted, "").value();
  fault.may_be_new_name = may_be_new_name(node.as_string(), names);
  return fault;
}

TypeFault message_type_fault(const BlockFields& fields) {
  return unless_one_of(fields.last("protobuf_message"),
                       {"prometheus.WriteRequest", "io.prometheus.write.v2.Request"},
                       "prometheus.WriteRequest or io.prometheus.write.v2.Request");
}

TypeFault bearer_fault(const BlockFields& fields) {
  if (fields.given({"bearer_token", "bearer_token_file"}) > 1)
    return conflict_at(fields.last("bearer_token_file"), "'bearer_token' and 'bearer_token_file'");
  if (has_bearer(fields) && (fields.has("basic_auth") || fields.has("oauth2")))
    return conflict_at(
        fields.last(fields.text("bearer_token").empty() ? "bearer_token_file" : "bearer_token"),
        "'basic_auth', 'oauth2', 'bearer_token' and 'bearer_token_file'");
  return std::nullopt;
}

TypeFault basic_auth_fault(const BlockFields& fields) {
  if (!fields.has("basic_auth")) return std::nullopt;
  if (auto fault = several_fault(fields.block("basic_auth"), "username")) return fault;
  return several_fault(fields.block("basic_auth"), "password");
}

TypeFault authorization_fault(const BlockFields& fields) {
  if (!fields.has("authorization")) return std::nullopt;
  if (has_bearer(fields))
    return conflict_at(fields.last("authorization"),
                       "'authorization', 'bearer_token' and 'bearer_token_file'");
  const auto block = fields.block("authorization");
  if (auto fault = several_fault(block, "credentials")) return fault;
  if (go_lower_case(go_trimmed(block.text("type"))) == "basic")
    return ValueFault{block.last("type"), "type 'Basic' is not allowed here",
                      "use basic_auth in place of authorization"};
  if (fields.has("basic_auth") || fields.has("oauth2"))
    return conflict_at(fields.last("authorization"), "'basic_auth', 'oauth2' and 'authorization'");
  return std::nullopt;
}

TypeFault oauth2_fault(const BlockFields& fields) {
  if (!fields.has("oauth2")) return std::nullopt;
  if (fields.has("basic_auth"))
    return conflict_at(fields.last("oauth2"), "'basic_auth', 'oauth2' and 'authorization'");
  const auto block = fields.block("oauth2");
  for (const std::string_view name : {"client_id", "token_url"})
    if (block.text(name).empty())
      return ValueFault{block.node(), "expected " + in_quotes(name) + " in 'oauth2'"};
  if (block.text("grant_type") != jwt_bearer) return several_fault(block, "client_secret");
  if (auto fault = several_fault(block, "client_certificate_key")) return fault;
  return unless_one_of(block.last("signature_algorithm"), {"", "RS256", "RS384", "RS512"},
                       "a signature algorithm (RS256, RS384 or RS512)");
}

// A bearer token becomes an authorization.
TypeFault method_fault(const BlockFields& fields) {
  constexpr std::array<std::string_view, 6> methods = {"basic_auth", "authorization", "oauth2",
                                                       "sigv4",      "azuread",       "google_iam"};
  bool found = has_bearer(fields);
  for (const auto method : methods) {
    if (!fields.has(method)) continue;
    if (found)
      return conflict_at(fields.last(method),
                         "'basic_auth', 'authorization', 'oauth2', 'sigv4', 'azuread' "
                         "and 'google_iam'");
    found = true;
  }
  return std::nullopt;
}

TypeFault proxy_fault(const BlockFields& fields) {
  const bool has_url = fields.has("proxy_url");
  const bool has_address = has_url && !is_empty_url(fields.text("proxy_url"));
  const bool from_environment = fields.flag("proxy_from_environment");
  const bool has_exceptions = !fields.text("no_proxy").empty();
  if (!fields.keys("proxy_connect_header").empty() && !from_environment && !has_address)
    return ValueFault{fields.node(),
                      "'proxy_connect_header' requires 'proxy_url' or 'proxy_from_environment'"};
  if (from_environment && (has_address || has_exceptions)) {
    const auto* const other = has_address ? "proxy_url" : "no_proxy";
    return ValueFault{
        fields.last(other),
        std::string("expected '") + other + "' not to be set: 'proxy_from_environment' is true",
        "remove one of them"};
  }
  if (!has_url && has_exceptions)
    return ValueFault{fields.last("no_proxy"), "'no_proxy' requires 'proxy_url'"};
  return std::nullopt;
}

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

TypeFault check_remote_write(GoNode node, TenantRegexes&) {
  const BlockFields fields(node);
  if (!fields.has("url"))
    return ValueFault{fields.place_of("url"), "remote_write requires 'url'",
                      "for example url: https://mimir.example/api/v1/push"};
  for (const auto check :
       {relabel_fault, headers_fault, message_type_fault, bearer_fault, basic_auth_fault,
        authorization_fault, oauth2_fault, proxy_fault, http_headers_fault})
    if (auto fault = check(fields)) return fault;
  return method_fault(fields);
}

TypeFault check_remote_write_with_oauth2_secret(GoNode node, TenantRegexes& regexes) {
  if (auto fault = check_remote_write(node, regexes)) return fault;
  const BlockFields fields(node);
  if (!fields.has("oauth2") ||
      fields.block("oauth2").given({"client_secret", "client_secret_file"}) > 0)
    return std::nullopt;
  return ValueFault{fields.last("oauth2"),
                    "expected 'client_secret' or 'client_secret_file' in 'oauth2'"};
}

TypeFault check_oauth2(GoNode node, TenantRegexes&) {
  return proxy_fault(BlockFields(node));
}

TypeFault check_azuread(GoNode node, TenantRegexes&) {
  const BlockFields fields(node);
  if (auto fault =
          unless_one_of(fields.last("cloud"), {"", "AzurePublic", "AzureGovernment", "AzureChina"},
                        "a cloud (AzurePublic, AzureGovernment or AzureChina)"))
    return fault;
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
    if (auto fault = several_fault(fields, name)) return fault;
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
