#include "tempo_admission/provision/provision.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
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

// Only a run that plans can have a proposal.
struct Applying {};
using Purpose = std::variant<Applying, const Proposal*>;

Problem why_blocked(const Step& step) {
  const Resource& subject = step.actions.front().subject;
  if (step.waits_for.empty())
    return {subject, "the deadline has passed", "run again, with a longer --timeout"};
  return {subject, "it waits for " + step.waits_for, "fix that first, and run again"};
}

Changes with_problem(const Result<Changes, Problem>& read, const Problem& last) {
  Changes plan = read ? *read : Changes{.problems = {read.error()}};
  plan.problems.push_back(last);
  return plan;
}

// There is one loop for all that needs another try: a server that is not ready, a conflict, a step
// that waits for another, and reading back. So one object's failure never holds up the others.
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

  Outcome finish() && {
    auto pause = first_pause;
    while (round() && dependencies_.pause(pause)) pause = std::min(2 * pause, longest_pause);
    // The causes come last, where a reader of the log looks first.
    outcome_.problems.insert(outcome_.problems.begin(), blocked_.begin(), blocked_.end());
    // The deadline may end a round that only tried again. What the round before found still holds.
    if (unread_) unread_->is_tolerable = !outcome_.problems.empty();
    if (unread_) outcome_.problems.push_back(*unread_);
    outcome_.could_read = !unread_;
    const auto now = dependencies_.now();
    outcome_.expiring = tokens_with(tempo::Expiry::soon, declared_, now);
    outcome_.expired = tokens_with(tempo::Expiry::passed, declared_, now);
    return std::move(outcome_);
  }

 private:
  struct Attempts {
    int failed = 0;
    std::optional<Problem> given_up;
  };

  bool applies() const { return std::holds_alternative<Applying>(purpose_); }

  const Proposal* proposal() const {
    return applies() ? nullptr : std::get<const Proposal*>(purpose_);
  }

  Result<StoredConfigMap, Problem> read_config_map() const {
    return proposal() != nullptr ? cluster_.as_if_stored(*proposal()) : cluster_.read_config_map();
  }

  // Returns true if another round may get further.
  bool round() {
    auto plan = read_plan();
    unread_ = plan ? std::nullopt : std::optional(plan.error());
    if (!plan) {
      const bool goes_on = may_retry(plan.error().message, plan.error());
      if (goes_on) dependencies_.on_read_retry(plan.error());
      return goes_on;
    }
    outcome_.undeclared = std::move(plan->undeclared);
    outcome_.has_undeclared_own_token = plan->has_undeclared_own_token;
    outcome_.actions.clear();
    outcome_.problems.clear();
    blocked_.clear();
    bool goes_on = false;
    for (const Step& step : plan->steps) {
      outcome_.actions.insert(outcome_.actions.end(), step.actions.begin(), step.actions.end());
      if (applies()) goes_on = take(step) || goes_on;
    }
    for (const Problem& problem : plan->problems) {
      goes_on = may_retry(problem.subject.text() + problem.message, problem) || goes_on;
      outcome_.problems.push_back(problem);
    }
    return goes_on && applies();
  }

  // The ConfigMap is read again at the end. Otherwise a run with an old declaration could see what
  // a newer run has made, and revoke it.
  Result<Changes, Problem> read_plan() {
    const auto before = read_config_map();
    if (!before) return tl::unexpected(before.error());
    if (before->version != version_) check(*before);
    auto plan = survey();
    if (!plan || plan->steps.empty()) return plan;
    const auto after = read_config_map();
    if (!after) return tl::unexpected(after.error());
    if (after->version == version_) return plan;
    return tl::unexpected(Problem{cluster_.config_map_subject(), "it changed during the run",
                                  "run again", Retry::until_deadline});
  }

  Result<Changes, Problem> survey() const {
    const Surveyor surveyor{settings_, cluster_, admin_, dependencies_.now(), valueless_};
    const Problem refusal{cluster_.config_map_subject(), refusal_,
                          "until this is fixed, tokens are revoked but not issued"};
    if (!refusal_.empty() && !is_only_forbidden_)
      return with_problem(surveyor.revocations(declared_), refusal);
    if (const auto unstored = cluster_.check_limits(limits_))
      return hold_back_rest(surveyor.revocations(declared_), *unstored, surveyor);
    if (is_only_forbidden_)
      return hold_back_rest(surveyor.restrictions(declared_), refusal, surveyor);
    if (settings_.backend == Backend::gateway && applies())
      if (auto plan = surveyor.password_file(declared_); !plan || !plan->steps.empty()) return plan;
    return surveyor.everything(declared_);
  }

  // Once `allowed` has no steps left, this says what else the declaration asks for. A change that
  // only takes access away succeeds, because its rollback would undo it.
  Changes hold_back_rest(const Result<Changes, Problem>& allowed, Problem why,
                         const Surveyor& surveyor) const {
    if (!allowed || !allowed->steps.empty()) return with_problem(allowed, why);
    auto plan = surveyor.everything(declared_);
    if (!plan) return with_problem(plan, why);
    std::vector<std::string> held_back;
    for (Step& step : std::exchange(plan->steps, {})) {
      if (step.grants_nothing && step.waits_for.empty()) {
        plan->steps.push_back(std::move(step));
        continue;
      }
      for (const Action& action : step.actions)
        held_back.push_back(action.verb + ' ' + action.subject.text());
    }
    if (!held_back.empty())
      why.message += "; held back: " + first_few(held_back, max_named_actions);
    why.is_tolerable = held_back.empty() || settings_.is_rollback;
    return with_problem(plan, why);
  }

  void check(const StoredConfigMap& config_map) {
    kube::JsonReader reader;
    const kube::Object object(reader.read({config_map.json}).value_or(kube::JsonValue()));
    auto stored = policy::read_stored_declaration(policy_, object, dependencies_.now());
    version_ = config_map.version;
    refusal_ = stored.objects ? "" : stored.objects.error().message;
    if (settings_.is_revoke_only) refusal_ = "the policy could not be loaded";
    is_only_forbidden_ = stored.is_only_forbidden && !settings_.is_revoke_only;
    valueless_ = config_map.valueless;
    if (proposal() == nullptr) limits_ = config_map.limits;
    declared_ = std::move(stored.objects ? *stored.objects : stored.raw_objects);
    outcome_.hash = crypto::sha256_hex(stored.text);
    outcome_.findings = std::move(stored.findings);
    outcome_.problems.clear();
    attempts_.clear();
  }

  // Returns true if it sent a request, whose effect the next round must read. Until then every
  // step counts as a problem.
  bool take(const Step& step) {
    const Action& first = step.actions.front();
    const std::string key = first.verb + first.subject.text() + first.detail;
    if (const auto& given_up = attempts_[key].given_up) {
      outcome_.problems.push_back(*given_up);
      return false;
    }
    if (!step.waits_for.empty() || !dependencies_.pause({})) {
      blocked_.push_back(why_blocked(step));
      blocked_.back().is_tolerable = !step.may_restrict();
      return false;
    }
    announce_revocations(step);
    const auto written = carry_out(step.write, cluster_, admin_);
    for (Action action : step.actions) {
      action.detail += written.value_or("");
      dependencies_.audit(action, outcome_.hash, written ? nullptr : &written.error());
    }
    if (written && step.replaces_lost_password)
      outcome_.replaced_passwords.push_back(first.subject.name);
    Problem problem = written ? not_read_back(step) : written.error();
    problem.is_tolerable = !step.may_restrict();
    if (!may_retry(key, problem)) attempts_[key].given_up = problem;
    outcome_.problems.push_back(problem);
    return true;
  }

  void announce_revocations(const Step& step) {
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
  std::string version_;  // of the ConfigMap that declared_ is from
  tempo::DeclaredObjects declared_;
  std::string refusal_;  // why nothing may be issued from declared_, or empty
  bool is_only_forbidden_ =
      false;  // the refusal is the policy's, and declared_ is all that is meant
  ValuelessKeys valueless_;
  std::string limits_;  // that must be stored before declared_ is followed
  std::map<std::string, Attempts> attempts_;
  std::vector<Problem> blocked_;   // the steps that the last round did not try
  std::optional<Problem> unread_;  // why the last round had no plan
  Outcome outcome_;
};

}  // namespace

Outcome plan(const Settings& settings, const policy::Policy& policy,
             const Dependencies& dependencies, const Proposal* proposal) {
  return Run(settings, policy, dependencies, proposal).finish();
}

Outcome apply(const Settings& settings, const policy::Policy& policy,
              const Dependencies& dependencies) {
  return Run(settings, policy, dependencies, Applying{}).finish();
}

}  // namespace tempo_admission::provision
