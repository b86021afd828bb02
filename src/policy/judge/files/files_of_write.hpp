// Finds Tempo's two files for the rules that need both. A file is in the written object, in its
// neighbour, or in the setup. No rule looks into those places itself.
#pragma once

#include <list>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

enum class Side : bool { stored, written };

[[nodiscard]] constexpr TextFormat other_format(TextFormat format) {
  return format == TextFormat::config ? TextFormat::overrides : TextFormat::config;
}

// There is one for each reading of a review. It borrows both arguments.
class FilesOfWrite {
 public:
  FilesOfWrite(const Review& review, ReviewReadings& readings)
      : review_(review), readings_(readings) {}

  [[nodiscard]] ReviewReadings& readings() const { return readings_; }

  // Wraps `text`, which is one of the rule's files on that side. Pass null for a missing file.
  [[nodiscard]] TempoFile under(const ConfigMapUnderRule& config_map, Side side,
                                const ConfigMapText* text) const;
  // Returns the file of the other format than the rule's: from the same object, even if no rule
  // selects it there, or else from the setup.
  [[nodiscard]] TempoFile counterpart(const ConfigMapUnderRule& config_map, Side side);
  // Returns the tempo.yaml that belongs to the rule's tenants: their counterpart, or else the
  // neighbour's file. Returns null if neither can be read.
  [[nodiscard]] const ReadConfig* config_for_tenants(const ConfigMapUnderRule& config_map,
                                                     Side side);

  // Returns every file on that side which a rule selects as a tempo.yaml.
  [[nodiscard]] std::vector<const ConfigMapText*> configs(const ConfigMapUnderRule& config_map,
                                                          Side side) const;
  // Returns the keys of the rules for tempo.yaml that select the object on either side.
  [[nodiscard]] std::set<std::string> config_keys(const ConfigMapUnderRule& config_map) const;

  // These two return a file of unknown origin if the place is not for this format.
  [[nodiscard]] TempoFile in_setup(TextFormat format, const ChosenVersion& version);
  [[nodiscard]] TempoFile in_neighbour(TextFormat format) const;

  // A neighbour is often guessed from its name. These return false if the path of the overrides
  // file in tempo.yaml shows that the guess is wrong, and true if there is no neighbour.
  [[nodiscard]] bool is_same_installation(const tempo::Setting& overrides_path) const;
  [[nodiscard]] bool is_same_installation(const ReadConfig& config) const;

  // Takes the rules that have checked the object's files, in the order of the policy. The members
  // below need them.
  void set_evaluations(std::vector<ConfigMapUnderRule*> evaluations) {
    evaluations_ = std::move(evaluations);
  }
  [[nodiscard]] std::span<ConfigMapUnderRule* const> evaluations() const { return evaluations_; }
  // Returns the rule that speaks for a file: the first that has the stored object too, or else the
  // first. Returns null if no rule checks such a file in the object.
  [[nodiscard]] ConfigMapUnderRule* find_evaluation(TextFormat format) const;
  [[nodiscard]] TempoFile in_object(TextFormat format, Side side) const;
  [[nodiscard]] FileChange in_object() const;
  // Returns the file from the object if a rule checks it there, else from the neighbour, else from
  // the setup.
  [[nodiscard]] TempoFile find(TextFormat format, Side side);
  // Completes the change for a rule whose verdict depends on the neighbour, which must exist in the
  // review. If its file cannot be read, this returns nullopt, and the writer is told.
  [[nodiscard]] std::optional<FileChange> complete_with_neighbour(const FileChange& change) const;

 private:
  [[nodiscard]] Readings& readings_of(Side side) const {
    return side == Side::written ? readings_.after : readings_.before;
  }

  const Review& review_;
  ReviewReadings& readings_;
  std::vector<ConfigMapUnderRule*> evaluations_;
  std::list<SetupReading> setup_readings_;
};

}  // namespace tempo_admission::policy
