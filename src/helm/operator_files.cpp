#include "tempo_admission/helm/operator_files.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

// A field of a tenant in the resource, and where the operator writes it in overrides.yaml.
struct Row {
  std::string_view section;
  std::string_view field;
  std::string_view written_section;
  std::string_view written_field;
};

constexpr std::array<Row, 7> rows = {{
    {"ingestion", "ingestionBurstSizeBytes", "ingestion", "burst_size_bytes"},
    {"ingestion", "ingestionRateLimitBytes", "ingestion", "rate_limit_bytes"},
    {"ingestion", "maxTracesPerUser", "ingestion", "max_traces_per_user"},
    {"ingestion", "maxBytesPerTrace", "ingestion", "max_bytes_per_trace"},
    {"query", "maxBytesPerTagValues", "read", "max_bytes_per_tag_values_query"},
    {"query", "maxSearchDuration", "read", "max_search_duration"},
    {"", "traces", "compaction", "block_retention"},  // of retention.perTenant
}};

// The operator's template leaves them out.
bool is_zero(const Value& value) {
  if (value.kind != NodeKind::scalar || !value.source) return false;
  const auto text = value.source.text();
  return text == "0" || text == "0s" || std::holds_alternative<yaml::Null>(value.scalar);
}

// The member with this key, which is made if it is missing.
Value& member_of(Value& mapping, std::string_view key, const yaml::Node& written) {
  mapping.kind = NodeKind::mapping;
  const auto known = std::ranges::find(mapping.members, key, &Member::key);
  if (known != mapping.members.end()) return known->value;
  return mapping.members.emplace_back(Member{std::string(key), written, Value{}}).value;
}

void add_fields(const Value& from, std::string_view section, Value& tenant) {
  for (const Member& member : from.members) {
    const auto row = std::ranges::find_if(
        rows, [&](const Row& one) { return one.section == section && one.field == member.key; });
    if (row == rows.end() || is_zero(member.value)) continue;
    Value& written = member_of(tenant, row->written_section, member.written);
    member_of(written, row->written_field, member.written) = member.value;
  }
}

Value tenants_of(const Value& object) {
  Value tenants;
  for (const Member& one : members_at(object, "spec.limits.perTenant")) {
    Value& tenant = member_of(tenants, one.key, one.written);
    // The template always writes these two.
    member_of(tenant, "ingestion", one.written);
    member_of(tenant, "read", one.written);
    for (const Member& section : one.value.members) add_fields(section.value, section.key, tenant);
  }
  for (const Member& one : members_at(object, "spec.retention.perTenant"))
    add_fields(one.value, "", member_of(tenants, one.key, one.written));
  return tenants;
}

TenantFile file_of(const Value& content, TenantFile::Kind kind, const Value& object,
                   const Texts& texts) {
  const auto written = yaml::write_as_go(content);
  TenantFile file;
  file.kind = kind;
  file.path = text_at(object, "kind") + '/' + text_at(object, "metadata.name");
  file.namespace_name = text_at(object, "metadata.namespace");
  if (object.source) file.position = texts.place(object.source, object.text);
  file.text = written.text;
  file.origin.emplace();
  for (const auto& [position, source, text] : written.starts)
    if (source) file.origin->spots[position] = texts.place(source, object.text);
  return file;
}

}  // namespace

bool is_for_operator(const Value& object) {
  return text_at(object, "apiVersion").starts_with("tempo.grafana.com/");
}

std::vector<TenantFile> operator_files(const Value& object, const Texts& texts) {
  std::vector<TenantFile> files;
  Value overrides;
  Value& tenants = member_of(overrides, "overrides", {});
  tenants = tenants_of(object);
  if (!tenants.members.empty())
    files.push_back(file_of(overrides, TenantFile::Kind::overrides, object, texts));
  const Value* extra = find_path(object, "spec.extraConfig.tempo");
  if (extra != nullptr && !extra->members.empty())
    files.push_back(file_of(*extra, TenantFile::Kind::config_part, object, texts));
  return files;
}

std::string in_words_of_operator(std::string_view text) {
  const auto is_of_name = [](char c) { return is_letter_or_digit(c) || c == '_'; };
  std::string translated;
  while (!text.empty()) {
    const auto* const end = std::ranges::find_if_not(text, is_of_name);
    const auto name = text.substr(0, std::max<std::size_t>(1, end - text.begin()));
    const auto row = std::ranges::find(rows, name, &Row::written_field);
    translated += row == rows.end() ? name : row->field;
    text.remove_prefix(name.size());
  }
  return translated;
}

}  // namespace tempo_admission::helm
