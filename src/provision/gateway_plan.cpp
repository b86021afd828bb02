// The password file alone says which tokens are valid. A password enters it only in the write that
// follows the version for which the password was issued. Once that version is gone, a password
// that is not in the file can never become valid, whether it was revoked or never used, and so its
// Secret can safely get a new one.
#include <algorithm>
#include <utility>

#include "provision/password_file.hpp"
#include "provision/plan.hpp"
#include "tempo_admission/crypto/digest.hpp"

namespace tempo_admission::provision {
namespace {

// In base64 and with the password, such a user name fits nginx's default of 8 KiB for a header.
constexpr std::size_t max_tenants_bytes = 4096;

std::string why_unenforceable(const tempo::DeclaredObjects::AccessPolicy& policy) {
  if (policy.scopes.contains("admin")) return "the gateway cannot enforce the scope admin";
  std::size_t bytes = 0;
  for (const auto& realm : policy.realms) {
    if (realm.tenant == "*") return "the gateway cannot enforce the tenant \"*\"";
    if (!realm.selectors.empty()) return "the gateway cannot enforce label policies";
    bytes += realm.tenant.size() + 1;
  }
  if (bytes <= max_tenants_bytes) return {};
  return "the names of its tenants exceed the 4096 bytes of a user name";
}

class GatewayPlanner {
 public:
  GatewayPlanner(const Grants& grants, const TokenSecrets& secrets, const Secret& file)
      : grants_(grants),
        secrets_(secrets),
        file_(file),
        stored_(parse_password_file(file.password_file)) {}

  Plan plan() && {
    for (const auto& [token, login] : stored_) keep_or_revoke(token, login);
    for (const auto& [token, grant] : grants_)
      if (grant.is_usable()) plan_secret(token, grant);
    plan_file();
    return std::move(plan_);
  }

 private:
  // Access is taken away without a look at the token's Secret, which the role may not name anymore.
  void keep_or_revoke(const std::string& token, Login login) {
    const auto found = grants_.find(token);
    if (found == grants_.end()) return revoke(token, "not declared");
    const Grant& grant = found->second;
    if (!grant.ended.empty()) return revoke(token, grant.ended);
    if (grant.tenants.empty()) return revoke(token, "its access policy or tenant is inactive");
    std::erase_if(login.users, [&](const std::string& user) { return !is_within(user, grant); });
    login.users.insert(user_name(token, grant));
    if (login.users != stored_.at(token).users)
      changes_.push_back({"update", {"token", token}, "user " + user_name(token, grant)});
    wanted_[token] = std::move(login);
  }

  void revoke(const std::string& token, const std::string& why) {
    changes_.push_back({"revoke", {"token", shown_name(token)}, why});
  }

  void plan_secret(const std::string& token, const Grant& grant) {
    const auto& read = secrets_.at(token);
    if (!read) return plan_.problems.push_back(read.error());
    Secret secret = *read;
    const std::string user = user_name(token, grant);
    const bool has_user = std::exchange(secret.username, user) == user;
    const std::string hash = crypto::salted_sha1(secret.password, token);
    if (const auto login = stored_.find(token); login != stored_.end()) {
      if (login->second.hash != hash)
        plan_.problems.push_back(token_without_secret(token, secret));
      else if (!has_user)
        plan_.steps.push_back({{{"update", secret.subject(), "username"}}, WriteSecret{secret}});
    } else if (file_.exists() && secret.issued_for == file_.version && !secret.password.empty()) {
      wanted_[token] = {hash, {user}};
      changes_.push_back({"activate", {"token", token}, "user " + user});
    } else {
      secret.issued_for = file_.version;
      plan_.steps.push_back(
          {{{"issue", {"token", token}, secret.subject().text()}}, IssuePassword{secret}});
    }
  }

  // The Secrets wait for the file: a password that was issued for this version would be void, and
  // a new user name would not work yet.
  void plan_file() {
    Secret file = file_;
    file.password_file = password_file_text(wanted_);
    if (file.password_file == file_.password_file) return;
    if (changes_.empty())
      changes_.push_back({file.exists() ? "update" : "create", file.subject(), "password file"});
    for (Step& step : plan_.steps) step.waits_for = file.subject().text();
    plan_.steps.insert(plan_.steps.begin(), {std::move(changes_), WriteSecret{std::move(file)}});
  }

  const Grants& grants_;
  const TokenSecrets& secrets_;
  const Secret& file_;
  const Logins stored_;
  Logins wanted_;
  std::vector<Action> changes_;  // from stored_ to wanted_
  Plan plan_;
};

}  // namespace

std::vector<Problem> gateway_refusals(const tempo::DeclaredObjects& declared) {
  std::vector<Problem> refusals;
  for (const auto& [name, policy] : declared.access_policies)
    if (const std::string why = why_unenforceable(policy); !why.empty())
      refusals.push_back({{"access policy", name},
                          why,
                          "name whole tenants, with the scopes traces:read and traces:write"});
  if (declared.tenants.empty() && declared.access_policies.empty())
    refusals.push_back({{"declaration", ""},
                        "it is empty, which would revoke every token",
                        "declare a tenant; to revoke every token, remove only the tokens"});
  return refusals;
}

Plan plan_gateway(const Grants& grants, const TokenSecrets& secrets, const Secret& file) {
  return GatewayPlanner(grants, secrets, file).plan();
}

}  // namespace tempo_admission::provision
