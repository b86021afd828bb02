// The settings that newer releases of Tempo's charts read in another place, or nowhere: one row for
// each. Knows nothing of how values are written.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace tempo_admission::helm {

enum class MoveKind : std::uint8_t {
  value,     // all of it; a mapping is merged with one at the new place
  settings,  // the same for `overrides:` of tempo.yaml, unless it has limits in the flat format
  tenants,   // those of its entries that are tenants
  flag,      // the value of one flag in a list of arguments
  nothing    // it has no new place, so somebody must decide
};

struct MovedKey {
  std::string_view charts;  // that do not read it at `from`, as is_in_range() takes them
  std::string_view group;   // the rows of a group are one edit, and are applied in their order
  std::string_view from;
  std::string_view to = {};
  MoveKind moves = MoveKind::value;
  std::string_view words = {};  // the name of the flag, or what to decide
};

// Where charts before 3.0 read the retention, and where later ones do.
inline constexpr std::string_view old_retention_key = "compactor.config.compaction.block_retention";
inline constexpr std::string_view new_retention_key =
    "backendScheduler.config.provider.compaction.compaction.block_retention";

// Sources: `config` in the values.yaml of the releases on both sides of each range. A flag comes
// before its key, because it wins in Tempo. What to decide must start with "the chart ", by which
// `check` knows a comment that is about values.
// clang-format off
inline constexpr auto moved_keys = std::to_array<MovedKey>({
    {"tempo-distributed >=3", "compactor", "compactor.extraArgs", new_retention_key, MoveKind::flag,
     "compactor.compaction.block-retention"},
    {"tempo-distributed >=3", "compactor", "compactor.extraArgs", new_retention_key, MoveKind::flag,
     "compactor.compaction.compaction.block-retention"},
    {"tempo-distributed >=3", "compactor", old_retention_key, new_retention_key},
    {"tempo-distributed >=3", "compactor", "compactor.config.compaction.compacted_block_retention",
     "backendScheduler.config.provider.compaction.compaction.compacted_block_retention"},
    {"tempo-distributed >=3", "compactor", "compactor.config.compaction.compaction_cycle",
     "backendScheduler.config.provider.compaction.compaction.compaction_cycle"},
    {"tempo-distributed >=3", "compactor", "compactor.config.compaction.compaction_window",
     "backendScheduler.config.provider.compaction.compaction.compaction_window"},
    {"tempo-distributed >=3", "compactor", "compactor.config.compaction.max_block_bytes",
     "backendScheduler.config.provider.compaction.compaction.max_block_bytes"},
    {"tempo-distributed >=3", "compactor", "compactor.config.compaction.max_compaction_objects",
     "backendScheduler.config.provider.compaction.compaction.max_compaction_objects"},
    {"tempo-distributed >=3", "compactor", "compactor.config.compaction.max_time_per_tenant",
     "backendScheduler.config.provider.compaction.compaction.max_time_per_tenant"},
    {"tempo-distributed >=3", "compactor", "compactor.config.compaction.retention_concurrency",
     "backendScheduler.config.provider.compaction.compaction.retention_concurrency"},
    {"tempo-distributed >=3", "compactor", "compactor", "", MoveKind::nothing,
     "the chart has no compactor; move what the workers need to 'backendWorker'"},
    {"tempo-distributed >=3", "ingester", "ingester", "", MoveKind::nothing,
     "the chart has no ingester; size 'liveStore' and 'blockBuilder' instead"},
    {"tempo-distributed >=3", "opencensus", "traces.opencensus", "", MoveKind::nothing,
     "the chart has no OpenCensus receiver; send these spans with OTLP"},
    {"tempo-distributed >=1.33", "overrides", "overrides", "per_tenant_overrides", MoveKind::tenants},
    {"tempo-distributed >=1.33", "overrides", "global_overrides", "overrides", MoveKind::settings},
    {"tempo >=3", "ingester", "tempo.ingester", "", MoveKind::nothing,
     "the chart has no ingester; set what still applies in 'tempo.liveStore'"},
    {"tempo >=1.19", "overrides", "tempo.overrides", "tempo.per_tenant_overrides", MoveKind::tenants},
    {"tempo >=1.19", "overrides", "tempo.global_overrides", "tempo.overrides", MoveKind::settings},
});
// clang-format on

}  // namespace tempo_admission::helm
