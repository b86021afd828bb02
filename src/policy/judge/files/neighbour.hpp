// The stored ConfigMap with the other one of Tempo's two files.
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

// What says that the two ConfigMaps belong together.
enum class PairedBy : std::uint8_t { policy, annotation, chart_names };

struct NeighbourName {
  std::string name;
  TextFormat format = TextFormat::config;  // of the file that it has
  PairedBy paired_by = PairedBy::policy;
};

// Whether a rule selects a file of this kind in the new object.
[[nodiscard]] bool has_selected_file(const Review& review, TextFormat format);

// By tempo.neighbours of the policy, else by the annotation of tempo-tenants, else by the names of
// tempo-distributed. nullopt if none says it, or if the review has no use for it.
[[nodiscard]] std::optional<NeighbourName> neighbour_of(const Review& review);

struct NeighbourFile;

// It has a budget of its own, so that it cannot keep any rule from judging the review's object.
struct Neighbour {
  Neighbour(const Review& review, const NeighbourName& named);

  // configmap/not-read, if the review has missed the file.
  [[nodiscard]] std::optional<Diagnostic> remark() const;

  // Whether a tempo.yaml with this path of the overrides reads the tenants of this pair, or none.
  [[nodiscard]] bool is_paired_for(const tempo::Setting& path) const;

  std::string name;
  PairedBy paired_by;
  FetchedObject stored;
  TextRule rule;  // has the format and the keys of its file
  Effort effort;
  // A later write of it, or of a workload that mounts it, is refused if it harms beside this
  // object.
  bool is_guarded;
  bool is_absent = false;  // the API server has no such ConfigMap
  bool is_unread = false;  // it has no file that can be read
  bool is_missed = false;  // the answer may have been another one with the file
  Decision warnings;       // about both files; they hold whether or not Tempo expands variables
  std::map<Variables, std::unique_ptr<NeighbourFile>> files;  // as far as they have been read
};

[[nodiscard]] inline bool has_config_elsewhere(const Review& review) {
  return review.neighbour != nullptr && review.neighbour->rule.format == TextFormat::config;
}

// The neighbour's file, with or without expanding variables. Borrows the review, which must have a
// neighbour.
struct NeighbourFile {
  NeighbourFile(const Review& review, Variables variables);

  Readings readings;
  ChosenVersion version;                // by its own label
  const ConfigMapText* text = nullptr;  // null if there is none that can be read
};

// Reads the file once for each way of treating variables. It lives as long as the neighbour.
[[nodiscard]] NeighbourFile& neighbour_file(const Review& review, const Readings& read_like);

}  // namespace tempo_admission::policy
