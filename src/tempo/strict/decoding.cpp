#include "tempo/strict/decoding.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>

#include "tempo/schema/field_value.hpp"
#include "tempo/strict/destination.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::tempo {
namespace {

std::string key_of_number(double number, std::uint64_t& unequal_keys) {
  if (std::isnan(number)) return "nan" + std::to_string(++unequal_keys);
  return "f" + std::to_string(std::bit_cast<std::uint64_t>(number == 0 ? 0.0 : number));
}

// The largest value of an unsigned type; 0 for any other.
std::uint64_t max_of_unsigned(GoKind kind) {
  if (kind == GoKind::uint8) return UINT8_MAX;
  if (kind == GoKind::uint16) return UINT16_MAX;
  if (kind == GoKind::uint32) return UINT32_MAX;
  return kind == GoKind::uint || kind == GoKind::uint64 ? UINT64_MAX : 0;
}

bool takes_integer(GoKind kind, const yaml::Scalar& scalar) {
  if (const auto max = max_of_unsigned(kind)) return go_uint(scalar, max).has_value();
  const auto number = go_int(scalar);
  if (kind == GoKind::int32) return number && std::in_range<std::int32_t>(*number);
  return number && (kind == GoKind::int_ || kind == GoKind::int64 || kind == GoKind::duration);
}

}  // namespace

std::string go_key(yaml::GoNode key, GoKind kind, std::uint64_t& unequal_keys) {
  if (kind != GoKind::any) return std::string(key.as_string());
  const auto value = key.value();
  if (std::holds_alternative<yaml::Null>(value)) return "n";
  if (const auto* flag = std::get_if<bool>(&value)) return *flag ? "b1" : "b0";
  if (const auto* number = std::get_if<std::int64_t>(&value)) return "i" + std::to_string(*number);
  if (const auto* number = std::get_if<std::uint64_t>(&value)) return "u" + std::to_string(*number);
  if (const auto* number = std::get_if<double>(&value)) return key_of_number(*number, unequal_keys);
  return "s" + std::string(key.as_string());  // v2 leaves timestamps strings
}

bool Decoding::enter_alias(yaml::GoNode alias, const yaml::GoView& view) {
  constexpr std::uint64_t for_open_alias = 4;  // instructions
  if (!charge(aliases_.size() * for_open_alias)) return false;
  if (std::ranges::find(aliases_, alias.identity()) != aliases_.end()) {
    give_up(Fault::Kind::cycle, alias, {});
    return false;
  }
  aliases_.push_back(alias.identity());
  return step(alias, view);
}

void Decoding::refuse(Fault&& fault, const Path& path) {
  ++fault_count_;
  if (fault.kind == Fault::Kind::wrong_type && fault.node.kind() == yaml::NodeKind::scalar)
    fault.is_too_long = !can_describe(fault.node.text());
  destination_.refuse(std::move(fault), path);
}

// Message, hint and edit each rewrite a refused value, and search it for credentials.
bool Decoding::can_describe(std::string_view value) {
  constexpr std::size_t max_described_bytes = 128U << 10;
  constexpr std::uint64_t for_described_byte = 1000;  // instructions
  const auto bytes = unpaid_bytes(value);
  if (bytes == 0) return true;
  if (bytes > max_described_bytes - described_bytes_) return false;
  described_bytes_ += bytes;
  return charge(bytes * for_described_byte);
}

void Decoding::give_up(Fault::Kind kind, yaml::GoNode node, const Path& path) {
  refuse({.kind = kind, .node = node}, path);
  is_over_ = true;
}

bool takes_scalar(GoKind kind, yaml::GoNode node) {
  if (kind == GoKind::string || kind == GoKind::any) return true;
  const auto scalar = node.value();
  if (kind == GoKind::boolean) return std::holds_alternative<bool>(scalar);
  if (kind == GoKind::float64) return go_float(scalar).has_value();
  if (kind == GoKind::time) return std::holds_alternative<yaml::Timestamp>(scalar);
  const auto* text = kind == GoKind::duration ? std::get_if<std::string>(&scalar) : nullptr;
  return text != nullptr ? parse_go_duration(*text).has_value() : takes_integer(kind, scalar);
}

Diagnostic yaml_fault(const Fault& fault, const Path& path) {
  const auto finding = [&](const FindingInfo& info, const char* message, const char* hint) {
    return diagnostic(info, position_of(fault.node), message, hint, path.text());
  };
  switch (fault.kind) {
    case Fault::Kind::wrong_merge:
      return finding(code::yaml_merge, "'<<' must be a mapping or a list of mappings",
                     "write an alias of a mapping, or a list of them: <<: [*first, *second]");
    case Fault::Kind::wrong_tag:
      return finding(code::yaml_tag, "the value does not match its tag",
                     "remove the tag, or write a value that matches it");
    case Fault::Kind::wrong_key:
      return finding(
          code::yaml_complex_key, "a mapping or a list cannot be a key",
          "render the template if it is one, or quote a key that starts with '{' or '['");
    case Fault::Kind::cycle:
      return finding(code::yaml_alias_cycle, "this alias is inside the value it refers to",
                     "refer to a value that ends above this line");
    case Fault::Kind::too_many_aliases:
      return finding(code::yaml_alias_expansion, "aliases expand this file to many times its size",
                     "write the values out, or use fewer aliases");
    default:
      return finding(code::yaml_too_deep, "merge keys are nested too deeply to be read here",
                     "write the merged values out");
  }
}

}  // namespace tempo_admission::tempo
