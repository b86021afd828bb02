// The steps of judging an overrides file: its variables, tenants, format and documents.
#pragma once

#include <string_view>
#include <vector>

#include "tempo/env/env_findings.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Has each tenant decoded, and checks it as a whole: its format, and what it lacks. Sets `tenants`,
// `hides_tenants` and `is_complete` of the judgement. `root` is a mapping; the settings must have
// an effort. Tenant::block extends to the end of the file.
void read_tenants(yaml::GoNode root, const OverridesSettings& settings, Report& report,
                  OverridesJudgement& judgement);

// Reports what is wrong with the name at `key` of this block; `path` is the tenant's.
void check_tenant_name(yaml::GoNode key, yaml::GoNode block, Report& report, const Path& path);
// True for the inner block of `overrides: {tenants: {team-a: {ingestion: ...}}}`: a level too many.
[[nodiscard]] bool holds_tenants(yaml::GoNode block);

// Where the second document of a YAML file starts: the line of the "---" that starts it, or of what
// follows the "..." that ends the first. Unknown if the file is UTF-16. Call only if the yaml room
// reported more_documents().
[[nodiscard]] Position find_second_document(std::string_view text);

// Turns the flat format into the scoped one where a file allows it: adds the edits of the findings
// about formats to the judgement of `text`. All tenants change their format or none does: none if
// one has anchors or merge keys, or fields that could not be read or are refused, or if they are
// more than `max_tenants`.
void add_format_edits(std::string_view text, std::size_t max_tenants,
                      OverridesJudgement& judgement);

struct EnvExpansion {
  std::vector<EnvProblem> problems;
  // Where the environment, or syntax in an argument, could change the rest of the file: nothing
  // that was read of it is certain.
  bool may_change_structure = false;
};

// Puts what expansion makes of the strings into the document: escapes are applied, but for that of
// a literal "$${"; strings with a reference stay as they are and are marked. `text` is the one that
// the document was read from.
[[nodiscard]] EnvExpansion expand_env(yaml::GoDocument& document, std::string_view text,
                                      Effort& effort);

}  // namespace tempo_admission::tempo
