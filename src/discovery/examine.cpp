#include "tempo_admission/discovery/examine.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "discovery/commands.hpp"
#include "discovery/containers.hpp"
#include "discovery/file_names.hpp"
#include "discovery/helm_names.hpp"
#include "discovery/references.hpp"

namespace tempo_admission::discovery {
namespace {

using yaml::Value;

bool has_any_path(const Value& value, Words paths) {
  return std::ranges::any_of(paths, [&](auto path) { return find_path(value, path) != nullptr; });
}

bool has_top_key(std::string_view text, const std::string& key) {
  return text.starts_with(key + ':') || has_any_word(text, {'\n' + key + ':'});
}

// The file, or its directory, is called as people call Tempo's values.
bool is_named_like_values(std::string_view path) {
  const auto name = name_of(path);
  const auto directory = directory_of(path);
  const auto parent = name_of(directory.substr(0, directory.size() - 1));
  if (has_any_word(path, {"operator", "vulture"})) return false;
  return says_tempo(name) ? has_any_word(path, {"values", "helm"})
                          : name.starts_with("values") && is_in_table(parent);
}

bool are_values(const Value& mapping, const FileText& file) {
  if (mapping.members.empty() || has_any_path(mapping, {"datasources", "services", "apiVersion"}))
    return false;
  if (has_tempo_values(mapping) || is_named_like_values(file.path)) return true;
  if (file.chosen == Chosen::by_name && has_form_of_declaration(mapping)) return true;
  return (file.chosen == Chosen::by_name || has_any_word(file.path, {"values", "helm"})) &&
         has_any_path(mapping, {"tempo.retention", "tempo.storage", "tempo.server"});
}

// Values may have nothing but `overrides` or `storage`, and then only their name says what they
// are.
Content own_content(const FileText& file) {
  const bool is_called_tempo =
      file.chosen == Chosen::by_name || name_of(file.path).starts_with("tempo.");
  if (!file.own.is_evident && !is_called_tempo) return Content::other;
  const bool is_config = has_any_word(file.text, {" receivers:"}) && file.own.is_evident;
  return is_named_like_values(file.path) && !is_config ? Content::other : file.own.kind;
}

bool has_config_lines(std::string_view text) {
  return (has_any_word(text, {"distributor:"}) && has_any_word(text, {" receivers:"})) ||
         (has_any_word(text, {"storage:"}) && has_any_word(text, {" trace:"}));
}

// A mention is not enough: the files of Grafana and of collectors have Tempo's address.
bool has_tempo_lines(std::string_view text, std::string_view path) {
  return has_config_lines(text) || is_named_like_values(path) ||
         has_any_word(text, {"grafana/tempo:", "grafana/tempo\n", "grafana/tempo-distributed",
                             "chart: tempo\n", "chart: tempo-distributed", "charts/tempo\n",
                             "charts/tempo-distributed",
                             "per_tenant_overrides:", "app.kubernetes.io/name: tempo\n"}) ||
         (has_top_key(text, "helmCharts") &&
          has_any_word(text, {" name: tempo\n", " name: tempo-distributed"})) ||
         (says_tempo(name_of(path)) &&
          (has_top_key(text, "tempo") || has_top_key(text, "overrides")));
}

// Of a text that is not valid YAML. Whoever judges it says why.
Content content_of_lines(const FileText& file) {
  const std::string_view text = file.text;
  if (const Content own = own_content(file); own != Content::other) return own;
  const bool has_kind = has_top_key(text, "kind") || has_any_word(text, {"\"kind\""});
  const bool is_tempos = has_tempo_lines(text, file.path);
  if (file.chosen == Chosen::by_name && (has_kind || !is_tempos)) return Content::manifests;
  if (!is_tempos) return Content::other;
  if (has_template(text)) return Content::unrendered;
  if (has_kind) return Content::manifests;
  return is_named_like_values(file.path) || has_top_key(text, "tempo") ? Content::values
                                                                       : Content::unreadable;
}

// What a release consists of that `check` looks at together: processes, files and metrics.
bool concerns_others(std::string_view kind) {
  constexpr std::array<std::string_view, 13> kinds = {
      "ConfigMap",  "Secret",      "Service",   "ServiceMonitor",
      "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet",
      "Pod",        "Job",         "CronJob",   "TempoMonolithic",
      "TempoStack"};
  return std::ranges::find(kinds, kind) != kinds.end();
}

// Its kind may be misspelled or missing.
bool is_labelled_tempo(const Value& object) {
  return label_at(object, "app.kubernetes.io/name") == "tempo";
}

void add_resource(const Value& object, const Texts& texts, FileFacts& facts) {
  const Value* data = find_member(object, "data");
  const bool has_files = data != nullptr && is_labelled_tempo(object) &&
                         (find_member(*data, "tempo.yaml") != nullptr ||
                          find_member(*data, "overrides.yaml") != nullptr);
  if (!has_files && !is_for_operator(object)) return;
  facts.resources.push_back(
      {.place = {facts.file, texts.place(object.source, object.text).line},
       .tool = has_files ? "manifests" : "tempo-operator",
       .tempo_version = has_files ? label_at(object, "app.kubernetes.io/version") : ""});
}

void add_object(const Value& object, const Texts& texts, FileFacts& facts) {
  const auto kind = text_at(object, "kind");
  if (concerns_others(kind) || kind == "AdmissionReview" || is_labelled_tempo(object))
    facts.content = Content::manifests;
  auto containers = containers_in(object, facts.file, texts);
  if (concerns_others(kind)) {
    const Value* selector = find_path(object, "spec.namespaceSelector");
    facts.objects.push_back(
        {.kind = kind,
         .namespace_name = text_at(object, "metadata.namespace"),
         .name = text_at(object, "metadata.name"),
         .release = label_at(object, "app.kubernetes.io/instance"),
         .reaches_further = kind == "ServiceMonitor" && selector && !selector->members.empty(),
         .runs_tempo = !containers.empty()});
  }
  std::ranges::move(containers, std::back_inserter(facts.containers));
  add_resource(object, texts, facts);
}

// Manifests may have other documents between them, which then are nobody's.
void add_other_document(const Value& document, const FileText& file, FileFacts& facts) {
  for (const yaml::Member& member : document.members) facts.keys.push_back(member.key);
  if (facts.content != Content::other || !facts.containers.empty()) return;
  facts.content = own_content(file);
  if (facts.content == Content::other && are_values(document, file))
    facts.content = Content::values;
}

void add_documents(const std::vector<Value>& documents, Texts& texts, const FileText& file,
                   FileFacts& facts) {
  for (std::size_t number = 0; number < documents.size(); ++number) {
    const Value& document = documents[number];
    add_references(document, number, texts, facts);
    for (const Value* object : objects_in(document)) add_object(*object, texts, facts);
    if (!is_object(document)) add_other_document(document, file, facts);
  }
  if (file.chosen == Chosen::by_search) return;
  const bool refers =
      !facts.releases.empty() || !facts.containers.empty() || !facts.entries.empty();
  if (is_object(documents.front()) || (facts.content == Content::other && !refers))
    facts.content = Content::manifests;
}

// Tempo's own files have no use for "{{", but Helm values and manifests may pass it on.
bool is_filled_in(const FileText& file, const FileFacts& facts) {
  if (file.chosen == Chosen::by_name && facts.content == Content::manifests) return false;
  if (has_template_ending(file.path)) return facts.has_variables || has_template(file.text);
  const bool is_own_file = facts.content == Content::config || facts.content == Content::overrides;
  return (is_own_file || has_any_word(file.path, {"templates/"})) && has_template(file.text);
}

}  // namespace

bool may_concern_tempo(std::string_view path, std::string_view text,
                       std::span<const std::string> words) {
  if (path.ends_with(".json") && !has_any_word(text, {"\"kind\""})) return false;  // dashboards
  return says_tempo(path) || says_tempo(text) || text.starts_with("overrides:") ||
         has_any_word(text, {" trace:", "\noverrides:", "_overrides:", "etricsGenerator:",
                             "metrics_generator:", "\ntraces:", "kind: ServiceMonitor",
                             "access_policies:"}) ||
         std::ranges::any_of(words, [&](const auto& word) { return has_any_word(text, {word}); });
}

FileFacts examine(const FileText& file) {
  FileFacts facts{.file = std::string(file.file), .is_named = file.chosen == Chosen::by_name};
  if (!facts.is_named && may_have_commands(file.path)) {
    facts.releases = releases_in_commands(facts.file, file.text);
    return facts;
  }
  Texts texts;
  if (const auto documents = texts.read(file.text, {}))
    add_documents(*documents, texts, file, facts);
  else
    facts.content = content_of_lines(file);
  facts.has_variables = has_any_word(file.text, {"${"});
  facts.overrides_path = overrides_path_in(file.text);
  if (!is_filled_in(file, facts)) return facts;
  const bool is_tempos = (facts.content != Content::other && facts.content != Content::manifests) ||
                         has_tempo_lines(file.text, file.path);
  return {.file = std::move(facts.file),
          .content = is_tempos ? Content::unrendered : Content::other};
}

}  // namespace tempo_admission::discovery
