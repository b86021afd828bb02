// The texts that values are read from: files, and strings in them that hold values of their own.
// Knows where each value is written. Knows nothing of charts.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/helm/text_search.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/text_origin.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// "apiVersion" and "kind" tell a Kubernetes object from values.
[[nodiscard]] bool is_object(const yaml::Value& value);
[[nodiscard]] bool is_null(const yaml::Value& value);
// The object itself, or the items of a List, and of the Lists in it.
[[nodiscard]] std::vector<const yaml::Value*> objects_in(const yaml::Value& object);

// The value at a path ("spec.chart"); null if there is none.
[[nodiscard]] const yaml::Value* find_path(const yaml::Value& value, std::string_view path);
// The scalar at a path, as written; empty if there is none.
[[nodiscard]] std::string text_at(const yaml::Value& value, std::string_view path);

// The items of the list at a path; none if it is not a list.
[[nodiscard]] std::span<const yaml::Value> items_at(const yaml::Value& value,
                                                    std::string_view path);
// The members of the mapping at a path; none if it is not a mapping.
[[nodiscard]] std::span<const yaml::Member> members_at(const yaml::Value& value,
                                                       std::string_view path);
[[nodiscard]] bool has_any_path(const yaml::Value& value, Words paths);
// The value of an object's label; empty if it has none.
[[nodiscard]] std::string label_at(const yaml::Value& object, std::string_view label);

// Whether the text has an action of Go's, Jinja's or Terraform's templates outside of comments.
[[nodiscard]] bool has_template(std::string_view text);

// As mergeMaps() of Helm's cli/values: mappings are merged, anything else is replaced, and a null
// replaces like any other value. Takes all layers at once, in order, so that each mapping is
// indexed once. Null without layers; if one is not a mapping, that one is the result.
[[nodiscard]] yaml::Value merge(std::vector<yaml::Value> layers);

// How a string holds a text: base64 in the `data` of a Secret.
enum class Packing : std::uint8_t { none, base64 };

// Owns the documents that the values refer to.
class Texts {
 public:
  Texts() = default;
  // Charges all reading to `effort`, which must outlive this. Once it is spent, no text is valid.
  explicit Texts(Effort& effort) : effort_(&effort) {}

  // Reads the objects of a text, and last its other documents, merged into one mapping as Helm 4
  // does. Without an object the last one is there even if it is null. The error's position is in
  // the text itself, which must outlive this.
  [[nodiscard]] Result<std::vector<yaml::Value>, Diagnostic> read(std::string_view text,
                                                                  const yaml::TextOrigin& origin);
  // The same for a string in another text; the error's position is in the file. It is an error
  // if the string is nested in too many others.
  [[nodiscard]] Result<std::vector<yaml::Value>, Diagnostic> read_inside(
      const yaml::Value& string, Packing packing = Packing::none);
  // Reads values that nobody wrote as YAML; all of them count as written at `start`. Null if the
  // text is not valid.
  [[nodiscard]] yaml::Value read_made(std::string text, Position start);

  // The same for what --set gives. Helm keeps its whole numbers, and makes floats of all others.
  [[nodiscard]] yaml::Value read_parameter(std::string text, Position start);
  [[nodiscard]] bool is_parameter(const yaml::Value& value) const;

  // Where the first document starts that is merged into these values, which read() returned, and
  // that Helm 3 ignores.
  [[nodiscard]] std::optional<Position> ignored_document(const yaml::Value& values) const;
  // Where it is written: in a string whose lines cannot be mapped, where the string starts.
  [[nodiscard]] Position place(const yaml::Node& node, std::uint32_t text) const;
  [[nodiscard]] Position place(const yaml::Member& member) const {
    return place(member.written, member.value.text);
  }
  // The origin of a string's text; nullopt if positions in it cannot be mapped.
  [[nodiscard]] std::optional<yaml::TextOrigin> origin_of(const yaml::Value& string) const;

  // A document whose lines are lines of a file.
  struct Editable {
    const LineIndex& lines;
    const yaml::Document& document;
    const yaml::TextOrigin& origin;
  };
  // `text` is a Value's. nullopt if the document is packed, quoted, folded or made of a parameter.
  [[nodiscard]] std::optional<Editable> editable(std::uint32_t text) const;

 private:
  struct Source {
    std::optional<yaml::TextOrigin> origin = {};
    Position start = {};  // of the string that the text is
    int depth = 0;
    bool is_parameter = false;

    [[nodiscard]] Position in_file(Position position) const {
      return origin ? origin->in_file(position).value_or(start) : start;
    }
  };
  // One document of a text.
  struct Text {
    Text(std::string_view content, Source written, Effort* effort);
    LineIndex lines;
    Source source;
    yaml::GoDocument document;
  };
  Result<std::vector<yaml::Value>, Diagnostic> read_documents(std::string_view content,
                                                              const Source& source);
  Result<yaml::Value, Diagnostic> read_document(std::string_view content, Source source);

  Effort* effort_ = nullptr;
  std::deque<Text> texts_;            // never moved
  std::deque<std::string> unpacked_;  // never moved
  std::map<std::uint32_t, Position> ignored_;
};

}  // namespace tempo_admission::helm
