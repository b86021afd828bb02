// Whether a tempo.yaml is valid depends on how Tempo runs. For example, ${BUCKET} is expanded only
// with the flag -config.expand-env. A Setup therefore holds the files, version and flags of one
// Tempo installation, whether those facts come from Helm values, manifests or a cluster.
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

// Describes how a group of Tempo's components runs. They share the image and the setting of
// -config.expand-env. Any member may be empty because the fact is not known.
struct Setup {
  // Each Text is one file that Tempo reads, such as tempo.yaml or the per-tenant overrides.
  std::vector<Text> texts = {};

  // The tag of Tempo's image. It determines the version, unless the user specifies a version in the
  // policy or with this program's option --tempo-version.
  std::string image_tag = {};
  // The label app.kubernetes.io/version that Helm or kustomize will put on the ConfigMap with the
  // files. It determines the version if the image tag does not.
  std::string version_label = {};
  // If this is set, the version is already chosen, and the tag and the label are ignored.
  std::optional<ChosenVersion> version = {};

  // Whether Tempo runs with -config.expand-env. If this is nullopt, the policy's setting applies.
  std::optional<bool> expand_env = {};
  // A guess at -config.expand-env, based on the user's files. It is used only if the policy's
  // setting is `auto`.
  std::optional<bool> likely_expand_env = {};
  std::vector<std::string> targets = {};  // The values of Tempo's flag -target.
  // These containers run Tempo. Each has its flags, volumes and ports.
  std::vector<TempoContainer> containers = {};
  // Each string is the path of an empty overrides file, as the containers see it.
  std::vector<std::string> files_without_tenants = {};
  // This describes the ConfigMap that will hold the overrides file. The selectors of the policy's
  // rules are matched against that ConfigMap.
  std::optional<kube::PlannedObject> overrides_object = {};
  // "MinIO" if Tempo's chart also installs that object store, or else empty. Removing the store
  // would remove the traces.
  std::string bundled_store = {};
  // A gateway in front of Tempo may replace each tenant's name with an ID. This maps name to ID.
  std::map<std::string, std::string> tenant_ids = {};

  // The inputs that could not be read, such as a mounted file.
  std::vector<Gap> gaps = {};

  // Returns the first file of this format, or null if none is known.
  [[nodiscard]] const Text* text(TextFormat format) const {
    const auto match = std::ranges::find(texts, format, &Text::format);
    return match == texts.end() ? nullptr : &*match;
  }

  // Returns the tenant names that never reach Tempo, because the gateway replaces them. Overrides
  // under such a name apply to nobody.
  [[nodiscard]] std::set<std::string> tenant_names_replaced_by_gateway() const {
    std::set<std::string> names;
    for (const auto& [name, id] : tenant_ids) names.insert(name);
    for (const auto& [name, id] : tenant_ids) names.erase(id);
    return names;
  }

  // Returns the index of `element`, which must refer into `texts`.
  [[nodiscard]] std::size_t index_of_text(const Text& element) const {
    return static_cast<std::size_t>(&element - texts.data());
  }

  friend bool operator==(const Setup&, const Setup&) = default;
};

// The webhook uses this empty setup when it sees only the object under review.
inline const Setup unknown_setup;

}  // namespace tempo_admission::policy
