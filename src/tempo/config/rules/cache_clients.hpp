// Finds the sections of tempo.yaml that configure Tempo's cache clients.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/strict/types/block_fields.hpp"

namespace tempo_admission::tempo {

struct ClientBlock {
  std::string path;  // "cache.caches[0].redis"
  BlockFields fields;
};

// Returns the sections that configure a cache of this `kind`: "redis" or "memcached". A section in
// `storage.trace` is included only if `storage.trace.cache` selects it.
[[nodiscard]] std::vector<ClientBlock> cache_clients(const ConfigReading& reading,
                                                     std::string_view kind);

}  // namespace tempo_admission::tempo
