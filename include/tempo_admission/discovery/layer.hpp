// Describes where a layer of Helm values is defined, and how a tool transforms it before Helm
// receives it. An `Address` has no line number, so it stays valid when the file is edited.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::discovery {

// The path to a YAML value: a file, a document in the file, and the steps from its root.
struct Address {
  // A step either applies `patch` or follows `key`. The key is a mapping key, a list index, or the
  // index of a YAML document that is embedded in a string.
  struct Step {
    std::string key;
    std::shared_ptr<const Address> patch = {};  // applied with kustomize's semantics
  };
  std::string file;
  // The document's index in Documents::parsed(), which puts Kubernetes objects first and merges all
  // other documents into one at the end. nullopt selects the last document, so it selects the
  // values in a values file.
  std::optional<std::size_t> document = {};
  std::vector<Step> steps = {};

  [[nodiscard]] Address child(std::string_view key) const {
    Address inner = *this;
    inner.steps.push_back({std::string(key)});
    return inner;
  }
};

// The variable syntax that a deployment tool expands, and the values that are known.
struct Variables {
  // How a variable that is missing from `defined` is expanded.
  enum class Unset : std::uint8_t { unknown, default_or_unknown, default_or_empty };
  bool has_braces = false;       // ${NAME}, ${NAME:-DEFAULT}
  bool has_parentheses = false;  // $(NAME)
  bool has_bare_names = false;   // $NAME
  // Markers of template syntax that is never evaluated here, such as "{{" and "ref+".
  std::vector<std::string_view> template_markers = {};
  Unset unset = Unset::unknown;
  // The variables by name. A variable whose value is unknown maps to nullopt.
  std::map<std::string, std::optional<std::string>> defined = {};
  // The tool reformats the YAML before it expands variables, so a quoted "${PORT}" can become a
  // number.
  bool drops_quotes = false;
};

// One layer of Helm values: the equivalent of a single --values or --set flag.
struct Layer {
  enum class Holder : std::uint8_t { plain, secret, packed_secret };
  // How a parameter's value gets its type. `infer` works like --set, and `string` like
  // --set-string. `infer_unless_quoted` is Flux's rule: like --set, but a quoted value is a string.
  enum class Typing : std::uint8_t { infer, string, infer_unless_quoted };
  Address address;
  // The values themselves, if they are written inline in a script, a Terraform file or a kustomize
  // literal. `address` then holds only that file's name, and `line` is where the text starts.
  std::optional<std::string> text = {};
  std::uint32_t line = 0;
  std::string parameter = {};  // for --set: the path of the value to set
  Typing typing = Typing::infer;
  bool is_patch = false;  // patches the earlier layers, so a null removes a key
  Holder holder = Holder::plain;
  std::shared_ptr<const Variables> variables = {};
};

}  // namespace tempo_admission::discovery
