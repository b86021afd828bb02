#include "tempo_admission/kube/json_value.hpp"

#include <simdjson.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <string>
#include <vector>

#include "kube/json_text.hpp"

namespace tempo_admission::kube {
namespace {

namespace dom = simdjson::dom;

constexpr std::size_t slack_bytes = simdjson::SIMDJSON_PADDING;
constexpr std::size_t kept_capacity_bytes = 1U << 20;

constexpr std::size_t small_object = 16;

// The element with these bytes, which must have this type.
template <typename Type>
Type as(const auto& element) {
  return std::bit_cast<dom::element>(element).template get<Type>().value_unsafe();
}

// Shorter keys first: most comparisons end at the length.
bool before(std::string_view a, std::string_view b) {
  return a.size() != b.size() ? a.size() < b.size() : a < b;
}

std::optional<std::string_view> duplicate_key_of_many(JsonValue object) {
  std::vector<std::string_view> keys;
  for (const auto& [key, value] : object) keys.push_back(key);
  std::sort(keys.begin(), keys.end(), before);
  const auto twin = std::adjacent_find(keys.begin(), keys.end());
  if (twin == keys.end()) return std::nullopt;
  return *twin;
}

}  // namespace

// This and the functions that walk the tree run hundreds of times for each review, so everything
// that they call is inlined.
[[gnu::flatten]] JsonValue::JsonValue(Handle element) : handle_(element) {
  const auto value = std::bit_cast<dom::element>(element);
  if (value.is_string()) {
    type_ = JsonType::string;
    handle_ = std::bit_cast<Handle>(as<std::string_view>(element));
  } else if (value.is_object()) {
    type_ = JsonType::object;
  } else if (value.is_array()) {
    type_ = JsonType::array;
  } else if (value.is_null()) {
    type_ = JsonType::null;
  } else {
    type_ = value.is_bool() ? JsonType::boolean : JsonType::number;
  }
}

[[gnu::flatten]] JsonValue JsonValue::operator[](std::string_view key) const {
  if (!is(JsonType::object)) return {};
  const auto members = as<dom::object>(handle_);
  for (auto member = members.begin(), last = members.end(); member != last; ++member)
    if (member.key_equals(key)) return JsonValue(std::bit_cast<Handle>(member.value()));
  return {};
}

std::optional<bool> JsonValue::boolean() const {
  return is(JsonType::boolean) ? std::optional(as<bool>(handle_)) : std::nullopt;
}

std::optional<std::int64_t> JsonValue::integer() const {
  if (!is(JsonType::number) || !std::bit_cast<dom::element>(handle_).is_int64())
    return std::nullopt;
  return as<std::int64_t>(handle_);
}

std::optional<double> JsonValue::number() const {
  return is(JsonType::number) ? std::optional(as<double>(handle_)) : std::nullopt;
}

std::size_t JsonValue::size_hint() const {
  if (is(JsonType::object)) return as<dom::object>(handle_).size();
  return is(JsonType::array) ? as<dom::array>(handle_).size() : 0;
}

[[gnu::flatten]] JsonValue::Iterator JsonValue::begin() const {
  Iterator first;
  const auto start = [&first](const auto& container) {
    first.next_ = std::bit_cast<Handle>(container.begin());
    first.end_ = std::bit_cast<Handle>(container.end());
    ++first;
  };
  first.in_object_ = is(JsonType::object);
  if (is(JsonType::object)) start(as<dom::object>(handle_));
  if (is(JsonType::array)) start(as<dom::array>(handle_));
  return first;
}

[[gnu::flatten]] JsonValue::Iterator& JsonValue::Iterator::operator++() {
  if (next_[1] == end_[1] && next_[0] == end_[0]) {
    member_.value.type_ = JsonType::missing;
  } else if (in_object_) {
    auto member = std::bit_cast<dom::object::iterator>(next_);
    member_ = {member.key(), JsonValue(std::bit_cast<Handle>(member.value()))};
    next_ = std::bit_cast<Handle>(++member);
  } else {
    auto item = std::bit_cast<dom::array::iterator>(next_);
    member_.value = JsonValue(std::bit_cast<Handle>(*item));
    next_ = std::bit_cast<Handle>(++item);
  }
  return *this;
}

struct JsonReader::Memory {
  explicit Memory(JsonLimits given) : limits(given) {}

  [[nodiscard]] simdjson::error_code parse(JsonText text, dom::element& root);
  void shrink();

  JsonLimits limits;
  dom::parser parser;
  dom::document document;
  std::string copy;  // if there is too little slack
};

simdjson::error_code JsonReader::Memory::parse(JsonText text, dom::element& root) {
  if (parser.max_depth() != limits.max_depth)
    if (const auto error = parser.allocate(text.bytes.size(), limits.max_depth)) return error;
  if (text.slack < slack_bytes) {
    copy.reserve(text.bytes.size() + slack_bytes);
    text.bytes = copy.assign(text.bytes);
  }
  const auto error = parser
                         .parse_into_document(document, text.bytes.data(), text.bytes.size(),
                                              /*realloc_if_needed=*/false)
                         .get(root);
  // The document needs neither of these. An assignment would keep the string's memory.
  if (parser.capacity() > kept_capacity_bytes) parser = dom::parser();
  if (copy.capacity() > kept_capacity_bytes) std::string().swap(copy);
  return error;
}

void JsonReader::Memory::shrink() {
  if (document.capacity() > kept_capacity_bytes) document = dom::document();
}

JsonReader::JsonReader(JsonLimits limits) : memory_(std::make_unique<Memory>(limits)) {}
JsonReader::JsonReader(JsonReader&&) noexcept = default;
JsonReader& JsonReader::operator=(JsonReader&&) noexcept = default;
JsonReader::~JsonReader() = default;

Result<JsonValue> JsonReader::read(JsonText text) {
  auto& memory = *memory_;
  const JsonLimits& limits = memory.limits;
  memory.shrink();
  if (text.bytes.empty()) return failure("the body is empty");
  if (text.bytes.starts_with("\xEF\xBB\xBF"))
    return failure("the JSON starts with a byte order mark");
  // This comes before parsing, whose result can be eight times as large as the text.
  if (has_more_values_than(limits.max_values, text.bytes))
    return failure("the JSON has more than " + std::to_string(limits.max_values) +
                   " keys and values");
  dom::element root;
  auto error = memory.parse(text, root);
  // Which error a long integer causes depends on the version of simdjson.
  if (error != simdjson::SUCCESS)
    if (const auto rewritten = with_long_integers_as_decimals(text.bytes))
      error = memory.parse({*rewritten}, root);
  if (error == simdjson::DEPTH_ERROR)
    return failure("the JSON is nested deeper than " + std::to_string(limits.max_depth) +
                   " levels");
  if (error != simdjson::SUCCESS)
    return failure(std::string("not valid JSON: ") + simdjson::error_message(error));
  if (has_lone_surrogate(text.bytes))
    return failure("not valid JSON: a \\u escape is half of a surrogate pair");
  return JsonValue(std::bit_cast<JsonValue::Handle>(root));
}

std::optional<std::string_view> duplicate_key(JsonValue object) {
  if (!object.is(JsonType::object)) return std::nullopt;
  std::array<std::string_view, small_object> seen;
  std::size_t count = 0;
  for (const auto& [key, value] : object) {
    if (count == seen.size()) return duplicate_key_of_many(object);
    for (std::size_t i = 0; i < count; ++i)
      if (seen[i] == key) return key;
    seen[count++] = key;
  }
  return std::nullopt;
}

}  // namespace tempo_admission::kube
