#include "helm/value_trees.hpp"

#include <iterator>
#include <string_view>
#include <utility>

#include <algorithm>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {

std::string_view string_of(const Value* value) {
  const auto* text = value == nullptr ? nullptr : std::get_if<std::string>(&value->scalar);
  return text == nullptr ? std::string_view() : *text;
}

bool is_text(const Value* value) {
  return value != nullptr && std::holds_alternative<std::string>(value->scalar);
}

bool is_true(const Value* value) {
  if (value == nullptr) return false;
  if (value->kind != NodeKind::scalar) return !value->members.empty() || !value->items.empty();
  return std::visit([]<class T>(const T& scalar) { return scalar != T(); }, value->scalar);
}

const Member* member_at(const Value& value, std::string_view path) {
  const Member* member = nullptr;
  for (const std::string_view key : names_in_path(path)) {
    const auto& members = (member == nullptr ? value : member->value).members;
    const auto found = std::ranges::find(members, key, &Member::key);
    if (found == members.end()) return nullptr;
    member = &*found;
  }
  return member;
}

const Member* nearest_member(const Value& value, std::string_view path) {
  const Member* member = member_at(value, path);
  if (member != nullptr || path.find('.') == std::string_view::npos) return member;
  return nearest_member(value, path.substr(0, path.rfind('.')));
}

Member& make_member(Value& value, std::string_view path, const Member* cause) {
  const auto key = path.substr(0, path.find('.'));
  value.kind = NodeKind::mapping;
  auto found = std::ranges::find(value.members, key, &Member::key);
  if (found == value.members.end()) {
    found = value.members.insert(found, {.key = std::string(key), .written = {}, .value = {}});
    if (cause != nullptr) {
      found->written = cause->written;
      found->value.text = cause->value.text;
    }
  }
  return key == path ? *found : make_member(found->value, path.substr(key.size() + 1), cause);
}

std::string canonical_text(const Value& value) {
  if (const auto* flag = std::get_if<bool>(&value.scalar)) return *flag ? "true" : "false";
  if (const auto* number = std::get_if<std::int64_t>(&value.scalar)) return std::to_string(*number);
  if (value.kind == NodeKind::scalar) return text_at(value, "");
  std::vector<std::string> parts;
  parts.reserve(value.members.size() + value.items.size());
  for (const Member& member : value.members)
    parts.push_back(member.key + ':' + canonical_text(member.value));
  std::ranges::sort(parts);
  for (const Value& item : value.items) parts.push_back(canonical_text(item));
  return '[' + joined(parts) + ']';
}

void clear_source_positions(Value& value) {
  value.source = {};
  for (Value& item : value.items) clear_source_positions(item);
  for (Member& member : value.members) {
    member.written = {};
    clear_source_positions(member.value);
  }
}

void overlay(Value& lower, Value upper, Nulls nulls) {
  if (lower.kind != NodeKind::mapping || upper.kind != NodeKind::mapping) {
    lower = std::move(upper);
    return;
  }
  std::vector<Member> added;
  for (Member& member : upper.members) {
    const auto found = std::ranges::find(lower.members, member.key, &Member::key);
    if (found == lower.members.end()) {
      added.push_back(std::move(member));
    } else if (nulls == Nulls::remove && is_null(member.value)) {
      lower.members.erase(found);
    } else {
      overlay(found->value, std::move(member.value), nulls);
      member.value = std::move(found->value);
      *found = std::move(member);
    }
  }
  std::ranges::move(added, std::back_inserter(lower.members));
  lower.source = upper.source;
  lower.text = upper.text;
}

std::string folded(std::string_view name) {
  std::string text = lower_case(name);
  std::erase_if(text, [](char c) { return c == '_' || c == '-'; });
  return text;
}

}  // namespace tempo_admission::helm
