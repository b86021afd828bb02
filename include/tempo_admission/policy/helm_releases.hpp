// Helm carries on after one of its writes is refused, which leaves the release half applied. But it
// first stores the whole release in a Secret, and stops if that is refused. These functions say
// which of those Secrets the webhook checks.
#pragma once

#include <optional>
#include <string_view>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

inline constexpr const char* releases_webhook = "releases.tempo-admission.io";

// Returns whether the policy can refuse a write because of Tempo's files.
[[nodiscard]] bool enforces_tempo_files(const Policy& policy);

// Returns whether the policy needs any release. A release contains credentials, so it is sent only
// if it could be refused.
[[nodiscard]] bool checks_releases(const Policy& policy);

// Selects the Secrets with which Helm starts an install or an upgrade.
[[nodiscard]] const kube::LabelSelector& pending_release_labels();

// Returns whether `tempo.releases` lists a Helm release of this name.
[[nodiscard]] bool lists_release(const Policy& policy, std::string_view name);

// Returns the name of the release if the request announces an install or an upgrade that the policy
// checks as a whole, and "" otherwise. A rollback is never checked, so that it always starts.
[[nodiscard]] std::string_view checked_release_name(const Policy& policy, const Question& question);

// Returns whether the object comes from the chart that declares tenants and revokes their tokens.
[[nodiscard]] bool is_of_tenants_chart(const kube::Object& object);

// Returns the first rule that checks a file in the ConfigMap or Secret of the request. With
// `format`, only the rules for that kind of file count. Recognizing an unlabelled object costs
// `budget`.
[[nodiscard]] std::optional<RuleHit> find_file_rule(const Policy& policy,
                                                    const kube::AdmissionRequest& request,
                                                    Effort& budget,
                                                    std::optional<TextFormat> format = {});

// Returns whether the ConfigMap or Secret has a key under which some rule expects a file.
[[nodiscard]] bool has_key_of_a_rule(const Policy& policy, const kube::Object& object);

}  // namespace tempo_admission::policy
