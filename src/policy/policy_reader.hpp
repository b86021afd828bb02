// Reads the YAML of a policy file and reports every error on the way, so that the author sees all
// of them at once. Knows YAML and its types, nothing of rules.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::policy {

// What is wrong with one file, in the order in which it was found.
struct LoadReport {
  Diagnostics errors;
  Diagnostics warnings;
  // An error already says what these mappings need, so their missing keys are no news.
  std::vector<std::string> explained_paths;

  void drop_explained(Diagnostics& all) const;
};

// A node, its path, for example "services[0].annotations", and where its faults are reported.
struct Location {
  yaml::Node node;
  std::string path;
  LoadReport* report;
  std::string_view key = {};  // the last one of the path, which may have dots; empty if not known

  // Return nullopt, for the readers that then have no value. A message that starts with "must" gets
  // the key as its subject.
  std::nullopt_t error(const FindingInfo& info, std::string message, std::string hint = {}) const;
  std::nullopt_t bad_value(std::string message, std::string hint = {}) const {
    return error(code::policy_bad_value, std::move(message), std::move(hint));
  }
  void warning(const FindingInfo& info, std::string message, std::string hint = {}) const;
  void check(const Result<void>& checked, const FindingInfo& info) const {
    if (!checked) error(info, checked.error().message);
  }
  [[nodiscard]] bool is(yaml::NodeKind kind) const { return node.kind() == kind; }
  [[nodiscard]] bool is_empty_list() const {
    return is(yaml::NodeKind::sequence) && node.size() == 0;
  }
};

using Words = std::vector<std::string_view>;

// Returns "; did you mean 'x'?", or "" if no candidate is close.
[[nodiscard]] std::string did_you_mean(std::string_view written, const Words& candidates);

struct MapEntry {
  std::string key;
  Location key_location;
  Location value;
};

// A mapping with a closed set of keys. The constructor reports unknown and duplicate keys, keys
// without a value, and a node that is not a mapping; they then count as absent.
class Section {
 public:
  Section(Location location, const Words& known);
  // Null if the key is absent.
  [[nodiscard]] const Location* find(std::string_view key) const;
  // As find(), but reports an error if the key is missing.
  const Location* require(std::string_view key) const;

  // Gives the setting what `reader` makes of the key's value and the further arguments. It stays as
  // it is if the key is absent or the reader returns nullopt. It may be an optional itself.
  template <class Setting, class Reader, class... Arguments>
  void read(std::string_view key, Setting& setting, Reader reader, const Arguments&... more) const {
    if (const auto* location = find(key))
      if (auto value = std::optional{reader(*location, more...)})
        setting = static_cast<Setting>(*std::move(value));  // NOLINT(*-optional-value-conversion)
  }

  // As read(), for a list that restricts nothing if it is empty. Whoever removes its last item
  // hardly means that, so it gets a warning: "an empty list " and the `consequence`.
  template <class Setting, class Reader, class... Arguments>
  void read_restriction(std::string_view key, std::string_view consequence, Setting& setting,
                        Reader reader, const Arguments&... more) const {
    warn_if_empty(key, consequence);
    read(key, setting, reader, more...);
  }

 private:
  void warn_if_empty(std::string_view key, std::string_view consequence) const;

  Location location_;
  std::vector<MapEntry> entries_;
};

// Each reports an error and returns nullopt, or an empty list, if the node has the wrong type.
[[nodiscard]] std::optional<std::string> read_string(const Location& location);
// Joins the lines of a YAML block, because messages show a reason within one line.
[[nodiscard]] std::optional<std::string> read_reason(const Location& location);
[[nodiscard]] std::optional<bool> read_bool(const Location& location);
// `expected` is for the message: "true or false".
[[nodiscard]] std::optional<bool> read_bool_as(const Location& location, const char* expected);
[[nodiscard]] std::optional<std::int64_t> read_integer(const Location& location, std::int64_t least,
                                                       std::int64_t most);
// Reads one of the words and returns its index.
[[nodiscard]] std::optional<std::size_t> read_choice(const Location& location, const Words& words);
[[nodiscard]] std::vector<Location> read_list(const Location& location);
// Reads a mapping with arbitrary string keys. Of the `settings`, a list that was left empty counts
// as absent where that can only mean "none".
[[nodiscard]] std::vector<MapEntry> read_map(const Location& location, const Words& settings = {});
// The items of the list under this key of a mapping that has been read without error.
[[nodiscard]] std::vector<Location> items_under(const Location& mapping, std::string_view key);
[[nodiscard]] bool is_left_empty(const yaml::Node& node);

// Read a list of non-empty strings; `fault_of` returns what is wrong with one, or "".
[[nodiscard]] std::vector<std::string> read_strings(const Location& location);
[[nodiscard]] std::vector<std::string> read_checked_strings(
    const Location& location, std::string (*fault_of)(std::string_view));

}  // namespace tempo_admission::policy
