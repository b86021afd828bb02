// Applies kustomize's patches. Sources: kyaml/yaml/merge2 and api/filters/patchjson6902 of
// kustomize. tests/e2e compares the results with the real kustomize.
#include <utility>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

// Returns the key by which the items of `list` are merged, or an empty string if a patch replaces
// the list. kustomize merges lists only for kinds whose schema it knows.
std::string_view merge_key_of(std::string_view kind, std::string_view list) {
  if (!is_listed(kind, "Deployment StatefulSet DaemonSet ReplicaSet Pod Job CronJob Service"))
    return {};
  if (is_listed(list, "containers initContainers volumes env")) return "name";
  if (list == "ports") return kind == "Service" ? "port" : "containerPort";
  return list == "volumeMounts" ? "mountPath" : "";
}

class StrategicMerge {
 public:
  explicit StrategicMerge(std::string kind) : kind_(std::move(kind)) {}

  // Merges `patch` into `value`, which is stored under `key`. Returns false if the patch deletes
  // the value.
  bool merge(Value& value, const Value& patch, std::string_view key) {
    const auto directive = text_at(patch, "$patch");
    if (is_null(patch) || directive == "delete") return false;
    if (!is_one_of(directive, {"", "merge", "replace"})) is_understood = false;
    if (directive == "replace" || value.kind != patch.kind)
      value = {.kind = patch.kind, .members = {}};
    const auto merge_key = merge_key_of(kind_, key);
    if (patch.kind == NodeKind::mapping)
      merge_members(value, patch);
    else if (patch.kind == NodeKind::sequence && !merge_key.empty())
      merge_items(value, patch, merge_key);
    else
      value = patch;
    value.source = patch.source;
    value.text = patch.text;
    return true;
  }

  bool is_understood = true;

 private:
  void merge_members(Value& value, const Value& patch) {
    const bool is_top = std::exchange(is_top_, false);
    std::map<std::string, Member> merged;
    std::vector<std::string> order;
    for (Member& member : value.members) merged[order.emplace_back(member.key)] = std::move(member);
    for (const Member& change : patch.members) {
      if (change.key == "$patch" || (is_top && is_listed(change.key, "apiVersion kind"))) continue;
      if (change.key.starts_with('$') && !change.key.starts_with("${")) is_understood = false;
      const auto [found, is_new] = merged.try_emplace(change.key);
      if (is_new) order.push_back(change.key);
      Value inner = std::move(found->second.value);
      if (merge(inner, change.value, change.key))
        found->second = {.key = change.key, .written = change.written, .value = std::move(inner)};
      else
        merged.erase(found);
    }
    value.members.clear();
    for (const std::string& key : order)
      if (merged.contains(key)) value.members.push_back(std::move(merged[key]));
  }

  // Merges two lists by `merge_key`. In the result, the items from the patch come first.
  void merge_items(Value& value, const Value& patch, std::string_view merge_key) {
    std::vector<Value> rest = std::exchange(value.items, {});
    for (const Value& change : patch.items) {
      if (change.members.size() == 1 && text_at(change, "$patch") == "replace") {
        rest.clear();
        continue;
      }
      const auto name = text_at(change, merge_key);
      if (name.empty()) is_understood = false;
      const auto found = std::ranges::find(
          rest, name, [&](auto& candidate) { return text_at(candidate, merge_key); });
      Value item = found == rest.end() ? Value() : std::move(*found);
      if (found != rest.end()) rest.erase(found);
      if (merge(item, change, {})) value.items.push_back(std::move(item));
    }
    append(value.items, rest);
  }

  std::string kind_;
  // The patch's top-level `kind` and `apiVersion` are ignored, because a patch with a `target` need
  // not have the kind of the object that it changes.
  bool is_top_ = true;
};

// Removes keys without a value ("key:"), as kustomize's merge does. An explicit `null` is kept.
void remove_keys_without_value(Value& value) {
  std::erase_if(value.members, [](const Member& member) {
    return is_null(member.value) && member.value.source && member.value.source.text().empty();
  });
  for (Member& member : value.members) remove_keys_without_value(member.value);
}

std::string unescape_pointer_token(std::string_view token) {
  std::string key;
  for (std::size_t i = 0; i < token.size(); ++i) {
    const bool is_escape = token[i] == '~' && i + 1 < token.size();
    key += !is_escape ? token[i] : token[++i] == '1' ? '/' : '~';
  }
  return key;
}

Value* find_child(Value& value, const std::string& key) {
  const auto index = parse_index(key);
  if (value.kind != NodeKind::sequence) return find_member(value, key);
  return index && *index < value.items.size() ? &value.items[*index] : nullptr;
}

// Applies a JSON patch operation to a list. `added` is null for "remove". Returns false if the
// index is invalid.
bool apply_json_patch_list_operation(Value& list, const std::string& key, std::string_view op,
                                     const Value* added) {
  const auto index = key == "-" ? list.items.size() : parse_index(key).value_or(key.npos);
  if (index > list.items.size() || (op != "add" && index == list.items.size())) return false;
  auto position = list.items.begin() + static_cast<std::ptrdiff_t>(index);
  if (op != "add") position = list.items.erase(position);
  if (added != nullptr) list.items.insert(position, *added);
  return true;
}

// Returns the mapping or list that contains the target of a JSON pointer, or null if there is none.
Value* find_pointer_parent(Value& object, std::string_view pointer) {
  Value* parent = &object;
  for (const auto token : split(pointer.substr(1, pointer.rfind('/')), '/')) {
    parent = find_child(*parent, unescape_pointer_token(token));
    if (parent == nullptr) return nullptr;
  }
  return parent->kind == NodeKind::scalar ? nullptr : parent;
}

// Applies one JSON patch operation, and returns false if that fails. As in kustomize, `replace` may
// also add a key. A new key gets the location of the operation's `path`.
bool apply_json_patch_operation(Value& object, const Value& operation) {
  const auto op = text_at(operation, "op");
  const auto path = text_at(operation, "path");
  if (op == "test") return true;  // if the test fails, nothing is deployed anyway
  const Value* added = is_listed(op, "add replace") ? find_member(operation, "value") : nullptr;
  const bool is_understood = op == "remove" || added != nullptr;
  if (!is_understood || !path.starts_with('/')) return false;
  Value* parent = find_pointer_parent(object, path);
  if (parent == nullptr) return false;
  const auto key = unescape_pointer_token(path.substr(path.rfind('/') + 1));
  if (parent->kind == NodeKind::sequence)
    return apply_json_patch_list_operation(*parent, key, op, added);
  const auto removed =
      std::erase_if(parent->members, [&](auto& member) { return member.key == key; });
  if (added == nullptr) return removed > 0;
  parent->members.push_back(
      {.key = key, .written = find_member(operation, "path")->source, .value = *added});
  return true;
}

}  // namespace

std::optional<Value> apply_patch(Value object, const Value& patch) {
  if (patch.kind == NodeKind::sequence) {
    for (const Value& operation : patch.items)
      if (!apply_json_patch_operation(object, operation)) return std::nullopt;
    return object;
  }
  if (patch.kind != NodeKind::mapping) return std::nullopt;
  remove_keys_without_value(object);
  StrategicMerge merge(text_at(object, "kind"));
  if (!merge.merge(object, patch, {})) object = {};
  return merge.is_understood ? std::optional(std::move(object)) : std::nullopt;
}

}  // namespace tempo_admission::discovery
