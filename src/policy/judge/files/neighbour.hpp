// If tempo.yaml and the overrides file are in two ConfigMaps, the neighbour is the stored one that
// is not under review.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

// Names the source which says that the two ConfigMaps belong together.
enum class PairedBy : std::uint8_t { policy, annotation, chart_names };

struct NeighbourName {
  std::string name;
  TextFormat format = TextFormat::config;  // The neighbour holds this kind of file.
  PairedBy paired_by = PairedBy::policy;
};

// Returns whether a rule selects a file of this kind in the new object.
[[nodiscard]] bool has_selected_file(const Review& review, TextFormat format);

// Returns the neighbour's name from tempo.neighbours of the policy, else from the annotation of the
// chart tempo-tenants, else by the names that tempo-distributed uses. Returns nullopt if none of
// them applies, or if the review needs no neighbour.
[[nodiscard]] std::optional<NeighbourName> neighbour_of(const Review& review);

struct NeighbourFile;

// Holds the fetched neighbour during one review. It has its own budget of work, `effort`, so that
// reading it cannot keep any rule from checking the reviewed object.
struct Neighbour {
  Neighbour(const Review& review, const NeighbourName& identity);

  // Returns configmap/not-read if the review needed the neighbour's file and did not get it.
  [[nodiscard]] std::optional<Diagnostic> remark() const;

  // Returns whether the two ConfigMaps belong together, given the path of the overrides file in
  // tempo.yaml. It is false if the path suggests that Tempo gets its overrides from elsewhere.
  [[nodiscard]] bool is_paired_for(const tempo::Setting& path) const;

  std::string name;
  PairedBy paired_by;
  FetchedObject stored;
  TextRule rule;  // It has only the format and the keys of the neighbour's file.
  Effort effort;
  // If this is set, a later write of the neighbour, or of a workload that mounts it, is refused if
  // it does harm together with the reviewed object.
  bool is_guarded;
  bool is_absent = false;  // The API server has no such ConfigMap.
  bool is_unread = false;  // The ConfigMap has no file that can be read.
  bool is_missed = false;  // With the file, the verdict might have been different.
  // These are about both files together, and hold whether or not Tempo expands variables.
  Decision warnings;
  std::map<Variables, std::unique_ptr<NeighbourFile>> files;  // neighbour_file() fills this.
};

[[nodiscard]] inline bool has_config_elsewhere(const Review& review) {
  return review.neighbour != nullptr && review.neighbour->rule.format == TextFormat::config;
}

// Holds the neighbour's file, parsed with or without expanding variables. It borrows the review,
// which must have a neighbour.
struct NeighbourFile {
  NeighbourFile(const Review& review, Variables variables);

  Readings readings;
  ChosenVersion version;                // It is chosen by the neighbour's own label.
  const ConfigMapText* text = nullptr;  // It is null if no file can be read.
};

// Reads the file once for each way of treating variables. It lives as long as the neighbour.
[[nodiscard]] NeighbourFile& neighbour_file(const Review& review, const Readings& read_like);

}  // namespace tempo_admission::policy
