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

struct SupportedKind {
  std::string_view api_version;
  std::string_view kind;
  std::array<std::string_view, 3> fields;
};

constexpr std::array<SupportedKind, 5> supported_kinds = {{
    {"v1", "ConfigMap", {"metadata", "data", "binaryData"}},
    {"v1", "Secret", {"metadata", "data", "stringData"}},
    {"v1", "Service", {"metadata", "spec"}},
    {"tempo.grafana.com/v1alpha1", "TempoStack", {"metadata", "spec"}},
    {"tempo.grafana.com/v1alpha1", "TempoMonolithic", {"metadata", "spec"}},
}};

// Returns true if `api_version` and `kind` match `supported`, allowing a typo in one of the two. An
// apiVersion with a dot is never a typo: it belongs to a custom resource, such as Knative's
// Service, whose kind may have the same name.
bool matches_kind_allowing_typo(const SupportedKind& supported, std::string_view api_version,
                                std::string_view kind) {
  if (equals_ignoring_case(api_version, supported.api_version))
    return is_one_slip(kind, supported.kind);
  return kind == supported.kind && api_version.find('.') == std::string_view::npos;
}

// Returns the field that `key` is a misspelling of, or "" if `key` is correct or not close to any
// field.
std::string_view suggest_field_name(const SupportedKind& supported, std::string_view key) {
  if (supported.kind == "ConfigMap" && key == "stringData") return "data";
  for (const std::string_view field : supported.fields)
    if (!field.empty() && key != field && is_one_slip(key, field)) return field;
  return {};
}

Diagnostic unknown_name_error(const FindingInfo& info, const std::string& noun,
                              const std::string& spelling, const yaml::Node& node) {
  constexpr std::size_t max_shown_bytes = 64;
  Diagnostic error =
      diagnostic(info, node ? node.written_at() : Position{},
                 "unknown " + noun + " '" + shortened_to_bytes(spelling, max_shown_bytes) +
                     "': the API server refuses the object");
  if (spelling.size() <= max_shown_bytes) error.quoted_values = {spelling};
  return error;
}

// Reports a v1 object that has `data` but an unknown kind. It must be meant as a ConfigMap or a
// Secret. The kind is not corrected, because a wrong guess would show or edit a Secret's contents.
std::vector<Diagnostic> report_unknown_kind_with_data_field(const yaml::Value& object) {
  const bool has_data = find_member(object, "data") || find_member(object, "binaryData");
  if (!has_data || text_of(object, "apiVersion") != "v1") return {};
  Diagnostic error =
      unknown_name_error(code::manifest_unknown_kind, "kind", text_of(object, "kind"),
                         find_member(object, "kind")->source);
  error.hint = "write ConfigMap or Secret";
  return {std::move(error)};
}

// Replaces `spelling` with `intended`, and returns an error with an edit that does the same at
// `node` in the file.
Diagnostic correct_misspelled_name(const FindingInfo& info, const std::string& noun,
                                   std::string& spelling, std::string_view intended,
                                   const yaml::Node& node, const LineIndex& lines) {
  Diagnostic error = unknown_name_error(info, noun, spelling, node);
  error.hint = "did you mean '" + std::string(intended) + "'?";
  if (node)
    if (auto edit = yaml::replace_scalar(lines, error.position, {spelling, std::string(intended)}))
      error.edits.push_back(*std::move(edit));
  spelling = intended;
  return error;
}

std::optional<Diagnostic> unquote_port(yaml::Value& port, const std::string& key,
                                       const LineIndex& lines) {
  const std::string text = text_of(port, key);
  if (text.empty() || text.size() > 5 || text.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  yaml::Value& value = *find_member(port, key);
  const std::int64_t number = std::stoi(text);
  const Position position = value.source ? value.source.written_at() : Position{};
  Diagnostic error =
      diagnostic(code::manifest_quoted_port, position,
                 "'" + key + "' is the string '" + text + "': the API server refuses the object",
                 "write " + std::to_string(number) + " without quotes");
  const auto raw_text =
      position.known() ? skip_code_points(lines.line(position.line), position.column - 1) : "";
  if (raw_text.starts_with(in_quotes(text, '"')) || raw_text.starts_with(in_quotes(text)))
    error.edits.push_back({position,
                           {position.line, position.column + code_points_in(text) + 2},
                           std::to_string(number)});
  value.scalar = number;
  return error;
}

}  // namespace

std::vector<Diagnostic> correct_spelling(yaml::Value& object, const LineIndex& lines) {
  const std::string api_version = text_of(object, "apiVersion");
  const std::string kind = text_of(object, "kind");
  const auto supported = std::ranges::find_if(supported_kinds, [&](const SupportedKind& row) {
    return matches_kind_allowing_typo(row, api_version, kind);
  });
  if (supported == supported_kinds.end()) return report_unknown_kind_with_data_field(object);
  std::vector<Diagnostic> errors;
  const auto correct = [&](const char* key, std::string_view intended) {
    yaml::Value& value = *find_member(object, key);
    if (auto& spelling = std::get<std::string>(value.scalar); spelling != intended)
      errors.push_back(correct_misspelled_name(code::manifest_unknown_kind, key, spelling, intended,
                                               value.source, lines));
  };
  correct("apiVersion", supported->api_version);
  correct("kind", supported->kind);
  for (yaml::Member& member : object.members) {
    const auto intended = suggest_field_name(*supported, member.key);
    if (intended.empty()) continue;
    const bool is_duplicate = find_member(object, intended) != nullptr;
    std::string key = member.key;
    errors.push_back(correct_misspelled_name(code::manifest_unknown_field, "field", key, intended,
                                             member.written, lines));
    if (is_duplicate)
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
      if (auto error = unquote_port(port, key, lines)) errors.push_back(*std::move(error));
  return errors;
}

std::size_t data_bytes(const yaml::Value& object) {
  const std::string kind = text_of(object, "kind");
  if (text_of(object, "apiVersion") != "v1" || (kind != "ConfigMap" && kind != "Secret")) return 0;
  const std::string_view encoded = kind == "Secret" ? "data" : "binaryData";
  const std::string_view plain = kind == "Secret" ? "stringData" : "data";
  std::map<std::string_view, std::size_t> sizes;  // for equal keys, stringData overrides data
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
