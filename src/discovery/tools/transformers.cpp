// Sources: api/internal/target/kusttarget_configplugin.go and api/types/selector.go of kustomize,
// and pkg/labels of k8s.io/apimachinery. tests/e2e compares the results with kustomize.
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/kustomize.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/yaml/value.hpp"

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

// Whether the `target` of a patch, or the `select` of a replacement, selects the object.
bool selects(const Value& target, const Object& object) {
  const auto api = text_at(*object.tree, "apiVersion");
  const auto slash = api.find('/');
  const auto group = api.substr(0, slash == api.npos ? 0 : slash);
  const auto version = api.substr(slash + 1);
  return matches_either(text_at(target, "kind"), object.kind, object.kind) &&
         matches_either(text_at(target, "name"), object.name, current_name(object)) &&
         matches_either(text_at(target, "group"), group, group) &&
         matches_either(text_at(target, "version"), version, version) &&
         matches_either(text_at(target, "namespace"), or_default(object.original_namespace),
                        or_default(object.origin.place.namespace_name)) &&
         meets(text_at(target, "labelSelector"), find_path(*object.tree, "metadata.labels"),
               object.labels) &&
         meets(text_at(target, "annotationSelector"),
               find_path(*object.tree, "metadata.annotations"), {});
}

// Whether a merge patch without a target has the object's kind, name and namespace.
// kustomize fails where only one of the two has a namespace, so that is taken as meant.
bool names(const Value& patch, const Object& object) {
  const auto namespace_name = text_at(patch, "metadata.namespace");
  const std::string& now = object.origin.place.namespace_name;
  return text_at(patch, "kind") == object.kind &&
         is_one_of(text_at(patch, "metadata.name"), {object.name, current_name(object)}) &&
         (now.empty() || is_one_of(namespace_name, {"", object.original_namespace, now}));
}

// An overlay in another directory is where the installation is declared.
void note_change(Object& object, const Place& place) {
  if (directory_of(place.file) != directory_of(object.origin.place.file))
    object.origin.changed_at = place;
}

// Nothing here knows which objects a chart renders, so all that are not another chart's may be.
void note_for_charts(std::string_view name, const Gap& gap, std::vector<Object>& objects) {
  for (Object& object : objects) {
    const auto is_others = [&](const Value& chart) {
      return !installs_tempo(text_at(chart, "name")) && !says_tempo(name) &&
             has_any_word(name, {text_at_or(chart, "releaseName", text_at(chart, "name"))});
    };
    if (object.kind != helm_charts_kind ||
        std::ranges::any_of(items_at(*object.tree, helm_charts_kind), is_others))
      continue;
    object.origin.gaps.push_back(gap);
    note_change(object, gap.place);
  }
}

Gap change_of_chart(Place place) {
  return {std::move(place), "changes what the chart renders; check what kustomize build prints",
          GapKind::patch};
}

// An item of `images`: a mapping, or "NAME=NEW:TAG" of Argo CD.
std::string changed_image(const std::string& image, const Value& change) {
  const auto text = text_at(change, "");
  const auto name =
      text_at_or(change, "name", std::string(image_name(text.substr(0, text.find('=')))));
  if (name != image_name(image)) return image;
  if (!text.empty()) return text.substr(text.find('=') + 1);
  const auto tag = text_at(change, "newTag");
  const auto digest = text_at(change, "digest");
  const auto version = (tag.empty() ? "" : ':' + tag) + (digest.empty() ? "" : '@' + digest);
  return text_at_or(change, "newName", name) +
         (version.empty() ? image.substr(name.size()) : version);
}

class Transformer {
 public:
  Transformer(const Address& address, Repository& repository, std::vector<Object>& objects,
              std::set<std::string>& used)
      : address_(address),
        repository_(repository),
        documents_(repository.documents),
        spec_(*documents_.find(address)),
        objects_(objects),
        used_(used) {}

  void run() {
    for (const char* list : {"patchesStrategicMerge", "patches"}) apply_list(list);
    for (Object& object : objects_) rename(object);
    apply_list("patchesJson6902");
    for (const Value& change : items_at(spec_, "replicas")) set_replicas(change);
    for (const Value& change : items_at(spec_, "images")) set_images(change);
    for (const Value& item : items_at(spec_, "replacements"))
      note_replacement(item, documents_.place(item));
  }

 private:
  [[nodiscard]] std::string file_at(const std::string& path) const {
    return repository_.names.from(directory_of(address_.file), path);
  }

