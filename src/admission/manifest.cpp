// Copies chosen fields of a reviewed object into a manifest of bounded size, and charges the cost
// of reading it to an Effort, which is a budget of work.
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
  if (const auto boolean = value.boolean()) return *boolean;
  if (const auto integer = value.integer()) return *integer;
  const auto number = value.number();
  return number ? Json(*number) : Json();
}

// Returns JSON in ASCII, because it will be read as YAML, where more characters end a line.
std::string as_yaml(const Json& value) {
  return value.dump(-1, ' ', true, Json::error_handler_t::replace);
}

// Copies JSON values, and counts them and their bytes against the limits of a ManifestForm.
class Copier {
 public:
  explicit Copier(const ManifestForm& form) : form_(form) {}

  void copy(JsonValue object, std::string_view path, Json& manifest) {
    for (const std::string_view name : names_in_path(path)) object = object[name];
    if (object.is(JsonType::missing)) return;
    Json* target = &manifest;
    for (const std::string_view name : names_in_path(path)) target = &(*target)[std::string(name)];
    *target = copy_of(object, "data");
  }

  [[nodiscard]] bool is_full() const {
    return values_ > form_.max_values || bytes_ > form_.max_bytes;
  }

  // Charges the cost of reading the copy to `effort`, and returns whether it was enough. The cost
  // is estimated from the size. A long string may hold YAML whose aliases expand to much more, so
  // those strings are parsed to measure their cost.
  [[nodiscard]] bool pay(Effort& effort) const {
    constexpr std::uint64_t instructions_per_value = 3500;
    constexpr std::uint64_t instructions_per_byte = 60;
    return effort.spend(
               steps_of((values_ * instructions_per_value) + (bytes_ * instructions_per_byte)),
               "reading the object") &&
           (long_strings_.empty() || pay_for_reading(as_yaml(long_strings_), effort));
  }

 private:
  // The parser of the request has bounded the depth of this recursion. `section` is "binaryData"
  // where strings are in base64, and "data" elsewhere.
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
