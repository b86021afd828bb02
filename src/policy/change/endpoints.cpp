// This file normalizes the endpoint of an object store, so that two spellings of it compare equal.
#include "policy/change/endpoints.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "policy/change/retention_and_storage.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

void strip_endpoint_suffix(std::string& text, std::string_view suffix) {
  if (text.ends_with(suffix)) text.resize(text.size() - suffix.size());
}

// Returns whether the host is a regional endpoint of Amazon S3. All regions count as one store,
// because a bucket's name is unique across them. GovCloud is excluded, because it has separate
// bucket names.
bool is_amazon_s3(const std::string& host) {
  return host.starts_with("s3.") && host.ends_with(".amazonaws.com") &&
         host.find("-gov-") == host.npos;
}

}  // namespace

// Tempo needs HOST or HOST:PORT. A slash before the last character indicates a URL instead.
bool has_unusable_endpoint(const RetentionAndStorage& state) {
  const std::string& text = state.endpoint.text;
  return state.backend.text == "s3" && state.endpoint.is_known() &&
         (text.empty() || text.find('/') < text.size() - 1);
}

// No store allows a colon in a bucket's name, so such a name is a URL or HOST:PORT by mistake. The
// exception is TENANT:BUCKET for S3. Source: "RGW Multi-tenancy" in the documentation of Ceph.
bool has_impossible_bucket(const RetentionAndStorage& state) {
  if (!is_one_of(state.backend.text, {"s3", "gcs", "azure"})) return false;
  const Setting& bucket = state.address.front();
  const auto colon = bucket.text.find(':');
  if (!bucket.is_known() || colon == std::string::npos) return false;
  const std::string_view rest = std::string_view(bucket.text).substr(colon + 1);
  return state.backend.text != "s3" || rest.find_first_of(":/") != rest.npos ||
         std::ranges::all_of(rest, is_digit);
}

// Returns the endpoint as HOST or HOST:PORT, without a default port. A Service has several names:
// in the namespace "ns", both "minio" and "minio.ns.svc" become "minio.ns". If the namespace is not
// known, "minio" becomes "minio.". Source: "DNS for Services and Pods" in the documentation of
// Kubernetes.
std::string normalized_endpoint(const RetentionAndStorage& state, std::string_view namespace_name) {
  if (state.backend.text != "s3" || !state.endpoint.is_known()) return state.endpoint.text;
  std::string endpoint = lower_case(state.endpoint.text);
  strip_endpoint_suffix(endpoint, "/");
  strip_endpoint_suffix(endpoint, state.is_plain_http ? ":80" : ":443");
  const auto colon = std::min(endpoint.rfind(':'), endpoint.size());
  std::string host = endpoint.substr(0, colon);
  for (const char* suffix : {".", ".svc.cluster.local", ".svc"})
    strip_endpoint_suffix(host, suffix);
  if (!host.empty() && host.find('.') == host.npos) host.append(".").append(namespace_name);
  return (is_amazon_s3(host) ? "s3.amazonaws.com" : host) + endpoint.substr(colon);
}

// Returns whether a result of normalized_endpoint() means the same server everywhere, or only
// within one cluster.
EndpointScope scope_of_endpoint(std::string_view endpoint) {
  // Without an endpoint, Tempo uses the cloud provider's public store.
  if (endpoint.empty()) return EndpointScope::global;
  const std::string_view host = endpoint.substr(0, endpoint.rfind(':'));
  // A final dot marks a Service in an unknown namespace. A loopback address differs for each pod.
  if (host.empty() || host.ends_with('.') || host.starts_with("localhost") ||
      host.starts_with("127."))
    return EndpointScope::unknown;
  const std::string_view domain = host.substr(host.rfind('.') + 1);
  // A host is private to the cluster if it is SERVICE.NAMESPACE, an IP address, or in a private
  // domain.
  const bool is_private = std::ranges::count(host, '.') < 2 || is_digit(domain.front()) ||
                          is_one_of(domain, {"internal", "lan", "local"});
  return is_private ? EndpointScope::cluster : EndpointScope::global;
}

}  // namespace tempo_admission::policy