  void apply_list(const char* list) {
    std::size_t number = 0;
    for (const Value& item : items_at(spec_, list))
      apply_item(item, address_.below(list).below(std::to_string(number++)));
    std::erase_if(objects_, [](const Object& object) { return is_null(*object.tree); });
  }

  // The text of a patch that is written in the item; null if the item names a file.
  static const Value* inline_text_of(const Value& item) {
    if (item.kind != NodeKind::scalar) return find_member(item, "patch");
    return has_any_word(text_at(item, ""), {"\n", "{"}) ? &item : nullptr;
  }

  // The text or the file of an item may have several patches, each in a document.
  void apply_item(const Value& item, const Address& at) {
    const Value* text = inline_text_of(item);
    const auto file = file_at(text_at_or(item, "path", text_at(item, "")));
    const Documents::Parsed& patches = text ? documents_.inside(*text) : documents_.parsed(file);
    if (!patches) return apply(item, nullptr, {});
    const Address of_text = text == &item ? at : at.below("patch");
    for (std::size_t i = 0; i < patches->size() && !is_null((*patches)[i]); ++i) {
      const Address of_patch =
          text ? of_text.below(std::to_string(i)) : Address{.file = file, .document = i};
      apply(item, &(*patches)[i], of_patch);
    }
  }

  // Without a target, a patch names its object. One that cannot be read may be for any object.
  static bool is_meant(const Object& object, const Value* target, const Value* patch) {
    if (target != nullptr) return selects(*target, object);
    return patch == nullptr || names(*patch, object);
  }

  // `patch` is null if it cannot be read.
  void apply(const Value& item, const Value* patch, const Address& at) {
    static const Value unread;
    const Value* target = find_member(item, "target");
    const Value& written = patch == nullptr ? unread : *patch;
    const Place place = documents_.place(item);
    const auto name = target ? text_at(*target, "name") : text_at(written, "metadata.name");
    bool is_taken = false;
    for (Object& object : objects_) {
      if (object.kind == helm_charts_kind) continue;
      // A patch that selects none of the objects of its kind is not for a base elsewhere.
      if (text_at(written, "kind") == object.kind) used_.insert(at.file);
      if (!is_meant(object, target, patch)) continue;
      is_taken |= object.name == name;
      if (!name.empty()) note_change(object, place);
      apply_to(object, patch, at, place);
    }
    if (!is_taken && may_hit_chart(target, patch))
      note_for_charts(name, change_of_chart(place), objects_);
  }

  static bool may_hit_chart(const Value* target, const Value* patch) {
    const auto kind = target ? text_at(*target, "kind") : patch ? text_at(*patch, "kind") : "";
    const bool is_read = is_one_of(kind, {"", "ConfigMap", "Secret", "Deployment", "StatefulSet"});
    return is_read && (patch == nullptr || may_change_tempo(*patch));
  }

  void apply_to(Object& object, const Value* patch, const Address& at, const Place& place) {
    const Value* patched = patch == nullptr ? nullptr : documents_.patched(*object.tree, *patch);
    if (patched == nullptr)
      return object.origin.gaps.push_back(
          {place, "this patch cannot be read or applied; check what kustomize build prints",
           GapKind::patch});
    used_.insert(at.file);
    object.tree = patched;
    object.address.steps.push_back({{}, std::make_shared<const Address>(at)});
    if (patch->kind == NodeKind::mapping) object.manifests.push_back({patch, at, at.steps.empty()});
    // The patch wins over the labels that a generator has given.
    if (!object.generated.empty())
      for (const Member& label : members_at(*patch, "metadata.labels"))
        object.labels.erase(label.key);
    for (Entry& entry : object.generated)
      entry.is_replaced |=
          std::ranges::count(members_at(*patch, "data"), entry.key, &Member::key) > 0 ||
          (patch->kind == NodeKind::sequence && mentions(*patch, {"/data/" + entry.key}));
    // Only the files that tempo-operator makes of a resource as it is written are judged.
    if (object.kind.starts_with("Tempo"))
      object.origin.gaps.push_back(unfollowed_key_gap(place, "patches"));
  }

