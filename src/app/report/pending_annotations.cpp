#include "app/report/pending_annotations.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "app/report/table.hpp"
#include "app/terminal_text.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::app {
namespace {

// Writes `start` followed by a comma-separated list, and wraps long lines after a comma.
void write_wrapped_list(TerminalText& text, std::string_view start, std::string_view list,
                        Style style) {
  constexpr std::size_t terminal_columns = 120;
  constexpr std::string_view separator = ", ";
  const std::size_t available_width = terminal_columns - start.size();
  std::string prefix(start);
  while (list.size() > available_width) {
    std::size_t comma = list.rfind(separator, available_width - 1);
    if (comma == std::string_view::npos) comma = list.find(separator);
    if (comma == std::string_view::npos) break;
    text.put(prefix).put(list.substr(0, comma + 1), style).end_line();
    list.remove_prefix(comma + separator.size());
    prefix.assign(start.size(), ' ');
  }
  text.put(prefix).put(list, style).end_line();
}

bool has_only_pending_annotations(const check::CheckResult& result) {
  return result.kind == "Service" && result.allowed() && !result.is_preview &&
         (!result.patch.empty() || !result.findings.empty()) &&
         std::ranges::all_of(result.findings, is_pending_annotation);
}

}  // namespace

// In a scan, `finding.step` holds the command that gets the Service patched. The scan clears `step`
// if a patch would have no effect or would do harm, for example on a load balancer.
bool is_fixed_by_webhook_patch(const check::ReportedFinding& reported) {
  const policy::Finding& finding = reported.finding;
  return !annotation_text(finding).empty() &&
         (finding.step || finding.what.code == code::service_would_patch.code);
}

bool is_pending_annotation(const check::ReportedFinding& reported) {
  return reported.finding.what.severity != Severity::error && is_fixed_by_webhook_patch(reported);
}

std::string annotation_text(const policy::Finding& finding) {
  return finding.annotation.update.empty() ? finding.annotation.missing
                                           : finding.annotation.update + " (new value)";
}

void PendingAnnotations::add(const check::CheckResult& service) {
  std::vector<std::string> annotations;
  for (const auto& [key, value] : check::annotations_in(service.patch))
    if (key != policy::added_annotation) annotations.push_back(key + '=' + value);
  for (const check::ReportedFinding& reported : service.findings) {
    if (!is_fixed_by_webhook_patch(reported)) continue;
    annotations.push_back(annotation_text(reported.finding));
    codes_.insert(reported.finding.what.code);
  }
  names_.push_back(service.name);
  names_by_annotations_[joined(annotations)].push_back(service.name);
}

std::string PendingAnnotations::heading(const std::string& scope) const {
  return counted(names_.size(), "Service") + ' ' + scope +
         (names_.size() == 1 ? " lacks" : " lack") + " annotations" +
         (codes_.empty() ? "" : " [" + joined(codes_) + ']');
}

void PendingAnnotations::write_groups(TerminalText& text) const {
  for (const auto& [annotations, names] : names_by_annotations_) {
    write_wrapped_list(text, "  + ", annotations, Style::green);
    write_wrapped_list(text, "    on ", joined(names), Style::plain);
  }
}

Table PendingAnnotations::table() const {
  Table rows{{"Services", "annotations"}};
  for (const auto& [annotations, names] : names_by_annotations_)
    rows.push_back({joined(names), annotations});
  return rows;
}

std::string take_pending_services(std::vector<check::CheckResult>& results, Colour colour) {
  if (std::ranges::count_if(results, has_only_pending_annotations) < 2) return {};
  std::map<std::string, PendingAnnotations> by_namespace;
  bool is_fixable = false;
  for (const check::CheckResult& result : results) {
    if (!has_only_pending_annotations(result)) continue;
    by_namespace[result.namespace_name].add(result);
    is_fixable = is_fixable || !result.patch_edits.empty();
  }
  std::erase_if(results, has_only_pending_annotations);
  TerminalText text(colour);
  for (const auto& [namespace_name, services] : by_namespace) {
    text.put(services.heading("in " + namespace_name), Style::bold).put(":").end_line();
    services.write_groups(text);
  }
  text.put(is_fixable ? "  the webhook would add these; without it, check --fix writes them"
                      : "  the webhook would add these",
           Style::dim);
  return text.end_line().end_line().take();
}

}  // namespace tempo_admission::app
