#include "policy/answer/answer.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include "policy/answer/finding_text.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/status.hpp"

namespace tempo_admission::policy {
namespace {

// The API server shows 4096 characters for all webhooks together and recommends at most 120 each.
constexpr std::size_t max_warnings = 10;
constexpr std::size_t max_line_characters = 120;
// The API server cuts no warning below this length.
constexpr std::size_t max_command_bytes = 256;

std::string_view prefix(const Finding& finding) {
  if (finding.mode != Mode::warn) return "";
  if (finding.what.severity != Severity::error) return "[warn] ";
  return finding.is_of_unlabelled ? "[warn] unguarded error: " : "[warn] would be denied: ";
}

// Viewers cut warnings: the location and then the ConfigMap's name give way to the message, and the
// message to the code, because people look up the code. Helm does not say which object it wrote.
std::string warning_text(const Finding& finding, std::string_view object_name) {
  const std::string code = finding.key.empty() ? "" : " [" + finding.what.code + "]";
  const auto room = max_line_characters - std::min(code.size(), max_line_characters / 2);
  const std::string start(prefix(finding));
  const auto named =
      finding.key.empty() || object_name.empty() ? start : start + std::string(object_name) + ' ';
  auto text = named + location(finding) + finding.what.message;
  if (text.size() > room) text = named + short_location(finding) + finding.what.message;
  if (text.size() > room) text = start + short_location(finding) + finding.what.message;
  return kube::clean_warning(shortened(text, room) + code);
}

void add(const Finding& finding, std::string_view object_name, std::vector<std::string>& warnings,
         std::size_t& more) {
  if (warnings.size() == max_warnings) {
    ++more;
    return;
  }
  auto text = warning_text(finding, object_name);
  // The API server drops duplicates anyway; dropping them here leaves room for others.
  if (std::find(warnings.begin(), warnings.end(), text) != warnings.end()) return;
  warnings.push_back(std::move(text));
  const bool is_command = finding.step && finding.step->start == 0;
  if (!is_command || warnings.size() == max_warnings) return;
  // A command that is cut or cleaned is another command, so it is shown as it is or not at all.
  auto command = (finding.mode == Mode::warn ? "[warn] " : "") + finding.what.hint;
  if (kube::clean_text(command, max_command_bytes) == command && command.find('\n') == command.npos)
    warnings.push_back(std::move(command));
}

bool shares_a_line(const Finding& a, const Finding& b) {
  return !a.missing.empty() && !b.missing.empty() && a.mode == b.mode &&
         a.what.severity == b.what.severity;
}

// "Service a would get prometheus.io/scrape=true, port=3200": a prefix is not repeated. The line is
// the same in both phases, so the API server shows it once.
Finding all_missing(const Finding& first, const std::vector<Finding>& findings,
                    std::string_view service) {
  Finding line = first;
  const bool would_get = first.mode == Mode::warn && first.what.severity != Severity::error;
  line.what.message = "Service " + std::string(service) + (would_get ? " would get " : " lacks ");
  line.what.hint.clear();
  std::string_view last_rule = first.rule;
  std::string_view last_prefix;
  for (const auto& finding : findings) {
    if (!shares_a_line(first, finding)) continue;
    if (std::exchange(last_rule, finding.rule) != finding.rule) line.rule += ", " + finding.rule;
    const std::string_view annotation = finding.missing;
    const auto domain =
        annotation.substr(0, annotation.substr(0, annotation.find('=')).find('/') + 1);
    const bool is_repeated = std::exchange(last_prefix, domain) == domain;
    line.what.message.append(&finding == &first ? "" : ", ")
        .append(annotation.substr(is_repeated ? domain.size() : 0));
  }
  return line;
}

// Losses come first, and then what would be denied, so that they are not cut.
enum class Rank : std::uint8_t { loss, error, warning };

Rank rank_of(const Diagnostic& what) {
  if (what.code == code::change_loses_traces.code) return Rank::loss;
  return what.severity == Severity::error ? Rank::error : Rank::warning;
}

}  // namespace

std::vector<std::string> caller_warnings(const std::vector<Finding>& findings,
                                         std::string_view object_name) {
  std::vector<std::string> warnings;
  std::size_t more = 0;
  for (const auto rank : {Rank::loss, Rank::error, Rank::warning}) {
    std::set<Mode> with_line;  // of missing annotations
    for (const auto& finding : findings) {
      if (finding.mode < Mode::warn || denies(finding) || rank_of(finding.what) != rank) continue;
      if (finding.missing.empty())
        add(finding, object_name, warnings, more);
      else if (with_line.insert(finding.mode).second)
        add(all_missing(finding, findings, object_name), object_name, warnings, more);
    }
  }
  if (more > 0) warnings.push_back("... and " + std::to_string(more) + " more");
  return warnings;
}

}  // namespace tempo_admission::policy
