// Dedicated columns: what Validate() of tempodb/backend/block_meta.go refuses (in the runtime file
// since 3.0), and how many each version stores.
#include <array>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

struct ColumnPart {
  GoNode node;  // empty if the column has none
  std::string_view text;
};

// A null column, as in [~], has no entries.
ColumnPart part_of(std::span<const yaml::GoEntry> column, std::string_view name) {
  for (const auto& [key, value, merged] : column)
    if (key.as_string() == name) return {value, value.as_string()};
  return {};
}

struct ColumnEntry {
  const Reading& reading;
  Path path;
  GoNode node;
  std::vector<yaml::GoEntry> entries = entries_of(node);
  ColumnPart name = part_of(entries, "name");
  ColumnPart type = part_of(entries, "type");
  ColumnPart scope = part_of(entries, "scope");

  // Reported at the value, or at the column if the value is missing. A list or a mapping has
  // already been reported as a wrong type. The message quotes the value. `known` are the names
  // that the field takes, if it takes only a few.
  void refuse(const ColumnPart& part, std::string_view field, const std::string& message,
              const std::string& hint, std::span<const std::string_view> known = {}) const {
    if (part.node && part.node.kind() != NodeKind::scalar) return;
    const auto position = position_of(part.node ? part.node : node);
    const bool may_be_new =
        !known.empty() && is_later(reading.settings.fit) && may_be_new_name(part.text, known);
    refuse_since(Version::v3_0, about_name(code::overrides_dedicated_column, may_be_new), reading,
                 position, path.below(field),
                 [&] { return Message{message, hint}.quoting({part.text}); });
  }
};

std::string given(const ColumnPart& part) {
  return part.text.empty() ? "none" : quoted_excerpt(part.text);
}

constexpr std::array<std::string_view, 2> column_options = {"array", "blob"};
constexpr std::array<std::string_view, 2> types = {"string", "int"};
constexpr std::array<std::string_view, 3> column_scopes = {"span", "resource", "event"};

// "write scope: resource" if that was nearly written, else the first known value.
std::string one_to_write(std::string_view field, const ColumnPart& part,
                         std::span<const std::string_view> known) {
  const auto nearest = nearest_name(part.text, known);
  return "write " + std::string(field) + ": " + std::string(nearest.value_or(known.front()));
}

void check_options(const ColumnEntry& column) {
  const auto options = part_of(column.entries, "options").node;
  if (!options || options.kind() != NodeKind::sequence) return;
  for (std::size_t i = 0; i < options.size(); ++i) {
    const auto option = options.item(i);
    if (option.kind() != NodeKind::scalar) continue;
    const auto text = option.as_string();
    if (!is_one_of(text, column_options))
      column.refuse({option, text}, "options",
                    "unknown option " + quoted_excerpt(text) + " of a dedicated column",
                    "supported values: array, blob", column_options);
  }
}

using SeenNames = std::set<std::pair<std::string_view, std::string_view>>;  // scope and name

void check_column(const ColumnEntry& column, SeenNames& seen) {
  if (column.name.text.empty())
    column.refuse(column.name, "name", "a dedicated column must have a name",
                  "for example name: http.url");
  else if (!seen.emplace(column.scope.text, column.name.text).second)
    column.refuse(column.name, "name",
                  "duplicate dedicated column " + quoted_excerpt(column.name.text) + " in scope " +
                      given(column.scope),
                  "keep one of them");
  check_options(column);
  if (!is_one_of(column.type.text, types))
    column.refuse(column.type, "type",
                  "type of a dedicated column: expected string or int, found " + given(column.type),
                  one_to_write("type", column.type, types), types);
  if (!is_one_of(column.scope.text, column_scopes))
    column.refuse(column.scope, "scope",
                  "scope of a dedicated column: expected resource, span or event, found " +
                      given(column.scope),
                  one_to_write("scope", column.scope, column_scopes), column_scopes);
}

using Counts = std::map<std::pair<std::string_view, std::string_view>, std::size_t>;

void count_column(const ColumnEntry& column, Counts& counts) {
  const auto count = ++counts[{column.type.text, column.scope.text}];
  if (count <= max_dedicated_columns(known_versions.front(), column.type.text)) return;
  const bool has_more = column.reading.is_among(VersionSet::since(Version::v3_0));
  const auto most =
      max_dedicated_columns(has_more ? Version::v3_0 : Version::v2_10, column.type.text);
  if (count != most + 1) return;
  column.reading.report.add(
      code::overrides_too_many_dedicated_columns, position_of(column.node), column.path, [&] {
        return Message{"too many " + given(column.type) + " columns: Tempo stores at most " +
                           std::to_string(most) + " in scope " + given(column.scope),
                       "keep the ones that are queried most"}
            .quoting({column.type.text, column.scope.text});
      });
}

bool is_env_placeholder(const ColumnEntry& column) {
  return has_env_reference(column.name.node) || has_env_reference(column.type.node) ||
         has_env_reference(column.scope.node);
}

void check_columns(const Reading& reading) {
  SeenNames seen;
  Counts counts;
  for (std::size_t i = 0; i < reading.node.size(); ++i) {
    const auto node = reading.node.item(i);
    if (node.kind() != NodeKind::mapping && !node.is_null()) continue;
    const ColumnEntry column{reading, reading.path.at(i), node};
    if (is_env_placeholder(column)) continue;
    check_column(column, seen);
    count_column(column, counts);
  }
}

}  // namespace

std::size_t max_dedicated_columns(Version version, std::string_view type) {
  if (type == "int") return 5;
  return version >= Version::v3_0 ? 20 : 10;
}

const std::vector<FieldRule>& dedicated_column_rules() {
  static const std::vector<FieldRule> rules = {
      {"storage.parquet_dedicated_columns", check_columns}};
  return rules;
}

}  // namespace tempo_admission::tempo
