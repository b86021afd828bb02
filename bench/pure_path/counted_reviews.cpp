// Answers the reviews whose files standard input names, one line each, under POLICY, and says
// "answered" after each: callgrind counts what counted_answer() takes, and
// tests/budgets/cost_fuzzer.py reads the counts.
//   counted_reviews POLICY
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <string>

#include "input.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace {

using namespace tempo_admission;

#ifdef TEMPO_ADMISSION_PLANTED_BUG
// A loop as someone may forget to charge for: it looks for names that occur twice.
std::size_t count_twins(std::string_view body) {
  constexpr std::string_view name = "good";
  constexpr std::size_t name_bytes = 12;
  std::vector<std::string_view> names;
  for (auto at = body.find(name); at != body.npos; at = body.find(name, at + name.size()))
    names.push_back(body.substr(at, name_bytes));
  std::size_t twins = 0;
  for (const auto& one : names)
    for (const auto& other : names) twins += one == other ? 1 : 0;
  return twins;
}
#else
std::size_t count_twins(std::string_view) {
  return 0;
}
#endif

}  // namespace

extern "C" __attribute__((noinline)) std::size_t counted_answer(admission::Admitter& admitter,
                                                                const policy::Policy& policy,
                                                                const bench::Input& review) {
  const auto admission = admitter.admit(policy, kube::Phase::validate, review.json());
  return admission.body.size() + count_twins(review.bytes());
}

int main(int argc, char** argv) {
  if (argc != 2) return std::fputs("usage: counted_reviews POLICY\n", stderr), EXIT_FAILURE;
  const bench::Input rules(argv[1]);
  const auto loaded = policy::load_policy(rules.bytes(), {});
  if (!loaded) return std::fputs("the policy does not load\n", stderr), EXIT_FAILURE;
  admission::Admitter admitter;
  for (std::string file; std::getline(std::cin, file);) {
    if (counted_answer(admitter, loaded->policy, bench::Input(file)) == 0) return EXIT_FAILURE;
    std::cout << "answered" << std::endl;
  }
  return EXIT_SUCCESS;
}
