#include "provision/survey.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>
#include "provision/admin_api.hpp"
#include "provision/admin_objects.hpp"
#include "provision/current_grants.hpp"
#include "provision/grant.hpp"
#include "provision/password_file.hpp"
#include "provision/plan.hpp"
#include "provision/secret.hpp"
#include "provision/token_record.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {
namespace {

Result<Secret, Problem> read_password_secret(const ChangePlanner& planner) {
  return planner.cluster.read_secret(
      {planner.settings.namespace_name, planner.settings.password_secret});
}

Changes plan_gateway_keeping_accidentally_dropped_tokens(const tempo::DeclaredObjects& declared,
                                                         Grants grants, const TokenSecrets& secrets,
                                                         const Secret& file,
                                                         const ChangePlanner& planner) {
  const auto problems = keep_accidentally_dropped_tokens(read_passwords(file).logins, declared,
                                                         planner.valueless_keys, grants);
  Changes plan = plan_gateway(grants, secrets, file, planner.now);
  plan.problems.insert(plan.problems.end(), problems.begin(), problems.end());
  return plan;
}

// Plans changes of the gateway's password file that can only reduce access. `compute_grants`
// receives the file's logins, and must not give any token more access than it has there.
template <class GrantsFunction>
Result<Changes, Problem> plan_gateway_without_new_access(const tempo::DeclaredObjects& declared,
                                                         const ChangePlanner& planner,
                                                         const GrantsFunction& compute_grants) {
  return read_password_secret(planner).map([&](const Secret& file) {
    if (!file.exists()) return Changes{};
    return plan_gateway_keeping_accidentally_dropped_tokens(
        declared, compute_grants(read_passwords(file).logins), {}, file, planner);
  });
}

// Clears the token names in the Secret that were not issued for this token. Otherwise, anyone who
// can edit the Secret could point it at somebody else's token.
Secret clear_foreign_token_names(Secret secret, const std::string& token,
                                 const std::string& owner) {
  for (auto* name : {&secret.stored_token, &secret.pending_token, &secret.abandoned_token})
    if (!may_be_issued_for(token, owner, *name)) name->clear();
  return secret;
}

bool needs_default_cluster(const tempo::DeclaredObjects& declared) {
  for (const auto& [name, policy] : declared.access_policies)
    for (const auto& realm : policy.realms)
      if (realm.tenant == "*" && realm.cluster.empty()) return true;
  return std::ranges::any_of(declared.tenants,
                             [](const auto& tenant) { return tenant.second.cluster.empty(); });
}

Result<AdminState, Problem> read_admin_state(const tempo::DeclaredObjects& declared,
                                             const AdminApi& admin) {
  AdminState state;
  for (const auto& [kind, objects] :
       {std::pair{tenant_kind, &state.tenants}, std::pair{policy_kind, &state.access_policies},
        std::pair{token_kind, &state.tokens}}) {
    auto fetched = admin.list(kind);
    if (!fetched) return tl::unexpected(fetched.error());
    *objects = *std::move(fetched);
  }
  if (!needs_default_cluster(declared)) return state;
  const auto clusters = admin.list(cluster_kind);
  if (!clusters) return tl::unexpected(clusters.error());
  if (clusters->size() == 1) state.only_cluster = clusters->begin()->first;
  return state;
}

// Reads the admin API's objects and the tokens' Secrets. An object that cannot be fetched is added
// to `problems` and treated as absent, which never leads to a harmful write.
Result<AdminState, Problem> read_admin_state_and_secrets(const tempo::DeclaredObjects& declared,
                                                         const Grants& grants,
                                                         const ChangePlanner& planner,
                                                         std::vector<Problem>& problems) {
  auto state = read_admin_state(declared, planner.admin);
  if (!state) return state;
  state->owner = planner.settings.namespace_name + '/' + planner.settings.config_map;
  state->own_namespace = planner.settings.namespace_name;
  const auto fetch_if_missing = [&](AdminKind kind, const std::string& name,
                                    AdminObjects& objects) {
    if (auto fetched = planner.admin.fetch_if_missing(kind, name, objects); !fetched)
      problems.push_back(fetched.error());
  };
  for (const auto& tenant : declared.tenants)
    fetch_if_missing(tenant_kind, tenant.first, state->tenants);
  for (const auto& policy : declared.access_policies)
    fetch_if_missing(policy_kind, policy.first, state->access_policies);
  for (const auto& [token, grant] : grants) {
    auto secret = planner.cluster.read_secret({grant.secret_namespace, grant.secret_name});
    if (secret) {
      secret = clear_foreign_token_names(*secret, token, state->owner);
      for (const auto& name :
           {secret->stored_token, secret->pending_token, secret->abandoned_token})
        fetch_if_missing(token_kind, name, state->tokens);
    }
    if (!secret || secret->stored_token.empty()) fetch_if_missing(token_kind, token, state->tokens);
    state->secrets.emplace(token, std::move(secret));
  }
  return state;
}

// Adds to `state` the tokens in `record_secret` that were removed from `declared`.
void add_removed_tokens(const Secret& record_secret, const tempo::DeclaredObjects& declared,
                        const ChangePlanner& planner, AdminState& state,
                        std::vector<Problem>& problems) {
  const TokenRecord record = read_token_record(record_secret);
  for (const auto& [issued_name, name] : record) {
    if (!may_be_issued_for(name, state.owner, issued_name)) continue;
    if (auto fetched = planner.admin.fetch_if_missing(token_kind, issued_name, state.tokens);
        !fetched)
      problems.push_back(fetched.error());
  }
  RemovedTokens removed =
      find_removed_tokens(record, declared, planner.valueless_keys, state, planner.now);
  state.removed_tokens = std::move(removed.to_deactivate);
  problems.insert(problems.end(), removed.kept.begin(), removed.kept.end());
}

Result<Changes, Problem> plan_everything_in_admin_api(const tempo::DeclaredObjects& declared,
                                                      const Grants& grants,
                                                      const ChangePlanner& planner) {
  std::vector<Problem> problems;
  auto state = read_admin_state_and_secrets(declared, grants, planner, problems);
  if (!state) return tl::unexpected(state.error());
  auto record = planner.cluster.read_token_record_secret();
  if (record) add_removed_tokens(*record, declared, planner, *state, problems);
  Changes plan = plan_admin_api(declared, grants, *state, planner.now);
  if (!record) {
    record.error().is_tolerable = !plan.has_undeclared_own_token;
    problems.push_back(record.error());
  } else if (auto update = plan_token_record_update(*record, *state, planner.now)) {
    // Issuing a token writes the record too, after which this step would conflict.
    plan.steps.insert(plan.steps.begin(), *std::move(update));
  }
  plan.problems.insert(plan.problems.end(), problems.begin(), problems.end());
  return plan;
}

// A token counts as removed only if the declaration is valid and was stored in full.
enum class Removals : bool { ignored, deactivated };

// Plans only the deactivation of tokens. The declared tenants and access policies may be another
// user's, which could be why our policy refused them. So they are neither changed nor used as
// evidence that a token is ours.
Result<Changes, Problem> plan_deactivations(const tempo::DeclaredObjects& declared, Grants grants,
                                            Removals removals, const ChangePlanner& planner) {
  std::erase_if(grants, [](const auto& grant) { return grant.second.end_reason.empty(); });
  if (grants.empty() && removals == Removals::ignored) return Changes{};
  tempo::DeclaredObjects ended_objects;
  for (const auto& grant : grants) ended_objects.tokens[grant.first] = {};
  std::vector<Problem> unreported;
  auto state = read_admin_state_and_secrets(ended_objects, grants, planner, unreported);
  if (!state) return tl::unexpected(state.error());
  if (removals == Removals::deactivated)
    if (const auto record = planner.cluster.read_token_record_secret())
      add_removed_tokens(*record, declared, planner, *state, unreported);
  return Changes{.steps = plan_admin_api(ended_objects, grants, *state, planner.now).steps};
}

}  // namespace

