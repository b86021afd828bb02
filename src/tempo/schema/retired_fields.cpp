#include "tempo/schema/retired_fields.hpp"

#include <algorithm>
#include <array>

namespace tempo_admission::tempo {
namespace {

// Source: CHANGELOG.md of grafana/tempo, with the pull request that removed each.
constexpr auto retired = std::to_array<RetiredField>({
    {"ingestion_max_batch_size", "spans", "0.5", "ingestion.burst_size_bytes"},  // #445
    {"ingestion_burst_size", "spans", "0.7", "ingestion.burst_size_bytes"},      // #630
    {"ingestion_rate_limit", "spans", "0.7", "ingestion.rate_limit_bytes"},      // #630
    {"max_spans_per_trace", "spans", "0.7", "global.max_bytes_per_trace"},       // #612
    {"max_search_bytes_per_trace", "bytes", "2.1", ""},                          // #2159
    {"search_tags_allow_list", "", "2.1", ""},                                   // #2159
    {"search_tags_deny_list", "", "2.1", ""},                                    // #2159
});

}  // namespace

std::span<const RetiredField> retired_fields() {
  return retired;
}

const RetiredField* find_retired_field(std::string_view name) {
  const auto* const found = std::ranges::find(retired, name, &RetiredField::name);
  return found == retired.end() ? nullptr : found;
}

}  // namespace tempo_admission::tempo
