// The YAML documents of some files, each parsed once and only when it is asked for. Knows where a
// value is written, and nothing of what it means. Not thread-safe.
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

// Positions are those in the text that all files form one after the other. Values and texts stay
// valid as long as this lives.
class Documents {
 public:
  using Parsed = Result<std::vector<yaml::Value>, Diagnostic>;

  // `read` is asked for the files that were not added.
  explicit Documents(ReadFile read = {}) : read_(std::move(read)) {}

  // Others that read the same files, and can be forgotten on their own.
  [[nodiscard]] Documents with_empty_cache() const { return Documents(read_); }

  // Frees all texts and values, which are read again when they are needed. Does nothing if a file
  // was added, because that cannot be read again.
  void clear_cache();

  // The text must outlive this.
  void add(const std::string& file, std::string_view text, std::uint32_t lines_before = 0);

  [[nodiscard]] std::optional<std::string_view> text(const std::string& file);
  // As helm::Texts::read() returns them.
  [[nodiscard]] const Parsed& parsed(const std::string& file);
  // The same for a string that holds documents.
  [[nodiscard]] const Parsed& inside(const yaml::Value& string,
                                     helm::Packing packing = helm::Packing::none);
  // Null if there is no such value, or if a patch on the way cannot be applied.
  [[nodiscard]] const yaml::Value* find(const Address& address);
  // What find() returns for the whole file, or else a null value.
  [[nodiscard]] const yaml::Value& root_value_of(const std::string& file);
  // Null if the patch cannot be applied.
  [[nodiscard]] const yaml::Value* patched(const yaml::Value& object, const yaml::Value& patch);
  [[nodiscard]] const yaml::Value& keep(yaml::Value value) {
    return made_.emplace_back(std::move(value));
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
  File& file_of(const std::string& name);
  const yaml::Value* step(const yaml::Value& value, const Address::Step& step);

  ReadFile read_;
  helm::Texts texts_;
  std::map<std::string, File> files_;
  std::map<std::uint32_t, std::string> names_;  // by the number of lines before
  std::uint32_t lines_ = 0;                     // of the files that were read
  std::deque<std::string> read_texts_;
  std::deque<yaml::Value> made_;
  std::map<const yaml::Value*, Parsed> inside_;
  std::map<std::pair<const yaml::Value*, const yaml::Value*>, const yaml::Value*> patched_;
};

}  // namespace tempo_admission::discovery
