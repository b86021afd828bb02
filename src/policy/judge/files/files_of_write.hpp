// Finds tempo.yaml and the overrides file for the rules that need both. Each file is in the written
// object, in its neighbour ConfigMap, or in the `Setup`. Rules do not search these sources
// directly.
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

// Gives access to Tempo's two files before and after a write. A review has one instance for each
// reading: with and without expansion of variables. It borrows both constructor arguments.
class FilesOfWrite {
 public:
  FilesOfWrite(const Review& review, ReviewReadings& readings)
      : review_(review), readings_(readings) {}

  [[nodiscard]] ReviewReadings& readings() const { return readings_; }

  // Returns a TempoFile for `text`, which is one of the files that `config_map.rule` checks on that
  // side of the write. Pass null for a missing file.
  [[nodiscard]] TempoFile under(const ConfigMapUnderRule& config_map, Side side,
                                const ConfigMapText* text) const;
  // Returns tempo.yaml if the rule is for overrides, and the overrides file if the rule is for
  // tempo.yaml. The file comes from the same object, even if no rule selects it there, or else from
  // the setup.
  [[nodiscard]] TempoFile counterpart(const ConfigMapUnderRule& config_map, Side side);
  // Returns the tempo.yaml that belongs to the overrides that the rule checks: the result of
  // counterpart(), or else the neighbour's file. Returns null if neither can be read.
  [[nodiscard]] const ReadConfig* config_for_tenants(const ConfigMapUnderRule& config_map,
                                                     Side side);

  // Returns every file on that side of the write that a rule selects as a tempo.yaml.
  [[nodiscard]] std::vector<const ConfigMapText*> configs(const ConfigMapUnderRule& config_map,
                                                          Side side) const;
  // Returns the keys of the rules for tempo.yaml that select the object on either side.
  [[nodiscard]] std::set<std::string> config_keys(const ConfigMapUnderRule& config_map) const;

  // Return the file of this format from the setup or from the neighbour. The result has the origin
  // `unknown` if that source does not provide this format.
  [[nodiscard]] TempoFile in_setup(TextFormat format, const ChosenVersion& version);
  [[nodiscard]] TempoFile in_neighbour(TextFormat format) const;

  // Return whether the reviewed ConfigMap and its neighbour belong to the same Tempo installation.
  // A neighbour is often guessed from its name, and the path of the overrides file in tempo.yaml
  // can show that the guess is wrong. The result is true if there is no neighbour.
  [[nodiscard]] bool is_same_installation(const tempo::Setting& overrides_path) const;
  [[nodiscard]] bool is_same_installation(const ReadConfig& config) const;

  // Stores each rule's check of the object's files, in the order of the policy. Call this before
  // any of the member functions below.
  void set_evaluations(std::vector<ConfigMapUnderRule*> evaluations) {
    evaluations_ = std::move(evaluations);
  }
  [[nodiscard]] std::span<ConfigMapUnderRule* const> evaluations() const { return evaluations_; }
  // Returns the check of the rule that is responsible for a file of this format: the first rule
  // that also selects the stored object, or else the first rule. Returns null if no rule checks
  // such a file in the object.
  [[nodiscard]] ConfigMapUnderRule* find_evaluation(TextFormat format) const;
  [[nodiscard]] TempoFile in_object(TextFormat format, Side side) const;
  [[nodiscard]] FileChange in_object() const;
  // Returns the file from the object if a rule checks it there, else from the neighbour, else from
  // the setup.
  [[nodiscard]] TempoFile find(TextFormat format, Side side);
  // Adds the neighbour's file to both sides of the change, for a rule whose verdict depends on that
  // file. The review must have a neighbour. If the file cannot be read, this returns nullopt, and
  // the failure is reported to the user.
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
