// The pure path and nothing else, as often as asked for: what valgrind looks at.
//   pure_path admit REVIEW.json COUNT            decode, decide, encode under the built-in policy
//   pure_path answer REVIEW.json COUNT [POLICY]  the same, and a denial counts as success
//   pure_path reading REVIEW.json COUNT POLICY   the same, with the ConfigMaps beside the review
//   pure_path write REVIEW.json COUNT POLICY     both phases, which must allow the write
//   pure_path judge OVERRIDES.yaml COUNT         an overrides file alone
//   pure_path config TEMPO.yaml COUNT            a tempo.yaml alone
//   pure_path libyaml FILE.yaml COUNT            libyaml's events of it, and nothing of ours
#include <chrono>
#include <cstdio>
#include <cstdlib>

#include "input.hpp"
#include "libyaml_pass.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace {

using namespace tempo_admission;

bool admit(const bench::Input& review, int count) {
  const auto policy = bench::default_policy();
  admission::Admitter admitter;
  bool allowed = true;
  for (int i = 0; i < count; ++i)
    allowed &= admitter.admit(policy, kube::Phase::mutate, review.json()).decision.allowed;
  return allowed;
}

bool judge(const bench::Input& overrides, int count) {
  bool accepted = true;
  for (int i = 0; i < count; ++i)
    accepted &= tempo::judge_overrides(overrides.bytes(), {}).tempo_accepts.value_or(false);
  return accepted;
}

bool config(const bench::Input& text, int count) {
  bool runs = true;
  for (int i = 0; i < count; ++i)
    runs &= tempo::judge_config(text.bytes(), {}).tempo_runs.value_or(false);
  return runs;
}

bool libyaml(const bench::Input& text, int count) {
  bool is_read = true;
  for (int i = 0; i < count; ++i) is_read &= bench::pass_over(text.bytes());
  return is_read;
}

policy::Policy policy_of(const char* file) {
  const bench::Input text(file);
  auto loaded = policy::load_policy(text.bytes(), {});
  if (!loaded) std::fputs("the policy does not load\n", stderr), std::exit(EXIT_FAILURE);
  return std::move(loaded->policy);
}

bool answer(const policy::Policy& policy, const bench::Input& review, int count) {
  admission::Admitter admitter;
  bool answered = true;
  for (int i = 0; i < count; ++i)
    answered &= admitter.admit(policy, kube::Phase::validate, review.json()).http_status == 200;
  return answered;
}

bool admit_in_both_phases(const policy::Policy& policy, const bench::Input& review, int count) {
  admission::Admitter admitter;
  bool allowed = true;
  for (int i = 0; i < count; ++i)
    for (const kube::Phase phase : {kube::Phase::mutate, kube::Phase::validate})
      allowed &= admitter.admit(policy, phase, review.json(), nullptr, std::chrono::sys_seconds())
                     .decision.allowed;
  return allowed;
}

// Both calls, as a server that reads ConfigMaps makes them.
bool answer_reading(const policy::Policy& policy, const bench::Input& review, int count) {
  admission::Admitter admitter;
  const auto admit_with = [&](const std::vector<std::string>& wanted) {
    return admitter.admit(policy, kube::Phase::validate, review.json(), nullptr,
                          std::chrono::sys_seconds(), bench::fetch_beside(review, wanted));
  };
  bool answered = true;
  for (int i = 0; i < count; ++i) {
    auto admission = admit_with({});
    if (!admission.wanted.empty()) admission = admit_with(admission.wanted);
    answered &= admission.http_status == 200;
  }
  return answered;
}

bool run(std::string_view what, const bench::Input& input, int count, const char* policy_file) {
  if (what == "judge") return judge(input, count);
  if (what == "config") return config(input, count);
  if (what == "libyaml") return libyaml(input, count);
  if (what == "admit") return admit(input, count);
  const auto policy = policy_file ? policy_of(policy_file) : bench::default_policy();
  if (what == "write") return admit_in_both_phases(policy, input, count);
  return what == "reading" ? answer_reading(policy, input, count) : answer(policy, input, count);
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 4 && argc != 5)
    return std::fputs(
               "usage: pure_path admit|answer|reading|write|judge|config|libyaml FILE COUNT "
               "[POLICY]\n",
               stderr),
           EXIT_FAILURE;
  const bench::Input input(argv[2]);
  const int count = std::atoi(argv[3]);
  return run(argv[1], input, count, argc == 5 ? argv[4] : nullptr) ? EXIT_SUCCESS : EXIT_FAILURE;
}
