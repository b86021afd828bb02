// A release often has a dozen Services that lack the same annotations. The reports list such
// Services together, so that they do not bury the errors.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/report/table.hpp"
#include "app/terminal_text.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::app {

// Returns whether the finding is about an annotation that the enforcing webhook adds or updates at
// the Service's next write.
[[nodiscard]] bool is_fixed_by_patch(const check::ReportedFinding& found);
// The same, but only for a warning. A required annotation is an error, and is listed as one.
[[nodiscard]] bool is_pending_annotation(const check::ReportedFinding& found);

// Returns the annotation of such a finding as "key=value", with a mark if it replaces a value.
// Returns "" for a finding that has no annotation.
[[nodiscard]] std::string annotation_text(const policy::Finding& finding);

// Services, grouped by the annotations that they would get.
class PendingAnnotations {
 public:
  // Adds a Service with the annotations of its patch and of the findings that a patch fixes.
  void add(const check::CheckResult& service);

  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }

  // Returns a text such as "3 Services of tempo-prod/tempo lack annotations [CODE]". `scope` is
  // the part after "Services".
  [[nodiscard]] std::string heading(const std::string& scope) const;

  // Writes each set of annotations with its Services, in lines that fit a terminal.
  void write_groups(TerminalText& text) const;
  [[nodiscard]] Table table() const;

 private:
  std::vector<std::string> names_;
  std::set<std::string> codes_;
  std::map<std::string, std::vector<std::string>> names_by_annotations_;
};

// For `check`. Takes the Services that only have pending annotations out of `results`, and returns
// their text. A single such Service stays, because its own block also shows its place.
[[nodiscard]] std::string take_pending_services(std::vector<check::CheckResult>& results,
                                                Colour colour);

}  // namespace tempo_admission::app
