// What to run so that the real tools make an installation's objects. Runs nothing itself.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/layer.hpp"

namespace tempo_admission::discovery {

enum class Rendering : bool { off, on };

struct ToolRun {
  Renderer renderer = Renderer::helm;
  // They follow "helm", "kustomize build" or "docker compose". Text from a file is only ever the
  // value in "--flag=VALUE", or follows "--".
  std::vector<std::string> arguments = {};
  std::optional<std::string> directory = {};  // of the user's; nullopt: the stage
  std::string input = {};
  std::string output_file = {};  // on the stage, for a later run
};

// The stage is an empty directory for all that would otherwise be written into the repository.
struct Render {
  Renderer renderer = Renderer::helm;
  Place place = {};
  std::vector<std::size_t> installations = {};      // of the survey, for which the output stands
  std::map<std::string, std::string> texts = {};    // by their paths on the stage
  std::map<std::string, std::string> copies = {};   // the user's files and directories; `texts` win
  std::vector<ToolRun> runs = {};                   // the last one prints the objects
  std::shared_ptr<const Variables> variables = {};  // that Flux fills in afterwards
  std::vector<Gap> gaps = {};                       // that remain
  std::set<std::string> covered = {};               // files of which the output has all that counts
  std::vector<std::string> sources = {};            // where values come from; a later one wins
  bool has_secrets = false;                         // some of them from a Secret
  std::string command = {};  // for a shell, with the same output; empty if there is none
  std::string address = {};  // "FILE:LINE", and "#2" if that is not enough to name it
};

// Fills in Flux's variables. Returns whether all were known.
bool substitute_flux_variables(const Variables& variables, std::string& output);

}  // namespace tempo_admission::discovery
