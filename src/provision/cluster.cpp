#include "provision/cluster.hpp"

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "provision/admin_objects.hpp"
#include "provision/exchange.hpp"
#include "provision/password_file.hpp"
#include "provision/secret.hpp"
#include "provision/valueless_keys.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"

namespace tempo_admission::provision {
namespace {

constexpr const char* api_server = "the Kubernetes API server";
constexpr const char* backend_label = "tempo-admission.io/backend";
constexpr const char* valueless_annotation = "tempo-admission.io/valueless-keys";
constexpr const char* limits_annotation = "tempo-admission.io/limits";
constexpr std::size_t max_label_value = 63;

struct SecretField {
  const char* key;
  std::string Secret::* value;
};
constexpr std::array data_fields = {
    SecretField{"username", &Secret::username}, SecretField{"password", &Secret::password},
    SecretField{"next-password", &Secret::next_password},
    SecretField{".htpasswd", &Secret::password_file}, SecretField{"tokens", &Secret::token_record}};
constexpr std::array annotation_fields = {
    SecretField{"tempo-admission.io/issued-for", &Secret::issued_for_version},
    SecretField{"tempo-admission.io/former-hashes", &Secret::former_hashes},
    SecretField{"tempo-admission.io/revoked", &Secret::revocation_log},
    SecretField{"tempo-admission.io/token", &Secret::stored_token},
    SecretField{"tempo-admission.io/pending-token", &Secret::pending_token},
    SecretField{"tempo-admission.io/abandoned-token", &Secret::abandoned_token}};

std::string object_url_path(const std::string& namespace_name, const char* resource,
                            const std::string& name) {
  return "/api/v1/namespaces/" + client::percent_encoded(namespace_name) + '/' + resource + '/' +
         client::percent_encoded(name);
}

Problem api_server_status_problem(const Resource& subject, unsigned status, const char* verbs) {
  Problem problem = http_status_problem(subject, api_server, status);
  if (status == 401) problem.hint = "log in again, or check the token of the service account";
  if (status == 403)
    problem.hint =
        std::string("missing permission: allow the service account to ") + verbs +
        " it, and check that its namespace (-n) exists and no quota or policy forbids that";
  if (status == 422) problem.hint = "check that it is not immutable and stays below 1 MiB";
  return problem;
}

// Copies the UID and resourceVersion from the API server's response into `secret`. A response
// without a resourceVersion is a problem, because an empty version means "does not exist".
Result<Secret, Problem> with_uid_and_version(Secret secret, const Json& object) {
  secret.uid = string_member(member(object, "metadata"), "uid");
  secret.version = string_member(member(object, "metadata"), "resourceVersion");
  if (secret.exists()) return secret;
  return tl::unexpected(Problem{secret.subject(), "the answer is not a Secret",
                                std::string("check the URL of ") + api_server});
}

// Builds the Secret for a server-side apply that fails if another client has written it meanwhile.
// Apply has no precondition "must not exist", so a new Secret is sent with resourceVersion 1. The
// API server ignores that version on creation, and it conflicts with any existing object.
Json build_secret_manifest(const Secret& secret, const Json& labels) {
  Json metadata = {{"name", secret.name},
                   {"labels", labels},
                   {"resourceVersion", secret.exists() ? secret.version : "1"}};
  if (secret.exists()) metadata["uid"] = secret.uid;
  // Empty annotations are written too, to overwrite old values in a Secret that a user has copied.
  // Server-side apply would keep those values if the keys were omitted.
  for (const auto& [key, value] : annotation_fields) metadata["annotations"][key] = secret.*value;
  Json manifest = {{"apiVersion", "v1"}, {"kind", "Secret"}, {"metadata", std::move(metadata)}};
  auto files = secret.narrowing_files;
  for (const auto& [key, value] : data_fields)
    if (!(secret.*value).empty()) files[key] = secret.*value;
  for (const auto& [key, text] : files) {
    TextBuffer encoded;
    append_base64(encoded, text);
    manifest["data"][key] = encoded.take();
  }
  return manifest;
}

// Returns a merge patch that removes outdated access files, such as TOKEN.SCOPE.TENANT, from the
// gateway's Secret, or null if there are none. Such a file would keep granting access to a tenant.
// Server-side apply cannot remove it if another field manager also owns the key, as after a restore
// from a backup.
Json build_stale_file_removal_patch(const Secret& desired, const Json& stored) {
  Json patch;
  for (const auto& [key, value] : member(stored, "data").items())
    if (is_access_narrowing_file(key) && !desired.narrowing_files.contains(key))
      patch["data"][key] = nullptr;
  if (patch.is_null() || desired.password_file.empty()) return nullptr;
  patch["metadata"]["resourceVersion"] = member(member(stored, "metadata"), "resourceVersion");
  return patch;
}

}  // namespace

Cluster::Cluster(const Send& send, const Settings& settings)
    : send_(send),
      settings_(settings),
      labels_{
          {"tempo-admission.io/owner",
           crypto::shortened(settings.namespace_name + '.' + settings.config_map, max_label_value)},
          {backend_label, settings.backend == Backend::gateway ? tempo::gateway_backend
                                                               : tempo::admin_api_backend}} {}

Resource Cluster::config_map_resource() const {
  return {"ConfigMap", settings_.namespace_name + '/' + settings_.config_map};
}

Result<StoredConfigMap, Problem> Cluster::read_config_map() const {
  const Resource subject = config_map_resource();
  const auto response = send_(
      {.target = object_url_path(settings_.namespace_name, "configmaps", settings_.config_map)});
  if (!response) return tl::unexpected(no_response_problem(subject, api_server, response.error()));
  if (response->status == 404)
    return tl::unexpected(
        Problem{subject, "it does not exist", "check --namespace and --config-map"});
  if (!response->is_success())
    return tl::unexpected(api_server_status_problem(subject, response->status, "get"));
  return parse_config_map(parse_response_json(*response));
}

Result<StoredConfigMap, Problem> Cluster::build_proposed_config_map(
    const Proposal& proposal) const {
  const Json metadata = {{"name", settings_.config_map},
                         {"namespace", settings_.namespace_name},
                         {"resourceVersion", "0"},
                         {"labels", proposal.labels},
                         {"annotations", proposal.annotations}};
  return parse_config_map({{"kind", "ConfigMap"}, {"metadata", metadata}, {"data", proposal.data}});
}

Result<StoredConfigMap, Problem> Cluster::parse_config_map(Json object) const {
  std::string version = string_member(member(object, "metadata"), "resourceVersion");
  if (version.empty())
    return tl::unexpected(Problem{config_map_resource(), "the answer is not a ConfigMap",
                                  std::string("check the URL of ") + api_server});
  Json& annotations = object["metadata"]["annotations"];
  if (!annotations.is_object()) annotations = Json::object();
  annotations[std::string(tempo::backend_annotation)] = member(labels_, backend_label);
  return StoredConfigMap{std::move(version), serialize_json(object),
                         parse_valueless_keys(string_member(annotations, valueless_annotation)),
                         string_member(annotations, limits_annotation)};
}

std::optional<Problem> Cluster::check_overrides_config_map_is_stored(
    const std::string& limits) const {
  if (limits.empty()) return std::nullopt;
  const std::string name = limits.substr(0, limits.find('@'));
  const Resource subject{"ConfigMap", settings_.namespace_name + '/' + name};
  const auto response =
      send_({.target = object_url_path(settings_.namespace_name, "configmaps", name)});
  if (!response) return no_response_problem(subject, api_server, response.error());
  if (response->is_success()) {
    const Json object = parse_response_json(*response);
    const auto stored =
        string_member(member(member(object, "metadata"), "annotations"), limits_annotation);
    if (stored.empty() || stored == limits) return std::nullopt;
  } else if (response->status != 404) {
    return api_server_status_problem(subject, response->status, "get");
  }
  // Helm may have stored the declared tenants but not yet their overrides, so retry briefly.
  return Problem{subject,
                 "it lacks the limits of the declaration, so an upgrade was only partly stored",
                 "correct what was refused, and upgrade again; until then only status: inactive "
                 "and expiry take effect",
                 Retry::briefly};
}

Result<Secret, Problem> Cluster::read_secret(Secret secret) const {
  const Resource subject = secret.subject();
  const auto response =
      send_({.target = object_url_path(secret.namespace_name, "secrets", secret.name)});
  if (!response) return tl::unexpected(no_response_problem(subject, api_server, response.error()));
  if (response->status == 404) return secret;
  if (!response->is_success())
    return tl::unexpected(api_server_status_problem(subject, response->status, "get"));
  const Json object = parse_response_json(*response);
  const Json& metadata = member(object, "metadata");
  for (const auto& [key, value] : labels_.items())
    if (member(member(metadata, "labels"), key.c_str()) != value)
      return tl::unexpected(Problem{
          subject,
          "it lacks the label " + key + '=' + value.get<std::string>() + " and is left alone",
          "choose another name, because declarations cannot share a Secret; set the label only to "
          "take the Secret over from a declaration that is gone"});
  for (const auto& [key, value] : annotation_fields)
    secret.*value = string_member(member(metadata, "annotations"), key);
  for (const auto& [key, value] : data_fields)
    secret.*value = decode_base64(string_member(member(object, "data"), key)).value_or("");
  for (const auto& [key, value] : member(object, "data").items())
    if (is_access_narrowing_file(key) && !secret.password_file.empty())
      secret.narrowing_files[key] =
          decode_base64(string_member(member(object, "data"), key.c_str())).value_or("");
  return with_uid_and_version(std::move(secret), object);
}

// The name must match the one in the chart's templates/_secrets.tpl.
Result<Secret, Problem> Cluster::read_token_record_secret() const {
  return read_secret(
      {.namespace_name = settings_.namespace_name, .name = settings_.config_map + "-issued"});
}

Result<Secret, Problem> Cluster::write_secret(Secret secret) const {
  auto stored = patch_secret(secret, "&force=true", "apply-patch+yaml",
                             build_secret_manifest(secret, labels_));
  if (stored)
    if (const Json removal = build_stale_file_removal_patch(secret, *stored); !removal.is_null())
      stored = patch_secret(secret, "", "merge-patch+json", removal);
  if (!stored) return tl::unexpected(stored.error());
  return with_uid_and_version(std::move(secret), *stored);
}

Result<Json, Problem> Cluster::patch_secret(const Secret& secret, const char* options,
                                            const std::string& type, const Json& body) const {
  const Resource subject = secret.subject();
  const auto response =
      send_({.method = "PATCH",
             .target = object_url_path(secret.namespace_name, "secrets", secret.name) +
                       "?fieldManager=tempo-admission" + options,
             .headers = {{"Content-Type", "application/" + type}},
             .body = serialize_json(body)});
  if (!response) return tl::unexpected(no_response_problem(subject, api_server, response.error()));
  if (response->status == 404)
    return tl::unexpected(Problem{subject, "its namespace does not exist",
                                  "create the namespace, or change secretNamespace"});
  if (!response->is_success())
    return tl::unexpected(api_server_status_problem(subject, response->status, "create and patch"));
  return parse_response_json(*response);
}

}  // namespace tempo_admission::provision
