// A Setup describes the files, flags and version that one Tempo will run with, and what of that is
// not known. Every kind of input becomes a Setup, so the rules know nothing of repositories, charts
// or clusters.
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::policy {

using tempo::Text;

// Components that differ in their image or in -config.expand-env read the same files in different
// ways, so each such group has a setup of its own. A default Setup knows nothing. The webhook uses
// that when it sees only the object under review.
struct Setup {
  std::vector<Text> texts = {};

  std::string image_tag = {};      // The tag decides the version unless a flag or a rule does.
  std::string version_label = {};  // A chart will give the object this label.
  // This replaces every other choice, for a caller that judges the possible versions one by one.
  std::optional<ChosenVersion> version = {};

  // This is -config.expand-env. Without a value, the policy decides.
  std::optional<bool> expand_env = {};
  // This is what the files suggest about that flag. It counts only where the policy says `auto`.
  std::optional<bool> likely_expand_env = {};
  std::vector<std::string> targets = {};  // This has the -target of each known process.
  // Each known container comes with its flags and volumes, and the ports that Services lead to.
  std::vector<TempoContainer> containers = {};
  // The overrides files at these paths in the containers are known to be empty.
  std::vector<std::string> files_without_tenants = {};
  // Rules select the overrides file by this object, which holds it. It is nullopt if no such file
  // is known.
  std::optional<kube::PlannedObject> overrides_object = {};
  std::string bundled_store = {};  // This object store is installed and removed with Tempo.
  // If a gateway replaces the names of tenants, this maps each name to its ID.
  std::map<std::string, std::string> tenant_ids = {};

  std::vector<Gap> gaps = {};  // Each gap is a part of the input that is known to be missing.

  // Returns the first text of this format, or null if none is known.
  [[nodiscard]] const Text* text(TextFormat format) const {
    const auto match = std::ranges::find(texts, format, &Text::format);
    return match == texts.end() ? nullptr : &*match;
  }

  // Returns the names that a gateway replaces and that are no tenant's ID. Overrides under such a
  // name apply to nobody.
  [[nodiscard]] std::set<std::string> replaced_names() const {
    std::set<std::string> names;
    for (const auto& [name, id] : tenant_ids) names.insert(name);
    for (const auto& [name, id] : tenant_ids) names.erase(id);
    return names;
  }

  // Returns the index of `element`, which must refer into `texts`.
  [[nodiscard]] std::size_t number_of(const Text& element) const {
    return static_cast<std::size_t>(&element - texts.data());
  }

  friend bool operator==(const Setup&, const Setup&) = default;
};

inline const Setup unknown_setup;

}  // namespace tempo_admission::policy
