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
#include "discovery/tools/deployed_directories.hpp"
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

// Matches as Latin-1, because the patterns also run on malformed files that may not be UTF-8.
RE2 compile_pattern(const std::string& text) {
  return {text, RE2::Latin1};
}

bool has_top_level_key(std::string_view text, const std::string& key) {
  return text.starts_with(key + ':') || has_any_word(text, {'\n' + key + ':', '\r' + key + ':'});
}

bool has_kind_key(std::string_view text) {
  return has_top_level_key(text, "kind") || has_any_word(text, {"\"kind\""});
}

// Returns whether the name of the file or its directory is typical of Helm values for Tempo.
bool is_named_like_values(std::string_view path) {
  const auto name = name_of(path);
  const auto directory = directory_of(path);
  const auto parent = name_of(directory.substr(0, directory.size() - 1));
  if (has_any_word(path, {"operator", "vulture"})) return false;
  return says_tempo(name) ? has_any_word(path, {"values", "helm"})
                          : name.starts_with("values") && helm::is_in_table(parent);
}

// Value paths of the single-binary tempo chart. Unrelated charts also have a `tempo` key, so these
// paths identify Tempo only if the user named the file, or its path contains "values" or "helm".
constexpr auto single_binary_value_paths =
    std::to_array<std::string_view>({"tempo.retention", "tempo.storage", "tempo.server"});

bool is_intended_as_helm_values(const FileToExamine& file) {
  return file.chosen == Chosen::by_name || has_any_word(file.path, {"values", "helm"});
}

bool looks_like_tempo_values(const Value& mapping, const FileToExamine& file) {
  if (mapping.members.empty() || has_any_path(mapping, {"datasources", "services", "apiVersion"}))
    return false;
  if (has_tempo_values(mapping) || is_named_like_values(file.path)) return true;
  const bool has_chart_comment = has_any_word(file.text, {"# tempo-admission/chart:"});
  const bool declares_releases =
      has_any_path(mapping, {"releases", "helm", "helmCharts", "dependencies"});
  if (has_chart_comment && !declares_releases) return true;
  if (file.chosen == Chosen::by_name && helm::has_form_of_declaration(mapping)) return true;
  const auto has_path = [&](std::string_view path) { return has_any_path(mapping, {path}); };
  return is_intended_as_helm_values(file) &&
         std::ranges::any_of(single_binary_value_paths, has_path);
}

// Returns whether the file is a tempo.yaml, an overrides file or neither. Helm values that set only
// `overrides` or `storage` look like those files, so the file's name decides in that case.
Content classify_tempo_file(const FileToExamine& file) {
  using Kind = tempo::Recognition::Kind;
  const Kind kind_by_name =
      has_any_word(name_of(file.path), {"overrides"}) ? Kind::overrides : Kind::config;
  const auto [kind, is_evident] = tempo::recognize(file.text, kind_by_name);
  const bool is_called_tempo = file.chosen == Chosen::by_name ||
                               name_of(file.path).starts_with("tempo.") ||
                               (kind == Kind::overrides && says_tempo(file.path));
  if (kind == Kind::other || (!is_evident && !is_called_tempo)) return Content::other;
  const bool is_config = has_any_word(file.text, {" receivers:"}) && is_evident;
  if (is_named_like_values(file.path) && !is_config) return Content::other;
  return kind == Kind::config ? Content::config : Content::overrides;
}

bool has_tempo_config_keys(std::string_view text) {
  const bool has_receivers =
      has_any_word(text, {"distributor:"}) && has_any_word(text, {"receivers:"});
  const bool has_storage =
      has_any_word(text, {"storage:"}) && has_any_word(text, {" trace:", "\ttrace:"});
  return has_receivers || has_storage;
}

// Returns whether unparsed text appears to configure or deploy Tempo. The word "tempo" is not
// enough, because the files of Grafana and of collectors contain Tempo's address.
bool appears_to_configure_tempo(std::string_view text, std::string_view path) {
  static const RE2 tempo_marker = compile_pattern(
      R"((grafana/|charts?/|(chart|chart_ref|remoteChart|kubernetes.io/name|helm.sh/chart)\W{1,5}))"
      R"((tempo|tempo-distributed|lgtm-distributed|tempo-tenants)(-\d|[^\w./-]|$)|per_tenant_overrides\W|)"
      R"(tempo-admission.io/|tempo.grafana.com/v|(access_policies|tenantsByName)\W)");
  static const RE2 chart_name_pattern =
      compile_pattern(R"(name\W{1,5}tempo(-distributed)?([^\w./-]|$))");
  static const RE2 release_pattern = compile_pattern(
      R"(kind\W{1,5}(HelmRelease|HelmChart|Application)|helmCharts\W|dependencies\W)");
  if (has_tempo_config_keys(text) || is_named_like_values(path) || has_match(text, tempo_marker))
    return true;
  const bool declares_release = has_match(text, release_pattern);
  if (!says_tempo(name_of(path))) return declares_release && has_match(text, chart_name_pattern);
  return declares_release || has_top_level_key(text, "tempo") ||
         has_top_level_key(text, "overrides");
}

