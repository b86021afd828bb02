// The keys of ConfigMaps and Secrets, written out or generated. Knows nothing of who reads them.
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

bool is_key_of_tempo(const Entry& entry) {
  return entry.key == "tempo.yaml" || entry.key == "overrides.yaml";
}

void keep_if_tempos(std::string_view text, Entry& entry) {
  entry.is_config =
      tempo::recognize(text) == tempo::Recognition{tempo::Recognition::Kind::config, true};
  if (entry.is_config || is_key_of_tempo(entry) || !find_overrides_path(text).empty())
    entry.text = text;
}

// Where a patch has the text, that manifest is the one to read and to report.
void locate(const Object& object, std::string_view section, const Member& member, Entry& entry) {
  const auto manifest =
      std::ranges::find(object.manifests, member.value.text,
                        [](const Object::Manifest& one) { return one.tree->text; });
  const bool is_written = manifest != object.manifests.end();
  entry.layer.address =
      (is_written ? manifest->address : object.address).below(section).below(member.key);
  if (!is_written || !manifest->is_in_file || text_at(*manifest->tree, "kind") != object.kind)
    return;
  entry.written = {.file = manifest->address.file,
                   .object = object.kind + '/' + text_at(*manifest->tree, "metadata.name"),
                   .namespace_name = text_at(*manifest->tree, "metadata.namespace"),
                   .key = member.key};
  for (const Member& label : members_at(*object.tree, "metadata.labels"))
    entry.written.labels.emplace(label.key, text_at(label.value, ""));
}

Layer::Holder secret_holder(bool is_packed) {
  return is_packed ? Layer::Holder::packed_secret : Layer::Holder::secret;
}

Entry entry_of(const Object& object, std::string_view section, const Member& member,
               Documents& documents) {
  const bool is_secret = object.kind == "Secret";
  const bool is_packed = section == (is_secret ? "data" : "binaryData");
  Entry entry{.key = member.key, .place = documents.place(member)};
  locate(object, section, member, entry);
  if (is_secret) entry.layer.holder = secret_holder(is_packed);
  const std::string_view written = member.value.source ? member.value.source.text() : "";
  const std::string unpacked = is_packed ? decode_base64(written).value_or("") : "";
  const std::string_view text = is_packed ? unpacked : written;
  keep_if_tempos(text, entry);
  const auto& variables = object.origin.variables;
  entry.fingerprint = helm::fingerprint_of(variables ? expand(text, *variables).text : text);
  entry.has_variables = has_any_word(written, {"${"});
  entry.has_tempo_values =
      has_any_word(member.key, {"values"}) &&
      contains_tempo_values(member.value, is_packed ? Packing::base64 : Packing::none, documents);
  return entry;
}

// Adds the texts of the object's manifests that it does not have in the end.
void add_replaced(const Object& object, const std::string& section, Documents& documents,
                  ConfigObject& store) {
  const Value* data = find_member(*object.tree, section);
  for (const Object::Manifest& manifest : object.manifests) {
    if (manifest.tree == object.tree) continue;
    for (const Member& member : members_at(*manifest.tree, section)) {
      const Value* now = data == nullptr ? nullptr : find_member(*data, member.key);
      if (now == nullptr || now->source != member.value.source)
        store.entries.emplace_back(entry_of(object, section, member, documents)).is_replaced = true;
    }
  }
}

// An item of `files` is "PATH" or "KEY=PATH", and one of `literals` is "KEY=TEXT".
std::vector<Entry> entries_of(const Value& generator, const Documents& documents) {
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

std::string built_label(const Object& object, const std::string& label) {
  const auto added = object.labels.find(label);
  return added == object.labels.end() ? label_at(*object.tree, label) : added->second;
}

// No manifest shows the labels of a generated ConfigMap, so its entries do.
std::vector<Entry> generated_entries(const Object& object) {
  std::vector<Entry> entries = object.generated;
  if (object.kind != "ConfigMap") return entries;
  for (Entry& entry : entries) {
    entry.written.is_labelled_tempo =
        is_key_of_tempo(entry) && built_label(object, "app.kubernetes.io/name") == "tempo";
    entry.written.version_label = built_label(object, "app.kubernetes.io/version");
  }
  return entries;
}

}  // namespace

