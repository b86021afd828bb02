#include "provision/token_record.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "provision/admin_objects.hpp"
#include "provision/grant.hpp"
#include "provision/plan.hpp"
#include "provision/secret.hpp"
#include "provision/valueless_keys.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {
namespace {

// Returns the access of a token that an entry of tenantsByName has generated, which its name shows.
// Returns no access for any other token.
Grant access_of_generated_token(const std::string& name, const Json& token) {
  const auto dash = name.find('-');
  const std::string scope = name.substr(0, dash);
  Grant grant;
  if (dash != std::string::npos && (scope == "read" || scope == "write") &&
      string_member(token, "access_policy") == name) {
    grant.tenants = {name.substr(dash + 1)};
    grant.scopes = {"traces:" + scope};
  }
  return grant;
}

}  // namespace

// Each line has the form "NAME_IN_THE_API DECLARED_NAME". The chart's _token_changes.tpl reads the
// declared names.
TokenRecord read_token_record(const Secret& secret) {
  TokenRecord record;
  for (std::string_view text = secret.token_record; !text.empty();) {
    const std::string_view line = take_line(text);
    const auto space = line.find(' ');
    if (space != std::string_view::npos && !line.starts_with('#'))
      record.emplace(line.substr(0, space), line.substr(space + 1));
  }
  return record;
}

// The header line keeps the record from being empty, so that its key is always in the Secret.
Secret with_token_record(Secret secret, const TokenRecord& record) {
  secret.token_record = "# Written by tempo-admission provision; do not edit.\n";
  for (const auto& [issued_name, name] : record)
    secret.token_record.append(issued_name).append(" ").append(name) += '\n';
  return secret;
}

RemovedTokens find_removed_tokens(const TokenRecord& record, const tempo::DeclaredObjects& declared,
                                  const ValuelessKeys& keys, const AdminState& state,
                                  std::chrono::sys_seconds now) {
  RemovedTokens removed;
  for (const auto& [issued_name, name] : record) {
    const auto token = state.tokens.find(issued_name);
    if (declared.tokens.contains(name) || token == state.tokens.end() ||
        !is_active_and_unexpired(token->second, now) ||
        !may_be_issued_for(name, state.owner, issued_name))
      continue;
    const Grant access = access_of_generated_token(name, token->second);
    if (auto problem = check_if_token_dropped_by_empty_helm_key(keys, name, access, declared))
      removed.kept.push_back(*std::move(problem));
    else
      removed.to_deactivate.insert(issued_name);
  }
  return removed;
}

// A token that the admin API does not show stays recorded, because a slower run may yet create it.
std::optional<Step> plan_token_record_update(const Secret& secret, const AdminState& state,
                                             std::chrono::sys_seconds now) {
  const TokenRecord stored = read_token_record(secret);
  TokenRecord record = stored;
  for (const auto& [name, token_secret] : state.secrets) {
    // No readable Secret refers to a token that was issued for an earlier namespace.
    const std::string prefix = token_prefix(name, state.owner);
    for (auto token = state.tokens.lower_bound(prefix);
         token != state.tokens.end() && token->first.starts_with(prefix); ++token)
      if (is_issued_name_with_prefix(prefix, token->first)) record.emplace(token->first, name);
    if (!token_secret) continue;
    for (const std::string& issued_name :
         {token_secret->stored_token, token_secret->pending_token, token_secret->abandoned_token})
      if (!issued_name.empty()) record.emplace(issued_name, name);
  }
  std::erase_if(record, [&](const auto& entry) {
    const auto token = state.tokens.find(entry.first);
    return token != state.tokens.end() && !is_active_and_unexpired(token->second, now);
  });
  if (record == stored) return std::nullopt;
  return Step{
      .actions = {{secret.exists() ? "update" : "create", secret.subject(), "token record"}},
      .write = WriteSecret{with_token_record(secret, record)},
      .grants_nothing = true};
}

}  // namespace tempo_admission::provision
