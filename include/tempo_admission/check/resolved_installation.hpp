// Installations together with their `Setup`: Tempo's files, image and flags. They are used wherever
// all files of an installation are needed at once, such as to compute tenant limits or to compare a
// pull request with its base.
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
  // The names of the user's source files. Line numbers run through all of them as if they were
  // concatenated, so each file's key is the number of lines before it.
  std::map<std::uint32_t, std::string> files = {};
  // The JSON of the ConfigMap that holds the file, or of a placeholder ConfigMap.
  std::string object = {};
  policy::Holder holder = {};
  // If the tempo-tenants chart generates this overrides file, the name of the ConfigMap that holds
  // it. Empty if the file is part of Tempo's own Helm release.
  std::string config_map = {};

  // Returns the location in the user's files of a position in `text`. If the user did not write
  // that part of `text`, the result has an empty file name and line 0.
  [[nodiscard]] Place place_of(const policy::Text& text, Position position) const;
};

// An installation, or the part of it that one group of files describes. `setup` may hold several
// complete tempo.yaml files, which are alternatives: one for each possible chart version. If
// `setup` holds no overrides file, the tenants are unknown.
struct ResolvedInstallation {
  discovery::Installation installation;
  policy::Setup setup = {.gaps = installation.gaps};
  std::vector<TextSource> sources = {};  // parallel to setup.texts

  void add(policy::Text text, TextSource source);
  // Calls TextSource::place_of() for `text`, which must be an element of `setup.texts`.
  [[nodiscard]] Place place_of(const policy::Text& text, Position position) const {
    return sources[setup.index_of_text(text)].place_of(text, position);
  }
  // If this installation consists only of the overrides file that a release of the tempo-tenants
  // chart generates, returns the name of that file's ConfigMap. Otherwise returns "".
  [[nodiscard]] std::string config_map() const {
    return sources.size() == 1 ? sources.front().config_map : "";
  }
  // Returns the object that holds the file of this format, or an empty object if there is no such
  // file.
  [[nodiscard]] kube::PlannedObject object_holding_file(policy::TextFormat format) const;
  // Returns the namespace that Tempo runs in, or "" if it is unknown.
  [[nodiscard]] std::string namespace_name() const;
  // Returns the name of the chart, or the kind of the operator resource, that generates the files.
  // Returns "" if there is neither.
  [[nodiscard]] std::string_view writer() const;
};

// Returns the installation's setup with the Tempo version filled in. The first policy rule that
// applies to its tempo.yaml chooses the version.
[[nodiscard]] policy::Setup setup_with_chosen_tempo_version(const policy::Policy& policy,
                                                            const policy::Terms& terms,
                                                            const ResolvedInstallation& resolved);

struct ResolvedInstallations {
  std::vector<ResolvedInstallation> tempos;
  // The files that declare tenants and tokens. They are kept apart from `tempos`, because such a
  // file does not say which installation it is for.
  std::vector<ResolvedInstallation> declarations;
};

// Returns the readable objects of a declared-tenants file, or none if `declaration` is null.
[[nodiscard]] tempo::DeclaredObjects declared_objects(const ResolvedInstallation* declaration);

// Returns the tenants that are declared for this installation's gateway, including inactive ones.
[[nodiscard]] std::map<std::string, tempo::DeclaredObjects::Tenant> declared_tenants(
    const ResolvedInstallation& resolved, const ResolvedInstallations& installations);

// Returns the path of the overrides file that Tempo reads, given the contents of its tempo.yaml in
// `config`. A container's flag takes precedence over tempo.yaml. Returns "" if no overrides file is
// configured, and nullopt if the path depends on the environment.
[[nodiscard]] std::optional<std::string> overrides_file_path(
    std::string_view config, bool expands_env, std::span<const TempoContainer> containers);

// Combines partial descriptions of installations, such as one for each group of files, into whole
// installations. Discovery has already determined which installation each part belongs to.
[[nodiscard]] ResolvedInstallations merge_partial_installations(
    const policy::Policy& policy, const policy::Terms& terms,
    std::vector<ResolvedInstallation> parts);

}  // namespace tempo_admission::check
