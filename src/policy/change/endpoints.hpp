// tempo.yaml identifies its object store by an endpoint, such as "minio:9000". One store can have
// several spellings, and one spelling can mean different stores in different clusters. These
// functions help to decide whether two endpoints mean the same store.
//
// `state` holds the storage settings of one Tempo installation, including its endpoint.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "policy/change/retention_and_storage.hpp"

namespace tempo_admission::policy {

// Returns whether the S3 endpoint is empty or a URL. Tempo needs HOST or HOST:PORT, and does not
// start otherwise.
[[nodiscard]] bool has_unusable_endpoint(const RetentionAndStorage& state);

// Returns whether the bucket has a name that no store accepts, so that it never held a trace.
[[nodiscard]] bool has_impossible_bucket(const RetentionAndStorage& state);

// Returns the endpoint in a form that can be compared. If Tempo runs in the namespace "ns", both
// "minio:9000" and "minio.ns.svc:9000" become "minio.ns:9000". `namespace_name` is empty if Tempo's
// namespace is not known. Only S3 endpoints are rewritten.
[[nodiscard]] std::string normalized_endpoint(const RetentionAndStorage& state,
                                              std::string_view namespace_name);

// Describes whether two Tempo installations with the same endpoint string reach the same store.
enum class EndpointScope : std::uint8_t {
  unknown,  // It cannot be known, as for "localhost" or a Service in an unknown namespace.
  cluster,  // The store is the same within one cluster, as for "minio.ns:9000".
  global    // The store is the same everywhere, as for "s3.amazonaws.com".
};

// Returns the scope of `endpoint`, which must be a result of normalized_endpoint().
[[nodiscard]] EndpointScope scope_of_endpoint(std::string_view endpoint);

}  // namespace tempo_admission::policy
