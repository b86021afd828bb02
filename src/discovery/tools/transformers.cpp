// Applies kustomize's generators and transformers. Sources:
// api/internal/target/kusttarget_configplugin.go and api/types/selector.go of kustomize, and
// pkg/labels of k8s.io/apimachinery. tests/e2e compares the results with the real kustomize.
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
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

// Returns whether `after` has every value of `before`. It may have further values.
bool keeps_values(const Value* before, const Value* after) {
  if (before == nullptr) return true;
  if (after == nullptr || after->scalar != before->scalar) return false;
  const auto keeps_item = [](const Value& a, const Value& b) { return keeps_values(&a, &b); };
  return std::ranges::equal(before->items, after->items, keeps_item) &&
         std::ranges::all_of(before->members, [&](const Member& member) {
           return keeps_values(&member.value, find_member(*after, member.key));
         });
}

// Returns what remains unknown about a TempoStack or TempoMonolithic, which is checked without its
// patch. The settings that it writes for Tempo stay reliable, unless the patch changes one of them.
GapKind gap_kind_for_patched_resource(const Value& resource, const Value& patched) {
  for (const char* path : {"spec.extraConfig", "spec.limits", "spec.retention", "spec.storage"})
    if (!keeps_values(find_path(resource, path), find_path(patched, path))) return GapKind::patch;
  return GapKind::values;
}

// Returns whether the pattern matches the original or the current value. kustomize finds an object
// by either its original or its current name and namespace.
bool matches_original_or_current(const std::string& pattern, const std::string& original,
                                 const std::string& current) {
  if (pattern.empty() || pattern == original || pattern == current) return true;
  if (pattern.find_first_of(".*|[(^$\\+?") == pattern.npos) return false;
  const RE2 expression(pattern, RE2::Quiet);
  return RE2::FullMatch(original, expression) || RE2::FullMatch(current, expression);
}

std::string current_name(const Object& object) {
  return object.origin.prefix + object.name + object.origin.suffix;
}

std::string namespace_or_default(const std::string& namespace_name) {
  return namespace_name.empty() ? "default" : namespace_name;
}

// Returns whether the labels satisfy a selector such as "a=b,c!=d,e in (f,g),!h". `added` holds
// labels from kustomize, which override `manifest_labels`.
bool matches_selector(const std::string& selector, const Value* manifest_labels,
                      const std::map<std::string, std::string>& added) {
  static const RE2 requirement(
      R"(\s*(!?)([\w./-]+)\s*(==?|!=|in\b|notin\b|)\s*(\([^)]*\)|[\w.-]*)\s*,?)");
  re2::StringPiece rest(selector);
  for (std::string bang, key, sign, values;
       RE2::Consume(&rest, requirement, &bang, &key, &sign, &values);) {
    std::optional<std::string> value;
    if (const Value* label = manifest_labels ? find_member(*manifest_labels, key) : nullptr)
      value = text_at(*label, "");
    if (const auto found = added.find(key); found != added.end()) value = found->second;
    std::ranges::replace_if(values, [](char c) { return c == '(' || c == ')' || c == ','; }, ' ');
    const bool is_match = value && (sign.empty() || is_listed(*value, values));
    if (is_match == is_one_of(bang + sign, {"!", "!=", "notin"})) return false;
  }
  return true;
}

// Whether the `target` of a patch, or the `select` of a replacement, selects the object.
bool selects(const Value& target, const Object& object) {
  const auto api = text_at(*object.tree, "apiVersion");
  const auto slash = api.find('/');
  const auto group = api.substr(0, slash == api.npos ? 0 : slash);
  const auto version = api.substr(slash + 1);
  return matches_original_or_current(text_at(target, "kind"), object.kind, object.kind) &&
         matches_original_or_current(text_at(target, "name"), object.name, current_name(object)) &&
         matches_original_or_current(text_at(target, "group"), group, group) &&
         matches_original_or_current(text_at(target, "version"), version, version) &&
         matches_original_or_current(text_at(target, "namespace"),
                                     namespace_or_default(object.original_namespace),
                                     namespace_or_default(object.origin.place.namespace_name)) &&
         matches_selector(text_at(target, "labelSelector"),
                          find_path(*object.tree, "metadata.labels"), object.labels) &&
         matches_selector(text_at(target, "annotationSelector"),
                          find_path(*object.tree, "metadata.annotations"), {});
}

