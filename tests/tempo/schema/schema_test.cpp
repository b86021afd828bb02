#include "tempo/schema/schema.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "recorded_text.hpp"
#include "table.hpp"
#include "tempo/recorded.hpp"
#include "tempo/schema/tempo_fields.hpp"

namespace tempo_admission::tempo {
namespace {

// Go's name of each type, as reported by reflection over the real structs.
const std::map<std::string, FieldType> go_types = {
    {"string", FieldType::string},
    {"int", FieldType::int_},
    {"uint32", FieldType::uint32},
    {"uint64", FieldType::uint64},
    {"float64", FieldType::float_},
    {"bool", FieldType::bool_},
    {"time.Duration", FieldType::go_duration},
    {"model.Duration", FieldType::prometheus_duration},
    {"[]string", FieldType::strings},
    {"listtomap.ListToMap", FieldType::strings},
    {"backend.DedicatedColumnOptions", FieldType::strings},
    {"[]float64", FieldType::floats},
    {"map[string]bool", FieldType::flags},
    {"map[string]string", FieldType::texts},
    {"overrides.RemoteWriteHeaders", FieldType::secrets},
    {"overrides.HistogramMethod", FieldType::string},
    {"histograms.HistogramMethod", FieldType::string},
    {"config.MatchType", FieldType::string},
    {"backend.DedicatedColumnScope", FieldType::string},
    {"backend.DedicatedColumnType", FieldType::string},
    {"backend.DedicatedColumns", FieldType::sections},
    {"[]config.FilterPolicy", FieldType::sections},
    {"[]config.MatchPolicyAttribute", FieldType::sections},
    {"[]sharedconfig.DimensionMappings", FieldType::sections},
    {"interface {}", FieldType::any},
};

using FieldTypes = std::map<std::string, FieldType>;  // by path in its format

FieldTypes recorded_fields(Version version, const std::string& format) {
  static const auto recorded = nlohmann::json::parse(recorded_text("tempo/data/fields.json.gz"));
  FieldTypes fields;
  for (const auto& field : recorded.at(std::string(to_string(version))).at(format))
    if (field.at("path") != "<inline>")  // registered extensions; there are none
      fields.emplace(field.at("path"), go_types.at(field.at("type")));
  return fields;
}

void collect(const FieldSpec& section, Version version, const std::string& prefix,
             FieldTypes& fields) {
  for (const auto& child : section.children) {
    if (!child.known_to(version)) continue;
    const auto path = prefix + std::string(child.name);
    if (child.type != FieldType::section) fields.emplace(path, child.type);
    collect(child, version, path + (child.type == FieldType::sections ? "[]." : "."), fields);
  }
}

using TableOfFields = TableTest<Version>;

TEST_EACH_ROW(TableOfFields, IsTheScopedStructsOfTheVersion) {
  FieldTypes fields;
  collect(Schema::compiled_in().scoped(), GetParam(), "", fields);
  EXPECT_EQ(fields, recorded_fields(GetParam(), "scoped"));
}

TEST_EACH_ROW(TableOfFields, IsTheLegacyStructOfTheVersion) {
  FieldTypes fields;
  collect(Schema::compiled_in().legacy(), GetParam(), "", fields);
  EXPECT_EQ(fields, recorded_fields(GetParam(), "legacy"));
}

void collect_defaults(const Fields& block, Version version, const std::string& prefix,
                      std::set<std::string>& paths) {
  for (const auto* row = block.first(); row != nullptr; row = block.next(*row)) {
    if (!row->known_to(version) || row->name.starts_with('<')) continue;
    const auto path = prefix + std::string(row->name);
    if (config_fields().type_of(*row).kind != GoKind::block) paths.insert(path);
    collect_defaults(Fields::of(*row), version, path + ".", paths);
  }
}

// Reflection has listed the same structs of Tempo twice: once for each file.
TEST_EACH_ROW(TableOfFields, IsThatOfTheDefaultsInTempoYaml) {
  FieldTypes fields;
  collect(Schema::compiled_in().scoped(), GetParam(), "", fields);
  std::set<std::string> of_tenants;
  for (const auto& field : fields) {
    auto path = field.first;
    for (auto mark = path.find("[]"); mark != path.npos; mark = path.find("[]"))
      path.erase(mark, 2);
    of_tenants.insert(path);
  }
  const auto* const defaults = config_fields().find("overrides.defaults", GetParam());
  ASSERT_NE(defaults, nullptr);
  std::set<std::string> of_defaults;
  collect_defaults(Fields::of(*defaults), GetParam(), "", of_defaults);
  EXPECT_EQ(of_tenants, of_defaults);
}

ROWS(EveryVersion, TableOfFields, known_versions, [](const auto& instance) {
  std::string name(to_string(instance.param));
  std::replace(name.begin(), name.end(), '.', '_');
  return name;
});

TEST(Schema, FitsIntoTheReadersSetOfNames) {
  const auto& schema = Schema::compiled_in();
  EXPECT_LT(schema.scoped().children.size() + schema.legacy().children.size(),
            FieldTable::max_names);
}

TEST(Schema, FindsAFieldByItsScopedPath) {
  const auto* spec = Schema::compiled_in().find("ingestion.rate_limit_bytes");
  ASSERT_NE(spec, nullptr);
  EXPECT_EQ(spec->legacy_path, "ingestion_rate_limit_bytes");
  EXPECT_EQ(spec->unit, FieldValue::Unit::bytes);
}

TEST(Schema, FindsASectionByItsPath) {
  const auto* spec = Schema::compiled_in().find("metrics_generator.processor");
  ASSERT_NE(spec, nullptr);
  EXPECT_EQ(spec->type, FieldType::section);
}

TEST(Schema, FindsNothingWhereThereIsNothing) {
  EXPECT_EQ(Schema::compiled_in().find("ingestion.rate"), nullptr);
}

TEST(Schema, ASectionIsRemovedWithItsLastField) {
  const auto* spec = Schema::compiled_in().find("metrics_generator.processor.local_blocks");
  ASSERT_NE(spec, nullptr);
  EXPECT_EQ(spec->versions.end(), Version::v3_0);
}

}  // namespace
}  // namespace tempo_admission::tempo
