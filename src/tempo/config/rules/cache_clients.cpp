#include "tempo/config/rules/cache_clients.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

std::vector<ClientBlock> cache_clients(const ConfigReading& reading, std::string_view kind) {
  std::vector<ClientBlock> clients;
  const auto add_client = [&](yaml::GoNode parent, const Path& path) {
    const BlockFields fields(parent);
    if (fields.has(kind)) clients.push_back({path.below(kind).text(), fields.block(kind)});
  };
  const Path storage{.name = "storage.trace"};
  if (const auto block = reading.node(storage.name);
      block && reading.text("storage.trace.cache") == kind)
    add_client(block, storage);
  const Path caches{.name = "cache.caches"};
  constexpr std::uint64_t cost_per_cache = 4'000;  // in instructions; same as checking its roles
  const auto items = reading.items(caches.name, cost_per_cache);
  for (std::size_t i = 0; i < items.size(); ++i) add_client(items[i], caches.at(i));
  return clients;
}

}  // namespace tempo_admission::tempo
