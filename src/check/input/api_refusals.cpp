#include "check/input/api_refusals.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/json_conversion.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/scalar_edit.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::check {
namespace {

// MaxSecretSize of Kubernetes, which ValidateConfigMap() uses too.
constexpr std::size_t max_data_bytes = 1U << 20;

struct JudgedKind {
  std::string_view api_version;
  std::string_view kind;
  std::array<std::string_view, 3> fields;
};

constexpr std::array<JudgedKind, 5> judged_kinds = {{
    {"v1", "ConfigMap", {"metadata", "data", "binaryData"}},
    {"v1", "Secret", {"metadata", "data", "stringData"}},
    {"v1", "Service", {"metadata", "spec"}},
    {"tempo.grafana.com/v1alpha1", "TempoStack", {"metadata", "spec"}},
    {"tempo.grafana.com/v1alpha1", "TempoMonolithic", {"metadata", "spec"}},
}};

// Other APIs may have kinds of the same name, but the group of a custom resource contains a dot.
// If both kind and apiVersion differ, the file belongs to another program.
bool is_meant(const JudgedKind& known, std::string_view api_version, std::string_view kind) {
  if (equals_ignoring_case(api_version, known.api_version)) return is_one_slip(kind, known.kind);
  return kind == known.kind && api_version.find('.') == std::string_view::npos;
}

// The field that `key` was meant to be; empty if it is correct, or not close to any.
std::string_view meant_field(const JudgedKind& known, std::string_view key) {
  if (known.kind == "ConfigMap" && key == "stringData") return "data";
  for (const std::string_view field : known.fields)
    if (!field.empty() && key != field && is_one_slip(key, field)) return field;
  return {};
}

Diagnostic unknown_name(const FindingInfo& info, const std::string& what,
                        const std::string& written, const yaml::Node& node) {
  constexpr std::size_t max_shown_bytes = 64;
  return diagnostic(info, node ? node.written_at() : Position{},
                    "unknown " + what + " '" + shortened_to_bytes(written, max_shown_bytes) +
                        "': the API server refuses the object");
}

// Only ConfigMaps and Secrets have `data` in v1. Which of them was meant is not guessed: a Secret
// must not be shown or edited as a ConfigMap.
std::vector<Diagnostic> refuse_other_kind_with_data(const yaml::Value& object) {
  const bool has_data = find_member(object, "data") || find_member(object, "binaryData");
  if (!has_data || text_of(object, "apiVersion") != "v1") return {};
  Diagnostic error = unknown_name(code::manifest_unknown_kind, "kind", text_of(object, "kind"),
                                  find_member(object, "kind")->source);
  error.hint = "write ConfigMap or Secret";
  return {std::move(error)};
}

// Replaces `written`, which is at `node` in the file, by `meant`.
Diagnostic respell(const FindingInfo& info, const std::string& what, std::string& written,
                   std::string_view meant, const yaml::Node& node, const LineIndex& lines) {
  Diagnostic error = unknown_name(info, what, written, node);
  error.hint = "did you mean '" + std::string(meant) + "'?";
  if (node)
    if (auto edit = yaml::replace_scalar(lines, error.position, {written, std::string(meant)}))
      error.edits.push_back(*std::move(edit));
  written = meant;
  return error;
}

std::optional<Diagnostic> unquote(yaml::Value& port, const std::string& key,
                                  const LineIndex& lines) {
  const std::string text = text_of(port, key);
  if (text.empty() || text.size() > 5 || text.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  yaml::Value& value = *find_member(port, key);
  const std::int64_t number = std::stoi(text);
  const Position at = value.source ? value.source.written_at() : Position{};
  Diagnostic error =
      diagnostic(code::manifest_quoted_port, at,
                 "'" + key + "' is the string '" + text + "': the API server refuses the object",
                 "write " + std::to_string(number) + " without quotes");
  const auto written = at.known() ? skip_code_points(lines.line(at.line), at.column - 1) : "";
  if (written.starts_with(in_quotes(text, '"')) || written.starts_with(in_quotes(text)))
    error.edits.push_back(
        {at, {at.line, at.column + code_points_in(text) + 2}, std::to_string(number)});
  value.scalar = number;
  return error;
}

}  // namespace

std::vector<Diagnostic> correct_spelling(yaml::Value& object, const LineIndex& lines) {
  const std::string api_version = text_of(object, "apiVersion");
  const std::string kind = text_of(object, "kind");
  const auto known = std::ranges::find_if(
      judged_kinds, [&](const JudgedKind& row) { return is_meant(row, api_version, kind); });
  if (known == judged_kinds.end()) return refuse_other_kind_with_data(object);
  std::vector<Diagnostic> errors;
  const auto correct = [&](const char* key, std::string_view meant) {
    yaml::Value& value = *find_member(object, key);
    if (auto& written = std::get<std::string>(value.scalar); written != meant)
      errors.push_back(
          respell(code::manifest_unknown_kind, key, written, meant, value.source, lines));
  };
  correct("apiVersion", known->api_version);
  correct("kind", known->kind);
  for (yaml::Member& member : object.members) {
    const auto meant = meant_field(*known, member.key);
    if (meant.empty()) continue;
    const bool is_taken = find_member(object, meant) != nullptr;
    std::string key = member.key;
    errors.push_back(
        respell(code::manifest_unknown_field, "field", key, meant, member.written, lines));
    if (is_taken)
      errors.back().edits.clear();
    else
      member.key = std::move(key);
  }
  return errors;
}

std::vector<Diagnostic> unquote_ports(yaml::Value& object, const LineIndex& lines) {
  yaml::Value* const spec = find_member(object, "spec");
  yaml::Value* const ports = spec == nullptr ? nullptr : find_member(*spec, "ports");
  if (ports == nullptr || text_of(object, "kind") != "Service" ||
      text_of(object, "apiVersion") != "v1")
    return {};
  std::vector<Diagnostic> errors;
  for (yaml::Value& port : ports->items)
    for (const char* const key : {"port", "targetPort", "nodePort"})
      if (auto error = unquote(port, key, lines)) errors.push_back(*std::move(error));
  return errors;
}

std::size_t data_bytes(const yaml::Value& object) {
  const std::string kind = text_of(object, "kind");
  if (text_of(object, "apiVersion") != "v1" || (kind != "ConfigMap" && kind != "Secret")) return 0;
  const std::string_view encoded = kind == "Secret" ? "data" : "binaryData";
  const std::string_view plain = kind == "Secret" ? "stringData" : "data";
  std::map<std::string_view, std::size_t> sizes;  // a key of stringData replaces that of data
  for (const std::string_view field : {encoded, plain}) {
    const yaml::Value* const entries = find_member(object, field);
    if (entries == nullptr) continue;
    for (const yaml::Member& entry : entries->members)
      if (const auto* const text = std::get_if<std::string>(&entry.value.scalar))
        sizes[entry.key] = field == plain ? text->size() : decode_base64(*text).value_or("").size();
  }
  std::size_t total = 0;
  for (const auto& [key, size] : sizes) total += size;
  return total;
}

std::optional<Diagnostic> refuse_size(std::size_t bytes, Position position) {
  if (bytes <= max_data_bytes) return std::nullopt;
  return diagnostic(code::manifest_too_large, position,
                    "the data has " + std::to_string(bytes) +
                        " bytes: the API server refuses more than " +
                        std::to_string(max_data_bytes) + " (1 MiB)",
                    "shorten it, or store the tenants gzipped as overrides.yaml.gz in binaryData");
}

}  // namespace tempo_admission::check
