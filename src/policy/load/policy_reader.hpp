// Reads the YAML of a policy file and reports every error on the way, so that the author sees all
// of them at once. Knows YAML and its types, nothing of rules.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::policy {

// A node and its path, for example "services[0].annotations".
struct Location {
  yaml::Node node;
  std::string path;

  [[nodiscard]] Position position() const { return node.written_at(); }
};

// Collects the errors and warnings of one file.
class LoadReport {
 public:
  void error(const Location& location, const FindingInfo& info, std::string message,
             std::string hint = {});
  void warning(const Location& location, const FindingInfo& info, std::string message,
               std::string hint = {});
  [[nodiscard]] std::size_t error_count() const { return errors_.size(); }
  // Sorted by position.
  [[nodiscard]] Diagnostics take_errors();
  [[nodiscard]] Diagnostics take_warnings() { return std::move(warnings_); }

 private:
  Diagnostics errors_;
  Diagnostics warnings_;
};

// Returns "; did you mean 'x'?", or "" if no candidate is close.
[[nodiscard]] std::string did_you_mean(std::string_view written,
                                       const std::vector<std::string_view>& candidates);

// A mapping with a closed set of keys. The constructor reports unknown and duplicate keys, keys
// without a value, and a node that is not a mapping; they then count as absent. `report` must
// outlive it.
class Section {
 public:
  Section(Location location, std::initializer_list<std::string_view> known, LoadReport& report);
  [[nodiscard]] std::optional<Location> find(std::string_view key) const;
  // As find(), but reports an error if the key is missing.
  [[nodiscard]] std::optional<Location> require(std::string_view key) const;
  [[nodiscard]] LoadReport& report() const { return report_; }

 private:
  Location location_;
  LoadReport& report_;
  std::vector<std::pair<std::string_view, Location>> values_;
};

// Each reports an error and returns nullopt, or an empty list, if the node has the wrong type.
[[nodiscard]] std::optional<std::string> read_string(const Location& location, LoadReport& report);
[[nodiscard]] std::optional<bool> read_bool(const Location& location, LoadReport& report,
                                            const char* expected = "true or false");
[[nodiscard]] std::optional<std::int64_t> read_integer(const Location& location, std::int64_t least,
                                                       std::int64_t most, LoadReport& report);
[[nodiscard]] std::vector<Location> read_list(const Location& location, LoadReport& report);

struct MapEntry {
  std::string key;
  Location key_location;
  Location value;
};
// Reads a mapping with arbitrary string keys.
[[nodiscard]] std::vector<MapEntry> read_map(const Location& location, LoadReport& report);

// Reads a list of non-empty strings; `fault` returns what is wrong with one, or "".
using StringCheck = std::function<std::string(std::string_view)>;
[[nodiscard]] std::vector<std::string> read_strings(const Location& location, LoadReport& report,
                                                    const StringCheck& fault = {});

// Reads one of the words and returns its index.
[[nodiscard]] std::optional<std::size_t> read_choice(const Location& location,
                                                     std::initializer_list<std::string_view> words,
                                                     LoadReport& report);

}  // namespace tempo_admission::policy
