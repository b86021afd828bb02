// Which of Tempo's modules a tempo.yaml starts, and what it turns on in them. Knows nothing of what
// they refuse.
#pragma once

#include <cstdint>
#include <string_view>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo_admission/tempo/modules.hpp"

namespace tempo_admission::tempo {

// Borrows the reading. A file without a target is judged as a single binary, which runs all modules
// that need no queue between them.
class StartScene {
 public:
  explicit StartScene(const ConfigReading& reading);

  [[nodiscard]] const ConfigReading& reading() const { return reading_; }
  [[nodiscard]] bool runs(Modules any) const { return (modules_ & any) != 0; }
  // The first of them that runs, as its target is called: "query-frontend".
  [[nodiscard]] std::string_view name_of(Modules any) const;

  // Conditions of rules.
  [[nodiscard]] bool always() const { return true; }
  [[nodiscard]] bool is_2_x() const { return reading_.version() < Version::v3_0; }
  [[nodiscard]] bool is_3_x() const { return !is_2_x(); }
  // Returns whether a known target needs other processes.
  [[nodiscard]] bool runs_in_parts() const { return !is_single_binary_; }
  // A single binary keeps its rings in memory, whatever the file says.
  [[nodiscard]] bool has_rings() const;
  // Since 3.0, the parts of Tempo pass spans through Kafka.
  [[nodiscard]] bool has_kafka() const { return has_rings() && is_3_x(); }
  [[nodiscard]] bool has_memberlist_tls() const;
  [[nodiscard]] bool has_internal_server() const;
  [[nodiscard]] bool has_local_backend() const;
  [[nodiscard]] bool has_storage_cache() const;
  [[nodiscard]] bool has_caches() const;
  [[nodiscard]] bool has_overrides_file() const;
  [[nodiscard]] bool has_user_overrides() const;
  [[nodiscard]] bool has_local_overrides() const;
  // Rates that all distributors share, for which they need a ring.
  [[nodiscard]] bool has_global_rates() const;
  // Without a directory a single binary leaves the generator out.
  [[nodiscard]] bool has_generator() const;
  // Since 2.8, the generator checks each of its WALs for traces that has a directory.
  [[nodiscard]] bool checks_traces_wal() const;
  [[nodiscard]] bool checks_query_wal() const;
  [[nodiscard]] bool has_generator_ring() const;
  [[nodiscard]] bool has_shared_generator_ring() const;
  [[nodiscard]] bool has_compactor_ring() const;
  [[nodiscard]] bool has_worker_ring() const;
  [[nodiscard]] bool has_compaction() const;

 private:
  const ConfigReading& reading_;
  Modules modules_ = 0;
  bool is_single_binary_ = true;
};

using StartCondition = bool (StartScene::*)() const;

// The versions in which `target` may be that.
[[nodiscard]] VersionSet versions_with_target(std::string_view name);
[[nodiscard]] inline bool is_target(std::string_view name, Version version) {
  return versions_with_target(name).contains(version);
}
[[nodiscard]] inline bool is_target(std::string_view name) {
  return !versions_with_target(name).empty();
}
// What took over from a target that 3.0 does not have; "" for any other name.
[[nodiscard]] std::string_view successor_of_target(std::string_view name);

}  // namespace tempo_admission::tempo
