#include "tempo_admission/admission/admitter.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admission/release_review.hpp"
#include "tempo_admission/admission/kinds.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/probe.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {
namespace {

Admission refuse(std::uint16_t status, std::string why) {
  Admission admission;
  admission.http_status = status;
  admission.body = kube::encode_status({.code = status,
                                        .reason = std::string(kube::status_reason(status)),
                                        .message = why,
                                        .causes = {}});
  admission.error = std::move(why);
  return admission;
}

Admission give_up() {
  return refuse(504, "the request timed out");
}

bool is_checked_release(const policy::Policy& policy, const policy::Question& question) {
  return !policy::checked_release_name(policy, question).empty();
}

// The names come from anybody who can send a review, and end up in a URL. One that no ConfigMap can
// have is never fetched, so the judge finds no entry for it.
std::vector<std::string> still_wanted(const policy::Policy& policy,
                                      const policy::Question& question,
                                      std::shared_ptr<HelmRelease>& release) {
  std::vector<std::string> fit;
  if (!question.fetched.may_read_config_maps || !question.fetched.config_maps.empty() ||
      !kube::is_dns_subdomain(question.request.namespace_name))
    return fit;
  for (std::string& name : is_checked_release(policy, question)
                               ? list_release_config_maps(policy, question, release)
                               : config_maps_wanted_for(policy, question))
    if (fit.size() < max_wanted_config_maps && kube::is_dns_subdomain(name) &&
        std::ranges::find(fit, name) == fit.end())
      fit.push_back(std::move(name));
  return fit;
}

// The log, the metrics and the Event of a refused release name the refused object, not the Secret.
void decide_into(Admission& admission, const policy::Policy& policy,
                 const policy::Question& question, std::shared_ptr<HelmRelease>& release) {
  if (!is_checked_release(policy, question)) {
    admission.decision = decide_any_kind(policy, question);
  } else {
    ReleaseReview review = review_release(policy, question, std::move(release));
    admission.request = review.refused.value_or(admission.request);
    admission.decision = std::move(review.decision);
    admission.release = std::move(review.release);
    admission.release_skipped = std::move(review.skip_reason);
  }
}

// The answer comes first, because the API server drops warnings beyond its limit.
void answer_probe(const policy::Policy& policy, kube::Phase phase, policy::Decision& decision) {
  decision.warnings.insert(decision.warnings.begin(), as_warning(answer_to_probe(policy, phase)));
}

}  // namespace

// The log needs the complete decision afterwards, so the response borrows its members by move and
// returns them, without a copy.
std::string encode(const kube::AdmissionRequest& request, policy::Decision& decision) {
  kube::AdmissionResponse response{.uid = request.uid,
                                   .allowed = decision.allowed,
                                   .patch = std::move(decision.patch),
                                   .status = std::move(decision.denial),
                                   .warnings = std::move(decision.warnings),
                                   .audit_annotations = std::move(decision.audit_annotations)};
  auto body = kube::encode_review(request.review_version, response);
  decision.patch = std::move(response.patch);
  decision.denial = std::move(response.status);
  decision.warnings = std::move(response.warnings);
  decision.audit_annotations = std::move(response.audit_annotations);
  return body;
}

Admitter::Admitter(kube::JsonLimits limits) : reader_(limits) {}

Admission Admitter::admit(const policy::Policy& policy, kube::Phase phase, kube::JsonText body,
                          StageObserver* observer, std::optional<std::chrono::sys_seconds> now,
                          const policy::Fetched& fetched) {
  const auto json = reader_.read(body);
  if (!json) return refuse(400, json.error().message);
  const auto request = kube::decode_review(*json);
  if (!request) return refuse(400, request.error().message);
  if (observer) observer->decoded();
  if (observer && observer->is_too_late()) return give_up();

  Admission admission;
  admission.request = *request;
  const policy::Question question{
      .request = *request, .phase = phase, .now = now, .fetched = fetched};
  admission.wanted = still_wanted(policy, question, waiting_release_);
  if (!admission.wanted.empty()) return admission;
  decide_into(admission, policy, question, waiting_release_);
  if (policy::is_probe(*request)) answer_probe(policy, phase, admission.decision);
  if (observer) observer->decided();
  if (observer && observer->is_too_late()) return give_up();
  admission.body = encode(admission.request, admission.decision);
  if (observer) observer->encoded();
  return admission;
}

}  // namespace tempo_admission::admission
