#include "admission/helm_release.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/json_conversion.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/gzip.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::admission {
namespace {

// These limits are documented in docs/limits.md.
constexpr std::size_t max_release_bytes = 8U << 20;
constexpr std::size_t max_manifest_bytes = 4U << 20;
constexpr std::size_t max_manifest_nodes = 250'000;

// Helm compresses the JSON with gzip and encodes it in Base64, and the Secret encodes it again.
std::optional<std::string> unpack_release(std::string_view encoded, Effort& budget) {
  const auto helm_encoded = decode_base64(encoded);
  const auto compressed = decode_base64(helm_encoded.value_or(""));
  auto json = policy::gunzip(compressed.value_or(""), max_release_bytes, budget);
  return json ? std::optional(*std::move(json)) : std::nullopt;
}

// Returns the manifest's documents as a JSON array. Aliases may multiply their size.
std::optional<std::string> manifest_as_json(std::string_view manifest, Effort& budget) {
  constexpr std::uint64_t instructions_per_json_byte = 100;
  const auto documents = yaml::read_all(manifest, {.max_bytes = max_manifest_bytes,
                                                   .max_nodes = max_manifest_nodes,
                                                   .max_depth = 100,
                                                   .effort = &budget});
  if (!documents) return std::nullopt;
  std::string json = "[null";
  for (const yaml::Document& document : *documents) {
    if (!document.root()) continue;
    const auto value = yaml::to_value(document.root(), {.max_values = max_manifest_nodes,
                                                        .max_text_bytes = max_manifest_bytes,
                                                        .effort = &budget});
    if (!value) return std::nullopt;
    const std::string text = check::json_text(*value);
    if (!budget.spend(steps_of(text.size() * instructions_per_json_byte), "reading a release"))
      return std::nullopt;
    json.append(",").append(text);
  }
  return json + ']';
}

// `default_namespace` is where Helm puts an object that names no namespace.
void add_objects(kube::JsonValue list, std::string_view default_namespace,
                 std::string_view secret_namespace, HelmRelease& release) {
  for (const auto& [index, json] : list) {
    const kube::Object object(json);
    const std::string_view kind = json["kind"].string_or_empty();
    const std::string_view api_version = json["apiVersion"].string_or_empty();
    if (kind.ends_with("List"))
      add_objects(json["items"], default_namespace, secret_namespace, release);
    const std::string_view own_namespace = object.namespace_name();
    if ((own_namespace.empty() ? default_namespace : own_namespace) != secret_namespace) continue;
    if (api_version == "apps/v1") release.workloads.push_back(object);
    if (api_version == "v1" && kind == "ConfigMap") release.config_maps.push_back(object);
    if (api_version == "v1" && kind == "Secret") release.secrets.push_back(object);
  }
}

std::shared_ptr<HelmRelease> decode(std::string_view encoded, std::string_view secret_namespace,
                                    Effort& budget) {
  const auto text = unpack_release(encoded, budget);
  if (!text) return nullptr;
  kube::JsonReader reader;
  const kube::JsonValue json = reader.read({*text}).value_or(kube::JsonValue());
  if (!json.is(kube::JsonType::object)) return nullptr;
  auto release = std::make_shared<HelmRelease>();
  release->must_start = is_one_of(json["chart"]["metadata"]["name"].string_or_empty(),
                                  {"tempo-tenants", "tempo-admission"});
  if (release->must_start) return release;
  const auto manifest = manifest_as_json(json["manifest"].string_or_empty(), budget);
  if (!manifest) return nullptr;
  // Flux can store the Secret in another namespace than that of the release.
  add_objects(release->reader.read({*manifest}).value_or(kube::JsonValue()),
              json["namespace"].string().value_or(secret_namespace), secret_namespace, *release);
  return release;
}

}  // namespace

std::shared_ptr<HelmRelease> decode_helm_release(const kube::AdmissionRequest& request,
                                                 Effort& budget,
                                                 std::shared_ptr<HelmRelease> earlier) {
  const std::string_view encoded = request.object.binary_data().find("release").value_or("");
  // Neither a namespace nor Base64 has a space, so different Secrets get different sources.
  std::string source = std::string(request.namespace_name).append(" ").append(encoded);
  if (earlier && earlier->source == source)
    return budget.spend(earlier->decoding_steps, "reading a release") ? earlier : nullptr;
  const std::uint64_t steps = budget.left();
  auto release = decode(encoded, request.namespace_name, budget);
  if (!release) return nullptr;
  release->source = std::move(source);
  release->decoding_steps = steps - budget.left();
  return release;
}

kube::AdmissionRequest planned_request(const kube::AdmissionRequest& release,
                                       const kube::Object& object, const kube::Object& stored) {
  kube::AdmissionRequest request = release;
  const bool is_core = object.json()["apiVersion"].string_or_empty() == "v1";
  request.kind = {.group = is_core ? "" : policy::workload_group,
                  .version = "v1",
                  .kind = object.json()["kind"].string_or_empty()};
  request.name = object.name();
  request.operation = stored.present() ? kube::Operation::update : kube::Operation::create;
  request.object = object;
  request.old_object = stored;
  return request;
}

}  // namespace tempo_admission::admission
