#include "tempo_admission/provision/provision.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "provision/cluster.hpp"
#include "provision/grant.hpp"
#include "provision/plan.hpp"
#include "provision/survey.hpp"
#include "provision/valueless_keys.hpp"
#include "provision/writes.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/stored_declaration.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::provision {
namespace {

constexpr std::chrono::milliseconds first_pause{50};
constexpr std::chrono::milliseconds longest_pause{5000};
constexpr int brief_attempts = 4;
constexpr std::size_t max_named_actions = 10;

// A run either applies its changes (`ApplyChangesTag`) or only previews them. A preview uses the
// ConfigMap in the Proposal, or the stored ConfigMap if the pointer is null.
struct ApplyChangesTag {};
using Purpose = std::variant<ApplyChangesTag, const Proposal*>;

Problem blocked_step_problem(const Step& step) {
  const Resource& subject = step.actions.front().subject;
  if (step.waits_for.empty())
    return {subject, "the deadline has passed", "run again, with a longer --timeout"};
  return {subject, "it waits for " + step.waits_for, "fix that first, and run again"};
}

// Rates the problem of a step that has failed or was not tried. A run must not fail or drag on for
// a token that has already lost its access, because Helm might then roll the deactivation back.
Problem rate_problem(const Step& step, Problem problem) {
  problem.is_tolerable = !step.may_reduce_access() || step.only_prevents_return;
  if (!step.only_prevents_return) return problem;
  problem.is_warning = true;
  problem.message.insert(
      0, "its password can return when its tenant or access policy is active again: ");
  problem.hint = "set the token itself to inactive, and upgrade until that succeeds";
  if (problem.retry == Retry::until_deadline) problem.retry = Retry::briefly;
  return problem;
}

Changes with_problem(const Result<Changes, Problem>& changes, const Problem& problem) {
  Changes plan = changes ? *changes : Changes{.problems = {changes.error()}};
  plan.problems.push_back(problem);
  return plan;
}

// One provisioning run, which repeats rounds of reading, planning and writing. This one loop
// handles every retry: a server that is not ready, a conflict, a step that waits for another, and
// confirming a write. So one object's failure never holds up the others.
class Run {
 public:
  Run(const Settings& settings, const policy::Policy& policy, const Dependencies& dependencies,
      Purpose purpose)
      : settings_(settings),
        policy_(policy),
        dependencies_(dependencies),
        purpose_(purpose),
        cluster_(dependencies.kubernetes, settings),
        admin_(dependencies.admin_api) {}

  Outcome run_to_completion() && {
    auto pause = first_pause;
    while (run_round() && dependencies_.pause(pause)) pause = std::min(2 * pause, longest_pause);
    // Blocked steps come first, so that their causes appear last, where readers of the log look.
    outcome_.problems.insert(outcome_.problems.begin(), blocked_.begin(), blocked_.end());
    // The last round may have failed to read only because the deadline cut it short. If an earlier
    // round found problems, those decide the result, and the read failure is tolerated.
    if (read_problem_) read_problem_->is_tolerable = !outcome_.problems.empty();
    if (read_problem_) outcome_.problems.push_back(*read_problem_);
    outcome_.could_read = !read_problem_;
    const auto now = dependencies_.now();
    outcome_.expiring = find_tokens_by_expiry(tempo::Expiry::soon, declared_, now);
    outcome_.expired = find_tokens_by_expiry(tempo::Expiry::passed, declared_, now);
    return std::move(outcome_);
  }

 private:
  struct RetryState {
    int failed = 0;
    std::optional<Problem> given_up;
  };

  bool is_applying() const { return std::holds_alternative<ApplyChangesTag>(purpose_); }

  const Proposal* proposal() const {
    return is_applying() ? nullptr : std::get<const Proposal*>(purpose_);
  }

  Result<StoredConfigMap, Problem> read_config_map() const {
    return proposal() != nullptr ? cluster_.build_proposed_config_map(*proposal())
                                 : cluster_.read_config_map();
  }

  // Returns true if another round may make progress.
  bool run_round() {
    auto plan = read_state_and_plan_changes();
    read_problem_ = plan ? std::nullopt : std::optional(plan.error());
    if (!plan) {
      const bool should_continue = may_retry(plan.error().message, plan.error());
      if (should_continue) dependencies_.on_read_retry(plan.error());
      return should_continue;
    }
    outcome_.undeclared = std::move(plan->undeclared);
    outcome_.has_undeclared_own_token = plan->has_undeclared_own_token;
    outcome_.actions.clear();
    outcome_.problems.clear();
    blocked_.clear();
    for (const Step& step : plan->steps)
      outcome_.actions.insert(outcome_.actions.end(), step.actions.begin(), step.actions.end());
    bool should_continue = is_applying() && try_steps(plan->steps);
    for (const Problem& problem : plan->problems) {
      should_continue =
          may_retry(problem.subject.text() + problem.message, problem) || should_continue;
      outcome_.problems.push_back(problem);
    }
    return should_continue && is_applying();
  }

