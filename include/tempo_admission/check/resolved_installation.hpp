// Whole installations with their setups, for what needs all files of one Tempo at once: the limits
// of its tenants, and the comparison of two states.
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

// Where a text of a setup is written.
struct TextSource {
  std::string key = {};  // or the file's name; empty if a chart or the operator makes the text
  // The files that the text's origin leads to, by the number of lines before each.
  std::map<std::uint32_t, std::string> files = {};
  std::string object = {};  // the JSON of the ConfigMap that holds the text, or stands for it
  policy::Holder holder = {};
  std::string config_map = {};  // of limits of tempo-tenants, unless a release of Tempo has them

  // Without a file and a line if the user did not write what is at this position of the text.
  [[nodiscard]] Place place_of(const policy::Text& text, Position position) const;
};

// An installation, or the part of it that some files show. Several whole texts for tempo.yaml are
// alternatives, one for each release that its chart may be. Without a text for the tenants, they
// are not known.
struct ResolvedInstallation {
  discovery::Installation installation;
  policy::Setup setup = {.gaps = installation.gaps};
  std::vector<TextSource> sources = {};  // one for each text of the setup

  void add(policy::Text text, TextSource source);
  // As TextSource::place_of(), for one of the setup's texts.
  [[nodiscard]] Place place_of(const policy::Text& text, Position position) const {
    return sources[setup.index_of_text(text)].place_of(text, position);
  }
  // The name of their ConfigMap if these are only the limits of a release of tempo-tenants.
  [[nodiscard]] std::string config_map() const {
    return sources.size() == 1 ? sources.front().config_map : "";
  }
  // The object that holds its file of this format; empty if it has no such file.
  [[nodiscard]] kube::PlannedObject holder_object(policy::TextFormat format) const;
  // The namespace that Tempo runs in; empty if nothing says it.
  [[nodiscard]] std::string namespace_name() const;
  // What makes its files: a chart's name, or the kind of the operator's resource; may be empty.
  [[nodiscard]] std::string_view writer() const;
};

// Its setup, with the version that the first rule for its tempo.yaml chooses.
[[nodiscard]] policy::Setup setup_with_version(const policy::Policy& policy,
                                               const policy::Terms& terms,
                                               const ResolvedInstallation& one);

struct ResolvedInstallations {
  std::vector<ResolvedInstallation> tempos;
  // Declarations of tenants do not say which Tempo they are for.
  std::vector<ResolvedInstallation> declarations;
};

// What can be read of a declaration; nothing of null.
[[nodiscard]] tempo::DeclaredObjects declared_objects(const ResolvedInstallation* declaration);

// The tenants for which tokens are declared at the gateway of this Tempo, also inactive ones.
[[nodiscard]] std::map<std::string, tempo::DeclaredObjects::Tenant> declared_tenants(
    const ResolvedInstallation& one, const ResolvedInstallations& all);

// The path from which a tempo.yaml reads its tenants: empty for none, and nullopt if the
// environment decides. The flag of one of the containers wins over the file.
[[nodiscard]] std::optional<std::string> overrides_file_path(
    std::string_view config, bool expands_env, std::span<const TempoContainer> containers);

// Joins the parts of each installation. The survey has said which files belong together.
[[nodiscard]] ResolvedInstallations join_parts(const policy::Policy& policy,
                                               const policy::Terms& terms,
                                               std::vector<ResolvedInstallation> parts);

}  // namespace tempo_admission::check
