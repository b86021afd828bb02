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
[[nodiscard]] bool is_fixed_by_webhook_patch(const check::ReportedFinding& reported);
// Like is_fixed_by_webhook_patch(), but only for warnings. A missing required annotation is an
// error, and is listed with the other errors.
[[nodiscard]] bool is_pending_annotation(const check::ReportedFinding& reported);

// Returns the finding's annotation as "key=value", followed by " (new value)" if it replaces an
// existing value. Returns "" if the finding is not about an annotation.
[[nodiscard]] std::string annotation_text(const policy::Finding& finding);

// Services, grouped by the annotations that they would get.
class PendingAnnotations {
 public:
  // Adds a Service. The annotations that it would get are taken from `service.patch` and from its
  // findings about missing or outdated annotations.
  void add(const check::CheckResult& service);

  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }

  // Returns a heading such as "3 Services of tempo-prod/tempo lack annotations [CODE]". `scope` is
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

// Removes from `results` the Services whose only problem is pending annotations, and returns a
// grouped listing of them for `check`. If there is only one such Service, it stays in `results`,
// because its own entry also shows its location.
[[nodiscard]] std::string take_pending_services(std::vector<check::CheckResult>& results,
                                                Colour colour);

}  // namespace tempo_admission::app
