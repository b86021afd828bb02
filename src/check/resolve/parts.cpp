#include "check/resolve/parts.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/joined_files.hpp"
#include "check/input/request_reader.hpp"
#include "check/input/subject.hpp"
#include "check/resolve/chart_generated_files.hpp"
#include "check/resolve/loose_file.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/text.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Installation;
using helm::TenantFile;
using policy::TextFormat;

// One of Tempo's files, before it is assigned to an installation.
struct UnassignedFile {
  policy::Text text;
  TextSource source;
  policy::Setup setup;      // its `texts` and `gaps` are ignored
  std::string object = {};  // the containing object, e.g. "ConfigMap/tempo"
};

// Returns the Tempo version that the chart generated the file for. Returns nullopt if the user
// wrote the whole file, or if that version is unknown.
std::optional<tempo::Version> tempo_version_of_chart(const TenantFile& file) {
  const auto parsed = tempo::parse_version(file.tempo.of_chart);
  if (file.is_written || !parsed) return std::nullopt;
  return parsed->version;
}

bool is_read_by(const Installation& installation, const UnassignedFile& text,
                const std::string& file) {
  using enum discovery::Content;
  return std::ranges::any_of(installation.files, [&](const discovery::TempoFile& tempo_file) {
    return tempo_file.kind == (text.text.format == TextFormat::config ? config : overrides) &&
           !tempo_file.is_secret && !tempo_file.is_replaced && tempo_file.file == file &&
           (tempo_file.object.empty() ||
            (tempo_file.object == text.object && tempo_file.key == text.source.key));
  });
}

// Returns whether Tempo will read the generated file. It does not if a mounted file replaces it, or
// if the file is empty only because the chart ignores the values key that holds the tenants.
bool is_file_read_by_tempo(const TenantFile& file) {
  return !file.is_replaced && (!file.is_empty || file.origin);
}

TextSource source_of_generated_file(const TenantFile& file) {
  return {.key = file.mounted_at, .config_map = file.mounted_at.empty() ? file.config_map : ""};
}

class InstallationFileCollector {
 public:
  explicit InstallationFileCollector(const policy::Policy& policy) : policy_(policy) {}

  void add(const SourceText& source, const InputGroup& group) {
    if (group.made != nullptr) return add_generated_files(source, group);
    for (const CheckInput& input : group.inputs) {
      if (const auto* file = std::get_if<LooseFile>(&input.subject->asked))
        add_loose_file(source, group, input, *file);
      else if (input.subject->is_object() && !input.is_encrypted)
        add_config_map(input, group);
    }
  }

  std::vector<ResolvedInstallation> take() && { return std::move(parts_); }

 private:
  void add_loose_file(const SourceText& source, const InputGroup& group, const CheckInput& input,
                      const LooseFile& file) {
    UnassignedFile unassigned{.text = {.format = file.format, .bytes = std::string(file.text)},
                              .source = {.key = source.file, .files = {{0, source.file}}},
                              .setup = input.setup};
    attach_placeholder_config_map(input, unassigned.source);
    assign_to_installations(unassigned, {{source.file}}, group);
  }

  static void attach_placeholder_config_map(const CheckInput& input, TextSource& source) {
    const auto* file = std::get_if<LooseFile>(&input.subject->asked);
    if (file == nullptr) return;
    source.object = build_placeholder_config_map(*input.subject, file->text).object;
    source.holder = input.holder;
  }

  void add_part(Installation installation, UnassignedFile text) {
    ResolvedInstallation& part = parts_.emplace_back(ResolvedInstallation{std::move(installation)});
    text.setup.texts.clear();
    text.setup.gaps = std::move(part.setup.gaps);
    part.setup = std::move(text.setup);
    part.add(std::move(text.text), std::move(text.source));
  }

  // Adds the file to each installation that reads it. If no container is known to read the file, it
  // is added to `standalone`, a placeholder installation.
  void assign_to_installations(const UnassignedFile& text, const Installation& standalone,
                               const InputGroup& group) {
    if (group.installations.empty() || text.text.format == TextFormat::declared_tenants)
      return add_part(standalone, text);
    for (const Installation* installation : group.installations) {
      if (is_read_by(*installation, text, standalone.place.file))
        add_part(*installation, text);
      else if (installation->readers.empty())
        add_part(standalone, text);
    }
  }

  // Returns the data keys under which the ConfigMap holds files of this format. A key that a
  // container mounts takes precedence over the policy's keys.
  [[nodiscard]] std::vector<std::string> data_keys_for_format(
      const CheckInput& input, TextFormat format, const kube::Object& config_map) const {
    std::vector<std::string> keys =
        policy::list_expected_keys_in_config_map(policy_, format, config_map);
    if (const auto mounted = input.holder.keys.find(format); mounted != input.holder.keys.end())
      keys = {mounted->second};
    return keys;
  }

