// A cache of YAML files, each of which is parsed once, on first use. It tracks the location of
// every value, but does not interpret values. Not thread-safe.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

// Returns the text of a file in UTF-8, or nullopt if it cannot be read.
using ReadFile = std::function<std::optional<std::string>(const std::string& file)>;

// Line numbers in a `Position` run on from one file to the next, as if all files were concatenated.
// place() converts them back to a file and a line. The returned values and strings stay valid until
// this object is destroyed or its cache is cleared.
class Documents {
 public:
  using Parsed = Result<std::vector<yaml::Value>, Diagnostic>;

  // `read` is called to load any file that was not passed to add().
  explicit Documents(ReadFile read = {}) : read_(std::move(read)) {}

  // Returns a new, empty cache that uses the same read function. Use it for files that should not
  // stay in memory.
  [[nodiscard]] Documents with_empty_cache() const { return Documents(read_); }

  // Frees all file contents and values; they are read again on demand. Does nothing if a file was
  // passed to add(), because such a file cannot be read again.
  void clear_cache();

  // Adds a file whose contents are already in memory. `text` must outlive this object.
  void add(const std::string& file, std::string_view text, std::uint32_t lines_before = 0);

  [[nodiscard]] std::optional<std::string_view> text(const std::string& file);
  // Returns the file's YAML documents or the parse error. Kubernetes objects come first, and all
  // other documents are merged into the last one.
  [[nodiscard]] const Parsed& parsed(const std::string& file);
  // Parses the YAML documents that are embedded in a string value, such as a ConfigMap's key.
  [[nodiscard]] const Parsed& parse_embedded(const yaml::Value& string,
                                             helm::Packing packing = helm::Packing::none);
  // Returns the value at `address`. Returns null if there is no such value, or if one of the
  // patches in the address cannot be applied.
  [[nodiscard]] const yaml::Value* find(const Address& address);
  // Returns the root of the file's last document, or a YAML null if the file cannot be parsed.
  [[nodiscard]] const yaml::Value& root_value_of(const std::string& file);
  // Returns a copy of `object` with the patch applied, or null if the patch cannot be applied.
  [[nodiscard]] const yaml::Value* patched_value(const yaml::Value& object,
                                                 const yaml::Value& patch);
  [[nodiscard]] const yaml::Value& keep_alive(yaml::Value value) {
    return owned_values_.emplace_back(std::move(value));
  }

  [[nodiscard]] Position position(const std::string& file, std::uint32_t line);
  [[nodiscard]] Position position(const yaml::Value& value) const;
  [[nodiscard]] Place place(Position position) const;
  [[nodiscard]] Place place(const yaml::Value& value) const { return place(position(value)); }
  [[nodiscard]] Place place(const yaml::Member& member) const;
  [[nodiscard]] helm::Texts& texts() { return texts_; }

 private:
  struct File {
    std::optional<std::string_view> text;
    std::uint32_t lines_before = 0;
    std::optional<Parsed> parsed = {};
  };
  File& load_file(const std::string& name);
  const yaml::Value* step(const yaml::Value& value, const Address::Step& step);

  ReadFile read_;
  helm::Texts texts_;
  std::map<std::string, File> files_;
  std::map<std::uint32_t, std::string> file_names_;  // keyed by `File::lines_before`
  std::uint32_t total_lines_ = 0;                    // total line count of the files read so far
  std::deque<std::string> read_texts_;
  std::deque<yaml::Value> owned_values_;
  std::map<const yaml::Value*, Parsed> embedded_documents_;
  std::map<std::pair<const yaml::Value*, const yaml::Value*>, const yaml::Value*> patched_;
};

}  // namespace tempo_admission::discovery
