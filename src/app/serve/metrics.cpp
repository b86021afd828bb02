#include "app/serve/metrics.hpp"

#include <utility>

#include "app/input_file.hpp"
#include "app/program_version.hpp"
#include "app/serve/metric_family.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::app {

namespace {

using Workers = std::vector<std::unique_ptr<WorkerMetrics>>;

double seconds_since_epoch(std::chrono::system_clock::time_point time) {
  return std::chrono::duration<double>(time.time_since_epoch()).count();
}

// `counter_of` picks a counter from a worker's metrics.
std::uint64_t sum_of(const Workers& workers, const auto& counter_of) {
  std::uint64_t sum = 0;
  for (const auto& worker : workers) sum += std::invoke(counter_of, *worker).value();
  return sum;
}

// Which combinations of labels have a series: increase() misses the first event of a new one.
enum class Series : bool { occurred, all };

template <class Counters>
void add_counted(prometheus::MetricFamily& family, const Workers& workers,
                 Counters WorkerMetrics::* counters, Series series = Series::occurred) {
  for (std::size_t index = 0; index < Counters::size; ++index) {
    const auto cell = [&](const auto& worker) -> auto& { return (worker.*counters).cells[index]; };
    const auto sum = sum_of(workers, cell);
    if (sum > 0 || series == Series::all) add(family, Counters::labels_of(index), sum);
  }
}

void collect_requests(MetricsPage& page, const Workers& workers) {
  add_counted(
      page.counter("tempo_admission_requests_total", "AdmissionReviews answered, by outcome"),
      workers, &WorkerMetrics::requests);
  add(page.counter("tempo_admission_malformed_requests_total",
                   "Requests refused with 400 because the body is not an AdmissionReview"),
      {}, sum_of(workers, &WorkerMetrics::malformed));
  add(page.counter("tempo_admission_internal_errors_total",
                   "Requests answered with 500 because of an internal error; never allowed"),
      {}, sum_of(workers, &WorkerMetrics::failed));
  add_counted(
      page.counter("tempo_admission_tempo_verdicts_total",
                   "Objects with files of Tempo, by whether it loads them and keeps running"),
      workers, &WorkerMetrics::tempo_verdicts);
  add_counted(page.counter("tempo_admission_losses_total",
                           "Updates that lose traces or may, without dry runs and confirmed ones"),
              workers, &WorkerMetrics::losses, Series::all);
  auto& suppressed = page.counter("tempo_admission_suppressed_findings_total",
                                  "Findings that the policy has turned off");
  for (std::size_t phase = 0; phase < phase_count; ++phase) {
    add(suppressed, {{"phase", phase_label.text(phase)}},
        sum_of(workers, [&](const auto& worker) -> auto& { return worker.suppressed[phase]; }));
  }
}

void collect_durations(MetricsPage& page, const Workers& workers) {
  auto& stages = page.histogram("tempo_admission_stage_duration_seconds",
                                "Time to decode, decide and encode one AdmissionReview");
  auto& totals = page.histogram("tempo_admission_request_duration_seconds",
                                "Time for one AdmissionReview, without reading and writing it");
  for (std::size_t phase = 0; phase < phase_count; ++phase) {
    const auto of_all_workers = [&](std::size_t stage) {
      std::vector<const Histogram*> histograms;
      for (const auto& worker : workers) histograms.push_back(&worker->stages[phase][stage]);
      return histograms;
    };
    std::size_t stage = 0;
    for (const auto* name : {"decode", "decide", "encode"})
      add_sum(stages, {{"phase", phase_label.text(phase)}, {"stage", name}},
              of_all_workers(stage++));
    add_sum(totals, {{"phase", phase_label.text(phase)}}, of_all_workers(stage));
  }
}

// What a rule would have done is watched for its first hit, which increase() does not see unless
// the series was there before, at 0.
bool counts_from_zero(policy::Mode mode, Outcome outcome) {
  return (mode == policy::Mode::audit || mode == policy::Mode::warn) &&
         (outcome == Outcome::would_patch || outcome == Outcome::would_deny);
}

void collect_server(MetricsPage& page, const server::Counters& counters) {
  add(page.gauge("tempo_admission_connections_open", "Connections to the webhook port"), {},
      counters.open_connections);
  add(page.gauge("tempo_admission_in_flight_bytes",
                 "Bytes of request bodies in flight; limited by --max-in-flight-bytes"),
      {}, counters.in_flight_bytes);
  auto& connections = page.counter("tempo_admission_connections_total",
                                   "Connections to the webhook port, by result");
  const std::pair<std::string_view, std::uint64_t> results[] = {
      {"accepted", counters.accepted_connections},
      {"refused", counters.refused_connections},
      {"refused_peer", counters.refused_peer_connections},
      {"accept_failed", counters.accept_failures},
      {"handshake_failed", counters.failed_handshakes},
      {"lost", counters.lost_connections}};
  for (const auto& [result, count] : results) add(connections, {{"result", result}}, count);

  auto& errors = page.counter("tempo_admission_http_errors_total",
                              "Error responses of the HTTP server, by status");
  for (std::size_t index = 0; index < server::refusal_statuses.size(); ++index) {
    add(errors, {{"status", std::to_string(server::refusal_statuses[index])}},
        counters.refused_requests[index]);
  }

  auto& timeouts = page.counter("tempo_admission_timeouts_total",
                                "Connections closed because a phase timed out");
  for (std::size_t index = 0; index < server::timeout_phase_names.size(); ++index) {
    add(timeouts, {{"phase", server::timeout_phase_names[index]}}, counters.timeouts[index]);
  }
}

}  // namespace