// Returns whether a merge patch without a `target` has the object's kind, name and namespace. If
// only one of them has a namespace, they are assumed to match, because kustomize would otherwise
// fail to build.
bool patch_metadata_matches_object(const Value& patch, const Object& object) {
  const auto namespace_name = text_at(patch, "metadata.namespace");
  const std::string& current_namespace = object.origin.place.namespace_name;
  return text_at(patch, "kind") == object.kind &&
         is_one_of(text_at(patch, "metadata.name"), {object.name, current_name(object)}) &&
         (current_namespace.empty() ||
          is_one_of(namespace_name, {"", object.original_namespace, current_namespace}));
}

// Records that the overlay at `place` changes the object, if the overlay is in another directory.
// The installation is then reported at the overlay instead of at the base.
void record_overlay_change(Object& object, const Place& place) {
  if (directory_of(place.file) != directory_of(object.origin.place.file))
    object.origin.changed_at = place;
}

// Returns the settings that the patch may change if its target is a collector or a data source.
ClientChanges client_changes_by(const Value& patch) {
  const bool sets_exporter = mentions(patch, {"exporter"});
  return {.address = (sets_exporter && mentions(patch, {"endpoint"})) || mentions(patch, {"url"}),
          .tenant = mentions(patch, {"OrgID", "orgid", "headers", "Header", "authenticator"}),
          .tls = sets_exporter && mentions(patch, {"tls"})};
}

// Handles a change to an object called `name` that may come from a kustomization's `helmCharts`.
// The charts' output is unknown, so every `helmCharts` list gets `gap`, unless `name` clearly
// belongs to a chart other than Tempo's.
void mark_affected_helm_charts_partial(std::string_view name, const Gap& gap,
                                       std::vector<Object>& objects) {
  for (Object& object : objects) {
    const auto belongs_to_other_chart = [&](const Value& chart) {
      return !installs_tempo(text_at(chart, "name")) && !says_tempo(name) &&
             has_any_word(name, {text_at_or(chart, "releaseName", text_at(chart, "name"))});
    };
    if (object.kind != helm_charts_kind ||
        std::ranges::any_of(items_at(*object.tree, helm_charts_kind), belongs_to_other_chart))
      continue;
    object.origin.gaps.push_back(gap);
    record_overlay_change(object, gap.place);
  }
}

Gap make_chart_output_changed_gap(Place place) {
  return {std::move(place), "changes what the chart renders; check what kustomize build prints",
          GapKind::patch};
}

