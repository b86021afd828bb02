// Gives a finding its position, excerpt and edits in the file that the user wrote.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "check/input/subject.hpp"
#include "check/place/excerpt.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/yaml/block_lines.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::check {

// The map for one object. It borrows its arguments, and the texts that locate() is given.
class SourceMap {
 public:
  using Origins = std::map<std::string, yaml::TextOrigin>;  // by key

  SourceMap(const Subject& subject, const Origins& origins, const LineIndex& file)
      : subject_(subject), origins_(origins), file_(file), excerpts_(file, subject.line) {}

  // For a finding of a rule. Its positions are in `text`, the value of the finding's key.
  [[nodiscard]] ReportedFinding locate(policy::Finding finding, std::string_view text);
  // For a finding whose positions are in the file already.
  [[nodiscard]] ReportedFinding in_file(policy::Finding finding);

 private:
  // Turns the requests of configmap/defaults-lost into edits, in the style of the file.
  void build_default_edits(const yaml::TextOrigin& origin, ReportedFinding& found);
  void build_tenant_conversion_edits(const yaml::TextOrigin& origin, const LineIndex& rendered,
                                     ReportedFinding& found);

  struct Text {
    explicit Text(std::string_view text) : lines(text) {}
    Text(const Text&) = delete;
    Text& operator=(const Text&) = delete;

    LineIndex lines;
    Excerpts excerpts{lines};
  };

  const Subject& subject_;
  const Origins& origins_;
  const LineIndex& file_;
  Excerpts excerpts_;
  std::map<std::string, Text> texts_;  // by key; each is indexed when it is first needed
  std::optional<yaml::BlockLines> blocks_;
};

}  // namespace tempo_admission::check
