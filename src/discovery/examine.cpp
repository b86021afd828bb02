#include "tempo_admission/discovery/examine.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/client_addresses.hpp"
#include "discovery/tools/deployments.hpp"
#include "discovery/tools/prometheus.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/operator_files.hpp"
#include "tempo_admission/tempo/recognition.hpp"

namespace tempo_admission::discovery {
namespace {

// A text with a mistake has any blanks, quotes and line ends, and need not be UTF-8.
RE2 pattern(const std::string& text) {
  return {text, RE2::Latin1};
}

// Debian 13's RE2 takes Abseil's string_view, which does not convert from the standard one.
bool has_match(std::string_view text, const RE2& expression) {
  return RE2::PartialMatch(re2::StringPiece(text.data(), text.size()), expression);
}

bool has_top_key(std::string_view text, const std::string& key) {
  return text.starts_with(key + ':') || has_any_word(text, {'\n' + key + ':', '\r' + key + ':'});
}

bool says_kind(std::string_view text) {
  return has_top_key(text, "kind") || has_any_word(text, {"\"kind\""});
}

// The file, or its directory, is called as people call Tempo's values.
bool is_named_like_values(std::string_view path) {
  const auto name = name_of(path);
  const auto directory = directory_of(path);
  const auto parent = name_of(directory.substr(0, directory.size() - 1));
  if (has_any_word(path, {"operator", "vulture"})) return false;
  return says_tempo(name) ? has_any_word(path, {"values", "helm"})
                          : name.starts_with("values") && helm::is_in_table(parent);
}

// Other charts have a key `tempo` too, so these count only in a file that is meant as values.
constexpr auto paths_of_single_binary =
    std::to_array<std::string_view>({"tempo.retention", "tempo.storage", "tempo.server"});

bool is_meant_as_values(const FileText& file) {
  return file.chosen == Chosen::by_name || has_any_word(file.path, {"values", "helm"});
}

bool are_values(const Value& mapping, const FileText& file) {
  if (mapping.members.empty() || has_any_path(mapping, {"datasources", "services", "apiVersion"}))
    return false;
  if (has_tempo_values(mapping) || is_named_like_values(file.path)) return true;
  const bool names_its_chart = has_any_word(file.text, {"# tempo-admission/chart:"});
  const bool declares_releases =
      has_any_path(mapping, {"releases", "helm", "helmCharts", "dependencies"});
  if (names_its_chart && !declares_releases) return true;
  if (file.chosen == Chosen::by_name && helm::has_form_of_declaration(mapping)) return true;
  const auto has_path = [&](std::string_view path) { return has_any_path(mapping, {path}); };
  return is_meant_as_values(file) && std::ranges::any_of(paths_of_single_binary, has_path);
}

// Values may have nothing but `overrides` or `storage`, and then only their name says what they
// are.
Content own_content(const FileText& file) {
  using Kind = tempo::Recognition::Kind;
  const Kind by_name =
      has_any_word(name_of(file.path), {"overrides"}) ? Kind::overrides : Kind::config;
  const auto [kind, is_evident] = tempo::recognize(file.text, by_name);
  const bool is_called_tempo = file.chosen == Chosen::by_name ||
                               name_of(file.path).starts_with("tempo.") ||
                               (kind == Kind::overrides && says_tempo(file.path));
  if (kind == Kind::other || (!is_evident && !is_called_tempo)) return Content::other;
  const bool is_config = has_any_word(file.text, {" receivers:"}) && is_evident;
  if (is_named_like_values(file.path) && !is_config) return Content::other;
  return kind == Kind::config ? Content::config : Content::overrides;
}

bool has_lines_of_config(std::string_view text) {
  const bool has_receivers =
      has_any_word(text, {"distributor:"}) && has_any_word(text, {"receivers:"});
  const bool has_storage =
      has_any_word(text, {"storage:"}) && has_any_word(text, {" trace:", "\ttrace:"});
  return has_receivers || has_storage;
}

// A mention is not enough: the files of Grafana and of collectors have Tempo's address.
bool has_tempo_lines(std::string_view text, std::string_view path) {
  static const RE2 names_tempo = pattern(
      R"((grafana/|charts?/|(chart|chart_ref|remoteChart|kubernetes.io/name|helm.sh/chart)\W{1,5}))"
      R"((tempo|tempo-distributed|lgtm-distributed|tempo-tenants)(-\d|[^\w./-]|$)|per_tenant_overrides\W|)"
      R"(tempo-admission.io/|tempo.grafana.com/v|(access_policies|tenantsByName)\W)");
  static const RE2 lists_chart = pattern(R"(name\W{1,5}tempo(-distributed)?([^\w./-]|$))");
  static const RE2 has_release =
      pattern(R"(kind\W{1,5}(HelmRelease|HelmChart|Application)|helmCharts\W|dependencies\W)");
  if (has_lines_of_config(text) || is_named_like_values(path) || has_match(text, names_tempo))
    return true;
  const bool declares_release = has_match(text, has_release);
  if (!says_tempo(name_of(path))) return declares_release && has_match(text, lists_chart);
  return declares_release || has_top_key(text, "tempo") || has_top_key(text, "overrides");
}

// A README, a dashboard, a data source, a helper for labels or an Ingress can hold none of Tempo's
// settings.
bool may_hold_settings(const FileText& file) {
  static const RE2 has_kind = pattern(R"((^|\n)kind: *["']?[A-Z])");
  static const RE2 of_settings = pattern(
      R"(kind: *["']?(ConfigMap|Secret|Deployment|StatefulSet|DaemonSet|Pod\b|Helm|Application|Tempo|Kustom|List|\{))");
  static const RE2 has_settings = pattern(
      R"(\s(distributor|receivers|trace|overrides|tempo\.ya?ml):|config\.file|kind: *(Helm|App|Tempo))");
  const bool is_object = has_match(file.text, has_kind);
  const bool has_other_job = has_any_word(file.text, {"\"panels\"", "datasources:"}) ||
                             (!is_object && has_any_word(file.text, {" define \""}));
  return !has_any_word(name_of(file.path), {".md", ".txt"}) &&
         (!has_other_job || has_match(file.text, has_settings)) &&
         (!is_object || has_match(file.text, of_settings));
}

bool has_top_keys_of_values(std::string_view text) {
  const auto has_key = [&](const char* key) { return has_top_key(text, key); };
  return std::ranges::any_of(std::array{"tempo", "tenantsByName", "per_tenant_overrides"},
                             has_key) ||
         (has_key("access_policies") && has_any_word(text, {"traces:"}));
}

// Of a text that is not valid YAML. Whoever judges it says why.
Content content_of_lines(const FileText& file) {
  const std::string_view text = file.text;
  if (const Content own = own_content(file); own != Content::other) return own;
  const bool has_kind = says_kind(text);
  const bool is_tempos = has_tempo_lines(text, file.path);
  const bool is_named = file.chosen == Chosen::by_name;
  if (!is_tempos) return is_named ? Content::manifests : Content::other;
  if (is_named && has_kind) return Content::manifests;
  if (has_template(text)) return may_hold_settings(file) ? Content::unrendered : Content::other;
  if (has_kind) return Content::manifests;
  if (is_named_like_values(file.path) || has_top_keys_of_values(text)) return Content::values;
  return is_named ? Content::manifests : Content::unreadable;
}

// The limits of the conversion to values have no code.
bool is_beyond_limit(const Diagnostic& why) {
  return why.code.empty() ||
         is_one_of(why.code, {code::yaml_too_large.code, code::yaml_too_many_nodes.code,
                              code::yaml_too_deep.code, code::yaml_too_costly.code,
                              code::yaml_alias_expansion.code});
}

// Whether the text has the keys of a path in their order, in any style and at any depth.
bool has_keys_of(std::string_view path, std::string_view text) {
  std::string keys;
  for (const auto key : split(path, '.'))
    keys += R"((^|[\s{,"']))" + std::string(key) + R"(["']? *:.*)";
  return has_match(text, pattern("(?s)" + keys));
}

// A text that is beyond a limit has no tree, so its keys have to show that it is Tempo's.
bool has_keys_of_values(const FileText& file) {
  const auto has_keys = [&](std::string_view path) { return has_keys_of(path, file.text); };
  return std::ranges::any_of(tempo_only_value_paths, has_keys) ||
         has_any_word(file.text, {"# tempo-admission/chart:"}) ||
         (is_meant_as_values(file) && std::ranges::any_of(paths_of_single_binary, has_keys));
}

// Whether a text installs Tempo's chart or runs its image, in the form of any tool. A template of
// any language need not be valid YAML.
bool plainly_deploys_tempo(std::string_view text) {
  static const std::string name =
      R"((tempo|tempo-distributed|lgtm-distributed|tempo-tenants)(-\d|[^\w./-]|$))";
  static const std::string start = R"((?m)^([^#\n]*[\s{,"'])?)";
  static const std::string colon = R"(["']?[ \t:]+["']?)";  // it may be what is missing
  static const RE2 installs =
      pattern(start + "(chart|chart_ref|remoteChart|chartPath)" + colon + R"((\S*/)?)" + name);
  static const RE2 runs = pattern(start + "image" + colon + R"(\S*grafana/)" + name);
  static const RE2 lists = pattern(start + "name" + colon + name);
  if (has_template(text) || has_any_word(text, {"<%", "%{", "{%"})) return false;
  const bool has_list = has_top_key(text, "helmCharts") || has_top_key(text, "dependencies");
  return has_match(text, installs) || has_match(text, runs) || (has_list && has_match(text, lists));
}