// Returns whether the file could contain Tempo's settings. Rules out READMEs, dashboards, data
// sources, Helm template helpers, and objects of other kinds, such as an Ingress.
bool may_hold_tempo_settings(const FileToExamine& file) {
  static const RE2 kind_pattern = compile_pattern(R"((^|\n)kind: *["']?[A-Z])");
  static const RE2 settings_kind_pattern = compile_pattern(
      R"(kind: *["']?(ConfigMap|Secret|Deployment|StatefulSet|DaemonSet|Pod\b|Helm|Application|Tempo|Kustom|List|\{))");
  static const RE2 settings_key_pattern = compile_pattern(
      R"(\s(distributor|receivers|trace|overrides|tempo\.ya?ml):|config\.file|kind: *(Helm|App|Tempo))");
  const bool is_object = has_match(file.text, kind_pattern);
  const bool has_other_purpose = has_any_word(file.text, {"\"panels\"", "datasources:"}) ||
                                 (!is_object && has_any_word(file.text, {" define \""}));
  return !has_any_word(name_of(file.path), {".md", ".txt"}) &&
         (!has_other_purpose || has_match(file.text, settings_key_pattern)) &&
         (!is_object || has_match(file.text, settings_kind_pattern));
}

bool has_top_level_values_keys(std::string_view text) {
  const auto has_key = [&](const char* key) { return has_top_level_key(text, key); };
  return std::ranges::any_of(std::array{"tempo", "tenantsByName", "per_tenant_overrides"},
                             has_key) ||
         (has_key("access_policies") && has_any_word(text, {"traces:"}));
}

// Classifies a file that is not valid YAML by searching its text. The syntax error is reported
// later, when the file is checked.
Content classify_by_text(const FileToExamine& file) {
  const std::string_view text = file.text;
  if (const Content content = classify_tempo_file(file); content != Content::other) return content;
  const bool has_kind = has_kind_key(text);
  const bool is_tempo = appears_to_configure_tempo(text, file.path);
  const bool is_named = file.chosen == Chosen::by_name;
  if (!is_tempo) return is_named ? Content::manifests : Content::other;
  if (is_named && has_kind) return Content::manifests;
  if (has_template(text))
    return may_hold_tempo_settings(file) ? Content::unrendered : Content::other;
  if (has_kind) return Content::manifests;
  if (is_named_like_values(file.path) || has_top_level_values_keys(text)) return Content::values;
  return is_named ? Content::manifests : Content::unreadable;
}

// Returns whether parsing failed because the YAML is too large or complex for the parser. An error
// without a code also counts: it comes from a limit in the conversion of the parsed tree to values.
bool is_parser_limit_error(const Diagnostic& parse_error) {
  return parse_error.code.empty() ||
         is_one_of(parse_error.code, {code::yaml_too_large.code, code::yaml_too_many_nodes.code,
                                      code::yaml_too_deep.code, code::yaml_too_costly.code,
                                      code::yaml_alias_expansion.code});
}

// Returns whether the keys of the dotted `path` appear in `text` in that order, in any YAML style
// and at any depth.
bool contains_keys_in_order(std::string_view path, std::string_view text) {
  std::string keys;
  for (const auto key : split(path, '.'))
    keys += R"((^|[\s{,"']))" + std::string(key) + R"(["']? *:.*)";
  return has_match(text, compile_pattern("(?s)" + keys));
}

// Recognizes Tempo's Helm values by searching the text, for a file that exceeds the parser's
// limits.
bool contains_tempo_values_keys(const FileToExamine& file) {
  const auto has_keys = [&](std::string_view path) {
    return contains_keys_in_order(path, file.text);
  };
  return std::ranges::any_of(tempo_only_value_paths, has_keys) ||
         has_any_word(file.text, {"# tempo-admission/chart:"}) ||
         (is_intended_as_helm_values(file) &&
          std::ranges::any_of(single_binary_value_paths, has_keys));
}

