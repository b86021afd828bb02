#include "provision/writes.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "provision/admin_api.hpp"
#include "provision/admin_objects.hpp"
#include "provision/cluster.hpp"
#include "provision/plan.hpp"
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
    auto secret = store_pending_token_name(std::move(issue.secret), issue.prefix);
    if (!secret) return tl::unexpected(secret.error());
    const std::string name = std::exchange(secret->pending_token, {});
    issue.fields["name"] = name;
    const auto created = admin.create(token_kind, issue.fields);
    if (!created) return tl::unexpected(created.error());
    secret->stored_token = name;
    secret->password = string_member(*created, "token");
    if (secret->password.empty())
      return tl::unexpected(Problem{{token_kind.name, name},
                                    "the admin API did not return its value",
                                    "check that no proxy changes the answer"});
    return cluster.write_secret(*secret).map([&](const Secret&) { return ", as " + name; });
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

  Result<Secret, Problem> store_pending_token_name(Secret secret, const std::string& prefix) const {
    if (!secret.pending_token.empty()) return secret;
    const auto suffix = crypto::random_hex(token_random_bytes);
    if (!suffix) return tl::unexpected(Problem{secret.subject(), suffix.error().message});
    secret.pending_token = prefix + *suffix;
    return cluster.write_secret(std::move(secret));
  }
};

}  // namespace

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
