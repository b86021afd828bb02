// Reports ${VARIABLE} references in a tempo.yaml that some container reads without expanding them.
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

bool has_variable_reference(std::string_view text) {
  const auto at = text.find("${");
  return at != std::string_view::npos && at + 2 < text.size() &&
         (is_letter(text[at + 2]) || text[at + 2] == '_');
}

// Aliases are not followed, so each node is visited once. `levels_left` bounds the recursion.
void report_unexpanded_variables(yaml::GoNode node, const Path& path, int levels_left,
                                 const Message& message, Report& report) {
  // The `replacement` of a relabel rule uses the same syntax to refer to the groups of its regex.
  if (node.is_alias() || levels_left == 0 || path.name == "replacement") return;
  if (node.kind() == yaml::NodeKind::scalar && has_variable_reference(node.as_string()))
    report.add(code::config_unexpanded_env, position_of(node), path, [&] { return message; });
  for (std::size_t i = 0; i < node.size(); ++i) {
    if (node.kind() == yaml::NodeKind::sequence) {
      report_unexpanded_variables(node.item(i), path.at(i), levels_left - 1, message, report);
      continue;
    }
    const auto entry = node.entry(i);
    report_unexpanded_variables(entry.value, path.below(entry.key.as_string()), levels_left - 1,
                                message, report);
  }
}

}  // namespace

void check_unexpanded_variables(yaml::GoNode root, const ConfigReading& reading) {
  constexpr int max_field_depth = 12;
  std::vector<std::string_view> names;
  for (const TempoContainer& container : reading.settings().containers)
    if (!container.enables("config.expand-env")) names.emplace_back(container.name);
  // If the settings say that Tempo expands variables, but no container has -config.expand-env,
  // trust the settings over the manifests.
  const bool is_overruled =
      reading.settings().expand_env && names.size() == reading.settings().containers.size();
  if (names.empty() || is_overruled) return;
  const auto container_names = summarize_names(names);
  report_unexpanded_variables(
      root, {}, max_field_depth,
      {"${...} is not expanded by " + container_names + ": Tempo uses the text as it is written",
       "run each container with -config.expand-env=true; if Flux replaces it, check "
       "what flux build prints"},
      reading.report());
}

}  // namespace tempo_admission::tempo
