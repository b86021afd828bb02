// All that decides whether the traces that a Tempo has stored stay, and can be read. Knows nothing
// of changes or findings.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::policy {

inline constexpr std::int64_t for_ever = std::numeric_limits<std::int64_t>::max();

// The value that takes effect. If it is not known, two settings still have the same `text` only
// while they have the same value.
struct Setting {
  std::string text = {};        // never shown: it may come from a credential
  std::int64_t number = 0;      // nanoseconds of a retention, or 1 for a switch that is on
  std::string missing = {};     // why the value is not known; empty if it is
  std::string_view field = {};  // its path in tempo.yaml; empty in a tenant's block
  std::string_view flag = {};   // that sets it, and wins over the file
  Position position = {};       // unknown if the file does not set it
  const Text* layer = nullptr;  // of a setup, the text that sets it

  [[nodiscard]] bool is_known() const { return missing.empty(); }
  [[nodiscard]] bool is_on() const { return is_known() && number != 0; }
  [[nodiscard]] bool is_same(const Setting& other) const {
    return number == other.number && text == other.text && is_known() == other.is_known();
  }
};

// A tenant's block, or the defaults. Tempo takes one block for a tenant, and inherits nothing.
struct Block {
  std::string_view tenant = {};
  Position position = {};
  std::optional<Setting> retention = {};  // nullopt: that of the process applies
};

// Borrows the names of the tenants.
struct Keeping {
  Setting of_process;  // the retention; 0 deletes every block
  Setting is_stopped;  // the process deletes nothing
  // The retention of workers that an unknown flag may start, if the file has none for a compactor.
  std::optional<Setting> of_possible_workers;
  Block defaults;
  std::vector<Block> blocks;  // by name
  Setting more_blocks;        // it is known if there are no others

  Setting backend;
  std::vector<Setting> address;  // in that backend: bucket and prefix, or the path
  Setting endpoint;
  Setting volume;             // that holds the local path; an empty text if none does
  std::string bundled_store;  // that holds the bucket
  Setting multitenancy;

  // Null if the tenant has none of its own.
  [[nodiscard]] const Block* block_of(std::string_view tenant) const;
  // For a tenant with this block of its own, or without one.
  [[nodiscard]] const Setting& retention_with(const Block* own) const;
};

}  // namespace tempo_admission::policy
