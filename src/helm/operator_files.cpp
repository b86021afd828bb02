#include "tempo_admission/helm/operator_files.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/text_origin.hpp"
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
  yaml::TextOrigin origin;
  for (const auto& [position, source, text] : written.starts)
    if (source) origin.spots[position] = texts.place(source, object.text);
  // Without spots, an origin would say that the text stands in the file as it is.
  if (!origin.spots.empty()) file.origin = std::move(origin);
  return file;
}

void set_path(Value& mapping, std::string_view path, Value value) {
  Value* holder = &mapping;
  for (const std::string_view name : names_in_path(path)) holder = &member_of(*holder, name, {});
  *holder = std::move(value);
}

void set_text(Value& mapping, std::string_view path, std::string text) {
  set_path(mapping, path, {.scalar = std::move(text), .members = {}});
}

// A TempoStack names its Secret and the backend in `storage.secret`, a TempoMonolithic below
// `storage.traces`. The latter's backends `memory` and `pv` are both local.
void add_storage(const Value& object, Value& config) {
  std::string backend = text_at(object, "spec.storage.secret.type");
  std::string secret = text_at(object, "spec.storage.secret.name");
  if (backend.empty()) {
    backend = text_at(object, "spec.storage.traces.backend");
    secret = text_at(object, "spec.storage.traces." + backend + ".secret");
  }
  const bool is_remote = is_one_of(backend, {"s3", "gcs", "azure"});
  set_text(config, "storage.trace.backend", is_remote ? backend : "local");
  if (!is_remote)
    return set_text(config, "storage.trace.local.path", backend == "pv" ? "/pv" : "/memory");
  const char* bucket =
      backend == "s3" ? ".bucket" : (backend == "gcs" ? ".bucket_name" : ".container_name");
  set_text(config, "storage.trace." + backend + bucket, "${SECRET:-" + secret + "}");
}

// The CRD takes any string for a metav1.Duration, and the operator then cannot decode the object.
// Source: RetentionConfig and QueryLimit in api/tempo/v1alpha1/tempostack_types.go.
void add_bad_durations(const Value& value, const Texts& texts, Diagnostics& found) {
  for (const Member& member : value.members) {
    add_bad_durations(member.value, texts, found);
    const std::string text = text_at(member.value, "");
    if (!is_one_of(member.key, {"traces", "maxSearchDuration"}) || text.empty() ||
        is_zero(member.value) || text.find_first_of("${") != text.npos || parse_go_duration(text))
      continue;
    found.push_back(diagnostic(
        code::config_wrong_type, texts.place(member),
        in_quotes(text) + " is not a valid duration: tempo-operator cannot read this resource",
        "write it in hours, such as 720h for 30 days"));
  }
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
  TenantFile refused = file_of({.kind = NodeKind::mapping, .members = {}},
                               TenantFile::Kind::config_part, object, texts);
  for (const char* path : {"spec.retention", "spec.limits"})
    if (const Value* block = find_path(object, path))
      add_bad_durations(*block, texts, refused.changes);
  if (!refused.changes.empty()) files.push_back(std::move(refused));
  return files;
}

TenantFile operator_storage(const Value& object, const Texts& texts) {
  constexpr std::string_view retention = "compactor.compaction.block_retention";
  Value config;
  const bool is_stack = text_at(object, "kind") == "TempoStack";
  const Value* written = find_path(object, "spec.retention.global.traces");
  if (written != nullptr && !is_zero(*written))
    set_path(config, retention, *written);
  else
    set_text(config, retention, is_stack ? "48h" : "336h");
  const bool has_tenants = is_stack ? !members_at(object, "spec.tenants").empty()
                                    : text_at(object, "spec.multitenancy.enabled") == "true";
  set_path(config, "multitenancy_enabled", {.scalar = has_tenants, .members = {}});
  add_storage(object, config);
  Value defaults;
  for (const Member& section : members_at(object, "spec.limits.global"))
    add_fields(section.value, section.key, defaults);
  for (const Member& section : defaults.members) {
    for (const Member& field : section.value.members) {
      const std::string holder = field.key == "max_bytes_per_trace" ? "global" : section.key;
      set_path(config, "overrides.defaults." + holder + '.' + field.key, field.value);
    }
  }
  TenantFile file = file_of(config, TenantFile::Kind::config_part, object, texts);
  file.is_written = true;
  return file;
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
