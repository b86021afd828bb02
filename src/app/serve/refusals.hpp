// The writes that the webhook refuses or would refuse, and their count for GET /metrics.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>

#include "app/serve/outcome.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::app {

class MetricsPage;

// Borrows from the admission.
struct Refusal {
  const kube::AdmissionRequest* request;
  Outcome outcome;  // denied or would_deny
  const policy::Finding* first_reason;
  std::set<std::string_view> codes = {};  // of all reasons
};

// A write has its refusal in the last phase that it reaches, and so only once.
[[nodiscard]] std::optional<Refusal> refusal_in(kube::Phase phase,
                                                const admission::Admission& admission);

// Whether a namespace can have this name. Anybody who sends a review chooses it.
[[nodiscard]] bool is_namespace_name(std::string_view name);

// Any thread may use it.
class RefusalCounters {
 public:
  // Beyond this many series, the namespace of a new one is "_other".
  static constexpr std::size_t max_named_series = 1000;

  void count(const Refusal& refusal);
  void add_to(MetricsPage& page) const;

 private:
  using Series =
      std::tuple<std::string, std::string, Outcome, bool>;  // namespace, code, outcome, dry run

  mutable std::mutex mutex_;
  std::map<Series, std::uint64_t> counts_;
};

}  // namespace tempo_admission::app
