// Follows the references between files to the installations of Tempo. A reference can only lead to
// one of the given files. Knows nothing of how settings are judged. Pure: any thread may call
// these.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/helm/release.hpp"

namespace tempo_admission::discovery {

// Files that are judged together.
struct Task {
  Content kind = Content::other;  // other: the caller knows
  std::vector<std::string> files = {};
  std::optional<Release> release = {};  // of values; nullopt: the file is all that is known
  std::string image_tag = {};
  std::optional<bool> expands_env = {};
  bool has_variables = false;  // of a file that no known container reads
  std::vector<std::string> targets = {};
  std::optional<TempoInstallation> installation = {};
  std::vector<TempoContainer> containers = {};
};

// A key of a ConfigMap or Secret that a Tempo container reads.
struct MountedKey {
  std::string file;
  std::string name;  // as Entry::name()
  Content kind = Content::config;
  std::string image_tag = {};
};

// Something of Tempo's that cannot be judged.
struct Gap {
  Place place;
  std::string kind;  // "File", "Release" or "Container"
  std::string name;
  std::string reason;
};

struct Survey {
  std::vector<Task> tasks;                       // none for manifests
  std::vector<TempoInstallation> installations;  // those without a task
  std::vector<MountedKey> mounted;
  std::vector<Gap> gaps;
};

// `files` are the names of all files, whether or not they were examined.
[[nodiscard]] Survey survey(std::span<const FileFacts> facts,
                            std::span<const std::string_view> files);

// Names that link Tempo's files to others and do not say "tempo": may_concern_tempo() does not know
// that a file with such a name in it has to be examined.
[[nodiscard]] std::vector<std::string> linking_names(std::span<const FileFacts> facts);

}  // namespace tempo_admission::discovery
