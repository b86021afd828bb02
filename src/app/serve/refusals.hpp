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

#include "app/serve/outcome.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::app {

class MetricsPage;

// One reason of a refusal.
struct Violation {
  std::string tenant;  // empty if it concerns none, or one whose name must not be shown
  std::string_view code;

  friend auto operator<=>(const Violation&, const Violation&) = default;
};

// Borrows from the admission.
struct Refusal {
  const kube::AdmissionRequest* request;
  Outcome outcome;  // denied or would_deny
  const policy::Finding* first_reason;
  std::set<std::string_view> codes = {};  // of all reasons
  std::set<Violation> violations = {};
};

// A write has its refusal in the last phase that it reaches, and so only once.
[[nodiscard]] std::optional<Refusal> refusal_in(kube::Phase phase,
                                                const admission::Admission& admission);

// Whether a namespace can have this name. Anybody who sends a review chooses it.
[[nodiscard]] bool is_valid_namespace_name(std::string_view name);

// Cleans and shortens a name from a review, which is untrusted.
[[nodiscard]] std::string sanitize_name(std::string_view name);

// The object's name, or the start of the name that the API server will make up.
[[nodiscard]] std::string refused_object_name(const kube::AdmissionRequest& request);

// Any thread may use it.
class RefusalCounters {
 public:
  // Each of the two counters has this cap. Beyond it, the names in a new series are "_other".
  static constexpr std::size_t max_named_series = 1000;

  void count(const Refusal& refusal);
  void add_to(MetricsPage& page) const;

 private:
  struct CodeSeries {
    std::string namespace_name, code;
    Outcome outcome;
    bool is_dry_run;

    friend auto operator<=>(const CodeSeries&, const CodeSeries&) = default;
  };
  struct TenantSeries {
    std::string namespace_name, kind, object, tenant, code;
    Outcome outcome;

    friend auto operator<=>(const TenantSeries&, const TenantSeries&) = default;
  };

  void count_by_code(const Refusal& refusal);
  void count_by_tenant(const Refusal& refusal);

  mutable std::mutex mutex_;
  std::map<CodeSeries, std::uint64_t> by_code_;
  std::map<TenantSeries, std::uint64_t> by_tenant_;
};

}  // namespace tempo_admission::app