Content content_of_unparsed(const FileText& file, const Diagnostic& why) {
  const Content content = content_of_lines(file);
  const bool is_open = content == Content::other || content == Content::unreadable;
  if (!is_open) return content;
  if (!is_beyond_limit(why)) return plainly_deploys_tempo(file.text) ? Content::manifests : content;
  if (!has_keys_of_values(file)) return content;
  return says_kind(file.text) ? Content::manifests : Content::values;
}

// Its kind may be misspelled or missing.
bool is_labelled_tempo(const Value& object) {
  return label_at(object, "app.kubernetes.io/name") == "tempo" ||
         !label_at(object, "tempo-admission.io/tenants").empty();
}

void add_object(const Object& object, Documents& documents, FileFacts& facts) {
  // What a release consists of that `check` looks at together: processes, files and metrics.
  const bool concerns_others =
      is_listed(object.kind,
                "ConfigMap Secret Service ServiceMonitor Deployment StatefulSet DaemonSet "
                "PodMonitor ReplicaSet Pod Job CronJob TempoMonolithic TempoStack");
  const Value& tree = *object.tree;
  if (concerns_others || object.kind == "AdmissionReview" || is_labelled_tempo(tree) ||
      helm::is_for_operator(tree))
    facts.content = Content::manifests;
  const auto containers = facts.declared.containers.size();
  add_declarations(object, documents, facts.declared);
  for (const DeployedDirectory& one : find_deployed_directories(object))
    facts.deployed_directories.emplace_back(one.path, one.is_flux);
  for (const Value& source : items_at(tree, "spec.postBuild.substituteFrom"))
    facts.linking_words.push_back(text_at(source, "name"));
  if (find_path(tree, "spec.postBuild") != nullptr) facts.has_post_build = true;
  if (object.kind == "Service") facts.service_names.push_back(object.name);
  if (!concerns_others) return;
  facts.objects.push_back({.kind = object.kind,
                           .namespace_name = object.original_namespace,
                           .name = object.name,
                           .release = label_at(tree, "app.kubernetes.io/instance"),
                           .reaches_further = object.kind.ends_with("Monitor") &&
                                              !members_at(tree, "spec.namespaceSelector").empty(),
                           .runs_tempo = facts.declared.containers.size() > containers});
}