  void rename(Object& object) const {
    Origin& origin = object.origin;
    origin.place.namespace_name = text_at_or(
        spec_, "namespace", text_at_or(spec_, "targetNamespace", origin.place.namespace_name));
    origin.prefix.insert(0, text_at(spec_, "namePrefix"));
    origin.suffix += text_at(spec_, "nameSuffix");
    const auto add = [&](std::span<const Member> labels) {
      for (const Member& label : labels) object.labels[label.key] = text_at(label.value, "");
    };
    add(members_at(spec_, "commonLabels"));
    for (const Value& item : items_at(spec_, "labels")) add(members_at(item, "pairs"));
  }

  Value made(const std::string& text, const Value& cause) {
    return documents_.texts().read_made(text, documents_.position(cause));
  }

  void set_replicas(const Value& change) {
    const Value& patch = documents_.keep(
        made("{spec: {replicas: " + quote_for_yaml(text_at(change, "count")) + "}}", change));
    for (Object& object : objects_)
      if (object.name == text_at(change, "name") &&
          is_listed(object.kind, "Deployment StatefulSet"))
        object.tree = documents_.patched(*object.tree, patch);
  }

  // Returns whether an image has changed.
  bool set_images_in(Value& value, const Value& change) {
    bool has_changed = false;
    for (Value& item : value.items) has_changed |= set_images_in(item, change);
    for (Member& member : value.members) {
      has_changed |= set_images_in(member.value, change);
      const auto old = member.key == "image" ? text_at(member.value, "") : "";
      if (old.empty() || changed_image(old, change) == old) continue;
      member.value = made(quote_for_yaml(changed_image(old, change)), change);
      has_changed = true;
    }
    return has_changed;
  }

  void set_images(const Value& change) {
    const Place place = documents_.place(change);
    if (mentions(change, {"tempo"})) note_for_charts("tempo", change_of_chart(place), objects_);
    for (Object& object : objects_) {
      if (!is_listed(object.kind,
                     "Deployment StatefulSet DaemonSet ReplicaSet Pod Job CronJob Rollout"))
        continue;
      Value tree = *object.tree;
      if (!set_images_in(tree, change)) continue;
      object.tree = &documents_.keep(std::move(tree));
      note_change(object, place);
    }
  }

  // `replacement` is one, a list of them, or names a file that has either.
  void note_replacement(const Value& replacement, const Place& place) {
    const auto path = text_at(replacement, "path");
    const Value* in_file = path.empty() ? nullptr : documents_.find({file_at(path)});
    const Value& written = in_file == nullptr ? replacement : *in_file;
    for (const Value& item : written.items)
      if (find_member(item, "path") == nullptr) note_replacement(item, place);
    for (Object& object : objects_) {
      const auto is_hit = [&](const Value& target) {
        const Value* select = find_member(target, "select");
        return select == nullptr ||
               (object.kind == helm_charts_kind ? may_hit_chart(select, nullptr)
                                                : selects(*select, object));
      };
      if ((!path.empty() && in_file == nullptr) ||
          std::ranges::any_of(items_at(written, "targets"), is_hit))
        object.origin.gaps.push_back(unfollowed_key_gap(place, "replacements", GapKind::patch));
    }
  }

  const Address& address_;
  Repository& repository_;
  Documents& documents_;
  const Value& spec_;
  std::vector<Object>& objects_;
  std::set<std::string>& used_;
};

}  // namespace

void apply_generators(const Value& kustomization, Documents& documents,
                      std::vector<Object>& objects) {
  for (auto& [made, behavior] : read_generators(kustomization, documents)) {
    const auto base = std::ranges::find_if(objects, [&one = made](const Object& object) {
      return object.kind == one.kind && is_one_of(one.name, {object.name, current_name(object)});
    });
    const bool changes = is_listed(behavior, "merge replace");
    if (!changes || base == objects.end()) {
      if (changes) note_for_charts(made.name, change_of_chart(made.origin.place), objects);
      objects.push_back(std::move(made));
      continue;
    }
    note_change(*base, made.origin.place);
    append(base->origin.gaps, made.origin.gaps);
    if (behavior == "replace") base->tree = made.tree;
    for (Entry& entry : base->generated) entry.is_replaced |= behavior == "replace";
    for (const auto& [label, value] : made.labels) base->labels[label] = value;
    append(made.generated, base->generated);
    base->generated = std::move(made.generated);
  }
}

void apply_transformers(const Address& address, Repository& repository,
                        std::vector<Object>& objects, std::set<std::string>& used) {
  if (!objects.empty()) Transformer(address, repository, objects, used).run();
}

}  // namespace tempo_admission::discovery