Metrics::Metrics(std::size_t workers) : rules_(workers) {
  for (std::size_t index = 0; index < workers; ++index) {
    workers_.push_back(std::make_unique<WorkerMetrics>());
  }
}

std::shared_ptr<RuleTable> Metrics::use_policy(std::size_t worker, const policy::Policy& policy) {
  auto table = std::make_shared<RuleTable>(policy.rules().size());
  const std::lock_guard lock(mutex_);
  add_to(retired_, rules_[worker]);
  rules_[worker] = {policy.rules(), table};
  for (const policy::NamespaceMode& entry : namespace_modes(policy))
    rules_[worker].ceilings.insert(entry.mode);
  policy_ = policy;
  return table;
}

void Metrics::add_to(RuleSums& sums, const WorkerRules& rules) {
  const auto add_in_mode = [&](std::size_t rule, policy::Mode mode) {
    const auto& name = rules.names[rule];
    const bool can_apply = mode == name.mode || (mode < name.mode && rules.ceilings.contains(mode));
    const auto& counters = (*rules.table)[rule][static_cast<std::size_t>(mode)];
    for (std::size_t phase = 0; phase < phase_count; ++phase) {
      for (std::size_t outcome = 0; outcome < outcome_names.size(); ++outcome) {
        const std::uint64_t count = counters[phase][outcome].value();
        if (count > 0 || (can_apply && counts_from_zero(mode, static_cast<Outcome>(outcome))))
          sums[{name.name, mode, phase, outcome}] += count;
      }
    }
  };
  for (std::size_t rule = 0; rule < rules.names.size(); ++rule)
    for (std::size_t mode = 0; mode < policy::mode_count; ++mode)
      add_in_mode(rule, static_cast<policy::Mode>(mode));
}

void Metrics::reload_succeeded(Reloadable what, const std::string& fingerprint) {
  const std::lock_guard lock(mutex_);
  Reload& reload = reloads_[static_cast<std::size_t>(what)];
  ++reload.successes;
  reload.last_succeeded = true;
  reload.last_success = seconds_since_epoch(std::chrono::system_clock::now());
  reload.fingerprint = fingerprint;
}

void Metrics::compared_with_webhooks(std::size_t rules_beyond) {
  const std::lock_guard lock(mutex_);
  rules_beyond_webhooks_ = rules_beyond;
  if (rules_beyond > 0) ++reloads_beyond_webhooks_;
}

void Metrics::reload_failed(Reloadable what) {
  const std::lock_guard lock(mutex_);
  Reload& reload = reloads_[static_cast<std::size_t>(what)];
  ++reload.failures;
  reload.last_succeeded = false;
}

void Metrics::set_certificate(const server::TlsIdentity& identity) {
  const std::lock_guard lock(mutex_);
  not_before_ = identity.not_before();
  not_after_ = identity.not_after();
  chain_not_after_ = identity.chain_not_after();
}

void Metrics::set_sources(std::function<server::Counters()> server,
                          std::function<std::uint64_t()> dropped_log_lines) {
  const std::lock_guard lock(mutex_);
  server_counters_ = std::move(server);
  dropped_log_lines_ = std::move(dropped_log_lines);
}

