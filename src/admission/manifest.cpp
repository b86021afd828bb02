// The webhook checks a Deployment or a TempoStack by reusing the offline command `check`, which
// takes the text of a manifest. This file builds that text from selected fields of the object.
//
// `check` parses with no limit on the work, but a request is untrusted. So the manifest's size is
// limited here, and the cost of parsing it is charged in advance to an Effort, a budget of work.
#include "admission/manifest.hpp"

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "admission/parsing_cost.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::admission {
namespace {

using Json = nlohmann::json;
using kube::JsonType;
using kube::JsonValue;

Json convert_scalar(JsonValue value) {
  if (const auto text = value.string()) return *text;
  if (const auto boolean = value.boolean()) return *boolean;
  if (const auto integer = value.integer()) return *integer;
  const auto number = value.number();
  return number ? Json(*number) : Json();
}

// Returns the value as JSON, which is also valid YAML. Non-ASCII characters are escaped, because
// YAML treats some of them as line breaks.
std::string serialize_as_yaml(const Json& value) {
  return value.dump(-1, ' ', true, Json::error_handler_t::replace);
}

// Kubernetes encodes the strings under a "binaryData" key in base64.
enum class StringEncoding : std::uint8_t { plain, base64 };

// Copies fields of an object into a manifest, until the size limits in `options` are exceeded.
class FieldCopier {
 public:
  explicit FieldCopier(const ManifestOptions& options) : options_(options) {}

  // Copies the field at a path such as "spec.replicas" to the same path in the manifest.
  void copy_field(JsonValue object, std::string_view path, Json& manifest) {
    for (const std::string_view name : names_in_path(path)) object = object[name];
    if (object.is(JsonType::missing)) return;
    Json* target = &manifest;
    for (const std::string_view name : names_in_path(path)) target = &(*target)[std::string(name)];
    *target = deep_copy(object, StringEncoding::plain);
  }

  [[nodiscard]] bool exceeds_size_limits() const {
    return value_count_ > options_.max_values || byte_count_ > options_.max_bytes;
  }

  // Charges the cost of parsing the manifest to `effort`, and returns false if the budget runs out.
  // The cost is estimated from the size. But a long string may hold YAML whose aliases expand to
  // much more, so try_parse_within_budget() parses the long strings to measure their cost.
  [[nodiscard]] bool charge_parsing_cost_to_budget(Effort& effort) const {
    constexpr std::uint64_t instructions_per_value = 3500;
    constexpr std::uint64_t instructions_per_byte = 60;
    return effort.spend(steps_of((value_count_ * instructions_per_value) +
                                 (byte_count_ * instructions_per_byte)),
                        "reading the object") &&
           (long_strings_.empty() ||
            try_parse_within_budget(serialize_as_yaml(long_strings_), effort));
  }

 private:
  // Keeps a long string, so that try_parse_within_budget() can later measure the cost of parsing it
  // as YAML. That function decodes base64 only under the key "binaryData", as in a ConfigMap.
  void save_long_string_for_trial_parse(std::string_view text, StringEncoding encoding) {
    const char* const group = encoding == StringEncoding::base64 ? "binaryData" : "data";
    long_strings_[group].push_back(text);
  }

  // Returns a copy of the value, which is incomplete if the size limits are exceeded. The recursion
  // is bounded, because the request's parser limits the nesting depth.
  Json deep_copy(JsonValue value, StringEncoding encoding) {
    ++value_count_;
    byte_count_ += value.string_or_empty().size();
    if (exceeds_size_limits()) return {};
    if (value.string_or_empty().size() >= long_string_bytes)
      save_long_string_for_trial_parse(value.string_or_empty(), encoding);
    const bool is_object = value.is(JsonType::object);
    if (!is_object && !value.is(JsonType::array)) return convert_scalar(value);
    Json copy = is_object ? Json::object() : Json::array();
    for (const auto& [key, member] : value) {
      byte_count_ += key.size();
      if (exceeds_size_limits()) break;
      const StringEncoding member_encoding =
          key == "binaryData" ? StringEncoding::base64 : encoding;
      (is_object ? copy[std::string(key)] : copy.emplace_back()) =
          deep_copy(member, member_encoding);
    }
    return copy;
  }

  const ManifestOptions& options_;
  std::size_t value_count_ = 0;
  std::size_t byte_count_ = 0;
  Json long_strings_;
};

}  // namespace

std::optional<std::string> build_manifest(JsonValue object, const ManifestOptions& options,
                                          std::initializer_list<std::string_view> paths,
                                          Effort& effort) {
  constexpr std::size_t max_name_bytes = 253;  // The longest name that Kubernetes allows.
  Json manifest = {{"apiVersion", options.api_version},
                   {"kind", options.kind},
                   {"metadata",
                    {{"name", options.name.substr(0, max_name_bytes)},
                     {"namespace", options.namespace_name.substr(0, max_name_bytes)}}}};
  FieldCopier copier(options);
  copier.copy_field(object, "metadata.labels", manifest);
  for (const std::string_view path : paths) copier.copy_field(object, path, manifest);
  if (copier.exceeds_size_limits() || !copier.charge_parsing_cost_to_budget(effort))
    return std::nullopt;
  return serialize_as_yaml(manifest);
}

}  // namespace tempo_admission::admission
