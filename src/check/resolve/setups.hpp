// The setups with which installations read a file or an object. Derives nothing: the installations
// say who reads what.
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

// All but those that only verify their file, and start no module.
[[nodiscard]] std::vector<TempoContainer> running_containers(
    const discovery::Installation& installation);

class SetupIndex {
 public:
  // Borrows the installations of the options.
  explicit SetupIndex(const CheckOptions& options);

  // Each group has one input of the subject, and that of the nearest installation is first.
  // Without an installation that reads it, there is one group in which nothing is known.
  [[nodiscard]] std::vector<InputGroup> input_groups_for(const Subject& subject) const;

 private:
  // The file, "ConfigMap/NAME" and its namespace; the last two are empty for the file itself.
  using Name = std::tuple<std::string, std::string, std::string>;

  void add(const discovery::Installation& installation, const CheckOptions& options);

  std::map<Name, std::vector<InputGroup>> groups_;
};

}  // namespace tempo_admission::check
