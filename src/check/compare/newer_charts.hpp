// Decides what a comparison must doubt if a chart or a deployment tool is newer than this program.
// Both are judged by what is known of them, and only their new keys are doubted.
#pragma once

#include <optional>
#include <string>
#include "tempo_admission/check/comparison.hpp"

namespace tempo_admission::check {

// The functions in this file require both sides of the pair.

// Why a loss that the files show may not happen. The members are empty if nothing is in doubt.
struct LossDoubt {
  std::string reason = {};
  // If not empty, this replaces the advice to restore an old key, which the chart may not read.
  std::string hint = {};
};
[[nodiscard]] LossDoubt find_doubt_about_losses(const InstallationPair& pair);

// A change whose effect on stored traces the built-in chart data cannot tell.
struct UncomparedChange {
  std::string message;
  std::string hint;
  bool needs_confirmation = false;
};
[[nodiscard]] std::optional<UncomparedChange> find_uncompared_change(const InstallationPair& pair);

}  // namespace tempo_admission::check
