#include "tempo/rules/rate_limits.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

#include "tempo/schema/schema.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::tempo {

const std::array<const FieldSpec*, 2>& required_rate_limits() {
  static const std::array specs = {Schema::compiled_in().find("ingestion.rate_limit_bytes"),
                                   Schema::compiled_in().find(burst_size_path)};
  return specs;
}

bool is_positive(const Field* field) {
  return field != nullptr && std::get<std::int64_t>(field->value.value) > 0;
}

bool is_stopped_on_purpose(const Tenant& tenant) {
  return std::ranges::any_of(required_rate_limits(), [&](const FieldSpec* spec) {
    const Field* field = tenant.field(spec->path);
    return field != nullptr && field->value.text == "0";
  });
}

// The bucket starts full, and only the rate refills it.
std::string describe_refusal(bool has_burst) {
  return std::string("Tempo would refuse every span") +
         (has_burst ? " once the burst is used up" : "");
}

}  // namespace tempo_admission::tempo
