// Reads the entries of ConfigMaps and Secrets, both from manifests and from kustomize's generators.
#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/config_map_facts.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/tempo/recognition.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

bool has_tempo_file_key(const Entry& entry) {
  return entry.key == "tempo.yaml" || entry.key == "overrides.yaml";
}

void keep_text_if_tempo_file(std::string_view text, Entry& entry) {
  entry.is_config =
      tempo::recognize(text) == tempo::Recognition{tempo::Recognition::Kind::config, true};
  if (entry.is_config || has_tempo_file_key(entry) || !find_overrides_path(text).empty())
    entry.text = text;
}

// Sets the entry's address and file. If a patch supplies the contents, they point to that patch, so
// that findings are reported there.
void set_entry_location(const Object& object, std::string_view section, const Member& member,
                        Entry& entry) {
  const auto manifest =
      std::ranges::find(object.manifests, member.value.text,
                        [](const Object::Manifest& candidate) { return candidate.tree->text; });
  const bool is_in_manifest = manifest != object.manifests.end();
  entry.layer.address =
      (is_in_manifest ? manifest->address : object.address).child(section).child(member.key);
  if (!is_in_manifest || !manifest->is_in_file || text_at(*manifest->tree, "kind") != object.kind)
    return;
  entry.tempo_file = {.file = manifest->address.file,
                      .object = object.kind + '/' + text_at(*manifest->tree, "metadata.name"),
                      .namespace_name = text_at(*manifest->tree, "metadata.namespace"),
                      .key = member.key};
  for (const Member& label : members_at(*object.tree, "metadata.labels"))
    entry.tempo_file.labels.emplace(label.key, text_at(label.value, ""));
}

Layer::Holder holder_for_secret_encoding(bool is_packed) {
  return is_packed ? Layer::Holder::packed_secret : Layer::Holder::secret;
}

Entry read_entry(const Object& object, std::string_view section, const Member& member,
                 Documents& documents) {
  const bool is_secret = object.kind == "Secret";
  const bool is_packed = section == (is_secret ? "data" : "binaryData");
  Entry entry{.key = member.key, .place = documents.place(member)};
  set_entry_location(object, section, member, entry);
  if (is_secret) entry.layer.holder = holder_for_secret_encoding(is_packed);
  const std::string_view raw_text = member.value.source ? member.value.source.text() : "";
  const std::string unpacked = is_packed ? decode_base64(raw_text).value_or("") : "";
  const std::string_view text = is_packed ? unpacked : raw_text;
  keep_text_if_tempo_file(text, entry);
  const auto& variables = object.origin.variables;
  entry.fingerprint = helm::fingerprint_of(variables ? expand(text, *variables).text : text);
  entry.has_variables = has_any_word(raw_text, {"${"});
  entry.has_tempo_values =
      has_any_word(member.key, {"values"}) &&
      contains_tempo_values(member.value, is_packed ? Packing::base64 : Packing::none, documents);
  return entry;
}

// Adds the entries from the object's manifests that a later patch replaces or removes.
void add_entries_replaced_by_patches(const Object& object, const std::string& section,
                                     Documents& documents, ConfigObject& config_object) {
  const Value* data = find_member(*object.tree, section);
  for (const Object::Manifest& manifest : object.manifests) {
    if (manifest.tree == object.tree) continue;
    for (const Member& member : members_at(*manifest.tree, section)) {
      const Value* final_value = data == nullptr ? nullptr : find_member(*data, member.key);
      if (final_value == nullptr || final_value->source != member.value.source)
        config_object.entries.emplace_back(read_entry(object, section, member, documents))
            .is_replaced = true;
    }
  }
}

// Reads a generator's entries. An item of `files` is "PATH" or "KEY=PATH", and an item of
// `literals` is "KEY=TEXT".
std::vector<Entry> read_generator_entries(const Value& generator, const Documents& documents) {
  std::vector<Entry> entries;
  for (const char* list : {"files", "literals"}) {
    for (const Value& item : items_at(generator, list)) {
      const auto text = text_at(item, "");
      const auto equals = text.find('=');
      Entry& entry = entries.emplace_back(
          Entry{.key = equals == text.npos ? std::string(name_of(text)) : text.substr(0, equals),
                .place = documents.place(item),
                .fingerprint = helm::fingerprint_of(text.substr(equals + 1))});
      if (list == std::string_view("files"))
        entry.generated_from = text.substr(equals + 1);
      else
        entry.layer = {.address = {entry.place.file},
                       .text = std::string(without_blanks_around(text.substr(equals + 1), "\"'")),
                       .line = entry.place.line};
    }
  }
  return entries;
}

std::string label_after_kustomize(const Object& object, const std::string& label) {
  const auto added = object.labels.find(label);
  return added == object.labels.end() ? label_at(*object.tree, label) : added->second;
}

