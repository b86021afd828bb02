#include "provision/survey.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>
#include "provision/admin_api.hpp"
#include "provision/admin_objects.hpp"
#include "provision/grant.hpp"
#include "provision/held_grants.hpp"
#include "provision/password_file.hpp"
#include "provision/plan.hpp"
#include "provision/secret.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {
namespace {

Result<Secret, Problem> read_password_secret(const Surveyor& from) {
  return from.cluster.read({from.settings.namespace_name, from.settings.password_secret});
}

Changes plan_file(const tempo::DeclaredObjects& declared, Grants grants,
                  const TokenSecrets& secrets, const Secret& file, const Surveyor& from) {
  const auto kept = keep_dropped(read_passwords(file).logins, declared, from.valueless, grants);
  Changes plan = plan_gateway(grants, secrets, file, from.now);
  plan.problems.insert(plan.problems.end(), kept.begin(), kept.end());
  return plan;
}

// `limit` takes the file's logins, and returns grants that exceed none of them.
template <class Limit>
Result<Changes, Problem> survey_held(const tempo::DeclaredObjects& declared, const Surveyor& from,
                                     const Limit& limit) {
  return read_password_secret(from).map([&](const Secret& file) {
    if (!file.exists()) return Changes{};
    return plan_file(declared, limit(read_passwords(file).logins), {}, file, from);
  });
}

// Whoever may edit a token's Secret must not be able to point it at another token.
Secret with_own_names_only(Secret secret, const std::string& token, const std::string& owner) {
  for (auto* name : {&secret.stored_token, &secret.pending_token, &secret.abandoned_token})
    if (!is_issued_with(token_prefix(token, owner), *name) &&
        !is_issued_with(token_prefix(token, {}), *name))
      name->clear();
  return secret;
}

bool needs_default_cluster(const tempo::DeclaredObjects& declared) {
  for (const auto& [name, policy] : declared.access_policies)
    for (const auto& realm : policy.realms)
      if (realm.tenant == "*" && realm.cluster.empty()) return true;
  return std::ranges::any_of(declared.tenants,
                             [](const auto& tenant) { return tenant.second.cluster.empty(); });
}

Result<AdminState, Problem> read_lists(const tempo::DeclaredObjects& declared,
                                       const AdminApi& admin) {
  AdminState state;
  for (const auto& [kind, objects] :
       {std::pair{tenant_kind, &state.tenants}, std::pair{policy_kind, &state.access_policies},
        std::pair{token_kind, &state.tokens}}) {
    auto listed = admin.list(kind);
    if (!listed) return tl::unexpected(listed.error());
    *objects = *std::move(listed);
  }
  if (!needs_default_cluster(declared)) return state;
  const auto clusters = admin.list(cluster_kind);
  if (!clusters) return tl::unexpected(clusters.error());
  if (clusters->size() == 1) state.only_cluster = clusters->begin()->first;
  return state;
}

// An object that cannot be looked up is planned as absent, which never leads to a harmful write.
Result<Changes, Problem> survey_admin_api(const tempo::DeclaredObjects& declared,
                                          const Grants& grants, const Surveyor& from) {
  auto state = read_lists(declared, from.admin);
  if (!state) return tl::unexpected(state.error());
  state->owner = from.settings.namespace_name + '/' + from.settings.config_map;
  state->own_namespace = from.settings.namespace_name;
  std::vector<Problem> problems;
  const auto look_up = [&](AdminKind kind, const std::string& name, AdminObjects& objects) {
    if (auto found = from.admin.look_up(kind, name, objects); !found)
      problems.push_back(found.error());
  };
  for (const auto& tenant : declared.tenants) look_up(tenant_kind, tenant.first, state->tenants);
  for (const auto& policy : declared.access_policies)
    look_up(policy_kind, policy.first, state->access_policies);
  for (const auto& [token, grant] : grants) {
    auto secret = from.cluster.read({grant.secret_namespace, grant.secret_name});
    if (secret) {
      secret = with_own_names_only(*secret, token, state->owner);
      for (const auto& name :
           {secret->stored_token, secret->pending_token, secret->abandoned_token})
        look_up(token_kind, name, state->tokens);
    }
    if (!secret || secret->stored_token.empty()) look_up(token_kind, token, state->tokens);
    state->secrets.emplace(token, std::move(secret));
  }
  Changes plan = plan_admin_api(declared, grants, *state, from.now);
  plan.problems.insert(plan.problems.end(), problems.begin(), problems.end());
  return plan;
}

}  // namespace

Result<Changes, Problem> Surveyor::everything(const tempo::DeclaredObjects& declared) const {
  const Grants grants = grants_of(declared, settings.namespace_name, now);
  if (settings.backend == Backend::admin_api) return survey_admin_api(declared, grants, *this);
  TokenSecrets secrets;
  for (const auto& [token, grant] : grants)
    if (grant.is_usable())
      secrets.emplace(token, cluster.read({grant.secret_namespace, grant.secret_name}));
  return read_password_secret(*this).map(
      [&](const Secret& file) { return plan_file(declared, grants, secrets, file, *this); });
}

Result<Changes, Problem> Surveyor::password_file(const tempo::DeclaredObjects& declared) const {
  return read_password_secret(*this).map([&](const Secret& file) {
    return plan_file(declared, grants_of(declared, settings.namespace_name, now), {}, file, *this);
  });
}

Result<Changes, Problem> Surveyor::revocations(tempo::DeclaredObjects written) const {
  // No token was issued under an invalid name, and none may reach a file or the log.
  std::erase_if(written.tokens,
                [](const auto& token) { return shown_name(token.first) != token.first; });
  Grants grants = grants_of(written, settings.namespace_name, now);
  if (settings.backend == Backend::gateway)
    return survey_held(written, *this, [&](const Logins& logins) {
      return held_unless_ended(logins, written, grants);
    });
  // The policy may have refused the declaration for naming others' tenants and access policies, so
  // these are left alone, and vouch for no token.
  std::erase_if(grants, [](const auto& grant) { return grant.second.ended.empty(); });
  if (grants.empty()) return Changes{};
  tempo::DeclaredObjects ended;
  for (const auto& grant : grants) ended.tokens[grant.first] = {};
  return survey_admin_api(ended, grants, *this).map([](Changes plan) {
    return Changes{.steps = std::move(plan.steps)};
  });
}

Result<Changes, Problem> Surveyor::restrictions(const tempo::DeclaredObjects& forbidden) const {
  if (settings.backend == Backend::admin_api) return revocations(forbidden);
  return survey_held(forbidden, *this, [&](const Logins& logins) {
    return held_and_granted(logins, grants_of(forbidden, settings.namespace_name, now));
  });
}

}  // namespace tempo_admission::provision