  void add_config_map(const CheckInput& input, const InputGroup& group) {
    const Subject& subject = *input.subject;
    auto request = reader_.read(subject);
    if (!request || !request->is_core("ConfigMap")) return;
    if (!input.namespace_name.empty()) request->namespace_name = input.namespace_name;
    const kube::StringMap& labels = request->object.labels();
    Installation standalone{{subject.file, subject.line, std::string(request->namespace_name)}};
    standalone.name = labels.find("app.kubernetes.io/instance").value_or("");
    policy::Setup setup = input.setup;
    if (setup.image_tag.empty()) setup.image_tag = labels.find(kube::version_label).value_or("");
    for (const std::string& key :
         judged_keys(policy_, {.request = *request, .holder = input.holder})) {
      const auto bytes = request->object.data().find(key);
      for (const auto format :
           {TextFormat::overrides, TextFormat::config, TextFormat::declared_tenants})
        if (bytes && is_one_of(key, data_keys_for_format(input, format, request->object))) {
          UnassignedFile text =
              make_embedded_file(input, {format, std::string(*bytes)}, key, setup);
          text.source.holder.planned = metadata_for_rule_selectors(request->object, key);
          assign_to_installations(text, standalone, group);
        }
    }
  }

  // Wraps the file that a ConfigMap holds under `key`. If positions in that file cannot be mapped
  // to lines of the manifest, findings use the file name "MANIFEST/KEY".
  static UnassignedFile make_embedded_file(const CheckInput& input, policy::Text text,
                                           const std::string& key, policy::Setup setup) {
    const Subject& subject = *input.subject;
    TextSource source{.key = key, .files = {{0, subject.file}}, .holder = input.holder};
    std::string object;
    if (const auto* creation = std::get_if<Creation>(&subject.asked)) {
      source.object = creation->object;
      object = creation->kind + '/' + creation->name;
    }
    if (const auto origin = subject.origins.find(key); origin != subject.origins.end())
      text.origin = origin->second;
    else
      source.files[0] += '/' + key;
    return {std::move(text), std::move(source), std::move(setup), std::move(object)};
  }

  void add_generated_files(const SourceText& source, const InputGroup& group) {
    Installation installation =
        group.installations.empty() ? Installation() : *group.installations.front();
    installation.gaps = group.gaps;
    for (const helm::UnreadValue& unread_value : group.made->unread)
      installation.gaps.push_back({{}, unread_value.path + ": " + unread_value.reason});
    if (installation.chart.name.empty() && !group.made->configs.empty())
      installation.chart.name = group.made->configs.back().back().tempo.chart;
    if (!group.made->configs.empty())
      installation.chart_assumptions = group.made->newest_config().assumptions;
    if (!group.made->has_tenants_chart_without_tempo()) parts_.push_back({installation});
    for (const helm::PossibleConfigs& renderings : group.made->configs)
      for (const TenantFile& rendered_config : renderings)
        add_generated_file(source, group, installation, rendered_config);
    for (const TenantFile& file : group.made->files)
      add_generated_file(source, group, installation, file);
  }

  void add_generated_file(const SourceText& source, const InputGroup& group,
                          Installation installation, const TenantFile& file) {
    if (!is_file_read_by_tempo(file)) return;
    if (group.installations.empty()) installation.place = source.place_of(file.position.line);
    if (file.kind == TenantFile::Kind::config && !file.is_exact && !file.chart.empty())
      installation.gaps.push_back({.place = {},
                                   .reason = "the chart's tempo.yaml is not known",
                                   .is_from_unrecorded_chart = std::ranges::any_of(
                                       group.gaps, &Gap::is_from_unrecorded_chart)});
    const std::string label = effective_version_label(file);
    UnassignedFile text{.text = {.format = text_format_of(file),
                                 .bytes = file.text,
                                 .is_secret = group.is_secret,
                                 .is_whole = file.kind != TenantFile::Kind::config_part,
                                 .origin = file.origin,
                                 .is_written = file.is_written,
                                 .chart_tempo_version = tempo_version_of_chart(file)},
                        .source = source_of_generated_file(file),
                        .setup = {.image_tag = label.empty() ? file.tempo.image_tag : label,
                                  .likely_expand_env = file.tempo.some_expand_env,
                                  .containers = file.tempo.containers,
                                  .bundled_store = file.tempo.bundled_store,
                                  .tenant_ids = file.tempo.tenant_ids}};
    for (const CheckInput& input : group.inputs)
      if (input.subject->made.data() == &file) attach_placeholder_config_map(input, text.source);
    for (const JoinedFiles::File& part : source.parts->files())
      text.source.files[part.lines_before] = part.name;
    add_part(std::move(installation), std::move(text));
  }

  const policy::Policy& policy_;
  RequestReader reader_;
  std::vector<ResolvedInstallation> parts_;
};

}  // namespace

kube::PlannedObject metadata_for_rule_selectors(const kube::Object& object,
                                                const std::string& key) {
  kube::PlannedObject metadata{
      .name = std::string(object.name()), .key = key, .may_have_more_labels = false};
  for (const auto& [label, value] : object.labels().entries())
    metadata.labels.emplace(label, value.string_or_empty());
  return metadata;
}

std::vector<ResolvedInstallation> collect_partial_installations(const policy::Policy& policy,
                                                                const ResolvedInputs& resolved) {
  InstallationFileCollector collector(policy);
  for (const Batch& batch : resolved.batches)
    for (const InputGroup& group : batch.groups) collector.add(*batch.source, group);
  return std::move(collector).take();
}

}  // namespace tempo_admission::check
