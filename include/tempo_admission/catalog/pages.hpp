// The explanations of findings, which are written in docs/findings and built into the program.
// Each prefix of the codes has a page, and each code a section with the heading "### CODE".
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission {

// "error, Tempo refuses", followed by the cases in which the severity is another one.
[[nodiscard]] std::string severity_words(const FindingInfo& info);

// "findings/overrides.md#overridesunknown-field": where docs/ describes the finding.
[[nodiscard]] std::string page_link(const FindingInfo& info);

struct PageSection {
  std::string_view group;     // the "## " heading above it; may be empty
  std::string_view markdown;  // as written, from its heading to its last line break

  // The Markdown without the comments that tell the tests how to run an example.
  [[nodiscard]] std::string shown() const;
};

// Empty if the page has no section for the finding, which a test rules out.
[[nodiscard]] PageSection page_section(const FindingInfo& info);

}  // namespace tempo_admission