  // Reads the current state and plans the changes. The plan is discarded if the ConfigMap has
  // changed meanwhile. Otherwise this run could revoke tokens that a concurrent run has just issued
  // for the changed ConfigMap.
  Result<Changes, Problem> read_state_and_plan_changes() {
    const auto before = read_config_map();
    if (!before) return tl::unexpected(before.error());
    if (before->version != version_) load_declaration(*before);
    auto plan = plan_permitted_changes();
    if (!plan || plan->steps.empty()) return plan;
    const auto after = read_config_map();
    if (!after) return tl::unexpected(after.error());
    if (after->version == version_) return plan;
    return tl::unexpected(Problem{cluster_.config_map_resource(), "it changed during the run",
                                  "run again", Retry::until_deadline});
  }

  Result<Changes, Problem> plan_permitted_changes() const {
    const ChangePlanner planner{settings_, cluster_, admin_, dependencies_.now(), valueless_keys_};
    const Problem refusal{cluster_.config_map_resource(), refusal_,
                          "until this is fixed, tokens are revoked but not issued"};
    if (!refusal_.empty() && !is_only_forbidden_)
      return with_problem(planner.plan_revocations(declared_), refusal);
    if (const auto limits_problem = cluster_.check_overrides_config_map_is_stored(required_limits_))
      return plan_only_changes_granting_no_access(planner.plan_revocations(declared_),
                                                  *limits_problem, planner);
    if (is_only_forbidden_)
      return plan_only_changes_granting_no_access(planner.plan_access_reductions(declared_),
                                                  refusal, planner);
    if (settings_.backend == Backend::gateway && is_applying())
      if (auto plan = planner.plan_password_file(declared_); !plan || !plan->steps.empty())
        return plan;
    return planner.plan_everything(declared_);
  }

  // Returns whether the revocations get this round to themselves. With the admin API, they get only
  // one such round, so that the deactivation of a tenant never waits for its tokens.
  bool must_run_alone(const std::vector<Step>& revocations) const {
    return std::ranges::any_of(revocations, [this](const Step& step) {
      return settings_.backend == Backend::gateway || !attempts_.contains(key_of(step));
    });
  }

  // Plans a round in which the declared tenants cannot be applied in full, for the reason in
  // `problem`. The revocations in `allowed` run first. After them, the remaining steps run only if
  // they grant no access, and the others are listed in `problem` as held back.
  //
  // If nothing is held back, the problem is tolerable. A failed run would make Helm roll back,
  // which would undo the revocations.
  Changes plan_only_changes_granting_no_access(const Result<Changes, Problem>& allowed,
                                               Problem problem,
                                               const ChangePlanner& planner) const {
    if (!allowed || must_run_alone(allowed->steps)) return with_problem(allowed, problem);
    std::set<std::string> revocations;
    for (const Step& step : allowed->steps) revocations.insert(key_of(step));
    auto plan = planner.plan_everything(declared_);
    if (!plan) return with_problem(with_problem(allowed, plan.error()), problem);
    std::vector<std::string> held_back;
    for (Step& step : std::exchange(plan->steps, allowed->steps)) {
      if (revocations.contains(key_of(step))) continue;
      if (step.grants_nothing && step.waits_for.empty()) {
        plan->steps.push_back(std::move(step));
        continue;
      }
      for (const Action& action : step.actions)
        held_back.push_back(action.verb + ' ' + action.subject.text());
    }
    if (!held_back.empty())
      problem.message += "; held back: " + first_few(held_back, max_named_actions);
    problem.is_tolerable = held_back.empty() || settings_.is_rollback;
    return with_problem(plan, problem);
  }