void add_corrections(std::string_view text, FileFacts& facts) {
  constexpr std::string_view start = "# tempo-admission/";
  if (!has_any_word(text, {start})) return;
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    auto line = without_blanks_around(take_line(text));
    if (!line.starts_with(start)) continue;
    line = line.substr(start.size(), line.find(" #") - start.size());
    const auto colon = std::min(line.find(':'), line.size());
    facts.corrections.push_back(
        {number, std::string(line.substr(0, colon)),
         std::string(without_blanks_around(line.substr(colon), ": \t\"'"))});
  }
}

bool may_be_values(const Value& document, Content own, std::string_view path) {
  return own != Content::other && !helm::is_tempo_config(document) &&
         !name_of(path).starts_with("tempo.") &&
         (own == Content::config || has_any_word(path, {"values"}));
}

// Documents between manifests that are not objects are ignored.
void add_other_document(const Value& document, const FileText& file, FileFacts& facts) {
  for (const Member& member : document.members)
    if (member.value.kind == NodeKind::mapping) facts.keys.push_back(member.key);
  facts.is_compose =
      (has_any_word(file.path, {"compose"}) && !items_at(document, "include").empty()) ||
      std::ranges::any_of(members_at(document, "services"), [](const Member& one) {
        return has_any_path(one.value, {"image", "build", "extends", "command", "volumes"});
      });
  if (facts.content != Content::other || facts.is_compose) return;
  facts.content = own_content(file);
  facts.may_be_values = may_be_values(document, facts.content, file.path);
  if (facts.content == Content::other && are_values(document, file))
    facts.content = Content::values;
}

void add_documents(const std::vector<Value>& documents, const FileText& file, FileFacts& facts) {
  if (!is_object(documents.back())) add_other_document(documents.back(), file, facts);
  Declarations& declared = facts.declared;
  facts.has_services = declared.containers.empty() && !declared.services.empty();
  if (facts.has_services) declared.services = std::vector<Service>();
  if (file.chosen == Chosen::by_search) return;
  const bool refers = !declared.releases.empty() || facts.is_compose || is_kustomization(file.file);
  if (is_object(documents.front()) || (facts.content == Content::other && !refers))
    facts.content = Content::manifests;
}

