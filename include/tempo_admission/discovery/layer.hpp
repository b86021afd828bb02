// Where values are written, and what a tool does to them before Helm gets them. An address has no
// line, so it stays valid when a file is edited. Knows nothing of what the values mean.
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

// The way from a document of a file to a value.
struct Address {
  // Without a patch, `key` is a key, the number of an item, or that of a document in a string.
  struct Step {
    std::string key;
    std::shared_ptr<const Address> patch = {};  // applied as kustomize does
  };
  std::string file;
  // Objects count first, then all other documents as one. nullopt: the file is values.
  std::optional<std::size_t> document = {};
  std::vector<Step> steps = {};

  [[nodiscard]] Address below(std::string_view key) const {
    Address inner = *this;
    inner.steps.push_back({std::string(key)});
    return inner;
  }
};

// The variables that a tool fills in.
struct Variables {
  // What becomes of a variable that is not `defined`.
  enum class Unset : std::uint8_t { unknown, default_or_unknown, default_or_empty };
  bool has_braces = false;                   // ${NAME}, ${NAME:-DEFAULT}
  bool has_parentheses = false;              // $(NAME)
  bool has_bare_names = false;               // $NAME
  std::vector<std::string_view> marks = {};  // of what is never known here: "{{", "ref+"
  Unset unset = Unset::unknown;
  std::map<std::string, std::optional<std::string>> defined = {};  // nullopt: cannot be read
  bool drops_quotes = false;  // the tool writes the YAML anew first, so "${PORT}" can be a number
};

// What Helm gets with one --values or --set.
struct Layer {
  enum class Holder : std::uint8_t { plain, secret, packed_secret };
  // infer: as with --set. infer_unless_quoted: the same, but a value in quotes is a string, as for
  // Flux.
  enum class Typing : std::uint8_t { infer, string, infer_unless_quoted };
  Address address;
  // What a script or Terraform has in `line` of the file. The address then has only the file.
  std::optional<std::string> text = {};
  std::uint32_t line = 0;
  std::string parameter = {};  // of --set: the name that gets the value
  Typing typing = Typing::infer;
  bool is_patch = false;  // of the layers before it: a null removes a key
  Holder holder = Holder::plain;
  std::shared_ptr<const Variables> variables = {};
};

}  // namespace tempo_admission::discovery