  void load_declaration(const StoredConfigMap& config_map) {
    kube::JsonReader reader;
    const kube::Object object(reader.read({config_map.json}).value_or(kube::JsonValue()));
    auto stored = policy::read_declared_tenants_config_map(policy_, object, dependencies_.now());
    version_ = config_map.version;
    refusal_ = stored.objects ? "" : stored.objects.error().message;
    if (settings_.is_revoke_only) refusal_ = "the policy could not be loaded";
    is_only_forbidden_ = stored.is_only_forbidden && !settings_.is_revoke_only;
    valueless_keys_ = config_map.valueless_keys;
    if (proposal() == nullptr) required_limits_ = config_map.limits;
    declared_ = std::move(stored.objects ? *stored.objects : stored.raw_objects);
    outcome_.hash = crypto::sha256_hex(stored.text);
    outcome_.findings = std::move(stored.findings);
    outcome_.problems.clear();
    attempts_.clear();
  }

  // Returns true if a request was sent. Tokens are issued last, so that no revocation waits for
  // them.
  bool try_steps(std::vector<Step>& steps) {
    bool was_sent = false;
    std::vector<const Step*> issuing_steps;
    std::vector<IssueToken*> issues;
    for (Step& step : steps) {
      auto* const issue = std::get_if<IssueToken>(&step.write);
      if (issue == nullptr || !step.waits_for.empty() || attempts_[key_of(step)].given_up) {
        was_sent = try_step(step) || was_sent;
        continue;
      }
      issuing_steps.push_back(&step);
      issues.push_back(issue);
    }
    // If a name cannot be reserved here, its step tries again and reports the problem.
    reserve_token_names(issues, cluster_, [this] { return dependencies_.pause({}); });
    for (const Step* step : issuing_steps) was_sent = try_step(*step) || was_sent;
    return was_sent;
  }

  static std::string key_of(const Step& step) {
    const Action& first = step.actions.front();
    return first.verb + first.subject.text() + first.detail;
  }

  // Executes the step unless it is blocked or was given up, and returns true if a request was sent.
  // Even a successful step is listed as a problem, until a later round sees its effect.
  bool try_step(const Step& step) {
    const std::string key = key_of(step);
    if (const auto& given_up = attempts_[key].given_up) {
      outcome_.problems.push_back(*given_up);
      return false;
    }
    if (!step.waits_for.empty() || !dependencies_.pause({})) {
      blocked_.push_back(rate_problem(step, blocked_step_problem(step)));
      return false;
    }
    log_upcoming_revocations(step);
    const auto result = execute_write(step.write, cluster_, admin_);
    for (Action action : step.actions) {
      action.detail += result.value_or("");
      dependencies_.audit(action, outcome_.hash, result ? nullptr : &result.error());
    }
    if (result && step.replaces_lost_password)
      outcome_.replaced_passwords.push_back(step.actions.front().subject.name);
    const Problem problem =
        rate_problem(step, result ? unconfirmed_write_problem(step) : result.error());
    if (!may_retry(key, problem)) attempts_[key].given_up = problem;
    outcome_.problems.push_back(problem);
    return true;
  }

  void log_upcoming_revocations(const Step& step) {
    for (const Action& action : step.actions)
      if (action.verb == "revoke" || action.verb == "deactivate")
        dependencies_.announce_revocation(action, outcome_.hash);
  }

  bool may_retry(const std::string& key, const Problem& problem) {
    if (problem.retry != Retry::briefly) return problem.retry == Retry::until_deadline;
    return ++attempts_[key].failed < brief_attempts;
  }

  const Settings& settings_;
  const policy::Policy& policy_;
  const Dependencies& dependencies_;
  Purpose purpose_;
  Cluster cluster_;
  AdminApi admin_;
  std::string version_;  // The resourceVersion of the ConfigMap that declared_ was read from.
  tempo::DeclaredObjects declared_;
  std::string refusal_;             // Why no token may be issued from declared_, or empty.
  bool is_only_forbidden_ = false;  // declared_ is valid, and only the policy forbids it.
  ValuelessKeys valueless_keys_;
  // "NAME@DIGEST" of the overrides ConfigMap that must be stored before declared_ is applied.
  std::string required_limits_;
  std::map<std::string, RetryState> attempts_;
  std::vector<Problem> blocked_;         // The steps that the last round did not try.
  std::optional<Problem> read_problem_;  // Why the last round could not make a plan.
  Outcome outcome_;
};

}  // namespace

Outcome plan(const Settings& settings, const policy::Policy& policy,
             const Dependencies& dependencies, const Proposal* proposal) {
  return Run(settings, policy, dependencies, proposal).run_to_completion();
}

Outcome apply(const Settings& settings, const policy::Policy& policy,
              const Dependencies& dependencies) {
  return Run(settings, policy, dependencies, ApplyChangesTag{}).run_to_completion();
}

}  // namespace tempo_admission::provision
