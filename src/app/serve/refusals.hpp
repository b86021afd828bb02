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
  std::string tenant;  // empty if no tenant is affected, or if its name must not be shown
  std::string_view code;

  friend auto operator<=>(const Violation&, const Violation&) = default;
};

// A write that the webhook refuses or would refuse. It points into the `Admission`, which must
// outlive it.
struct Refusal {
  const kube::AdmissionRequest* request;
  Outcome outcome;  // denied or would_deny
  const policy::Finding* first_reason;
  std::set<std::string_view> codes = {};  // the codes of all findings that cause the refusal
  std::set<Violation> violations = {};
};

// Returns the refusal if the write is refused, or would be in `enforce` mode, and otherwise
// nullopt. An allowed write passes both admission phases, so to count it once, the mutating phase
// returns nullopt for it.
[[nodiscard]] std::optional<Refusal> refusal_in(kube::Phase phase,
                                                const admission::Admission& admission);

// The namespace in a review is untrusted, so validate it before using it in a label or a URL.
[[nodiscard]] bool is_valid_namespace_name(std::string_view name);

// Cleans and shortens a name from a review, which is untrusted.
[[nodiscard]] std::string sanitize_name(std::string_view name);

// Returns the object's name, or its generateName if it has no name yet.
[[nodiscard]] std::string refused_object_name(const kube::AdmissionRequest& request);

// Thread-safe.
class RefusalCounters {
 public:
  // Bounds the cardinality of each of the two Prometheus counters. Once a counter has this many
  // series, a new series gets "_other" as its namespace, object and tenant.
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