std::string Metrics::expose() const {
  MetricsPage page;
  add(page.gauge("tempo_admission_build_info", "Always 1; the version is a label"),
      {{"version", program_version}}, 1);
  collect_requests(page, workers_);
  collect_durations(page, workers_);
  refusals_.add_to(page);
  writes_.add_to(page);
  const std::lock_guard lock(mutex_);
  collect_rules(page);
  collect_reloads(page);
  collect_what_is_loaded(page);
  collect_server(page, server_counters_ ? server_counters_() : server::Counters{});
  add(page.counter("tempo_admission_log_lines_dropped_total",
                   "Log lines dropped because the log could not be written, or not fast enough"),
      {}, dropped_log_lines_ ? dropped_log_lines_() : 0);
  return page.text();
}

void Metrics::collect_rules(MetricsPage& page) const {
  RuleSums sums = retired_;
  for (const WorkerRules& rules : rules_) {
    if (rules.table) add_to(sums, rules);
  }
  auto& decisions = page.counter("tempo_admission_rule_decisions_total",
                                 "Objects selected by a rule, by outcome");
  auto& would_patch = page.counter("tempo_admission_would_patch_total",
                                   "Objects that a rule in audit or warn would have patched");
  auto& would_deny = page.counter("tempo_admission_would_deny_total",
                                  "Objects that a rule in audit or warn would have refused");
  for (const auto& [key, count] : sums) {
    const auto& [rule, mode, phase, outcome] = key;
    const auto word = static_cast<Outcome>(outcome);
    Labels labels{{"rule", rule}, {"mode", to_string(mode)}, {"phase", phase_label.text(phase)}};
    if (word == Outcome::would_patch) add(would_patch, labels, count);
    if (word == Outcome::would_deny) add(would_deny, labels, count);
    labels.emplace_back("outcome", to_string(word));
    add(decisions, labels, count);
  }
}

void Metrics::collect_reloads(MetricsPage& page) const {
  auto& reloads = page.counter("tempo_admission_reloads_total",
                               "Loads of the policy and certificate, including the first at start");
  auto& successful =
      page.gauge("tempo_admission_last_reload_successful",
                 "1 if the last load succeeded, 0 if the previous version is still in use");
  auto& timestamp = page.gauge("tempo_admission_last_reload_success_timestamp_seconds",
                               "Time of the last successful load");
  auto& config = page.gauge("tempo_admission_config_info",
                            "Always 1; the label is a hash of the loaded content");
  for (std::size_t what = 0; what < reloads_.size(); ++what) {
    const Reload& reload = reloads_[what];
    const std::string_view name = reloadable_names[what];
    add(reloads, {{"what", name}, {"result", "success"}}, reload.successes);
    add(reloads, {{"what", name}, {"result", "failure"}}, reload.failures);
    add(successful, {{"what", name}}, reload.last_succeeded ? 1 : 0);
    add(timestamp, {{"what", name}}, reload.last_success);
    add(config, {{"what", name}, {"hash", reload.fingerprint}}, 1);
  }
}

void Metrics::collect_what_is_loaded(MetricsPage& page) const {
  add(page.gauge("tempo_admission_suppressions_expired",
                 "Suppressions of the policy in use that no longer hold"),
      {}, policy_ ? policy::expired_suppressions(*policy_, now_in_seconds()).size() : 0);
  add(page.gauge("tempo_admission_rules_beyond_webhooks",
                 "Rules that judge objects which no registered webhook sends"),
      {}, rules_beyond_webhooks_);
  add(page.counter("tempo_admission_reloads_beyond_webhooks_total",
                   "Loads of a policy that needs more than is registered"),
      {}, reloads_beyond_webhooks_);
  add(page.gauge("tempo_admission_certificate_not_before_timestamp_seconds",
                 "Start of the serving certificate's validity"),
      {}, seconds_since_epoch(not_before_));
  add(page.gauge("tempo_admission_certificate_not_after_timestamp_seconds",
                 "End of the serving certificate's validity; not ready after it"),
      {}, seconds_since_epoch(not_after_));
  add(page.gauge("tempo_admission_certificate_chain_not_after_timestamp_seconds",
                 "Earliest end of the serving certificate and its CAs; calls fail after it"),
      {}, seconds_since_epoch(chain_not_after_));
}

}  // namespace tempo_admission::app
