// Some checks need both of Tempo's files, tempo.yaml and the overrides file, which are often in two
// ConfigMaps such as "tempo-config" and "tempo-runtime". When either ConfigMap is under review, the
// webhook fetches the other, which is called the neighbour.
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
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

// Says how the two ConfigMaps are known to belong together, in order of precedence.
enum class PairedBy : std::uint8_t {
  policy,      // The policy lists the pair in tempo.neighbours.
  annotation,  // An annotation on the overrides ConfigMap refers to the other ConfigMap.
  chart_names  // The names are NAME-config and NAME-runtime, as in the chart tempo-distributed.
};

// Identifies the ConfigMap with Tempo's other file, before it is fetched.
struct NeighbourName {
  std::string name;
  TextFormat format = TextFormat::config;  // The neighbour holds this kind of file.
  PairedBy paired_by = PairedBy::policy;
};

// Returns whether a rule of the policy checks a file of this kind in the new object.
[[nodiscard]] bool has_selected_file(const Review& review, TextFormat format);

// Returns which ConfigMap holds Tempo's other file and must be fetched. Returns nullopt if the
// review needs no second ConfigMap, or if its name is not known.
[[nodiscard]] std::optional<NeighbourName> neighbour_of(const Review& review);

// Holds the tempo.yaml or overrides file of the fetched ConfigMap. Borrows the review, whose
// `neighbour` must not be null.
struct NeighbourFile {
  // `variables` says whether ${NAME} in the file is expanded, as Tempo does if it runs with
  // -config.expand-env.
  NeighbourFile(const Review& review, Variables variables);

  Readings readings;                    // Parses the file on demand, and keeps the results.
  ChosenVersion version;                // Tempo's version, according to the neighbour's label.
  const ConfigMapText* text = nullptr;  // Null if the file is missing or cannot be unpacked.
};

// Holds the ConfigMap with Tempo's other file, which was fetched for one review.
struct Neighbour {
  Neighbour(const Review& review, const NeighbourName& identity);

  // Returns a message for the user if a check needed this ConfigMap's file and could not read it.
  [[nodiscard]] std::optional<Diagnostic> remark() const;

  // Returns whether the two ConfigMaps really belong together. `overrides_path` is where tempo.yaml
  // expects the overrides file, and may show that Tempo mounts a third ConfigMap instead.
  [[nodiscard]] bool is_pairing_valid(const tempo::Setting& overrides_path) const;

  std::string name;
  PairedBy paired_by;
  const char* setting;   // The user can change `name` here.
  FetchedObject stored;  // The ConfigMap, or the reason why it could not be fetched.
  // A synthetic rule, which only gives the kind of file and the data keys to look under.
  TextRule rule;
  // This ConfigMap has its own CPU budget, so that its size cannot keep the reviewed object from
  // being checked.
  Effort effort;

  // read_file_of_neighbour() caches the file here, and sets `is_unread` if it is missing or cannot
  // be unpacked.
  std::map<Variables, std::unique_ptr<NeighbourFile>> files;
  bool is_unread = false;

  // Makes remark() tell the user that the file could not be read in full. A check sets this only if
  // its verdict depends on the file.
  bool should_report_unread = false;
};

// Returns whether tempo.yaml is expected in a second ConfigMap, rather than in the reviewed one.
[[nodiscard]] inline bool has_config_elsewhere(const Review& review) {
  return review.neighbour != nullptr && review.neighbour->rule.format == TextFormat::config;
}

// Returns the file of the fetched ConfigMap, `review.neighbour`, which owns the result and must not
// be null. ${VARIABLES} in the file are expanded only if they are expanded in `reviewed_files`.
[[nodiscard]] NeighbourFile& read_file_of_neighbour(const Review& review,
                                                    const Readings& reviewed_files);

}  // namespace tempo_admission::policy