// Returns `image` after applying one item of `images`. The item is a mapping, or Argo CD's
// "NAME=NEW:TAG".
std::string apply_image_change(const std::string& image, const Value& change) {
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
              std::set<std::string>& used_files)
      : address_(address),
        repository_(repository),
        documents_(repository.documents),
        spec_(*documents_.find(address)),
        objects_(objects),
        used_files_(used_files) {}

  void run() {
    for (const char* list : {"patchesStrategicMerge", "patches"}) apply_patch_list(list);
    for (Object& object : objects_) apply_names_and_labels(object);
    apply_patch_list("patchesJson6902");
    for (const Value& change : items_at(spec_, "replicas")) set_replicas(change);
    for (const Value& change : items_at(spec_, "images")) set_images(change);
    for (const Value& item : items_at(spec_, "replacements"))
      add_gaps_for_replacement(item, documents_.place(item));
  }

 private:
  [[nodiscard]] std::string resolve_file(const std::string& path) const {
    return repository_.names.resolve(directory_of(address_.file), path);
  }

  void apply_patch_list(const char* list) {
    std::size_t number = 0;
    for (const Value& item : items_at(spec_, list))
      apply_patch_item(item, address_.child(list).child(std::to_string(number++)));
    std::erase_if(objects_, [](const Object& object) { return is_null(*object.tree); });
  }

  // Returns the item's inline patch, or null if the item refers to a file.
  static const Value* find_inline_patch(const Value& item) {
    if (item.kind != NodeKind::scalar) return find_member(item, "patch");
    return has_any_word(text_at(item, ""), {"\n", "{"}) ? &item : nullptr;
  }

  // Applies an item of a patch list. Its inline text or file may hold several patches, one in each
  // YAML document.
  void apply_patch_item(const Value& item, const Address& address) {
    const Value* text = find_inline_patch(item);
    const auto file = resolve_file(text_at_or(item, "path", text_at(item, "")));
    const Documents::Parsed& patches =
        text ? documents_.parse_embedded(*text) : documents_.parsed(file);
    if (!patches) return apply_to_targets(item, nullptr, {});
    const Address text_address = text == &item ? address : address.child("patch");
    for (std::size_t i = 0; i < patches->size() && !is_null((*patches)[i]); ++i) {
      const Address patch_address =
          text ? text_address.child(std::to_string(i)) : Address{.file = file, .document = i};
      apply_to_targets(item, &(*patches)[i], patch_address);
    }
  }

  // Returns whether the patch applies to the object. Without a `target`, the patch's kind and name
  // identify the object. An unreadable patch may apply to any object.
  static bool is_patch_target(const Object& object, const Value* target, const Value* patch) {
    if (target != nullptr) return selects(*target, object);
    return patch == nullptr || patch_metadata_matches_object(*patch, object);
  }

  // Applies one patch to all the objects that it targets. `patch` is null if it cannot be read.
  void apply_to_targets(const Value& item, const Value* patch, const Address& address) {
    static const Value empty_patch;
    const Value* target = find_member(item, "target");
    const Value& patch_value = patch == nullptr ? empty_patch : *patch;
    const Place place = documents_.place(item);
    const auto name = target ? text_at(*target, "name") : text_at(patch_value, "metadata.name");
    bool has_named_target = false;
    for (Object& object : objects_) {
      if (object.kind == helm_charts_kind) continue;
      // Marks the patch file as used as soon as the build has an object of its kind, even if the
      // patch selects none. An unused file would later be treated as a patch for some other base.
      if (text_at(patch_value, "kind") == object.kind) used_files_.insert(address.file);
      if (!is_patch_target(object, target, patch)) continue;
      has_named_target |= object.name == name;
      if (!name.empty()) record_overlay_change(object, place);
      object.client_changes |= client_changes_by(patch_value);
      apply_to_object(object, patch, address, place);
    }
    if (!has_named_target && may_patch_chart_output(target, patch))
      mark_affected_helm_charts_partial(name, make_chart_output_changed_gap(place), objects_);
  }

  static bool may_patch_chart_output(const Value* target, const Value* patch) {
    const auto kind = target ? text_at(*target, "kind") : patch ? text_at(*patch, "kind") : "";
    const bool is_relevant_kind =
        is_one_of(kind, {"", "ConfigMap", "Secret", "Deployment", "StatefulSet"});
    return is_relevant_kind && (patch == nullptr || may_patch_affect_tempo(*patch));
  }

  void apply_to_object(Object& object, const Value* patch, const Address& address,
                       const Place& place) {
    const Value* patched =
        patch == nullptr ? nullptr : documents_.patched_value(*object.tree, *patch);
    if (patched == nullptr)
      return object.origin.gaps.push_back(
          {place, "this patch cannot be read or applied; check what kustomize build prints",
           GapKind::patch});
    used_files_.insert(address.file);
    if (object.kind.starts_with("Tempo"))
      object.origin.gaps.push_back(make_unsupported_key_gap(
          place, "patches", gap_kind_for_patched_resource(*object.tree, *patched)));
    object.tree = patched;
    object.address.steps.push_back({{}, std::make_shared<const Address>(address)});
    if (patch->kind == NodeKind::mapping)
      object.manifests.push_back({patch, address, address.steps.empty()});
    // The patch overrides the labels from a generator.
    if (!object.generated.empty())
      for (const Member& label : members_at(*patch, "metadata.labels"))
        object.labels.erase(label.key);
    for (Entry& entry : object.generated)
      entry.is_replaced |=
          std::ranges::count(members_at(*patch, "data"), entry.key, &Member::key) > 0 ||
          (patch->kind == NodeKind::sequence && mentions(*patch, {"/data/" + entry.key}));
  }

  void apply_names_and_labels(Object& object) const {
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

  Value parse_generated_value(const std::string& text, const Value& cause) {
    return documents_.texts().read_made(text, documents_.position(cause));
  }

  void set_replicas(const Value& change) {
    const Value& patch = documents_.keep_alive(parse_generated_value(
        "{spec: {replicas: " + quote_for_yaml(text_at(change, "count")) + "}}", change));
    for (Object& object : objects_)
      if (object.name == text_at(change, "name") &&
          is_listed(object.kind, "Deployment StatefulSet"))
        object.tree = documents_.patched_value(*object.tree, patch);
  }

  // Returns whether an image has changed.
  bool set_images_in(Value& value, const Value& change) {
    bool has_changed = false;
    for (Value& item : value.items) has_changed |= set_images_in(item, change);
    for (Member& member : value.members) {
      has_changed |= set_images_in(member.value, change);
      const auto old = member.key == "image" ? text_at(member.value, "") : "";
      if (old.empty() || apply_image_change(old, change) == old) continue;
      member.value = parse_generated_value(quote_for_yaml(apply_image_change(old, change)), change);
      has_changed = true;
    }
    return has_changed;
  }

  void set_images(const Value& change) {
    const Place place = documents_.place(change);
    if (mentions(change, {"tempo"}))
      mark_affected_helm_charts_partial("tempo", make_chart_output_changed_gap(place), objects_);
    for (Object& object : objects_) {
      if (!is_listed(object.kind,
                     "Deployment StatefulSet DaemonSet ReplicaSet Pod Job CronJob Rollout"))
        continue;
      Value tree = *object.tree;
      if (!set_images_in(tree, change)) continue;
      object.tree = &documents_.keep_alive(std::move(tree));
      record_overlay_change(object, place);
    }
  }

  // Adds a gap to each object that a replacement may change. `replacement` is a single replacement,
  // a list of them, or a reference to a file that holds either.
  void add_gaps_for_replacement(const Value& replacement, const Place& place) {
    const auto path = text_at(replacement, "path");
    const Value* in_file = path.empty() ? nullptr : documents_.find({resolve_file(path)});
    const Value& definition = in_file == nullptr ? replacement : *in_file;
    for (const Value& item : definition.items)
      if (find_member(item, "path") == nullptr) add_gaps_for_replacement(item, place);
    for (Object& object : objects_) {
      const auto is_selected = [&](const Value& target) {
        const Value* select = find_member(target, "select");
        return select == nullptr ||
               (object.kind == helm_charts_kind ? may_patch_chart_output(select, nullptr)
                                                : selects(*select, object));
      };
      if ((!path.empty() && in_file == nullptr) ||
          std::ranges::any_of(items_at(definition, "targets"), is_selected))
        object.origin.gaps.push_back(
            make_unsupported_key_gap(place, "replacements", GapKind::patch));
    }
  }

  const Address& address_;
  Repository& repository_;
  Documents& documents_;
  const Value& spec_;
  std::vector<Object>& objects_;
  std::set<std::string>& used_files_;
};

}  // namespace

