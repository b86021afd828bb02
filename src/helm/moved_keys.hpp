// A table of the settings that newer versions of Tempo's charts read from another key, or no longer
// read at all.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace tempo_admission::helm {

enum class MoveKind : std::uint8_t {
  value,     // moves the whole value; two mappings are merged
  settings,  // like `value`, but fails if the value has tenant limits in the legacy flat format
  tenants,   // moves only the entries that are tenants
  flag,      // moves the value of one flag out of a list of arguments
  nothing    // there is no new key, so the user must decide what to do
};

struct MovedKey {
  std::string_view charts;  // the range of chart versions that no longer read `from`
  std::string_view group;   // the rows of a group form one edit, and are applied in order
  std::string_view from;
  std::string_view to = {};
  MoveKind kind = MoveKind::value;
  std::string_view flag_or_advice = {};  // the flag's name for `flag`; advice for `nothing`
};

// The retention key of charts before 3.0, and that of later charts.
inline constexpr std::string_view old_retention_key = "compactor.config.compaction.block_retention";
inline constexpr std::string_view new_retention_key =
    "backendScheduler.config.provider.compaction.compaction.block_retention";

// Sources: `config` in the values.yaml of the chart versions on both sides of each range. A flag's
// row comes before its key's row, because the flag takes precedence in Tempo. Advice must start
// with "the chart ", which is how `check` recognizes a --fix comment that is about values.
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
    {"tempo-distributed >=1.33", "overrides", "overrides", "per_tenant_overrides",
     MoveKind::tenants},
    {"tempo-distributed >=1.33", "overrides", "global_overrides", "overrides", MoveKind::settings},
    {"tempo >=3", "ingester", "tempo.ingester", "", MoveKind::nothing,
     "the chart has no ingester; set what still applies in 'tempo.liveStore'"},
    {"tempo >=1.19", "overrides", "tempo.overrides", "tempo.per_tenant_overrides",
     MoveKind::tenants},
    {"tempo >=1.19", "overrides", "tempo.global_overrides", "tempo.overrides", MoveKind::settings},
});
// clang-format on

}  // namespace tempo_admission::helm