// Returns the object's generated entries. A generated ConfigMap has no manifest that shows its
// labels, so they are recorded in the entries.
std::vector<Entry> generated_entries(const Object& object) {
  std::vector<Entry> entries = object.generated;
  if (object.kind != "ConfigMap") return entries;
  for (Entry& entry : entries) {
    entry.tempo_file.is_labelled_tempo =
        has_tempo_file_key(entry) &&
        label_after_kustomize(object, "app.kubernetes.io/name") == "tempo";
    entry.tempo_file.version_label = label_after_kustomize(object, "app.kubernetes.io/version");
  }
  return entries;
}

}  // namespace

ConfigObject read_config_object(const Object& object, Documents& documents) {
  ConfigObject config_object{.origin = object.origin,
                             .name = object.kind + '/' + object.name,
                             .release = release_label_of(*object.tree),
                             .entries = generated_entries(object)};
  for (const char* section : {"stringData", "data", "binaryData"}) {
    for (const Member& member : members_at(*object.tree, section))
      config_object.entries.push_back(read_entry(object, section, member, documents));
    add_entries_replaced_by_patches(object, section, documents, config_object);
  }
  std::set<std::string_view> keys;
  for (Entry& entry : config_object.entries)
    if (!entry.is_replaced && !keys.insert(entry.key).second) entry.is_replaced = true;
  const bool has_files = std::ranges::any_of(config_object.entries, has_tempo_file_key);
  if (has_files && label_at(*object.tree, "app.kubernetes.io/name") == "tempo")
    config_object.tempo_version = label_at(*object.tree, "app.kubernetes.io/version");
  return config_object;
}

FileFacts facts_of_config_map(const Place& place, const std::string& name,
                              const kube::Object& config_map) {
  ConfigObject config_object{.origin = {place}, .name = "ConfigMap/" + name};
  const auto add = [&](std::string_view key, std::string_view text) {
    Entry& entry =
        config_object.entries.emplace_back(Entry{.key = std::string(key), .place = place});
    entry.tempo_file = {.file = place.file,
                        .object = config_object.name,
                        .namespace_name = place.namespace_name,
                        .key = entry.key};
    for (const auto& [label, value] : config_map.labels().entries())
      entry.tempo_file.labels.emplace(label, value.string_or_empty());
    entry.fingerprint = helm::fingerprint_of(text);
    keep_text_if_tempo_file(text, entry);
  };
  for (const auto& [key, value] : config_map.data().entries()) add(key, value.string_or_empty());
  for (const auto& [key, value] : config_map.binary_data().entries())
    add(key, decode_base64(value.string_or_empty()).value_or(""));
  FileFacts facts{.file = place.file, .content = Content::manifests};
  facts.declared.config_objects.push_back(std::move(config_object));
  return facts;
}

std::vector<GeneratedObject> read_generators(const Value& kustomization, Documents& documents) {
  std::vector<GeneratedObject> generated_objects;
  for (const std::string kind : {"ConfigMap", "Secret"}) {
    const bool is_secret = kind == "Secret";
    for (const Value& generator :
         items_at(kustomization, is_secret ? "secretGenerator" : "configMapGenerator")) {
      Object object{
          .tree = &documents.keep_alive(documents.texts().read_made(
              "{apiVersion: v1, kind: " + kind + ", data: {}}", documents.position(generator))),
          .origin = {documents.place(generator)},
          .kind = kind,
          .name = text_at(generator, "name"),
          .generated = read_generator_entries(generator, documents)};
      object.original_namespace = object.origin.place.namespace_name =
          text_at(generator, "namespace");
      for (const auto labels : {members_at(kustomization, "generatorOptions.labels"),
                                members_at(generator, "options.labels")})
        for (const Member& label : labels) object.labels[label.key] = text_at(label.value, "");
      for (Entry& entry : object.generated)
        entry.layer.holder = is_secret ? Layer::Holder::secret : Layer::Holder::plain;
      report_unsupported_keys(generator, "name namespace files literals behavior options type",
                              documents, object.origin.gaps, GapKind::values);
      generated_objects.push_back({std::move(object), text_at(generator, "behavior")});
    }
  }
  return generated_objects;
}

std::string find_overrides_path(std::string_view config) {
  constexpr std::string_view key = "per_tenant_override_config";
  for (auto offset = offset_of(config, key); offset != config.npos;
       offset = offset_of(config, key)) {
    const auto start = config.substr(0, offset).find_last_of("\r\n") + 1;
    const bool is_comment = has_any_word(config.substr(start, offset - start), {"#"});
    config.remove_prefix(offset + key.size());
    if (is_comment) {
      config.remove_prefix(std::min(config.find_first_of("\r\n"), config.size()));
      continue;
    }
    const auto value = without_blanks_around(config, ":\"' \t\r\n>|-");
    const bool has_variable = value.starts_with("${");
    // A colon here belongs to the next key, which means that the searched key has no value.
    if (!has_variable && has_any_word(value.substr(0, value.find_first_of("\r\n#,}")), {":"}))
      return {};
    return std::string(without_blanks_around(
        value.substr(0, value.find_first_of(has_variable ? "\r\n#" : "\r\n#,}")), " \t\"'"));
  }
  return {};
}

}  // namespace tempo_admission::discovery