// Returns whether the text installs Tempo's chart or runs its image, in any tool's syntax. Returns
// false for templates, because a template is allowed to be invalid YAML.
bool clearly_deploys_tempo(std::string_view text) {
  static const std::string name =
      R"((tempo|tempo-distributed|lgtm-distributed|tempo-tenants)(-\d|[^\w./-]|$))";
  static const std::string start = R"((?m)^([^#\n]*[\s{,"'])?)";
  static const std::string colon = R"(["']?[ \t:]+["']?)";  // the colon itself may be missing
  static const RE2 installs = compile_pattern(start + "(chart|chart_ref|remoteChart|chartPath)" +
                                              colon + R"((\S*/)?)" + name);
  static const RE2 runs = compile_pattern(start + "image" + colon + R"(\S*grafana/)" + name);
  static const RE2 lists = compile_pattern(start + "name" + colon + name);
  if (has_template(text) || has_any_word(text, {"<%", "%{", "{%"})) return false;
  const bool has_list =
      has_top_level_key(text, "helmCharts") || has_top_level_key(text, "dependencies");
  return has_match(text, installs) || has_match(text, runs) || (has_list && has_match(text, lists));
}

// Returns whether a file that a search found is another tool's, although it mentions Tempo and has
// a key named `kind`, as the report of an image scanner may.
bool is_foreign_data(const FileToExamine& file) {
  return file.chosen == Chosen::by_search &&
         !(has_any_word(file.text, {"apiVersion"}) &&
           has_any_word(file.text, {"tempo.yaml", "overrides.yaml", "config.file", "HelmRelease",
                                    "tempo.grafana.com/", "tempo-admission.io/"}));
}

Content classify_unparsable_file(const FileToExamine& file, const Diagnostic& parse_error) {
  Content content = classify_by_text(file);
  if (content == Content::manifests && is_parser_limit_error(parse_error) && is_foreign_data(file))
    content = Content::unreadable;
  const bool is_undecided = content == Content::other || content == Content::unreadable;
  if (!is_undecided) return content;
  if (!is_parser_limit_error(parse_error))
    return clearly_deploys_tempo(file.text) ? Content::manifests : content;
  if (!contains_tempo_values_keys(file)) return content;
  return has_kind_key(file.text) ? Content::manifests : Content::values;
}

// Checks only the labels, because the object's kind may be misspelled or missing.
bool is_labelled_tempo(const Value& object) {
  return label_at(object, "app.kubernetes.io/name") == "tempo" ||
         !label_at(object, "tempo-admission.io/tenants").empty();
}

