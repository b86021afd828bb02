// What a hint suggests is followed, for every field name of every version, mutated, in files of
// both formats: it is the field that was meant, and Tempo has no new reason to refuse the file.
#include "tempo/findings/meant_field.hpp"

#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "apply_edits.hpp"
#include "draws.hpp"
#include "tempo/findings/foreign_fields.hpp"
#include "tempo/judged.hpp"

namespace tempo_admission::tempo::meant_field_test {
namespace {

// A place to write a key: the sections around it, and the format of the file.
struct Place {
  Version version;
  Format format;
  std::string section;  // scoped; "": the tenant itself
};

std::string nested(const std::string& section, const std::string& inner) {
  if (section.empty()) return inner;
  const auto dot = section.find('.');
  const auto rest = dot == std::string::npos ? std::string() : section.substr(dot + 1);
  return section.substr(0, dot) + ": {" + nested(rest, inner) + "}";
}

// The other tenant shows the format.
std::string file_with(const Place& place, const std::string& tenant) {
  const std::string other =
      place.format == Format::legacy
          ? "{ingestion_rate_limit_bytes: 1000, ingestion_burst_size_bytes: 1000}"
          : "{ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}";
  return "overrides:\n  other: " + other + "\n  t: {" + tenant + "}\n";
}

OverridesJudgement judge(const Place& place, const std::string& text) {
  return judge_overrides(text, on(place.version));
}

std::string value_of(const FieldSpec& spec) {
  static const std::map<std::string_view, std::string> special = {
      {"storage.parquet_dedicated_columns", "[{name: a, type: string, scope: span}]"},
      {"metrics_generator.processors", "[service-graphs]"},
      {"metrics_generator.generate_native_histograms", "classic"},
      {"metrics_generator.span_name_sanitization", "enabled"},
      {"ingestion.tenant_shard_size", "3"},
      {"metrics_generator.processor.span_metrics.dimension_mappings",
       "[{name: a, source_labels: [b], join: c}]"}};
  static const std::map<FieldType, std::string> usual = {
      {FieldType::bool_, "true"},
      {FieldType::float_, "1.5"},
      {FieldType::go_duration, "24h"},
      {FieldType::prometheus_duration, "24h"},
      {FieldType::strings, "[a]"},
      {FieldType::floats, "[1, 2]"},
      {FieldType::flags, "{service: true}"},
      {FieldType::texts, "{a: b}"},
      {FieldType::secrets, "{a: b}"},
      {FieldType::string, "abc"},
      {FieldType::sections,
       "[{include: {match_type: strict, attributes: [{key: span.a, value: b}]}}]"}};
  if (const auto found = special.find(spec.path); found != special.end()) return found->second;
  const auto found = usual.find(spec.type);
  return found == usual.end() ? "20" : found->second;
}

std::set<std::string> typos_of(const std::string& name) {
  std::set<std::string> typos;
  for (std::size_t i = 0; i < name.size(); i += 7) {
    auto dropped = name;
    dropped.erase(i, 1);
    auto doubled = name;
    doubled.insert(i, 1, name[i]);
    auto replaced = name;
    replaced[i] = 'x';
    typos.insert({dropped, doubled, replaced});
    if (i + 1 >= name.size()) continue;
    auto swapped = name;
    std::swap(swapped[i], swapped[i + 1]);
    typos.insert(swapped);
  }
  auto dashes = name;
  std::replace(dashes.begin(), dashes.end(), '_', '-');
  typos.insert(dashes);
  std::string camel;
  for (std::size_t i = 0; i < name.size(); ++i)
    if (name[i] != '_')
      camel += i > 0 && name[i - 1] == '_' ? static_cast<char>(name[i] - 'a' + 'A') : name[i];
  typos.insert(camel);
  return typos;
}

// Without its first or last word.
std::set<std::string> parts_of(const std::string& name) {
  const auto first = name.find('_');
  if (first == std::string::npos) return {};
  return {name.substr(first + 1), name.substr(0, name.rfind('_'))};
}

bool is_about_name(const Diagnostic& finding) {
  static const std::set<std::string_view> codes = {
      "overrides/unknown-field", "overrides/field-of-other-version", "overrides/misplaced-field",
      "overrides/foreign-field"};
  return codes.contains(finding.code);
}

std::set<std::string> error_codes(const OverridesJudgement& judgement) {
  std::set<std::string> codes;
  for (const auto& finding : judgement.diagnostics)
    if (finding.severity == Severity::error) codes.insert(finding.code);
  return codes;
}

// What is in quotes behind a mark; nullopt without the mark.
std::optional<std::string> quoted_after(const std::string& text, const std::string& mark) {
  const auto at = text.find(mark + '\'');
  if (at == std::string::npos) return std::nullopt;
  const auto begin = at + mark.size() + 1;
  return text.substr(begin, text.find('\'', begin) - begin);
}

// The tenant as the hint says to write it; "" if it suggests nothing.
std::string pasted(const Place& place, const Diagnostic& finding, const std::string& value) {
  const auto& hint = finding.hint;
  if (hint.starts_with("write ")) {
    auto text = hint.substr(6, hint.find("; ") - 6);
    if (const auto dots = text.find("..."); dots != std::string::npos) text.replace(dots, 3, value);
    return nested(place.section, text);
  }
  const auto own_name = finding.path.substr(finding.path.rfind('.') + 1);
  if (const auto section = quoted_after(hint, "move it into "))
    return nested(*section, quoted_after(hint, "as ").value_or(own_name) + ": " + value);
  if (hint.starts_with("move it beside ")) return own_name + ": " + value;
  const auto name = quoted_after(hint, "did you mean ");
  if (!name) return "";
  const bool is_in_tenant = hint.find("directly in the tenant") != std::string::npos;
  const auto section = quoted_after(hint, " in ").value_or(is_in_tenant ? "" : place.section);
  return nested(section, *name + ": " + value);
}

// The file after the hint was followed, and after the edits were applied.
std::vector<std::string> followed(const Place& place, const std::string& text,
                                  const Diagnostic& finding, const std::string& value) {
  std::vector<std::string> files;
  const auto tenant = pasted(place, finding, value);
  if (!tenant.empty()) files.push_back(file_with(place, tenant));
  if (!finding.edits.empty()) files.push_back(applied(text, finding.edits));
  return files;
}

// Writes a name where it is unknown, follows what is suggested, and returns the paths of the fields
// that the tenant has then.
std::set<std::string> suggested_paths(const Place& place, const std::string& name,
                                      const std::string& value) {
  std::set<std::string> paths;
  const auto text = file_with(place, nested(place.section, name + ": " + value));
  const auto before = judge(place, text);
  for (const auto& finding : before.diagnostics) {
    if (!is_about_name(finding) || !finding.path.starts_with("t.")) continue;
    for (const auto& file : followed(place, text, finding, value)) {
      const auto now = judge(place, file);
      for (const auto& code : error_codes(now))
        EXPECT_TRUE(error_codes(before).contains(code) && code != finding.code)
            << code << "\n"
            << text << finding.hint << "\n"
            << file;
      for (const auto& tenant : now.tenants) {
        if (tenant.name != "t") continue;
        for (const auto& field : tenant.fields) paths.insert(field.path);
        for (const auto& key : tenant.written_keys) paths.insert(std::string(key.path));
      }
    }
  }
  return paths;
}

bool is_at_or_around(std::string_view path, std::string_view field) {
  return field == path || (field.starts_with(path) && field[path.size()] == '.') ||
         (path.starts_with(field) && path[field.size()] == '.');
}

std::vector<Place> places_of(const FieldSpec& row) {
  const std::string path(row.path);
  const auto dot = path.rfind('.');
  const auto own = dot == std::string::npos ? std::string() : path.substr(0, dot);
  std::vector<Place> places = {{Version::v3_0, Format::scoped, ""},
                               {Version::v3_0, Format::scoped, "compaction"}};
  for (const auto version : known_versions) {
    places.push_back({version, Format::scoped, own});
    places.push_back({version, Format::legacy, ""});
  }
  return places;
}

bool is_item_field(const FieldSpec& spec) {
  return spec.path.find("[]") != std::string_view::npos;
}

TEST(MeantField, IsTheOneThatWasMisspelled) {
  std::size_t suggestions = 0;
  std::size_t names = 0;
  Sample sample;
  for (const auto* row : Schema::compiled_in().rows()) {
    if (is_item_field(*row)) continue;
    std::set<std::string> mutated;
    for (const auto& name : {std::string(row->name), std::string(row->legacy_path)}) {
      if (name.empty()) continue;
      mutated.insert(name);
      mutated.merge(typos_of(name));
      mutated.merge(parts_of(name));
    }
    for (const auto& place : places_of(*row))
      for (const auto& name : mutated) {
        if (sample.skips_next()) continue;
        ++names;
        const auto paths = suggested_paths(place, name, value_of(*row));
        suggestions += paths.empty() ? 0 : 1;
        // Part of a name may be the whole name of another field.
        if (std::any_of(paths.begin(), paths.end(),
                        [&](const std::string& path) { return path.ends_with("." + name); }))
          continue;
        for (const auto& path : paths)
          ASSERT_TRUE(is_at_or_around(row->path, path))
              << name << " for " << row->path << " became " << path << " in '" << place.section
              << "' of " << to_string(place.version);
      }
  }
  EXPECT_GT(suggestions * 100, names * 40);
}

TEST(MeantField, IsNoneWhereTempoHasNoSuchFieldAnyMore) {
  for (const auto& field : retired_fields())
    for (const auto version : known_versions)
      for (const auto& place :
           {Place{version, Format::scoped, ""}, Place{version, Format::legacy, ""},
            Place{version, Format::scoped, "global"}, Place{version, Format::scoped, "ingestion"}})
        for (const auto* value : {"0", "250000", "[a]"}) {
          auto names = typos_of(std::string(field.name));
          names.emplace(field.name);
          for (const auto& name : names)
            EXPECT_EQ(suggested_paths(place, name, value), std::set<std::string>{})
                << name << " in '" << place.section << "'";
        }
}

TEST(MeantField, IsNoneWhereAnotherProductHasTheField) {
  for (const auto& field : foreign_fields())
    for (const auto& name : typos_of(std::string(field.name)))
      EXPECT_EQ(suggested_paths({Version::v3_0, Format::scoped, ""}, name, "5"),
                std::set<std::string>{})
          << name;
}

std::string hint_of(const Place& place, const std::string& tenant, std::string_view code) {
  for (const auto& finding : judge(place, file_with(place, tenant)).diagnostics)
    if (finding.code == code && finding.path.starts_with("t.")) return finding.hint;
  return "(none)";
}

constexpr std::string_view unknown = "overrides/unknown-field";

TEST(MeantField, MayBeALongerName) {
  const Place place{Version::v3_0, Format::scoped, ""};
  EXPECT_EQ(hint_of(place, "ingestion: {rate_limit: 5}", unknown),
            "did you mean 'rate_limit_bytes'? it counts bytes");
  EXPECT_EQ(hint_of(place, "ingestion: {burst_size: 5}", unknown),
            "did you mean 'burst_size_bytes'? it counts bytes");
  EXPECT_EQ(hint_of(place, "ingestion: {max_traces: 5}", unknown),
            "did you mean 'max_traces_per_user'?");
}

TEST(MeantField, HasTheNameOfTheFilesFormat) {
  EXPECT_EQ(hint_of({Version::v2_10, Format::legacy, ""}, "rate_limit_bytes: 5",
                    "overrides/misplaced-field"),
            "write ingestion_rate_limit_bytes: 5");
  EXPECT_EQ(hint_of({Version::v2_10, Format::legacy, ""}, "ingestion_rate_mb: 5",
                    "overrides/foreign-field"),
            "the closest Tempo limit is ingestion_rate_limit_bytes (bytes per second)");
  EXPECT_EQ(hint_of({Version::v2_10, Format::legacy, ""}, "max_spans_per_trace: 5",
                    "overrides/field-of-other-version"),
            "remove it; it counted spans, and 'max_bytes_per_trace', which replaced it, counts "
            "bytes");
}

TEST(MeantField, OfAnotherSectionIsNamedWithIt) {
  const Place place{Version::v3_0, Format::scoped, ""};
  EXPECT_EQ(hint_of(place, "ingestion: {max_bytes_per_trac: 5}", unknown),
            "did you mean 'max_bytes_per_trace' in 'global'?");
  EXPECT_EQ(
      hint_of(place, "processor: {service_graphs: {dimensions: [a]}}", "overrides/misplaced-field"),
      "move it into 'metrics_generator'");
  EXPECT_EQ(hint_of(place, "ingestion: {forwarders: [a]}", "overrides/misplaced-field"),
            "move it beside 'ingestion'");
  EXPECT_EQ(hint_of(place, "metrics_generator: {storage: {remote_write: []}}",
                    "overrides/misplaced-field"),
            "set metrics_generator.storage there; a tenant can have only "
            "metrics_generator.remote_write_headers");
}

std::vector<std::string> hints_for(const std::string& tenant) {
  const Place place{Version::v3_0, Format::scoped, ""};
  std::vector<std::string> hints;
  for (const auto& finding : judge(place, file_with(place, tenant)).diagnostics)
    hints.push_back(finding.hint);
  return hints;
}

// Two of them would be a duplicate key if each were YAML with its section.
TEST(MeantField, HasHintsThatCanBeFollowedTogether) {
  using Hints = std::vector<std::string>;
  EXPECT_EQ(hints_for("rate_limit_bytes: 15, burst_size_bytes: 5"),
            (Hints{"move it into 'ingestion'", "move it into 'ingestion'"}));
  EXPECT_EQ(hints_for("global: {rate_limit_bytes: 15, burst_size_bytes: 5}"),
            (Hints{"move it into 'ingestion'", "move it into 'ingestion'"}));
  EXPECT_EQ(hints_for("rate_limit_byte: 15, ingestion: {burst_size: 5}"),
            (Hints{"did you mean 'rate_limit_bytes' in 'ingestion'?",
                   "did you mean 'burst_size_bytes'? it counts bytes"}));
}

}  // namespace
}  // namespace tempo_admission::tempo::meant_field_test
