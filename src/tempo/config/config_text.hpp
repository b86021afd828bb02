// A tempo.yaml as Tempo reads it: with -config.expand-env, variables are expanded in the raw text,
// comments included, before YAML is read. Their values are not known here, so each reference is
// replaced by a word of the same length that YAML takes for a string. Knows nothing of fields.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/env/env_output.hpp"
#include "tempo/env/env_template.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

class ConfigText {
 public:
  // Reports references that Tempo cannot expand. `original` must outlive it; the settings have an
  // effort.
  ConfigText(std::string_view original, const ConfigSettings& settings, Report& report);

  // What YAML gets to see. Empty if expansion fails, or if nothing can be said of its result.
  [[nodiscard]] std::string_view text() const { return text_ ? *text_ : original_; }
  // The reference for which nothing can be said.
  [[nodiscard]] std::optional<Position> unknown_from() const { return unknown_from_; }
  // Marks the strings of text() that have references, and gives them the references back. Returns
  // those whose references may also change other values.
  [[nodiscard]] std::vector<yaml::GoNode> mark_references(yaml::GoDocument& document) const;
  // Takes positions in text() to the original.
  [[nodiscard]] Position in_original(Position position) const;
  void relocate(Diagnostics& diagnostics) const;

 private:
  struct Output {  // what a reference may become
    ScalarPiece::From from;
    std::string text;
  };
  struct Reference {
    std::string_view written;
    std::size_t length = 0;  // in code points
    std::vector<Output> outputs{};
  };
  // The start of a string: a reference, or text of the user's own.
  struct Piece {
    std::string_view text;
    const Reference* reference = nullptr;
  };

  void refuse(const EnvFault& fault, const LineIndex& lines, Report& report);
  void report_crashes(const EnvTemplate& read, const LineIndex& lines, Report& report) const;
  void replace(const EnvTemplate& read, const LineIndex& lines, Report& report);
  [[nodiscard]] const Reference* reference_of(char32_t character, std::size_t run) const;
  [[nodiscard]] Piece take_piece(std::string_view& string) const;
  [[nodiscard]] std::optional<std::string> with_references(std::string_view string) const;
  [[nodiscard]] bool may_leave(yaml::GoNode scalar, ScalarPlace place) const;

  std::string_view original_;
  std::optional<std::string> text_;    // if it is another one
  std::vector<Reference> references_;  // in the order of the file
  std::vector<Position> eaten_;        // characters that escapes lose
  std::optional<Position> unknown_from_;
};

}  // namespace tempo_admission::tempo
