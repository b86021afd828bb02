#include "admission/manifest.hpp"

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "admission/reading_cost.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::admission {
namespace {

using Json = nlohmann::json;
using kube::JsonType;
using kube::JsonValue;

Json scalar_of(JsonValue value) {
  if (const auto text = value.string()) return *text;
  if (const auto truth = value.boolean()) return *truth;
  if (const auto whole = value.integer()) return *whole;
  const auto number = value.number();
  return number ? Json(*number) : Json();
}

// The text is ASCII, because the engine reads it as YAML, which has more line ends than JSON.
std::string as_yaml(const Json& value) {
  return value.dump(-1, ' ', true, Json::error_handler_t::replace);
}

class Copier {
 public:
  explicit Copier(const ManifestForm& form) : form_(form) {}

  void copy(JsonValue object, std::string_view path, Json& manifest) {
    for (const std::string_view name : names_in_path(path)) object = object[name];
    if (object.is(JsonType::missing)) return;
    Json* place = &manifest;
    for (const std::string_view name : names_in_path(path)) place = &(*place)[std::string(name)];
    *place = copy_of(object, "data");
  }

  [[nodiscard]] bool is_full() const {
    return values_ > form_.max_values || bytes_ > form_.max_bytes;
  }

  // Only the YAML in a long string can cost more than its size says, so only those are read on
  // trial.
  [[nodiscard]] bool pay(Effort& effort) const {
    constexpr std::uint64_t for_value = 3500;  // instructions
    constexpr std::uint64_t for_byte = 60;
    return effort.spend(steps_of((values_ * for_value) + (bytes_ * for_byte)),
                        "reading the object") &&
           (long_strings_.empty() || pay_for_reading(as_yaml(long_strings_), effort));
  }

 private:
  // The reader of the review has bounded the depth. `section` says how a string there is packed.
  Json copy_of(JsonValue value, const char* section) {
    ++values_;
    bytes_ += value.string_or_empty().size();
    if (is_full()) return {};
    if (value.string_or_empty().size() >= least_costly_bytes)
      long_strings_[section].push_back(value.string_or_empty());
    const bool is_object = value.is(JsonType::object);
    if (!is_object && !value.is(JsonType::array)) return scalar_of(value);
    Json copy = is_object ? Json::object() : Json::array();
    for (const auto& [key, member] : value) {
      bytes_ += key.size();
      if (is_full()) break;
      (is_object ? copy[std::string(key)] : copy.emplace_back()) =
          copy_of(member, key == "binaryData" ? "binaryData" : section);
    }
    return copy;
  }

  const ManifestForm& form_;
  std::size_t values_ = 0;
  std::size_t bytes_ = 0;
  Json long_strings_;  // They are listed below "data" or "binaryData".
};

}  // namespace

std::optional<std::string> manifest_of(JsonValue object, const ManifestForm& form,
                                       std::initializer_list<std::string_view> paths,
                                       Effort& effort) {
  constexpr std::size_t max_name_bytes = 253;
  Json manifest = {{"apiVersion", form.api_version},
                   {"kind", form.kind},
                   {"metadata",
                    {{"name", form.name.substr(0, max_name_bytes)},
                     {"namespace", form.namespace_name.substr(0, max_name_bytes)}}}};
  Copier copier(form);
  copier.copy(object, "metadata.labels", manifest);
  for (const std::string_view path : paths) copier.copy(object, path, manifest);
  if (copier.is_full() || !copier.pay(effort)) return std::nullopt;
  return as_yaml(manifest);
}

}  // namespace tempo_admission::admission
