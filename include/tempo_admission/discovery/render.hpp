// Describes the Helm, kustomize and Compose commands that render an installation's objects. The
// caller runs them.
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

struct RenderCommand {
  Renderer renderer = Renderer::helm;
  // The arguments after "helm", "kustomize build" or "docker compose". To prevent option injection,
  // text from a file appears only as the value in "--flag=VALUE", or after "--".
  std::vector<std::string> arguments = {};
  // The working directory, among the user's files. nullopt means the staging directory.
  std::optional<std::string> directory = {};
  std::string input = {};
  std::string output_file = {};  // a file in the staging directory, for a later run to read
};

// A plan for rendering one or more installations. It uses an empty staging directory for everything
// that the tools would otherwise write into the repository.
struct Render {
  Renderer renderer = Renderer::helm;
  Place place = {};
  // The installations that this plan renders, as indices into `Survey::installations`.
  std::vector<std::size_t> installations = {};
  // Contents of files to create, by path in the staging directory.
  std::map<std::string, std::string> texts = {};
  // The user's files and directories to copy, by path in the staging directory. `texts` overrides
  // them.
  std::map<std::string, std::string> copies = {};
  std::vector<RenderCommand> runs = {};  // the commands in order; the last one prints the objects
  std::shared_ptr<const Variables> variables = {};  // Flux substitutes these in the output
  std::vector<Gap> gaps = {};                       // the unknowns that remain even after rendering
  std::set<std::string> covered = {};  // input files that need no check besides that of the output
  std::vector<std::string> sources = {};  // the files that supply values; later ones win
  bool has_secrets = false;               // some of the values come from a Secret
  std::string command = {};               // an equivalent shell command, or empty if there is none
  std::string address = {};  // "FILE:LINE", with a suffix such as "#2" if that is ambiguous
};

// Substitutes Flux's variables in `output`. Returns false if any variable is unknown.
bool substitute_flux_variables(const Variables& variables, std::string& output);

}  // namespace tempo_admission::discovery
