// Looks up the explanations of findings, which come from docs/findings and are embedded in the
// program. Each code prefix has a page, and each code has a section with the heading "### CODE".
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission {

// Describes the finding's severity, such as "error, Tempo refuses", followed by any exceptions.
[[nodiscard]] std::string severity_words(const FindingInfo& info);

// Returns the finding's link below docs/, such as "findings/overrides.md#overridesunknown-field".
[[nodiscard]] std::string page_link(const FindingInfo& info);

struct PageSection {
  std::string page;           // the name of its file, such as "overrides.md"
  std::string_view group;     // the "## " heading above it; may be empty
  std::string_view markdown;  // the raw section, from its heading to its last line break

  // Returns the Markdown without the HTML comments that tell the tests how to run an example.
  // A link becomes its text, followed by its path from the repository's root.
  [[nodiscard]] std::string shown() const;
};

// Returns the section of docs/findings that explains the finding. The result is empty if there is
// none, but a test ensures that every finding has one.
[[nodiscard]] PageSection page_section(const FindingInfo& info);

}  // namespace tempo_admission
