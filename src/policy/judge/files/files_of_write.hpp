// Finds tempo.yaml and the overrides file for the checks that need both, so that the checks need
// not search themselves. A file can have three sources:
// - the object that the request writes;
// - the "neighbour", a fetched ConfigMap that holds Tempo's other file;
// - the `Setup`, which has the files that the caller already knows, as from a repository.
#pragma once

#include <list>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

enum class Side : bool { stored, written };

[[nodiscard]] constexpr TextFormat other_tempo_file_format(TextFormat format) {
  return format == TextFormat::config ? TextFormat::overrides : TextFormat::config;
}

// Gives access to Tempo's two files before and after a write. A review may check the files both
// with and without expanding ${VARIABLES}, and has one instance for each pass. It borrows both
// constructor arguments.
class FilesOfWrite {
 public:
  FilesOfWrite(const Review& review, ReviewReadings& readings)
      : review_(review), readings_(readings) {}

  [[nodiscard]] ReviewReadings& readings() const { return readings_; }
  [[nodiscard]] Readings& parse_cache_for(Side side) const {
    return side == Side::written ? readings_.after : readings_.before;
  }

  // Wraps `text` as a TempoFile. `text` is a file that `config_map.rule` checks in the stored or
  // the new object, as `side` says. Pass null for a missing file.
  [[nodiscard]] TempoFile under(const ConfigMapUnderRule& config_map, Side side,
                                const ConfigMapText* text) const;
  // Returns Tempo's other file: tempo.yaml if the rule checks the overrides, and vice versa. The
  // file comes from the same object, even if no rule selects it there, or else from the files that
  // the caller supplied in the `Setup`.
  [[nodiscard]] TempoFile counterpart(const ConfigMapUnderRule& config_map, Side side);
  // Returns the tempo.yaml that goes with the overrides that the rule checks. It is looked up in
  // the same object, then in the `Setup`, then in the fetched ConfigMap.
  [[nodiscard]] TempoFile config_file_for_tenants(const ConfigMapUnderRule& config_map, Side side);
  // Returns that file's contents, or null if it is missing, unreadable or from another
  // installation.
  [[nodiscard]] const ReadConfig* config_for_tenants(const ConfigMapUnderRule& config_map,
                                                     Side side);

  // Returns every file that a rule selects as a tempo.yaml, in the stored or the new object.
  [[nodiscard]] std::vector<const ConfigMapText*> configs(const ConfigMapUnderRule& config_map,
                                                          Side side) const;
  // Returns the data keys of all rules for tempo.yaml that select the stored or the new object.
  [[nodiscard]] std::set<std::string> config_keys(const ConfigMapUnderRule& config_map) const;

  // These return tempo.yaml or the overrides file from one source: the caller's `Setup`, or the
  // fetched ConfigMap. If that source does not provide the file, the result's `origin` is
  // `unknown`.
  [[nodiscard]] TempoFile in_setup(TextFormat format, const ChosenVersion& version);
  [[nodiscard]] TempoFile in_neighbour(TextFormat format) const;

  // These return whether the reviewed and the fetched ConfigMap belong to the same Tempo
  // installation. The two are often paired only by their names, and the path of the overrides file
  // in tempo.yaml can show that this guess is wrong. The result is true if the review has no second
  // ConfigMap.
  [[nodiscard]] bool is_same_installation(const tempo::Setting& overrides_path) const;
  [[nodiscard]] bool is_same_installation(const ReadConfig& config) const;

 private:
  const Review& review_;
  ReviewReadings& readings_;
  std::list<SetupFileParseCache> setup_readings_;
};

// Returns `change` with its missing file filled in from the fetched ConfigMap. That ConfigMap may
// be large, so whatever is left of `spare_budget` moves to its budget. If the file cannot be read,
// this returns nullopt and has the failure reported, so call it only if the verdict depends on the
// file.
[[nodiscard]] std::optional<FileChange> complete_from_neighbour(const FileChange& change,
                                                                const FilesOfWrite& files,
                                                                Neighbour& neighbour,
                                                                Effort& spare_budget);

}  // namespace tempo_admission::policy
