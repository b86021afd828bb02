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
  std::string mode;    // The strictest mode that the server applies in any namespace.
  std::string digest;  // The digest of the server's policy.

  friend bool operator==(const ProbeAnswer&, const ProbeAnswer&) = default;
};

[[nodiscard]] ProbeAnswer answer_to_probe(const Policy& policy, kube::Phase phase);

// Formats the answer as an admission warning. The format must not change, because the client that
// parses it may be from another release than the webhook.
[[nodiscard]] std::string as_warning(const ProbeAnswer& answer);
// Parses every probe warning in the text. There may be several, because a proxy may join several
// HTTP headers into one.
[[nodiscard]] std::vector<ProbeAnswer> probe_answers_in(std::string_view text);

struct Probe {
  std::string namespace_name;
  std::string resource;             // "configmaps" or "services"
  std::string object;               // The object to create, as JSON.
  std::vector<kube::Phase> phases;  // The phases in which the webhook is certain to be called.
};

// Returns an object whose dry-run creation shows whether the API server reaches the webhook. The
// object violates no rule, and is certain to be sent to a validating webhook. Returns nullopt if no
// such object is found for the namespace with these labels.
[[nodiscard]] std::optional<Probe> build_probe(const Policy& policy,
                                               const RegisteredWebhooks& registered,
                                               const kube::StringMap& namespace_labels);

}  // namespace tempo_admission::policy
