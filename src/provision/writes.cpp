#include "provision/writes.hpp"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "provision/admin_api.hpp"
#include "provision/admin_objects.hpp"
#include "provision/cluster.hpp"
#include "provision/plan.hpp"
#include "provision/secret.hpp"
#include "provision/token_record.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {
namespace {

using WriteResult = Result<std::string, Problem>;

constexpr std::size_t password_bytes = 32;
constexpr const char* immutable_token_hint =
    "if the admin API cannot change a token, declare a new one and set this one to status: "
    "inactive";

bool changes_token_settings(const UpdateObject& update) {
  return update.kind.name == std::string_view(token_kind.name) && !update.fields.contains("status");
}

Result<Secret, Problem> store_pending_token_name(const IssueToken& issue, const Cluster& cluster) {
  Secret secret = issue.secret;
  if (!secret.pending_token.empty()) return secret;
  const auto suffix = crypto::random_hex(token_random_bytes);
  if (!suffix) return tl::unexpected(Problem{secret.subject(), suffix.error().message});
  secret.pending_token = issue.prefix + *suffix;
  return cluster.write_secret(std::move(secret));
}

Result<Secret, Problem> record_pending_tokens(const std::vector<IssueToken*>& issues,
                                              const Cluster& cluster) {
  auto secret = cluster.read_token_record_secret();
  if (!secret) return secret;
  TokenRecord record = read_token_record(*secret);
  const std::size_t stored_count = record.size();
  for (const IssueToken* issue : issues)
    record.emplace(issue->secret.pending_token, issue->declared_name);
  if (record.size() == stored_count) return secret;
  return cluster.write_secret(with_token_record(*std::move(secret), record));
}

struct Writer {
  const Cluster& cluster;
  const AdminApi& admin;

  WriteResult operator()(const WriteSecret& write) const {
    return cluster.write_secret(write.secret).map([](const Secret&) { return std::string(); });
  }

  WriteResult operator()(IssuePassword issue) const {
    const auto password = crypto::random_hex(password_bytes);
    if (!password) return tl::unexpected(Problem{issue.secret.subject(), password.error().message});
    issue.secret.*issue.field = *password;
    return (*this)(WriteSecret{std::move(issue.secret)});
  }

  WriteResult operator()(IssueToken issue) const {
    if (!issue.is_reserved)
      if (const auto problem = reserve_token_names({&issue}, cluster, [] { return true; }))
        return tl::unexpected(*problem);
    Secret& secret = issue.secret;
    const std::string name = std::exchange(secret.pending_token, {});
    issue.fields["name"] = name;
    const auto created = admin.create(token_kind, issue.fields);
    if (!created) return tl::unexpected(created.error());
    secret.stored_token = name;
    secret.password = string_member(*created, "token");
    if (secret.password.empty())
      return tl::unexpected(Problem{{token_kind.name, name},
                                    "the admin API did not return its value",
                                    "check that no proxy changes the answer"});
    return cluster.write_secret(secret).map([&](const Secret&) { return ", as " + name; });
  }

  WriteResult operator()(const CreateObject& create) const {
    return admin.create(create.kind, create.fields).map([](const Json&) { return std::string(); });
  }

  WriteResult operator()(const UpdateObject& update) const {
    auto updated = admin.update(update.kind, update.name, update.fields);
    if (updated) return std::string();
    if (changes_token_settings(update))
      updated.error().hint.append("; ").append(immutable_token_hint);
    return tl::unexpected(updated.error());
  }
};

}  // namespace

std::optional<Problem> reserve_token_names(const std::vector<IssueToken*>& issues,
                                           const Cluster& cluster,
                                           const std::function<bool()>& may_continue) {
  std::optional<Problem> problem;
  std::vector<IssueToken*> named;
  for (IssueToken* issue : issues) {
    if (!may_continue()) break;
    auto secret = store_pending_token_name(*issue, cluster);
    if (!secret) {
      problem = secret.error();
      continue;
    }
    issue->secret = *std::move(secret);
    named.push_back(issue);
  }
  if (named.empty()) return problem;
  if (const auto record = record_pending_tokens(named, cluster); !record) return record.error();
  for (IssueToken* issue : named) issue->is_reserved = true;
  return problem;
}

WriteResult execute_write(const Write& write, const Cluster& cluster, const AdminApi& admin) {
  return std::visit(Writer{cluster, admin}, write);
}

// A server may accept an update but ignore a field. Waiting does not fix that, so an update is
// retried only briefly.
Problem unconfirmed_write_problem(const Step& step) {
  Problem problem{step.actions.front().subject, "the change was accepted, but does not read back",
                  "run again, with a longer --timeout", Retry::until_deadline};
  if (const auto* update = std::get_if<UpdateObject>(&step.write)) {
    problem.retry = Retry::briefly;
    problem.hint = changes_token_settings(*update)
                       ? immutable_token_hint
                       : "run again; the admin API may not allow a change of these fields";
  }
  return problem;
}

}  // namespace tempo_admission::provision
