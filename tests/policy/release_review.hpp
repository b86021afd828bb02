// Builds the review that the API server sends when Helm begins an upgrade.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "policy/packed.hpp"

namespace tempo_admission::policy {

// Helm stores a release as gzip in Base64. `encoded_release` stands for that text, and may hold any
// bytes.
inline std::string release_review(const std::string& encoded_release,
                                  const std::string& secret_namespace) {
  using nlohmann::json;
  const json labels = {{"owner", "helm"}, {"name", "tempo"}, {"status", "pending-upgrade"}};
  const json secret = {{"kind", "Secret"},
                       {"metadata", {{"name", "sh.helm.release.v1.tempo.v2"}, {"labels", labels}}},
                       {"data", {{"release", base64(encoded_release)}}}};
  const json request = {{"uid", "1"},
                        {"kind", {{"group", ""}, {"version", "v1"}, {"kind", "Secret"}}},
                        {"resource", {{"group", ""}, {"version", "v1"}, {"resource", "secrets"}}},
                        {"namespace", secret_namespace},
                        {"operation", "CREATE"},
                        {"userInfo", {{"username", "alice"}}},
                        {"object", secret}};
  return json{
      {"apiVersion", "admission.k8s.io/v1"}, {"kind", "AdmissionReview"}, {"request", request}}
      .dump();
}

}  // namespace tempo_admission::policy
