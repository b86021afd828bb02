#include "policy/answer/long_hints.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "policy/answer/finding_text.hpp"
#include "policy/answer/sentences.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/shared_causes.hpp"

namespace tempo_admission::policy {
namespace {

// Breaks the text after commas into warnings that each start with `subject`.
std::vector<std::string> wrapped(const std::string& subject, std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::string start = subject + (lines.empty() ? "" : "... ");
    const std::size_t room = max_warning_bytes - std::min(start.size(), max_warning_bytes - 1);
    const std::size_t comma = text.size() <= room ? text.npos : text.rfind(", ", room - 1);
    const std::string_view line = text.substr(0, comma == text.npos ? text.npos : comma + 1);
    lines.push_back(kube::clean_warning(start + std::string(line)));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return lines;
}

std::vector<std::string> hint_as_warnings(const Finding& finding, std::string_view object_name,
                                          const std::vector<std::string>& warnings) {
  const std::string prefix = finding.mode == Mode::warn ? "[warn] " : "";
  const std::string tenant = in_quotes(shortened(shown_tenant(finding.what), max_name_characters));
  const std::string subject =
      prefix + shortened(object_name, max_name_characters) + ": Tenant " + tenant + ": ";
  std::vector<std::string> clauses = clauses_of(lead_of_attachment(finding.what) + ':');
  // A warning capitalizes the first letter of a clause.
  std::erase_if(clauses, [&](const std::string& clause) {
    return !clause.ends_with(':') && std::ranges::any_of(warnings, [&](const std::string& warning) {
      return mentions(warning, tenant) && warning.find(clause.substr(1)) != warning.npos;
    });
  });
  const std::string lead = joined(clauses, "; ");
  const std::string attachment(attachment_of(finding.what));
  if (!attachment.ends_with('}')) return wrapped(subject, lead + ' ' + attachment);
  // The rule attaches an entry only if it fits into a warning of its own.
  std::vector<std::string> lines = wrapped(subject, lead);
  lines.push_back(kube::clean_warning(prefix + attachment));
  return lines;
}

}  // namespace

void append_long_hints(const std::vector<Finding>& findings, std::string_view object_name,
                       std::vector<std::string>& warnings) {
  constexpr std::size_t max_warning_count = 12;
  std::vector<const Finding*> with_attachment;
  for (const Finding& finding : findings)
    if (action_of(finding) == Action::warn && !attachment_of(finding.what).empty())
      with_attachment.push_back(&finding);
  for (const SharedCause& cause : by_cause(with_attachment)) {
    const std::vector<std::string> lines = hint_as_warnings(*cause.first, object_name, warnings);
    const bool is_shown = !std::ranges::search(warnings, lines).empty();
    if (!is_shown && warnings.size() + lines.size() <= max_warning_count)
      warnings.insert(warnings.end(), lines.begin(), lines.end());
  }
}

}  // namespace tempo_admission::policy