void apply_generators(const Value& kustomization, Documents& documents,
                      std::vector<Object>& objects) {
  for (auto& [generated, behavior] : read_generators(kustomization, documents)) {
    const auto base =
        std::ranges::find_if(objects, [&new_object = generated](const Object& object) {
          return object.kind == new_object.kind &&
                 is_one_of(new_object.name, {object.name, current_name(object)});
        });
    const bool changes = is_listed(behavior, "merge replace");
    if (!changes || base == objects.end()) {
      if (changes)
        mark_affected_helm_charts_partial(
            generated.name, make_chart_output_changed_gap(generated.origin.place), objects);
      objects.push_back(std::move(generated));
      continue;
    }
    record_overlay_change(*base, generated.origin.place);
    append(base->origin.gaps, generated.origin.gaps);
    if (behavior == "replace") base->tree = generated.tree;
    for (Entry& entry : base->generated) entry.is_replaced |= behavior == "replace";
    for (const auto& [label, value] : generated.labels) base->labels[label] = value;
    append(generated.generated, base->generated);
    base->generated = std::move(generated.generated);
  }
}

void apply_transformers(const Address& address, Repository& repository,
                        std::vector<Object>& objects, std::set<std::string>& used_files) {
  if (!objects.empty()) Transformer(address, repository, objects, used_files).run();
}

}  // namespace tempo_admission::discovery
