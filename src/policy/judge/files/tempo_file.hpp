// Views of tempo.yaml, of the overrides file and of the pair of both, independent of where the
// files come from. The files are parsed on demand.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

// Caches the parse results for a file that the caller supplied in the `Setup`. (`Readings` does the
// same for the files of a Kubernetes object.)
struct SetupFileParseCache {
  const Text* text = nullptr;
  ChosenVersion version;
  tempo::TempoProcess process;
  std::optional<ReadConfig> config = {};
  tempo::SharedJudgement tenants = {};
};

// A view of tempo.yaml or of the overrides file. It is valid as long as its FilesOfWrite.
struct TempoFile {
  enum class Origin : std::uint8_t { unknown, object, neighbour, setup };

  Origin origin = Origin::unknown;
  TextFormat format = TextFormat::config;
  std::string_view key = {};               // A missing file has the first key of its rule.
  const ChosenVersion* version = nullptr;  // The version of Tempo that reads the file.
  // The next three members are set for a file in the reviewed object or in a fetched ConfigMap.
  // `text` is null if the file is missing.
  const TextRule* rule = nullptr;
  Readings* readings = nullptr;
  const ConfigMapText* text = nullptr;
  SetupFileParseCache* of_setup = nullptr;

  [[nodiscard]] bool is_present() const { return text != nullptr || of_setup != nullptr; }
  // Returns whether the file is present, and its contents could not be determined.
  [[nodiscard]] bool is_unreadable() const;
  // Returns whether Tempo would reject the file. If a tempo.yaml comes from the caller's `Setup`,
  // only decoding errors count, because that file is not validated here.
  [[nodiscard]] bool is_refused() const;
  // Returns whether all of the file is known, and Tempo may load it.
  [[nodiscard]] bool is_usable() const;
  // Returns whether messages may quote the file. They may not quote the neighbour, or a Secret of
  // the setup, because the requesting user may have no right to read it.
  [[nodiscard]] bool may_be_quoted() const;
  [[nodiscard]] bool has_same_text(const TempoFile& other) const;

  // Returns the parsed tempo.yaml, or null if it is missing or unreadable.
  [[nodiscard]] const ReadConfig* config() const;
  // Returns a parsed overrides file. A missing file counts as a valid one without tenants.
  [[nodiscard]] const tempo::OverridesJudgement& tenants() const;
  // Adds the file's contents to `sources`, unless it is unknown or unreadable.
  void add_to(tempo::ConfigSources& sources) const;
};

// Holds Tempo's two files, either before or after a write. At least one has a known `origin`.
struct FilePair {
  TempoFile config;
  TempoFile overrides;

  [[nodiscard]] const TempoFile& file(TextFormat format) const {
    return format == TextFormat::config ? config : overrides;
  }
  // Returns a copy of this pair in which `replacement` replaces the file of the same format.
  [[nodiscard]] FilePair with_file(const TempoFile& replacement) const;

  [[nodiscard]] bool has_config() const { return config.is_present(); }
  [[nodiscard]] bool is_unreadable() const {
    return config.is_unreadable() || overrides.is_unreadable();
  }
  [[nodiscard]] bool is_refused() const { return overrides.is_refused() || config.is_refused(); }
  // Returns whether both pairs have the same contents, and are for the same release of Tempo.
  [[nodiscard]] bool is_same(const FilePair& other) const;
  // Returns whether `version` is another release of Tempo that may be running, since the real
  // release is uncertain, and would load this tempo.yaml.
  [[nodiscard]] bool may_be_loaded_by_tempo_version(tempo::Version version) const;

  // Estimates the CPU instructions for retention_and_storage(), and for looking up a suppression
  // for each tenant.
  [[nodiscard]] std::uint64_t estimate_cpu_instructions(const Model& model) const;
  // Returns how long and where Tempo keeps traces with these files and the flags of `setup`. Pass
  // `older_version` to learn how an older version of Tempo would interpret the same tempo.yaml.
  [[nodiscard]] RetentionAndStorage retention_and_storage(
      const Setup& setup = unknown_setup,
      std::optional<tempo::Version> older_version = std::nullopt) const;
};

struct FileChange {
  FilePair before;
  FilePair after;

  // Returns the change with `unchanged` on both sides.
  [[nodiscard]] FileChange with_unchanged_file(const TempoFile& unchanged) const {
    return {.before = before.with_file(unchanged), .after = after.with_file(unchanged)};
  }
};

}  // namespace tempo_admission::policy
