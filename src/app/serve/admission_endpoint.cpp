#include "app/serve/admission_endpoint.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "app/input_file.hpp"
#include "app/serve/config_map_reader.hpp"
#include "app/serve/heap.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/server/application.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::string_view mutate_path = "/mutate";
constexpr std::string_view validate_path = "/validate";

// A review must take this long to fill much of the heap. The size of its body would not tell,
// because of gzip, aliases and fetched ConfigMaps.
constexpr std::chrono::milliseconds costly_review_time{20};

std::string status_body(std::uint16_t status, std::string_view message) {
  return kube::encode_status(
      {status, std::string(kube::status_reason(status)), std::string(message), {}});
}

}  // namespace

server::Response internal_error_answer() {
  server::Response response;
  response.status = 500;
  response.body = status_body(500, "tempo-admission: internal error");
  return response;
}

// A review that waits for stored ConfigMaps. It keeps nothing of the first attempt, so the second
// decodes the body again, and uses the policy of that moment.
class AdmissionEndpoint::WaitingReview final : public server::Postponed {
 public:
  WaitingReview(AdmissionEndpoint& endpoint, ConfigMapReader::Wanted wanted)
      : endpoint_(endpoint), wanted_(std::move(wanted)) {}

  [[nodiscard]] server::Clock::time_point deadline() const override { return wanted_.deadline; }
  void start(std::function<void()> on_ready) override {
    order_ = endpoint_.reader_->place(wanted_, on_ready);
  }
  [[nodiscard]] server::Response answer(const server::Request& request) override {
    return endpoint_.answer_with(request, endpoint_.reader_->collect(wanted_, order_.get()));
  }

 private:
  AdmissionEndpoint& endpoint_;
  ConfigMapReader::Wanted wanted_;
  std::shared_ptr<ConfigMapReader::Order> order_;
};

AdmissionEndpoint::AdmissionEndpoint(std::size_t worker, policy::Policy policy, Metrics& metrics,
                                     DecisionLog decision_log, kube::JsonLimits json_limits,
                                     ConfigMapReader* reader, RefusalEvents* events,
                                     std::shared_ptr<RepeatedWarnings> repeated)
    : worker_(worker),
      policy_(std::move(policy)),
      json_limits_(json_limits),
      admitter_(json_limits),
      metrics_(metrics),
      rule_cells_(metrics.use_policy(worker, policy_)),
      decision_log_(std::move(decision_log)),
      reader_(reader),
      events_(events),
      repeated_(std::move(repeated)),
      nothing_read_yet_{.may_read_config_maps = reader != nullptr} {}

bool AdmissionEndpoint::has_route(std::string_view path) const {
  return path == mutate_path || path == validate_path;
}

server::Response AdmissionEndpoint::answer(const server::Request& request) {
  return answer_with(request, nothing_read_yet_);
}

server::Response AdmissionEndpoint::answer_with(const server::Request& request,
                                                const policy::Fetched& fetched) {
  const auto phase = request.path == mutate_path ? kube::Phase::mutate : kube::Phase::validate;
  const auto start = server::Clock::now();
  server::Response response =
      answer_or_fault([&] { return decide(phase, request, fetched); }, [&] { note_fault(phase); });
  if (server::Clock::now() - start >= costly_review_time) release_memory();
  return response;
}

// A review of another shape cannot reuse what this one has freed, and would come on top of it.
void AdmissionEndpoint::release_memory() {
  admitter_ = admission::Admitter(json_limits_);  // The old one holds the parsed body.
  release_free_pages();
}

void AdmissionEndpoint::note_fault(kube::Phase phase) {
  metrics_.worker(worker_).failed.add(1);
  decision_log_.write_fault(phase);
}

void AdmissionEndpoint::note_decision(kube::Phase phase, const admission::Admission& admission) {
  count_rules(*rule_cells_, phase, admission.decision);
  const auto refusal = refusal_in(phase, admission);
  if (!refusal) return;
  metrics_.refusals().count(*refusal);
  if (events_ != nullptr) events_->record(*refusal);
}

server::Response AdmissionEndpoint::decide(kube::Phase phase, const server::Request& request,
                                           const policy::Fetched& fetched) {
  StageClock clock(request.deadline);
  admission::Admission admission = admitter_.admit(
      policy_, phase, {request.body, request.body_slack}, &clock, now_in_seconds(), fetched);
  server::Response response;
  if (!admission.wanted.empty()) {
    response.postponed = std::make_shared<WaitingReview>(
        *this, ConfigMapReader::Wanted{std::string(admission.request.namespace_name),
                                       std::move(admission.wanted),
                                       reader_->deadline_within(request.deadline)});
    return response;
  }
  metrics_.worker(worker_).count(phase, admission, clock.times());
  if (admission.http_status == 200) note_decision(phase, admission);
  decision_log_.write(policy_, phase, admission, clock.times());

  if (repeated_ && !admission.release &&
      repeated_->drop_from(admission.decision.warnings, admission.request, now_in_seconds()))
    admission.body = admission::encode(admission.request, admission.decision);
  response.status = admission.http_status;
  response.body = std::move(admission.body);
  return response;
}

std::string AdmissionEndpoint::error_body(std::uint16_t status, std::string_view message) const {
  return status_body(status, message);
}

void AdmissionEndpoint::use(policy::Policy policy) {
  policy_ = std::move(policy);
  rule_cells_ = metrics_.use_policy(worker_, policy_);
}

}  // namespace tempo_admission::app
