#include "tempo_admission/yaml/value.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <utility>
#include <variant>

#include "tempo_admission/yaml/limits.hpp"
#include "yaml/go/resolve.hpp"

namespace tempo_admission::yaml {
namespace {

tl::unexpected<Diagnostic> fault(const Node& node, std::string message) {
  Diagnostic diagnostic;
  diagnostic.message = std::move(message);
  diagnostic.position = node.written_at();
  return tl::unexpected(std::move(diagnostic));
}

bool is_merge_key(const Node& key) {
  if (key.kind() != NodeKind::scalar || key.text() != "<<") return false;
  return key.tag() == "tag:yaml.org,2002:merge" ||
         (key.tag().empty() && key.style() == ScalarStyle::plain);
}

// What go-yaml v2 stores in an interface{}: a time stays the text that it was.
Result<Scalar> decode(const Node& scalar) {
  auto resolved = resolve(scalar, Dialect::go_yaml_v2);
  if (resolved)
    if (auto* time = std::get_if<Timestamp>(&*resolved)) return Scalar(std::move(time->text));
  return resolved;
}

// nullopt for what cannot be a key of JSON.
std::optional<std::string> key_text(const Scalar& key) {
  if (const auto* text = std::get_if<std::string>(&key)) return *text;
  if (const auto* number = std::get_if<std::int64_t>(&key)) return std::to_string(*number);
  if (const auto* truth = std::get_if<bool>(&key)) return *truth ? "true" : "false";
  // Formatted as a float32, whatever it was.
  if (const auto* number = std::get_if<double>(&key))
    return format_go_float(static_cast<float>(*number));
  return std::nullopt;
}

class Converter {
 public:
  Converter(ConversionLimits limits, std::uint32_t text) : limits_(limits), text_(text) {}

  Result<Value, Diagnostic> convert(const Node& node, std::size_t depth);

 private:
  // A mapping that is being filled.
  class Filled {
   public:
    explicit Filled(Value empty) : value(std::move(empty)) {}
    // Where the key is among the members; their number if it is new, which is then its place.
    std::size_t place_of(const std::string& key);

    Value value;

   private:
    static constexpr std::size_t few = 16;      // to compare with each is faster than to look up
    std::map<std::string, std::size_t> index_;  // empty as long as there are few
  };
  using Done = Result<void, Diagnostic>;

  Result<Value, Diagnostic> convert_scalar(const Node& node) const;
  Done add_items(Value& list, const Node& node, std::size_t depth);
  Done fill(Filled& filled, const Node& mapping, std::size_t depth, bool merges);
  Done merge(Filled& filled, const Node& merged, std::size_t depth);
  Done set(Filled& filled, const Entry& entry, std::size_t depth, bool merges);
  Done count(const Node& node, std::size_t depth);
  Done charge(const Node& node);
  [[nodiscard]] Value value_of(const Node& node) const {
    return {.kind = node.kind(), .members = {}, .source = node, .text = text_};
  }

