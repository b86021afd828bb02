#include "admission/manifest.hpp"

#include <cstddef>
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

class Copier {
 public:
  explicit Copier(const ManifestForm& form) : form_(form) {}

  void copy(JsonValue object, std::string_view path, Json& manifest) {
    for (const std::string_view name : names_in_path(path)) object = object[name];
    if (object.is(JsonType::missing)) return;
    Json* place = &manifest;
    for (const std::string_view name : names_in_path(path)) place = &(*place)[std::string(name)];
    *place = copy_of(object);
  }

  [[nodiscard]] bool is_full() const {
    return values_ > form_.max_values || bytes_ > form_.max_bytes;
  }

 private:
  // The reader of the review has bounded the depth.
  Json copy_of(JsonValue value) {
    ++values_;
    bytes_ += value.string_or_empty().size();
    if (is_full()) return {};
    const bool is_object = value.is(JsonType::object);
    if (!is_object && !value.is(JsonType::array)) return scalar_of(value);
    Json copy = is_object ? Json::object() : Json::array();
    for (const auto& [key, member] : value) {
      bytes_ += key.size();
      if (is_full()) break;
      (is_object ? copy[std::string(key)] : copy.emplace_back()) = copy_of(member);
    }
    return copy;
  }

  const ManifestForm& form_;
  std::size_t values_ = 0;
  std::size_t bytes_ = 0;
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
  if (copier.is_full()) return std::nullopt;
  // In ASCII, because the engine reads it as YAML, which has line ends that JSON does not have.
  std::string text = manifest.dump(-1, ' ', true, Json::error_handler_t::replace);
  if (!pay_for_reading(text, effort)) return std::nullopt;
  return text;
}

}  // namespace tempo_admission::admission
