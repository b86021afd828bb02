// Installations together with their `Setup`. They serve the features that need all files of an
// installation at once, such as computing tenant limits and comparing two states.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::check {

// Describes where one of the files in a `Setup` comes from.
struct TextSource {
  // The ConfigMap key or the file's name. Empty if a chart or the operator generates the file.
  std::string key = {};
  // The user's files that positions map to. Positions count lines as if these files were
  // concatenated, and the key is the number of lines that precede a file.
  std::map<std::uint32_t, std::string> files = {};
  // The JSON of the ConfigMap that holds the file, or of a placeholder ConfigMap.
  std::string object = {};
  policy::Holder holder = {};
  // For limits from the tempo-tenants chart, the name of their ConfigMap. Empty if they are part of
  // a Tempo release.
  std::string config_map = {};

  // Returns the location in the user's files of a position in `text`. If the user did not write
  // that part of `text`, the result has an empty file name and line 0.
  [[nodiscard]] Place place_of(const policy::Text& text, Position position) const;
};

// An installation, or the part of it that some of the files describe. If the setup has several
// complete tempo.yaml files, they are alternatives, one for each possible chart version. If it has
// no overrides file, the tenants are unknown.
struct ResolvedInstallation {
  discovery::Installation installation;
  policy::Setup setup = {.gaps = installation.gaps};
  std::vector<TextSource> sources = {};  // parallel to setup.texts

  void add(policy::Text text, TextSource source);
  // Calls TextSource::place_of() for `text`, which must be an element of `setup.texts`.
  [[nodiscard]] Place place_of(const policy::Text& text, Position position) const {
    return sources[setup.index_of_text(text)].place_of(text, position);
  }
  // If this installation consists only of the limits of a tempo-tenants release, returns the name
  // of their ConfigMap. Otherwise returns "".
  [[nodiscard]] std::string config_map() const {
    return sources.size() == 1 ? sources.front().config_map : "";
  }
  // Returns the object that holds the file of this format, or an empty object if there is no such
  // file.
  [[nodiscard]] kube::PlannedObject holder_object(policy::TextFormat format) const;
  // Returns the namespace that Tempo runs in, or "" if it is unknown.
  [[nodiscard]] std::string namespace_name() const;
  // Returns the name of the chart, or the kind of the operator resource, that generates the files.
  // Returns "" if there is neither.
  [[nodiscard]] std::string_view writer() const;
};

// Returns the installation's setup with the Tempo version filled in. The first policy rule that
// applies to its tempo.yaml chooses the version.
[[nodiscard]] policy::Setup setup_with_version(const policy::Policy& policy,
                                               const policy::Terms& terms,
                                               const ResolvedInstallation& resolved);

struct ResolvedInstallations {
  std::vector<ResolvedInstallation> tempos;
  // Declared-tenants files. They are kept separately because they do not specify an installation.
  std::vector<ResolvedInstallation> declarations;
};

// Returns the readable objects of a declared-tenants file, or none if `declaration` is null.
[[nodiscard]] tempo::DeclaredObjects declared_objects(const ResolvedInstallation* declaration);

// Returns the tenants that are declared for this installation's gateway, including inactive ones.
[[nodiscard]] std::map<std::string, tempo::DeclaredObjects::Tenant> declared_tenants(
    const ResolvedInstallation& resolved, const ResolvedInstallations& installations);

// Returns the path of the overrides file that the tempo.yaml `config` refers to. Returns "" if it
// has none, and nullopt if the path depends on the environment. A container's flag takes precedence
// over tempo.yaml.
[[nodiscard]] std::optional<std::string> overrides_file_path(
    std::string_view config, bool expands_env, std::span<const TempoContainer> containers);

// Merges the parts that belong to the same installation, as determined by discovery.
[[nodiscard]] ResolvedInstallations join_parts(const policy::Policy& policy,
                                               const policy::Terms& terms,
                                               std::vector<ResolvedInstallation> parts);

}  // namespace tempo_admission::check
