// These functions tell which object store an endpoint names.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "policy/change/retention_and_storage.hpp"

namespace tempo_admission::policy {

// Tempo does not start with an S3 endpoint that is empty or a URL, so such a value names no store.
[[nodiscard]] bool has_unusable_endpoint(const RetentionAndStorage& state);

// Returns a text that is equal for all spellings of one host and port. `namespace_name` is Tempo's,
// and may be empty.
[[nodiscard]] std::string host_of_store(const RetentionAndStorage& state,
                                        std::string_view namespace_name);

// The scope says where a result of host_of_store() names one and the same server.
enum class HostScope : std::uint8_t { unknown, cluster, global };
[[nodiscard]] HostScope scope_of_host(std::string_view address);

}  // namespace tempo_admission::policy
