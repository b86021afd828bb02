// Holds a few fields of a tempo.yaml, for callers that have not decoded the whole file.
#pragma once

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::tempo {

// The fields that EffectiveConfig::multitenancy() reads.
inline constexpr std::array<std::string_view, 2> multitenancy_fields = {"auth_enabled",
                                                                        "multitenancy_enabled"};

class ConfigExcerpt {
 public:
  void add(std::string_view field, decltype(FieldValue::value) value) {
    fields_.push_back(
        {std::string(field), {.value = std::move(value), .text = {}, .position = {}}});
  }

  // This excerpt and `containers` must outlive the result.
  [[nodiscard]] EffectiveConfig effective_config(std::span<const TempoContainer> containers) const {
    return EffectiveConfig({.layers = {{.fields = fields_}}, .containers = containers});
  }

 private:
  std::vector<Field> fields_;
};

}  // namespace tempo_admission::tempo
