// What a check is given: texts, and what is known about them. Knows nothing of flags or files.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

// A text that was handed in.
struct NamedText {
  std::string file;  // as named on the command line
  std::string text;

  friend bool operator==(const NamedText&, const NamedText&) = default;
};

enum class InputKind : std::uint8_t { manifests, overrides, helm_values, config };

struct CheckOptions {
  InputKind input = InputKind::manifests;
  std::optional<kube::Phase> phase = {};     // nullopt: mutate, then validate the result
  std::optional<policy::Mode> ceiling = {};  // the mode of findings that no rule makes
  // A command always has a time. Without one, all that has an end date counts as expired.
  std::optional<std::chrono::sys_seconds> now = std::chrono::sys_seconds();
  std::string namespace_name = "default";  // of objects that name none
  policy::Terms tempo = {};
  // tempo.upgraded_from was given; otherwise it is a guess, and the files may say another version.
  bool names_running_version = false;
  helm::ChartVersion chart = {};  // of values; empty: the files say it, or their keys do
  // Those that read the texts; they must outlive the check. Without any, values say themselves how
  // they are merged, and other files have only the flags above.
  std::span<const discovery::Installation* const> installations = {};
  // The files were not named, so documents and objects in them that are not Tempo's are skipped.
  bool is_search = false;
  // The file that each secret annotation value came from. Results have its name in the value's
  // place, and no edit writes such a value.
  std::map<std::string, std::string> file_of_value = {};
  bool include_installation_parts = false;  // the run also has the parts of its installations
  Effort* effort_for_losses = nullptr;      // shared by all comparisons; nullptr: no limit
  std::string release = {};                 // that the confirmations of a review name

  // The webhook asks, so no file gets more findings or more steps than the policy's limits allow.
  [[nodiscard]] bool is_review() const { return tempo.asker == policy::Asker::rollout; }
  // Whether the user has said where objects without a namespace go.
  [[nodiscard]] bool has_explicit_namespace() const { return namespace_name != "default"; }
};

// Where corrected texts go.
struct FixTarget {
  // Is called once for each text, changed or not, with `after` in the encoding of `before`. After
  // an error, the text counts as unchanged.
  std::function<Result<void>(const NamedText& before, const std::string& after)> write;
  bool is_preview = false;  // `write` only shows the changes
};

}  // namespace tempo_admission::check
