// Looks up, for a file or object, the `Setup` (image, flags and volumes) of each Tempo installation
// that reads it. Discovery has already worked out which installation reads which file.
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>
#include "check/input/subject.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::check {

// Returns the installation's Tempo containers, except those with -config.verify, which only
// validate the file and exit.
[[nodiscard]] std::vector<TempoContainer> running_containers(
    const discovery::Installation& installation);

class SetupIndex {
 public:
  // Borrows the installations in `options`.
  explicit SetupIndex(const CheckOptions& options);

  // Returns one group for each distinct `Setup` with which installations read `subject`. The group
  // whose installation is closest in the directory tree comes first. Each group has one input. If
  // no installation reads the subject, returns one group with an empty `Setup`.
  [[nodiscard]] std::vector<InputGroup> input_groups_for(const Subject& subject) const;

 private:
  // (file, "ConfigMap/NAME", namespace). The last two are empty for a file outside an object.
  using SubjectKey = std::tuple<std::string, std::string, std::string>;

  void add(const discovery::Installation& installation, const CheckOptions& options);

  std::map<SubjectKey, std::vector<InputGroup>> groups_;
};

}  // namespace tempo_admission::check
