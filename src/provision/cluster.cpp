#include "provision/cluster.hpp"

#include <array>
#include <utility>

#include "provision/exchange.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/crypto/digest.hpp"

namespace tempo_admission::provision {
namespace {

constexpr const char* api_server = "the Kubernetes API server";
constexpr std::size_t max_label_value = 63;

struct SecretField {
  const char* key;
  std::string Secret::* value;
};
constexpr std::array data_fields = {SecretField{"username", &Secret::username},
                                    SecretField{"password", &Secret::password},
                                    SecretField{".htpasswd", &Secret::password_file}};
constexpr std::array annotation_fields = {
    SecretField{"tempo-admission.io/issued-for", &Secret::issued_for},
    SecretField{"tempo-admission.io/token", &Secret::stored_token},
    SecretField{"tempo-admission.io/pending-token", &Secret::pending_token},
    SecretField{"tempo-admission.io/abandoned-token", &Secret::abandoned_token}};

std::string path_of(const std::string& namespace_name, const char* resource,
                    const std::string& name) {
  return "/api/v1/namespaces/" + client::percent_encoded(namespace_name) + '/' + resource + '/' +
         client::percent_encoded(name);
}

Problem cluster_refusal(const Subject& subject, unsigned status, const char* verbs) {
  Problem problem = refused(subject, api_server, status);
  if (status == 401) problem.hint = "check the token of the service account";
  if (status == 403)
    problem.hint = std::string("missing permission: allow the service account to ") + verbs +
                   " it, and check that no quota or admission policy forbids that";
  if (status == 422) problem.hint = "check that it is not immutable and stays below 1 MiB";
  return problem;
}

// Returns a problem for an answer without a version, which would otherwise read as "absent".
Result<Secret, Problem> with_identity(Secret secret, const Json& object) {
  secret.uid = text_in(member(object, "metadata"), "uid");
  secret.version = text_in(member(object, "metadata"), "resourceVersion");
  if (secret.exists()) return secret;
  return tl::unexpected(Problem{secret.subject(), "the answer is not a Secret",
                                std::string("check the URL of ") + api_server});
}

// Server-side apply has no precondition "must not exist". The API server ignores the version when
// it creates an object, and no stored object has the version 1.
Json manifest_of(const Secret& secret, const Json& labels) {
  Json metadata = {{"name", secret.name},
                   {"labels", labels},
                   {"resourceVersion", secret.exists() ? secret.version : "1"}};
  if (secret.exists()) metadata["uid"] = secret.uid;
  // Empty annotations are written too, because apply does not remove what a copy brought along.
  for (const auto& [key, value] : annotation_fields) metadata["annotations"][key] = secret.*value;
  Json manifest = {{"apiVersion", "v1"}, {"kind", "Secret"}, {"metadata", std::move(metadata)}};
  for (const auto& [key, value] : data_fields) {
    if ((secret.*value).empty()) continue;
    TextBuffer encoded;
    append_base64(encoded, secret.*value);
    manifest["data"][key] = encoded.take();
  }
  return manifest;
}

}  // namespace

Cluster::Cluster(const Send& send, const Settings& settings)
    : send_(send),
      settings_(settings),
      labels_{
          {"tempo-admission.io/owner",
           crypto::shortened(settings.namespace_name + '.' + settings.config_map, max_label_value)},
          {"tempo-admission.io/backend",
           settings.backend == Backend::gateway ? "gateway" : "admin-api"}} {}

Subject Cluster::config_map_subject() const {
  return {"ConfigMap", settings_.namespace_name + '/' + settings_.config_map};
}

Result<StoredConfigMap, Problem> Cluster::read_config_map() const {
  const Subject subject = config_map_subject();
  auto answer =
      send_({.target = path_of(settings_.namespace_name, "configmaps", settings_.config_map)});
  if (!answer) return tl::unexpected(unanswered(subject, api_server, answer.error()));
  if (answer->status == 404)
    return tl::unexpected(
        Problem{subject, "it does not exist", "check --namespace and --config-map"});
  if (!answer->is_success()) return tl::unexpected(cluster_refusal(subject, answer->status, "get"));
  std::string version = text_in(member(json_in(*answer), "metadata"), "resourceVersion");
  if (version.empty())
    return tl::unexpected(Problem{subject, "the answer is not a ConfigMap",
                                  std::string("check the URL of ") + api_server});
  return StoredConfigMap{std::move(version), std::move(answer->body)};
}

Result<Secret, Problem> Cluster::read(Secret secret) const {
  const Subject subject = secret.subject();
  const auto answer = send_({.target = path_of(secret.namespace_name, "secrets", secret.name)});
  if (!answer) return tl::unexpected(unanswered(subject, api_server, answer.error()));
  if (answer->status == 404) return secret;
  if (!answer->is_success()) return tl::unexpected(cluster_refusal(subject, answer->status, "get"));
  const Json object = json_in(*answer);
  const Json& metadata = member(object, "metadata");
  for (const auto& [key, value] : labels_.items())
    if (member(member(metadata, "labels"), key.c_str()) != value)
      return tl::unexpected(Problem{
          subject,
          "it lacks the label " + key + '=' + value.get<std::string>() + " and is left alone",
          "choose another name, or delete the Secret if nothing uses it"});
  for (const auto& [key, value] : annotation_fields)
    secret.*value = text_in(member(metadata, "annotations"), key);
  for (const auto& [key, value] : data_fields)
    secret.*value = decode_base64(text_in(member(object, "data"), key)).value_or("");
  return with_identity(std::move(secret), object);
}

Result<Secret, Problem> Cluster::write(Secret secret) const {
  const Subject subject = secret.subject();
  const auto answer = send_({.method = "PATCH",
                             .target = path_of(secret.namespace_name, "secrets", secret.name) +
                                       "?fieldManager=tempo-admission&force=true",
                             .headers = {{"Content-Type", "application/apply-patch+yaml"}},
                             .body = body_of(manifest_of(secret, labels_))});
  if (!answer) return tl::unexpected(unanswered(subject, api_server, answer.error()));
  if (answer->status == 404)
    return tl::unexpected(Problem{subject, "its namespace does not exist",
                                  "create the namespace, or change secretNamespace"});
  if (!answer->is_success())
    return tl::unexpected(cluster_refusal(subject, answer->status, "create and patch"));
  return with_identity(std::move(secret), json_in(*answer));
}

}  // namespace tempo_admission::provision
