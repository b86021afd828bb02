#include "policy/model/limit_value.hpp"

namespace tempo_admission::policy {

Result<tempo::FieldValue> read_duration(std::string_view scalar) {
  return tempo::read_field_text("compaction.block_retention", scalar);
}

Result<tempo::FieldValue> read_limit_value(std::string_view path, std::string_view scalar,
                                           FieldReader reader) {
  auto value = reader(path, scalar);
  if (value) return value;
  // Go's durations end at hours, but a policy may count in days everywhere.
  if (const auto duration = read_duration(scalar)) {
    const auto in_go = reader(path, std::to_string(std::get<std::int64_t>(duration->value)) + "ns");
    if (in_go && in_go->value == duration->value) return duration;
  }
  const bool is_size = path.find("bytes") != path.npos || path.ends_with("size");
  const std::string_view text =
      scalar.starts_with('\'') ? scalar.substr(1, scalar.size() - 2) : scalar;
  if (const auto bytes = tempo::read_size(text); bytes && is_size)
    if (auto size = reader(path, std::to_string(*bytes))) {
      size->text = text;
      return size;
    }
  return failure("not a valid value of " + std::string(path) + ": " + value.error().message +
                 (is_size ? "; write a size as 50000000, 50MB or 50Mi" : ""));
}

std::optional<long double> number_in(const tempo::FieldValue& value) {
  if (const auto* n = std::get_if<std::int64_t>(&value.value)) return *n;
  if (const auto* n = std::get_if<std::uint64_t>(&value.value)) return *n;
  if (const auto* n = std::get_if<double>(&value.value)) return *n;
  return std::nullopt;
}

std::partial_ordering compare(const tempo::FieldValue& a, const tempo::FieldValue& b) {
  if (a.value.index() == b.value.index()) return a.value <=> b.value;
  const auto left = number_in(a);
  const auto right = number_in(b);
  return left && right ? *left <=> *right : std::partial_ordering::unordered;
}

}  // namespace tempo_admission::policy
