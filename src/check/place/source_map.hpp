// Maps a finding's position and edits to the file that the user wrote, and adds an excerpt.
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

// Maps the findings of one object to the user's file. The constructor's arguments, and the contents
// passed to locate(), must outlive the map.
class SourceMap {
 public:
  using Origins = std::map<std::string, yaml::TextOrigin>;  // by key

  SourceMap(const Subject& subject, const Origins& origins, const LineIndex& file)
      : subject_(subject), origins_(origins), file_(file), excerpts_(file, subject.line) {}

  // Maps a finding whose positions refer to `text`, the contents of the finding's ConfigMap key.
  [[nodiscard]] ReportedFinding locate(policy::Finding finding, std::string_view text);
  // Wraps a finding whose positions already refer to the file, and adds the excerpt.
  [[nodiscard]] ReportedFinding wrap_finding_with_file_position(policy::Finding finding);

 private:
  // Builds the edits for configmap/defaults-lost, which copy Tempo's default limits into a tenant's
  // entry. They follow the YAML style of the user's file.
  void build_edits_restoring_default_limits(const yaml::TextOrigin& origin,
                                            ReportedFinding& reported);
  void build_legacy_tenant_conversion_edits(const yaml::TextOrigin& origin,
                                            const LineIndex& rendered, ReportedFinding& reported);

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
