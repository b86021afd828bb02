// What one Tempo will really run with, and what of that is not known. Every way in makes this
// value, and the rules read no other. Knows nothing of repositories, charts or clusters.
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
// ways, so each such group has a setup of its own. In a default one nothing is known, which is what
// the webhook sees beside its object.
struct Setup {
  std::vector<Text> texts = {};

  std::string image_tag = {};      // it decides the version unless a flag or a rule does
  std::string version_label = {};  // that a chart will give the object
  // Replaces every other choice, for a caller that judges the possible versions one by one.
  std::optional<ChosenVersion> version = {};

  std::optional<bool> expand_env = {};  // -config.expand-env; nullopt: the policy says it
  // What the files suggest about that flag. It counts only where the policy says `auto`.
  std::optional<bool> likely_expand_env = {};
  std::vector<std::string> targets = {};  // -target of each process; empty: none is known
  // With their flags and volumes, and the ports that Services lead to; empty: none is known.
  std::vector<TempoContainer> containers = {};
  // Paths, in those containers, of overrides files that are known to be empty.
  std::vector<std::string> files_without_tenants = {};
  // What holds the overrides file, for the rules that select it; nullopt if no such file is known.
  std::optional<kube::PlannedObject> overrides_object = {};
  std::string bundled_store = {};  // an object store that is installed and removed with Tempo
  std::map<std::string, std::string> tenant_ids = {};  // by name, if a gateway replaces names

  std::vector<Gap> gaps = {};  // none: nothing is known to be missing

  // The first text of this format; null if none is known.
  [[nodiscard]] const Text* text(TextFormat format) const {
    const auto found = std::ranges::find(texts, format, &Text::format);
    return found == texts.end() ? nullptr : &*found;
  }

  // The names that a gateway replaces and that are nobody's ID. A block under one applies to
  // nobody.
  [[nodiscard]] std::set<std::string> replaced_names() const {
    std::set<std::string> names;
    for (const auto& [name, id] : tenant_ids) names.insert(name);
    for (const auto& [name, id] : tenant_ids) names.erase(id);
    return names;
  }

  // The index in `texts` of one of them.
  [[nodiscard]] std::size_t number_of(const Text& own) const {
    return static_cast<std::size_t>(&own - texts.data());
  }

  friend bool operator==(const Setup&, const Setup&) = default;
};

inline const Setup unknown_setup;

}  // namespace tempo_admission::policy
