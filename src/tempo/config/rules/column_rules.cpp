// Dedicated columns of storage.trace: what Tempo's own check says of them. It validates no others
// in this file.
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::string_view columns_path = "storage.trace.block.parquet_dedicated_columns";

struct Column {
  std::string_view name;
  std::string_view type;
  std::string_view scope;
};

bool is_known_type(Version version, std::string_view type) {
  return type == "string" || (type == "int" && version >= Version::v2_9);
}

bool is_known_scope(Version version, std::string_view scope) {
  return scope == "resource" || scope == "span" || (scope == "event" && version >= Version::v2_10);
}

struct ColumnFault {
  std::string text;  // empty if Tempo takes the column
  std::string_view quoted_value = {};
};

// The first thing that Tempo refuses.
ColumnFault fault_of(const Column& column, Version version) {
  if (column.name.empty()) return {"must have a name"};
  if (!is_known_type(version, column.type))
    return {"has an unknown type " + quoted_or_redacted(column.type) +
                (version >= Version::v2_9 ? "; expected string or int" : "; expected string"),
            column.type};
  if (!is_known_scope(version, column.scope))
    return {"has an unknown scope " + quoted_or_redacted(column.scope) +
                (version >= Version::v2_10 ? "; expected resource, span or event"
                                           : "; expected resource or span"),
            column.scope};
  return {};
}

class Columns {
 public:
  Columns(const ConfigReading& reading, GoNode list) : reading_(reading), list_(list) {}

  void check() {
    for (std::size_t i = 0; i < list_.size(); ++i) {
      const BlockFields fields(list_.item(i));
      const Column column{fields.text("name"), fields.text("type"), fields.text("scope")};
      if (!check_column(i, column)) return;
      count(i, column);
    }
  }

 private:
  // False where Tempo stops: since 2.10 it looks no further.
  bool check_column(std::size_t item, const Column& column) {
    auto [fault, value] = fault_of(column, reading_.version());
    const bool looks_at_all = reading_.version() >= Version::v2_10;
    if (fault.empty() && looks_at_all && !seen_.emplace(column.scope, column.name).second)
      fault = "occurs twice";
    if (fault.empty()) return true;
    constexpr auto names =
        std::to_array<std::string_view>({"string", "int", "resource", "span", "event"});
    const auto info = about_name(code::config_dedicated_column, may_be_new_name(value, names));
    add(info, item,
        Message{"dedicated column " +
                    (column.name.empty() ? "" : quoted_or_redacted(column.name) + " ") + fault +
                    ": the storage would not start",
                "for example {name: http.url, type: string, scope: span}"}
            .quoting({column.name, value}));
    return !looks_at_all ||
           !reading_.report().stops_tempo(info, Path{.name = columns_path}.at(item));
  }

  // Before 2.10 all types count together. Only 3.0 starts with too many.
  void count(std::size_t item, const Column& column) {
    const Version version = reading_.version();
    const auto type = version >= Version::v2_10 ? column.type : std::string_view();
    const auto most = max_dedicated_columns(version, type);
    if (++counts_[{type, column.scope}] != most + 1) return;
    const bool starts = version >= Version::v3_0;
    add(starts ? code::config_too_many_dedicated_columns : code::config_dedicated_column, item,
        Message{"too many " + (type.empty() ? "" : quoted_excerpt(type) + ' ') +
                    "columns: Tempo stores at most " + std::to_string(most) + " in scope " +
                    quoted_or_redacted(column.scope) +
                    (starts ? "" : ", and the storage would not start"),
                "keep the ones that are queried most"}
            .quoting({type, column.scope}));
  }

  void add(const FindingInfo& code, std::size_t item, const Message& message) const {
    const Path list{.name = columns_path};
    reading_.report().add(code, position_of(list_.item(item)), list.at(item),
                          [&] { return message; });
  }

  const ConfigReading& reading_;
  GoNode list_;
  std::set<std::pair<std::string_view, std::string_view>> seen_;
  std::map<std::pair<std::string_view, std::string_view>, std::size_t> counts_;
};

}  // namespace

void check_columns(const ConfigReading& reading) {
  const auto list = reading.node(columns_path);
  if (list && list.kind() == NodeKind::sequence) Columns(reading, list).check();
}

}  // namespace tempo_admission::tempo
