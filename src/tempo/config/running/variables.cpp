// References to environment variables in a file that some container reads as it is written.
#include <cstddef>
#include <string_view>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::tempo {
namespace {

bool names_variable(std::string_view text) {
  const auto at = text.find("${");
  return at != std::string_view::npos && at + 2 < text.size() &&
         (is_letter(text[at + 2]) || text[at + 2] == '_');
}

// Aliases are not followed, so each node is seen once. No field is deeper than `levels`.
void report_variables(yaml::GoNode node, const Path& path, int levels, const Message& words,
                      Report& report) {
  // The replacement of a relabel rule names the groups of its regex in the same way.
  if (node.is_alias() || levels == 0 || path.name == "replacement") return;
  if (node.kind() == yaml::NodeKind::scalar && names_variable(node.as_string()))
    report.add(code::config_unexpanded_env, position_of(node), path, [&] { return words; });
  for (std::size_t i = 0; i < node.size(); ++i) {
    if (node.kind() == yaml::NodeKind::sequence) {
      report_variables(node.item(i), path.at(i), levels - 1, words, report);
      continue;
    }
    const auto entry = node.entry(i);
    report_variables(entry.value, path.below(entry.key.as_string()), levels - 1, words, report);
  }
}

}  // namespace

void check_variables(yaml::GoNode root, const ConfigReading& reading) {
  constexpr int deepest_field = 12;
  std::vector<std::string_view> names;
  for (const TempoContainer& container : reading.settings().containers)
    if (!container.enables("config.expand-env")) names.emplace_back(container.name);
  // Whoever says that Tempo expands, although no container does, knows more than the manifests.
  const bool is_overruled =
      reading.settings().expand_env && names.size() == reading.settings().containers.size();
  if (names.empty() || is_overruled) return;
  const auto who = summarize_names(names);
  report_variables(root, {}, deepest_field,
                   {"${...} is not expanded by " + who + ": Tempo uses the text as it is written",
                    "run each container with -config.expand-env=true; if Flux replaces it, check "
                    "what flux build prints"},
                   reading.report());
}

}  // namespace tempo_admission::tempo
