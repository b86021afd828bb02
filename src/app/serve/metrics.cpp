#include "app/serve/metrics.hpp"

#include <prometheus/text_serializer.h>

#include <deque>
#include <utility>

#include "app/input_file.hpp"
#include "app/program_version.hpp"
#include "app/serve/metric_family.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::app {

// The families of one scrape, in the order in which they are begun. References to them stay valid.
class MetricsPage {
 public:
  auto& counter(const char* name, const char* help) {
    return families_.emplace_back(counter_family(name, help));
  }
  auto& gauge(const char* name, const char* help) {
    return families_.emplace_back(gauge_family(name, help));
  }
  auto& histogram(const char* name, const char* help) {
    return families_.emplace_back(histogram_family(name, help));
  }
  [[nodiscard]] std::string text() const {
    return prometheus::TextSerializer().Serialize({families_.begin(), families_.end()});
  }

 private:
  std::deque<prometheus::MetricFamily> families_;
};

namespace {

constexpr std::array<std::string_view, RequestLabels::kind_count> kind_names{"Service", "ConfigMap",
                                                                             "other"};

double seconds_since_epoch(std::chrono::system_clock::time_point time) {
  return std::chrono::duration<double>(time.time_since_epoch()).count();
}

std::string_view phase_name(std::size_t phase) {
  return to_string(static_cast<kube::Phase>(phase));
}

double number(std::uint64_t count) {
  return static_cast<double>(count);
}

// What a rule would have done is watched for its first hit, which increase() does not see unless
// the series was there before, at 0.
bool counts_from_zero(policy::Mode mode, Outcome outcome) {
  return (mode == policy::Mode::audit || mode == policy::Mode::warn) &&
         (outcome == Outcome::would_patch || outcome == Outcome::would_deny);
}

void collect_connections(MetricsPage& page, const server::Counters& counters) {
  add(page.gauge("tempo_admission_connections_open", "Connections to the webhook port"), {},
      number(counters.open_connections));
  add(page.gauge("tempo_admission_in_flight_bytes",
                 "Bytes of request bodies in flight; limited by --max-in-flight-bytes"),
      {}, number(counters.in_flight_bytes));
  auto& connections = page.counter("tempo_admission_connections_total",
                                   "Connections to the webhook port, by result");
  const std::pair<std::string_view, std::uint64_t> results[] = {
      {"accepted", counters.accepted_connections},
      {"refused", counters.refused_connections},
      {"refused_peer", counters.refused_peer_connections},
      {"accept_failed", counters.accept_failures},
      {"handshake_failed", counters.failed_handshakes},
      {"lost", counters.lost_connections}};
  for (const auto& [result, count] : results) {
    add(connections, {{"result", result}}, number(count));
  }
}

void collect_refusals(MetricsPage& page, const server::Counters& counters) {
  auto& errors = page.counter("tempo_admission_http_errors_total",
                              "Error responses of the HTTP server, by status");
  for (std::size_t index = 0; index < server::refusal_statuses.size(); ++index) {
    add(errors, {{"status", std::to_string(server::refusal_statuses[index])}},
        number(counters.refused_requests[index]));
  }

  auto& timeouts = page.counter("tempo_admission_timeouts_total",
                                "Connections closed because a phase timed out");
  for (std::size_t index = 0; index < server::timeout_phase_names.size(); ++index) {
    add(timeouts, {{"phase", server::timeout_phase_names[index]}},
        number(counters.timeouts[index]));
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
  policy_ = policy;
  return table;
}

void Metrics::add_to(RuleSums& sums, const WorkerRules& rules) {
  for (std::size_t rule = 0; rule < rules.names.size(); ++rule) {
    for (std::size_t phase = 0; phase < phase_count; ++phase) {
      for (std::size_t outcome = 0; outcome < outcome_names.size(); ++outcome) {
        const std::uint64_t count = (*rules.table)[rule][phase][outcome].value();
        const auto& name = rules.names[rule];
        if (count > 0 || counts_from_zero(name.mode, static_cast<Outcome>(outcome)))
          sums[{name.name, name.mode, phase, outcome}] += count;
      }
    }
  }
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

void Metrics::set_certificate(std::chrono::system_clock::time_point not_before,
                              std::chrono::system_clock::time_point not_after) {
  const std::lock_guard lock(mutex_);
  not_before_ = not_before;
  not_after_ = not_after;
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
  {
    const std::lock_guard lock(mutex_);
    collect_requests(page);
    collect_tempo_verdicts(page);
    collect_suppressions(page);
    collect_rules(page);
    collect_durations(page);
    collect_reloads(page);
    collect_webhooks(page);
    collect_certificate(page);
    collect_server(page);
  }
  return page.text();
}

void Metrics::collect_requests(MetricsPage& page) const {
  auto& requests =
      page.counter("tempo_admission_requests_total", "AdmissionReviews answered, by outcome");
  for (std::size_t index = 0; index < RequestLabels::combinations; ++index) {
    std::uint64_t count = 0;
    for (const auto& worker : workers_) count += worker->requests[index].value();
    if (count == 0) continue;
    const RequestLabels labels = RequestLabels::from_index(index);
    add(requests,
        {{"phase", to_string(labels.phase)},
         {"kind", kind_names[static_cast<std::size_t>(labels.kind)]},
         {"operation", to_string(labels.operation)},
         {"outcome", to_string(labels.outcome)},
         {"dry_run", labels.dry_run ? "true" : "false"}},
        static_cast<double>(count));
  }

  std::uint64_t malformed = 0;
  std::uint64_t failed = 0;
  for (const auto& worker : workers_) {
    malformed += worker->malformed.value();
    failed += worker->failed.value();
  }
  add(page.counter("tempo_admission_malformed_requests_total",
                   "Requests rejected with 400 because the body is not an AdmissionReview"),
      {}, static_cast<double>(malformed));
  add(page.counter("tempo_admission_internal_errors_total",
                   "Requests answered with 500 because of an internal error; never allowed"),
      {}, static_cast<double>(failed));
}

void Metrics::collect_tempo_verdicts(MetricsPage& page) const {
  const auto word = [](std::optional<bool> answer) -> std::string_view {
    if (!answer) return "unknown";
    return *answer ? "true" : "false";
  };
  auto& verdicts =
      page.counter("tempo_admission_tempo_verdicts_total",
                   "Objects with files of Tempo, by whether it loads them and keeps running");
  for (std::size_t index = 0; index < TempoVerdictLabels::combinations; ++index) {
    std::uint64_t count = 0;
    for (const auto& worker : workers_) count += worker->tempo_verdicts[index].value();
    if (count == 0) continue;
    const auto labels = TempoVerdictLabels::from_index(index);
    add(verdicts,
        {{"phase", to_string(labels.phase)},
         {"file", to_string(labels.file)},
         {"accepts", word(labels.accepts)},
         {"runs", word(labels.runs)}},
        static_cast<double>(count));
  }
}

void Metrics::collect_suppressions(MetricsPage& page) const {
  auto& findings = page.counter("tempo_admission_suppressed_findings_total",
                                "Findings that the policy has turned off");
  for (std::size_t phase = 0; phase < phase_count; ++phase) {
    std::uint64_t count = 0;
    for (const auto& worker : workers_) count += worker->suppressed[phase].value();
    add(findings, {{"phase", phase_name(phase)}}, number(count));
  }
  const std::size_t expired =
      policy_ ? policy::expired_suppressions(*policy_, now_in_seconds()).size() : 0;
  add(page.gauge("tempo_admission_suppressions_expired",
                 "Suppressions of the policy in use that no longer hold"),
      {}, static_cast<double>(expired));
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
                                  "Objects that a rule in audit or warn would have denied");
  for (const auto& [key, count] : sums) {
    const auto& [rule, mode, phase, outcome] = key;
    const auto value = static_cast<double>(count);
    const auto word = static_cast<Outcome>(outcome);
    add(decisions,
        {{"rule", rule},
         {"mode", to_string(mode)},
         {"phase", phase_name(phase)},
         {"outcome", to_string(word)}},
        value);
    if (word != Outcome::would_patch && word != Outcome::would_deny) continue;
    add(word == Outcome::would_patch ? would_patch : would_deny,
        {{"rule", rule}, {"mode", to_string(mode)}, {"phase", phase_name(phase)}}, value);
  }
}

void Metrics::collect_durations(MetricsPage& page) const {
  auto& stages = page.histogram("tempo_admission_stage_duration_seconds",
                                "Time to decode, decide and encode one AdmissionReview");
  auto& totals = page.histogram("tempo_admission_request_duration_seconds",
                                "Time for one AdmissionReview, without reading and writing it");
  constexpr std::array<std::pair<std::string_view, Histogram StageHistograms::*>, 3> parts{
      {{"decode", &StageHistograms::decode},
       {"decide", &StageHistograms::decide},
       {"encode", &StageHistograms::encode}}};
  for (std::size_t phase = 0; phase < phase_count; ++phase) {
    const auto of_all_workers = [&](Histogram StageHistograms::* part) {
      std::vector<const Histogram*> histograms;
      for (const auto& worker : workers_) histograms.push_back(&(worker->stages[phase].*part));
      return histograms;
    };
    for (const auto& [name, part] : parts) {
      add(stages, {{"phase", phase_name(phase)}, {"stage", name}}, of_all_workers(part));
    }
    add(totals, {{"phase", phase_name(phase)}}, of_all_workers(&StageHistograms::total));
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
    add(reloads, {{"what", name}, {"result", "success"}}, static_cast<double>(reload.successes));
    add(reloads, {{"what", name}, {"result", "failure"}}, static_cast<double>(reload.failures));
    add(successful, {{"what", name}}, reload.last_succeeded ? 1 : 0);
    add(timestamp, {{"what", name}}, reload.last_success);
    add(config, {{"what", name}, {"hash", reload.fingerprint}}, 1);
  }
}

void Metrics::collect_webhooks(MetricsPage& page) const {
  add(page.gauge("tempo_admission_rules_beyond_webhooks",
                 "Rules that judge objects which no registered webhook sends"),
      {}, number(rules_beyond_webhooks_));
  add(page.counter("tempo_admission_reloads_beyond_webhooks_total",
                   "Loads of a policy that needs more than is registered"),
      {}, number(reloads_beyond_webhooks_));
}

void Metrics::collect_certificate(MetricsPage& page) const {
  add(page.gauge("tempo_admission_certificate_not_before_timestamp_seconds",
                 "Start of the serving certificate's validity"),
      {}, seconds_since_epoch(not_before_));
  add(page.gauge("tempo_admission_certificate_not_after_timestamp_seconds",
                 "End of the serving certificate's validity; not ready after it"),
      {}, seconds_since_epoch(not_after_));
}

void Metrics::collect_server(MetricsPage& page) const {
  const server::Counters counters = server_counters_ ? server_counters_() : server::Counters{};
  collect_connections(page, counters);
  collect_refusals(page, counters);
  add(page.counter("tempo_admission_log_lines_dropped_total",
                   "Log lines dropped because the log could not be written fast enough"),
      {}, number(dropped_log_lines_ ? dropped_log_lines_() : 0));
}

}  // namespace tempo_admission::app