ConfigObject read_config_object(const Object& object, Documents& documents) {
  ConfigObject store{.origin = object.origin,
                     .name = object.kind + '/' + object.name,
                     .release = release_label_of(*object.tree),
                     .entries = generated_entries(object)};
  for (const char* section : {"stringData", "data", "binaryData"}) {
    for (const Member& member : members_at(*object.tree, section))
      store.entries.push_back(entry_of(object, section, member, documents));
    add_replaced(object, section, documents, store);
  }
  std::set<std::string_view> keys;
  for (Entry& entry : store.entries)
    if (!entry.is_replaced && !keys.insert(entry.key).second) entry.is_replaced = true;
  const bool has_files = std::ranges::any_of(store.entries, is_key_of_tempo);
  if (has_files && label_at(*object.tree, "app.kubernetes.io/name") == "tempo")
    store.tempo_version = label_at(*object.tree, "app.kubernetes.io/version");
  return store;
}

FileFacts facts_of_config_map(const Place& place, const std::string& name,
                              const kube::Object& config_map) {
  ConfigObject store{.origin = {place}, .name = "ConfigMap/" + name};
  const auto add = [&](std::string_view key, std::string_view text) {
    Entry& entry = store.entries.emplace_back(Entry{.key = std::string(key), .place = place});
    entry.written = {.file = place.file,
                     .object = store.name,
                     .namespace_name = place.namespace_name,
                     .key = entry.key};
    for (const auto& [label, value] : config_map.labels().entries())
      entry.written.labels.emplace(label, value.string_or_empty());
    entry.fingerprint = helm::fingerprint_of(text);
    keep_if_tempos(text, entry);
  };
  for (const auto& [key, value] : config_map.data().entries()) add(key, value.string_or_empty());
  for (const auto& [key, value] : config_map.binary_data().entries())
    add(key, decode_base64(value.string_or_empty()).value_or(""));
  FileFacts facts{.file = place.file, .content = Content::manifests};
  facts.declared.config_objects.push_back(std::move(store));
  return facts;
}

std::vector<GeneratedObject> read_generators(const Value& kustomization, Documents& documents) {
  std::vector<GeneratedObject> all;
  for (const std::string kind : {"ConfigMap", "Secret"}) {
    const bool is_secret = kind == "Secret";
    for (const Value& generator :
         items_at(kustomization, is_secret ? "secretGenerator" : "configMapGenerator")) {
      Object object{
          .tree = &documents.keep(documents.texts().read_made(
              "{apiVersion: v1, kind: " + kind + ", data: {}}", documents.position(generator))),
          .origin = {documents.place(generator)},
          .kind = kind,
          .name = text_at(generator, "name"),
          .generated = entries_of(generator, documents)};
      object.original_namespace = object.origin.place.namespace_name =
          text_at(generator, "namespace");
      for (const auto labels : {members_at(kustomization, "generatorOptions.labels"),
                                members_at(generator, "options.labels")})
        for (const Member& label : labels) object.labels[label.key] = text_at(label.value, "");
      for (Entry& entry : object.generated)
        entry.layer.holder = is_secret ? Layer::Holder::secret : Layer::Holder::plain;
      add_gaps_for_unknown_keys(generator, "name namespace files literals behavior options type",
                                documents, object.origin.gaps);
      all.push_back({std::move(object), text_at(generator, "behavior")});
    }
  }
  return all;
}

std::string find_overrides_path(std::string_view config) {
  constexpr std::string_view key = "per_tenant_override_config";
  for (auto at = offset_of(config, key); at != config.npos; at = offset_of(config, key)) {
    const auto start = config.substr(0, at).find_last_of("\r\n") + 1;
    const bool is_comment = has_any_word(config.substr(start, at - start), {"#"});
    config.remove_prefix(at + key.size());
    if (is_comment) {
      config.remove_prefix(std::min(config.find_first_of("\r\n"), config.size()));
      continue;
    }
    const auto value = without_blanks_around(config, ":\"' \t\r\n>|-");
    const bool has_variable = value.starts_with("${");
    // Without a value, the next line has another key.
    if (!has_variable && has_any_word(value.substr(0, value.find_first_of("\r\n#,}")), {":"}))
      return {};
    return std::string(without_blanks_around(
        value.substr(0, value.find_first_of(has_variable ? "\r\n#" : "\r\n#,}")), " \t\"'"));
  }
  return {};
}

}  // namespace tempo_admission::discovery