Result<Changes, Problem> ChangePlanner::plan_everything(
    const tempo::DeclaredObjects& declared) const {
  const Grants grants = resolve_grants(declared, settings.namespace_name, now);
  if (settings.backend == Backend::admin_api)
    return plan_everything_in_admin_api(declared, grants, *this);
  TokenSecrets secrets;
  for (const auto& [token, grant] : grants)
    if (grant.is_usable())
      secrets.emplace(token, cluster.read_secret({grant.secret_namespace, grant.secret_name}));
  return read_password_secret(*this).map([&](const Secret& file) {
    return plan_gateway_keeping_accidentally_dropped_tokens(declared, grants, secrets, file, *this);
  });
}

Result<Changes, Problem> ChangePlanner::plan_password_file(
    const tempo::DeclaredObjects& declared) const {
  return read_password_secret(*this).map([&](const Secret& file) {
    return plan_gateway_keeping_accidentally_dropped_tokens(
        declared, resolve_grants(declared, settings.namespace_name, now), {}, file, *this);
  });
}

Result<Changes, Problem> ChangePlanner::plan_revocations(tempo::DeclaredObjects raw_objects) const {
  // No token was ever issued under an invalid name, and such a name must not reach a file or the
  // log.
  std::erase_if(raw_objects.tokens,
                [](const auto& token) { return sanitize_name(token.first) != token.first; });
  Grants grants = resolve_grants(raw_objects, settings.namespace_name, now);
  if (settings.backend == Backend::gateway)
    return plan_gateway_without_new_access(raw_objects, *this, [&](const Logins& logins) {
      return current_grants_minus_revoked(logins, raw_objects, grants);
    });
  return plan_deactivations(raw_objects, std::move(grants), Removals::ignored, *this);
}

Result<Changes, Problem> ChangePlanner::plan_access_reductions(
    const tempo::DeclaredObjects& forbidden) const {
  const Grants grants = resolve_grants(forbidden, settings.namespace_name, now);
  if (settings.backend == Backend::admin_api)
    return plan_deactivations(forbidden, grants, Removals::deactivated, *this);
  return plan_gateway_without_new_access(forbidden, *this, [&](const Logins& logins) {
    return intersect_with_current_grants(logins, grants);
  });
}

}  // namespace tempo_admission::provision
