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

// Identifies a neighbour before it is fetched.
struct NeighbourName {
  std::string name;
  TextFormat format = TextFormat::config;  // The neighbour holds this kind of file.
  PairedBy paired_by = PairedBy::policy;
};

// Returns whether a rule of the policy checks a file of this kind in the new object.
[[nodiscard]] bool has_selected_file(const Review& review, TextFormat format);

// Returns which ConfigMap to fetch, or nullopt if the review needs no neighbour or none is known.
[[nodiscard]] std::optional<NeighbourName> neighbour_of(const Review& review);

// Holds the file that is in the neighbour. Borrows the review, which must have a neighbour.
struct NeighbourFile {
  // `variables` says whether ${NAME} in the file is expanded, as Tempo does if it runs with
  // -config.expand-env.
  NeighbourFile(const Review& review, Variables variables);

  Readings readings;                    // Parses the file on demand, and keeps the results.
  ChosenVersion version;                // Tempo's version, according to the neighbour's label.
  const ConfigMapText* text = nullptr;  // Null if the file is missing or cannot be unpacked.
};

// Holds the fetched neighbour during one review, and what the checks have learned from it.
struct Neighbour {
  Neighbour(const Review& review, const NeighbourName& identity);

  // Returns a message for the user if a check needed the neighbour's file and could not read it.
  [[nodiscard]] std::optional<Diagnostic> remark() const;

  // Returns whether the two ConfigMaps really belong together. `overrides_path` is where tempo.yaml
  // expects the overrides file, and may show that Tempo mounts a third ConfigMap instead.
  [[nodiscard]] bool is_pairing_valid(const tempo::Setting& overrides_path) const;

  std::string name;
  PairedBy paired_by;
  FetchedObject stored;  // The ConfigMap, or the reason why it could not be fetched.
  TextRule rule;  // A synthetic rule that only gives the format and the possible keys of the file.
  // The neighbour has its own budget of work, so that a huge neighbour cannot keep the reviewed
  // object from being checked.
  Effort effort;
  // True if the policy has `strictUpdates`. A check may then rely on the neighbour's contents,
  // because an edit of the neighbour that loses traces is refused, even if only both files together
  // show the loss.
  bool is_guarded;

  // read_neighbour_file() caches its results here, and sets `is_unread` if a result has no text.
  std::map<Variables, std::unique_ptr<NeighbourFile>> files;
  bool is_unread = false;

  // A check sets this flag if its verdict depends on the file, and it could not read all of the
  // file. Only then does remark() report the failure.
  bool should_report_unread = false;
};

// Returns whether the review has a neighbour that should hold tempo.yaml.
[[nodiscard]] inline bool has_config_elsewhere(const Review& review) {
  return review.neighbour != nullptr && review.neighbour->rule.format == TextFormat::config;
}

// Returns the neighbour's file, in which variables are expanded only if they are expanded in
// `reviewed_files`. The result belongs to `review.neighbour`, which must not be null.
[[nodiscard]] NeighbourFile& read_neighbour_file(const Review& review,
                                                 const Readings& reviewed_files);

}  // namespace tempo_admission::policy
