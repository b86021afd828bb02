// The review of a workload under the built-in policy: alone, and with the ConfigMaps that it
// mounts. Each ConfigMap is in NAME.json beside the review. The time of the API server is not in
// it.
//   rollout_benchmark REVIEW.json... [options of Google Benchmark]
#include <benchmark/benchmark.h>

#include <optional>

#include "benchmarks.hpp"
#include "input.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/fetched.hpp"

namespace {

using namespace tempo_admission;
using bench::Input;

admission::Admission admit(admission::Admitter& admitter, const Input& review,
                           const policy::Fetched& fetched) {
  static const auto built_in = bench::default_policy();
  return admitter.admit(built_in, kube::Phase::validate, review.json(), nullptr, std::nullopt,
                        fetched);
}

void measure_alone(benchmark::State& state, const Input& review) {
  admission::Admitter admitter;
  for (auto _ : state) benchmark::DoNotOptimize(admit(admitter, review, policy::nothing_fetched));
}

// Both calls, as the server makes them.
void measure_reading(benchmark::State& state, const Input& review) {
  admission::Admitter admitter;
  const policy::Fetched none_yet{.may_read_config_maps = true};
  const auto fetched = bench::fetch_beside(review, admit(admitter, review, none_yet).wanted);
  for (auto _ : state) {
    auto admission = admit(admitter, review, none_yet);
    if (!admission.wanted.empty()) admission = admit(admitter, review, fetched);
    benchmark::DoNotOptimize(admission);
  }
}

}  // namespace

int main(int argc, char** argv) {
  tempo_admission::bench::run_benchmarks(argc, argv,
                                         {{"alone", measure_alone}, {"reading", measure_reading}});
}
