// What is known of the Tempo that reads an object's files: its command-line flags and its image. An
// object does not show them, so a policy assumes them; where they are known, they are put into the
// policy.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

struct TempoFlags {
  std::optional<bool> expand_env = {};    // -config.expand-env; nullopt: as the policy says
  std::vector<std::string> targets = {};  // -target of each process; empty: none is known
  // The tag of its image, a version; empty: not known. Decides where no flag or rule does.
  std::string image_tag = {};
  // The version that runs before an upgrade to the one that objects are judged for.
  std::optional<tempo::Version> upgraded_from = {};
  std::size_t max_findings = 0;  // in one file, for those who correct all; 0: as usual
  // What the files suggest about the flag: that decides where the policy says `auto`, and nowhere
  // else.
  std::optional<bool> likely_expand_env = {};
  std::optional<tempo::ParsedVersion> version = {};  // as --tempo-version: it always decides
  std::vector<TempoContainer> containers = {};       // as in tempo::ConfigSettings
  std::vector<std::string> files_without_tenants =
      {};  // the same; only for a tempo.yaml on its own
  // The key of the object that Tempo reads as each kind of file. The rules for that kind judge it,
  // whatever their selectors and keys are.
  std::map<TextFormat, std::string> mounted = {};
  bool is_stored = false;   // the next write is an update, so the rules for updates judge it, too
  std::string config = {};  // the tempo.yaml that is read with the object's tenants; may be unknown
  bool is_config_secret = false;  // then nothing is copied from it
  bool keeps_defaults = false;    // configmap/defaults-lost says what to write

  friend bool operator==(const TempoFlags&, const TempoFlags&) = default;
};

// The policy for objects that a Tempo with these flags reads.
[[nodiscard]] Policy with_flags(const Policy& policy, const TempoFlags& flags);

}  // namespace tempo_admission::policy