// Jinja's marks can be configured, so its ending is enough.
bool has_placeholders(std::string_view file, std::string_view text) {
  return has_any_word(name_of(file), {".j2", ".jinja"}) || has_any_word(text, {"${"}) ||
         has_template(text);
}

// Tempo's own files have no use for "{{", but Helm values and manifests may pass it on.
bool is_filled_in(const FileText& file, const FileFacts& facts) {
  if (file.chosen == Chosen::by_name && facts.content == Content::manifests) return false;
  if (has_template_ending(file.path)) return has_placeholders(file.path, file.text);
  const bool is_own_file = facts.content == Content::config || facts.content == Content::overrides;
  return (is_own_file || has_any_word(file.path, {"templates/"})) && has_template(file.text);
}

}  // namespace

bool says_tempo(std::string_view text) {
  for (const std::string_view word : {"empo", "EMPO"}) {
    std::string_view rest = text.substr(std::min<std::size_t>(1, text.size()));
    for (auto at = offset_of(rest, word); at != rest.npos; at = offset_of(rest, word)) {
      const char before = text[text.size() - rest.size() + at - 1];
      rest.remove_prefix(at + word.size());
      if (to_lower(before) == 't' && !rest.starts_with(word == "empo" ? 'r' : 'R')) return true;
    }
  }
  return false;
}

bool may_concern_tempo(std::string_view path, std::string_view text,
                       std::span<const std::string> words) {
  if (may_have_commands(path)) return has_any_word(text, {"helm", "HELM"});
  if (path.ends_with(".json") && !has_any_word(text, {"\"kind\"", "\"overrides\": {", "\"trace\""}))
    return false;  // dashboards
  return says_tempo(path) || says_tempo(text) || has_any_word(name_of(path), {"compose"}) ||
         has_any_word(text, {" trace:",
                             "overrides:",
                             "overrides\"",
                             "overrides'",
                             "etricsGenerator:",
                             "metrics_generator:",
                             "\ntraces:",
                             "kind: ServiceMonitor",
                             "kind: PodMonitor",
                             "lgtm-dist",
                             "access_policies:",
                             "tenantsByName:",
                             "kustomize.toolkit.",
                             "secretGenerator",
                             "kind: ApplicationSet",
                             " kustomize:",
                             "grafana.github.io/helm",
                             "exporters:",
                             "join_members",
                             "-memberlist.cluster-label"}) ||
         may_concern_prometheus(text) ||
         std::ranges::any_of(words, [&](const auto& word) { return has_any_word(text, {word}); });
}

FileFacts extract_references(const std::string& file, Documents& documents) {
  FileFacts facts{.file = file};
  add_corrections(documents.text(file).value_or(""), facts);
  for (const Object& object : read_objects(file, documents)) {
    add_object(object, documents, facts);
    for (const GeneratedObject& made : read_generators(*object.tree, documents))
      facts.declared.config_objects.push_back(read_config_object(made.object, documents));
  }
  return facts;
}

bool is_template_file(const std::string& file, Documents& documents) {
  const auto text = documents.text(file).value_or("");
  return has_template_ending(file) ? has_placeholders(file, text)
                                   : !documents.parsed(file) && has_template(text);
}

FileFacts examine_file(const FileText& file) {
  const std::string name(file.file);
  if (file.chosen == Chosen::by_search && may_have_commands(file.path)) {
    FileFacts script{.file = name, .is_named = false, .has_commands = true};
    add_corrections(file.text, script);
    return script;
  }
  Documents documents;
  const auto readable = replace_surrogate_escapes(file.text);
  documents.add(name, readable ? *readable : file.text);
  FileFacts facts = extract_references(name, documents);
  facts.is_named = file.chosen == Chosen::by_name;
  if (const Documents::Parsed& parsed = documents.parsed(name))
    add_documents(*parsed, file, facts);
  else
    facts.content = content_of_unparsed(file, parsed.error());
  facts.references = find_addresses(name, documents);
  // What guards or bypasses declared tokens need not mention Tempo.
  if (has_any_word(file.text, {"tenantsByName", "access_policies", "tempo-admission.io/tenants"}))
    append(facts.linking_words, {"kind: NetworkPolicy", "kind: Ingress"});
  facts.has_variables = has_any_word(file.text, {"${"});
  if (!is_filled_in(file, facts)) return facts;
  const bool is_tempos =
      facts.content > Content::manifests || has_tempo_lines(file.text, file.path);
  return {.file = name,
          .content = is_tempos && may_hold_settings(file) ? Content::unrendered : Content::other};
}

}  // namespace tempo_admission::discovery
