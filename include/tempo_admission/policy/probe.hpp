// A probe is a dry run that shows whether the API server reaches the webhook. This header has both
// sides of it: the object to send, and the warning with which the webhook answers.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {

inline constexpr std::string_view probe_annotation = "tempo-admission.io/probe";

[[nodiscard]] inline bool is_probe(const kube::AdmissionRequest& request) {
  return request.dry_run && request.object.annotations().contains(probe_annotation);
}

struct ProbeAnswer {
  std::string phase;
  std::string mode;    // the strictest that the server applies in any namespace
  std::string digest;  // of its policy

  friend bool operator==(const ProbeAnswer&, const ProbeAnswer&) = default;
};

[[nodiscard]] ProbeAnswer answer_to_probe(const Policy& policy, kube::Phase phase);

// A program may read the warning of a webhook of another release, so its form must stay.
[[nodiscard]] std::string as_warning(const ProbeAnswer& answer);
// Returns each such warning in the text. A proxy may have joined several HTTP headers into one.
[[nodiscard]] std::vector<ProbeAnswer> probe_answers_in(std::string_view text);

struct Probe {
  std::string namespace_name;
  std::string resource;             // "configmaps" or "services"
  std::string object;               // as JSON
  std::vector<kube::Phase> phases;  // in which the API server is certain to send it
};

// Returns an object whose creation breaks no rule, and is sent to a validating webhook. Returns
// nullopt if none is found for the namespace with these labels.
[[nodiscard]] std::optional<Probe> build_probe(const Policy& policy,
                                               const RegisteredWebhooks& registered,
                                               const kube::StringMap& namespace_labels);

}  // namespace tempo_admission::policy
