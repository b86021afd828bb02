// Sources: api/types/selector.go of kustomize, and pkg/labels of k8s.io/apimachinery.
#include "discovery/targets.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <optional>
#include <string>

#include "discovery/trees.hpp"

namespace tempo_admission::discovery {
namespace {

// An object goes by the name and namespace that it was written with, and by those that it has now.
bool matches_either(const std::string& pattern, const std::string& first, const std::string& now) {
  if (pattern.empty() || pattern == first || pattern == now) return true;
  if (pattern.find_first_of(".*|[(^$\\+?") == pattern.npos) return false;
  const RE2 expression(pattern, RE2::Quiet);
  return RE2::FullMatch(first, expression) || RE2::FullMatch(now, expression);
}

std::string current_name(const Object& object) {
  return object.origin.prefix + object.name + object.origin.suffix;
}

std::string or_default(const std::string& namespace_name) {
  return namespace_name.empty() ? "default" : namespace_name;
}

// `selector` is "a=b,c!=d,e in (f,g),!h".
bool meets(const std::string& selector, const Value* written,
           const std::map<std::string, std::string>& added) {
  static const RE2 requirement(
      R"(\s*(!?)([\w./-]+)\s*(==?|!=|in\b|notin\b|)\s*(\([^)]*\)|[\w.-]*)\s*,?)");
  re2::StringPiece rest(selector);
  for (std::string bang, key, sign, values;
       RE2::Consume(&rest, requirement, &bang, &key, &sign, &values);) {
    std::optional<std::string> value;
    if (const Value* own = written ? find_member(*written, key) : nullptr)
      value = text_at(*own, "");
    if (const auto found = added.find(key); found != added.end()) value = found->second;
    std::ranges::replace_if(values, [](char c) { return c == '(' || c == ')' || c == ','; }, ' ');
    const bool has = value && (sign.empty() || is_listed(*value, values));
    if (has == is_one_of(bang + sign, {"!", "!=", "notin"})) return false;
  }
  return true;
}

}  // namespace

bool selects(const Value& target, const Object& object) {
  const auto api = text_at(*object.tree, "apiVersion");
  const auto slash = api.find('/');
  const auto group = api.substr(0, slash == api.npos ? 0 : slash);
  const auto version = api.substr(slash + 1);
  return matches_either(text_at(target, "kind"), object.kind, object.kind) &&
         matches_either(text_at(target, "name"), object.name, current_name(object)) &&
         matches_either(text_at(target, "group"), group, group) &&
         matches_either(text_at(target, "version"), version, version) &&
         matches_either(text_at(target, "namespace"), or_default(object.first_namespace),
                        or_default(object.origin.place.namespace_name)) &&
         meets(text_at(target, "labelSelector"), find_path(*object.tree, "metadata.labels"),
               object.labels) &&
         meets(text_at(target, "annotationSelector"),
               find_path(*object.tree, "metadata.annotations"), {});
}

// kustomize fails where only one of the two has a namespace, so that is taken as meant.
bool names(const Value& patch, const Object& object) {
  const auto namespace_name = text_at(patch, "metadata.namespace");
  const std::string& now = object.origin.place.namespace_name;
  return text_at(patch, "kind") == object.kind &&
         is_one_of(text_at(patch, "metadata.name"), {object.name, current_name(object)}) &&
         (now.empty() || is_one_of(namespace_name, {"", object.first_namespace, now}));
}

}  // namespace tempo_admission::discovery
