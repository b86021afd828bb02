// Everything on GET /metrics. docs/metrics.md lists it; a test compares the two.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "app/serve/api_writes.hpp"
#include "app/serve/refusals.hpp"
#include "app/serve/worker_metrics.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/server/server.hpp"
#include "tempo_admission/server/tls_identity.hpp"

namespace tempo_admission::app {

// What can be reloaded.
enum class Reloadable : std::uint8_t { policy, certificate };
inline constexpr std::array<std::string_view, 2> reloadable_names{"policy", "certificate"};

class MetricsPage;

// Owns the counters of all workers. Members may be called from any thread, except set_sources().
class Metrics {
 public:
  explicit Metrics(std::size_t workers);

  // The counters of one worker, for its thread only; valid as long as this.
  [[nodiscard]] WorkerMetrics& worker(std::size_t index) { return *workers_[index]; }
  [[nodiscard]] RefusalCounters& refusals() { return refusals_; }
  [[nodiscard]] WriteCounters& writes() { return writes_; }
  // Returns new counters for a worker's rules under a policy; its previous table is added to the
  // sums. Call on the worker's thread.
  [[nodiscard]] std::shared_ptr<RuleTable> use_policy(std::size_t worker,
                                                      const policy::Policy& policy);

  void reload_succeeded(Reloadable what, const std::string& fingerprint);
  void reload_failed(Reloadable what);
  // Call after the policy in use was compared with the registered webhooks; `rules_beyond` is the
  // number of rules that are not sent everything that they judge.
  void compared_with_webhooks(std::size_t rules_beyond);
  void set_certificate(const server::TlsIdentity& identity);
  // Sets the sources of numbers counted elsewhere; call before the first scrape.
  void set_sources(std::function<server::Counters()> server,
                   std::function<std::uint64_t()> dropped_log_lines);

  [[nodiscard]] std::string expose() const;

 private:
  using RuleKey = std::tuple<std::string, policy::Mode, std::size_t, std::size_t>;
  using RuleSums = std::map<RuleKey, std::uint64_t>;  // rule, mode, phase, outcome
  struct WorkerRules {
    std::vector<policy::Policy::RuleName> names;
    std::shared_ptr<RuleTable> table;
    std::set<policy::Mode> ceilings = {};  // of namespaces
  };
  struct Reload {
    std::uint64_t successes = 0;
    std::uint64_t failures = 0;
    bool last_succeeded = false;
    double last_success = 0;
    std::string fingerprint;
  };

  static void add_to(RuleSums& sums, const WorkerRules& rules);
  void collect_rules(MetricsPage& page) const;
  void collect_reloads(MetricsPage& page) const;
  void collect_what_is_loaded(MetricsPage& page) const;

  std::vector<std::unique_ptr<WorkerMetrics>> workers_;
  RefusalCounters refusals_;
  WriteCounters writes_;
  mutable std::mutex mutex_;  // guards everything below; never locked while deciding
  std::vector<WorkerRules> rules_;
  std::optional<policy::Policy> policy_;  // the newest that a worker uses
  RuleSums retired_;
  std::array<Reload, reloadable_names.size()> reloads_;
  std::size_t rules_beyond_webhooks_ = 0;
  std::uint64_t reloads_beyond_webhooks_ = 0;
  std::chrono::system_clock::time_point not_before_;
  std::chrono::system_clock::time_point not_after_;
  std::chrono::system_clock::time_point chain_not_after_;
  std::function<server::Counters()> server_counters_;
  std::function<std::uint64_t()> dropped_log_lines_;
};

}  // namespace tempo_admission::app
