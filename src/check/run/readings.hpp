// The ways in which installations read a file or an object, as the flags that the engine takes.
// Derives nothing: the installations say who reads what.
#pragma once

#include <array>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

struct Reading {
  policy::TempoFlags flags = {};
  // Several only if they are complete and read it alike.
  std::vector<const discovery::Installation*> installations = {};
  std::span<const discovery::Gap> gaps = {};
  bool is_secret = false;               // kustomize makes a Secret of the file
  std::set<std::string> replaced = {};  // keys whose text here is not the one that is read
  bool is_config_map = false;           // kustomize makes a ConfigMap of the file
};

// The engine knows only Tempo's files. This moves a finding about a flag to the workload or service
// that passes it.
void place_at_readers(std::span<const discovery::Installation* const> installations,
                      std::span<CheckResult> results);

class Readings {
 public:
  // Borrows the installations of the options.
  explicit Readings(const CheckOptions& options);

  // `object` is "ConfigMap/NAME", or empty for the file itself. Processes that differ only in their
  // -target share a reading. Without any reader, there is the one that is given.
  [[nodiscard]] std::vector<Reading> of(const std::string& file, const std::string& object,
                                        const std::string& namespace_name, Reading otherwise) const;

 private:
  policy::TempoFlags given_;  // by the user, which wins
  // By file, object and namespace.
  std::map<std::array<std::string, 3>, std::vector<Reading>> readings_;
};

}  // namespace tempo_admission::check