  ConversionLimits limits_;
  std::uint32_t text_;
  std::size_t values_ = 0;
  std::size_t text_bytes_ = 0;
};

std::size_t Converter::Filled::place_of(const std::string& key) {
  const auto& members = value.members;
  if (members.size() < few) {
    const auto found = std::ranges::find(members, key, &Member::key);
    return static_cast<std::size_t>(found - members.begin());
  }
  if (index_.empty())
    for (std::size_t i = 0; i < members.size(); ++i) index_.emplace(members[i].key, i);
  return index_.try_emplace(key, members.size()).first->second;
}

Converter::Done Converter::count(const Node& node, std::size_t depth) {
  if (depth > limits_.max_depth)
    return fault(node, "nested more than " + std::to_string(limits_.max_depth) + " levels deep");
  if (++values_ > limits_.max_values)
    return fault(
        node, "more than " + std::to_string(limits_.max_values) + " values, with aliases expanded");
  return {};
}

// Each alias makes a copy of its node, with its text.
Converter::Done Converter::charge(const Node& node) {
  // These two bound the memory of the result, which runs out before the time does.
  constexpr std::uint64_t steps_for_node = 5;
  constexpr std::size_t bytes_for_step = 16;
  const std::size_t bytes = node.text().size();
  text_bytes_ += bytes;
  if (text_bytes_ > limits_.max_text_bytes)
    return fault(node, "more than " + std::to_string(limits_.max_text_bytes >> 20) +
                           " MiB of text, with aliases expanded");
  if (limits_.effort != nullptr &&
      !limits_.effort->spend(steps_for_node + bytes / bytes_for_step, "expanding aliases"))
    return tl::unexpected(too_costly(*limits_.effort, node.written_at()));
  return {};
}

Result<Value, Diagnostic> Converter::convert(const Node& node, std::size_t depth) {
  if (auto counted = count(node, depth); !counted) return tl::unexpected(counted.error());
  if (auto counted = charge(node); !counted) return tl::unexpected(counted.error());
  if (node.kind() == NodeKind::scalar) return convert_scalar(node);
  Filled filled(value_of(node));
  auto done = node.kind() == NodeKind::sequence ? add_items(filled.value, node, depth)
                                                : fill(filled, node, depth, false);
  if (!done) return tl::unexpected(std::move(done.error()));
  return std::move(filled.value);
}

Result<Value, Diagnostic> Converter::convert_scalar(const Node& node) const {
  auto decoded = decode(node);
  if (!decoded) return fault(node, decoded.error().message);
  Value value = value_of(node);
  value.scalar = *std::move(decoded);
  return value;
}

Converter::Done Converter::add_items(Value& list, const Node& node, std::size_t depth) {
  list.items.reserve(node.size());
  for (std::size_t index = 0; index < node.size(); ++index) {
    auto item = convert(node.item(index), depth + 1);
    if (!item) return tl::unexpected(std::move(item.error()));
    list.items.push_back(*std::move(item));
  }
  return {};
}

Converter::Done Converter::fill(Filled& filled, const Node& mapping, std::size_t depth,
                                bool merges) {
  if (!merges) filled.value.members.reserve(mapping.size());
  for (std::size_t index = 0; index < mapping.size(); ++index) {
    const Entry entry = mapping.entry(index);
    if (auto counted = count(entry.value, 0); !counted) return counted;
    if (auto counted = charge(entry.key); !counted) return counted;
    auto done = is_merge_key(entry.key) ? merge(filled, entry.value, depth)
                                        : set(filled, entry, depth, merges);
    if (!done) return done;
  }
  return {};
}

// In a list of mappings to merge the first one wins, so it is applied last.
Converter::Done Converter::merge(Filled& filled, const Node& merged, std::size_t depth) {
  if (auto counted = count(merged, depth); !counted) return counted;
  if (merged.kind() == NodeKind::mapping) return fill(filled, merged, depth + 1, true);
  if (merged.kind() != NodeKind::sequence)
    return fault(merged, "'<<' must be a mapping or a list of mappings");
  for (std::size_t index = merged.size(); index-- > 0;) {
    const Node one = merged.item(index);
    if (one.kind() != NodeKind::mapping) return fault(one, "'<<' must be a list of mappings");
    if (auto counted = charge(one); !counted) return counted;
    if (auto done = fill(filled, one, depth + 1, true); !done) return done;
  }
  return {};
}

Loss loss_of(const Member& before, const Node& key, bool merges) {
  if (merges) return Loss::merged;
  const auto first = decode(before.written);
  const auto second = decode(key);
  return first && second && *first == *second ? Loss::replaced : Loss::either;
}

Converter::Done Converter::set(Filled& filled, const Entry& entry, std::size_t depth, bool merges) {
  if (entry.key.kind() != NodeKind::scalar) return fault(entry.key, "a JSON key must be a string");
  const auto decoded = decode(entry.key);
  if (!decoded) return fault(entry.key, decoded.error().message);
  auto text = key_text(*decoded);
  if (!text)
    return fault(entry.key, std::holds_alternative<Null>(*decoded)
                                ? "null cannot be a key"
                                : "a number this large cannot be a key; quote it");
  auto value = convert(entry.value, depth + 1);
  if (!value) return tl::unexpected(std::move(value.error()));

  auto& members = filled.value.members;
  const std::size_t place = filled.place_of(*text);
  Member member{.key = *std::move(text), .written = entry.key, .value = *std::move(value)};
  member.is_merged = merges;
  if (place == members.size()) {
    members.push_back(std::move(member));
    return {};
  }
  Member& before = members[place];
  member.lost = std::move(before.lost);
  if (!before.is_merged)
    member.lost.push_back(
        {loss_of(before, entry.key, merges), before.written, std::move(before.value), entry.key});
  before = std::move(member);
  return {};
}

// The first infinity or NaN; null if JSON can represent the value. Only what is left at the end
// counts: a later key may have replaced one.
const Value* find_not_finite(const Value& value) {
  const auto* number = std::get_if<double>(&value.scalar);
  if (number != nullptr && !std::isfinite(*number)) return &value;
  for (const Value& item : value.items)
    if (const Value* found = find_not_finite(item)) return found;
  for (const Member& member : value.members)
    if (const Value* found = find_not_finite(member.value)) return found;
  return nullptr;
}

}  // namespace

const Value* find_member(const Value& value, std::string_view key) {
  const auto found = std::ranges::find(value.members, key, &Member::key);
  return found == value.members.end() ? nullptr : &found->value;
}

Value* find_member(Value& value, std::string_view key) {
  return const_cast<Value*>(find_member(std::as_const(value), key));
}

Result<Value, Diagnostic> to_value(const Node& node, ConversionLimits limits, std::uint32_t text) {
  auto value = Converter(limits, text).convert(node, 0);
  if (!value) return value;
  if (const Value* found = find_not_finite(*value))
    return fault(found->source, "JSON cannot represent infinity or NaN");
  return value;
}

}  // namespace tempo_admission::yaml