void add_object(const Object& object, Documents& documents, FileFacts& facts) {
  // Objects of these kinds define a release's processes, files and metrics, so the `check` command
  // has to examine them together.
  const bool is_part_of_release =
      is_listed(object.kind,
                "ConfigMap Secret Service ServiceMonitor Deployment StatefulSet DaemonSet "
                "PodMonitor ReplicaSet Pod Job CronJob TempoMonolithic TempoStack");
  const Value& tree = *object.tree;
  if (is_part_of_release || object.kind == "AdmissionReview" || is_labelled_tempo(tree) ||
      helm::is_for_operator(tree))
    facts.content = Content::manifests;
  const auto previous_container_count = facts.declared.containers.size();
  add_declarations(object, documents, facts.declared);
  for (const DeployedDirectory& directory : find_deployed_directories(object))
    facts.deployed_directories.emplace_back(directory.path, directory.is_flux);
  for (const Value& source : items_at(tree, "spec.postBuild.substituteFrom"))
    facts.linking_words.push_back(text_at(source, "name"));
  if (find_path(tree, "spec.postBuild") != nullptr) facts.has_post_build = true;
  if (object.kind == "Service") facts.service_names.push_back(object.name);
  if (!is_part_of_release) return;
  facts.objects.push_back(
      {.kind = object.kind,
       .namespace_name = object.original_namespace,
       .name = object.name,
       .release = label_at(tree, "app.kubernetes.io/instance"),
       .reaches_further =
           object.kind.ends_with("Monitor") && !members_at(tree, "spec.namespaceSelector").empty(),
       .runs_tempo = facts.declared.containers.size() > previous_container_count});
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

bool may_be_values(const Value& document, Content tempo_file_kind, std::string_view path) {
  return tempo_file_kind != Content::other && !helm::is_tempo_config(document) &&
         !name_of(path).starts_with("tempo.") &&
         (tempo_file_kind == Content::config || has_any_word(path, {"values"}));
}

// Records facts about a document that is not a Kubernetes object. In a file that also has
// manifests, such a document does not change the file's kind.
void classify_non_kubernetes_document(const Value& document, const FileToExamine& file,
                                      FileFacts& facts) {
  for (const Member& member : document.members)
    if (member.value.kind == NodeKind::mapping) facts.keys.push_back(member.key);
  facts.is_compose =
      (has_any_word(file.path, {"compose"}) && !items_at(document, "include").empty()) ||
      std::ranges::any_of(members_at(document, "services"), [](const Member& service) {
        return has_any_path(service.value, {"image", "build", "extends", "command", "volumes"});
      });
  if (facts.content != Content::other || facts.is_compose) return;
  facts.content = classify_tempo_file(file);
  facts.may_be_values = may_be_values(document, facts.content, file.path);
  if (facts.content == Content::other && looks_like_tempo_values(document, file))
    facts.content = Content::values;
}

void classify_parsed_file(const std::vector<Value>& documents, const FileToExamine& file,
                          FileFacts& facts) {
  if (!is_object(documents.back())) classify_non_kubernetes_document(documents.back(), file, facts);
  Declarations& declared = facts.declared;
  facts.has_services = declared.containers.empty() && !declared.services.empty();
  if (facts.has_services) declared.services = std::vector<Service>();
  if (file.chosen == Chosen::by_search) return;
  const bool has_references =
      !declared.releases.empty() || facts.is_compose || is_kustomization(file.file);
  if (is_object(documents.front()) || (facts.content == Content::other && !has_references))
    facts.content = Content::manifests;
}

// A Jinja file always counts as having placeholders, because Jinja's delimiters are configurable.
bool has_template_placeholders(std::string_view file, std::string_view text) {
  return has_any_word(name_of(file), {".j2", ".jinja"}) || has_any_word(text, {"${"}) ||
         has_template(text);
}

// Returns whether the file is a template. Helm values and manifests may contain a literal "{{".
// That marker therefore counts only in tempo.yaml, in an overrides file, under "templates/", or in
// a file with a template's extension.
bool is_unrendered_template(const FileToExamine& file, const FileFacts& facts) {
  if (file.chosen == Chosen::by_name && facts.content == Content::manifests) return false;
  if (has_template_ending(file.path)) return has_template_placeholders(file.path, file.text);
  const bool is_tempo_file =
      facts.content == Content::config || facts.content == Content::overrides;
  return (is_tempo_file || has_any_word(file.path, {"templates/"})) && has_template(file.text);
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

FileFacts extract_declarations_and_references(const std::string& file, Documents& documents) {
  FileFacts facts{.file = file};
  add_corrections(documents.text(file).value_or(""), facts);
  for (const Object& object : read_objects(file, documents)) {
    add_object(object, documents, facts);
    for (const GeneratedObject& generated : read_generators(*object.tree, documents))
      facts.declared.config_objects.push_back(read_config_object(generated.object, documents));
  }
  return facts;
}

bool is_template_file(const std::string& file, Documents& documents) {
  const auto text = documents.text(file).value_or("");
  return has_template_ending(file) ? has_template_placeholders(file, text)
                                   : !documents.parsed(file) && has_template(text);
}

FileFacts examine_file(const FileToExamine& file) {
  const std::string name(file.file);
  if (file.chosen == Chosen::by_search && may_have_commands(file.path)) {
    FileFacts script{.file = name, .is_named = false, .has_commands = true};
    add_corrections(file.text, script);
    return script;
  }
  Documents documents;
  const auto sanitized_text = replace_surrogate_escapes(file.text);
  documents.add(name, sanitized_text ? *sanitized_text : file.text);
  FileFacts facts = extract_declarations_and_references(name, documents);
  facts.is_named = file.chosen == Chosen::by_name;
  if (const Documents::Parsed& parsed = documents.parsed(name)) {
    classify_parsed_file(*parsed, file, facts);
  } else {
    facts.content = classify_unparsable_file(file, parsed.error());
    facts.exceeds_limits = is_parser_limit_error(parsed.error());
  }
  facts.references = find_addresses(name, documents);
  // If the file declares access tokens, also search for NetworkPolicies and Ingresses. They decide
  // whether clients can bypass the tokens, but need not mention Tempo.
  if (has_any_word(file.text, {"tenantsByName", "access_policies", "tempo-admission.io/tenants"}))
    append(facts.linking_words, {"kind: NetworkPolicy", "kind: Ingress"});
  facts.has_variables = has_any_word(file.text, {"${"});
  if (!is_unrendered_template(file, facts)) return facts;
  const bool is_tempo =
      facts.content > Content::manifests || appears_to_configure_tempo(file.text, file.path);
  return {
      .file = name,
      .content = is_tempo && may_hold_tempo_settings(file) ? Content::unrendered : Content::other};
}

}  // namespace tempo_admission::discovery
