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
#include "check/resolve/loose_file.hpp"
#include "check/resolve/made_files.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/charts.hpp"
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

// One text for one input, before it is known whose it is.
struct ReadText {
  policy::Text text;
  TextSource source;
  policy::Setup setup;      // its texts and gaps do not count
  std::string object = {};  // that holds it: "ConfigMap/tempo"
};

// nullopt if the user has written the file, or if the chart's Tempo is not known.
std::optional<tempo::Version> tempo_of_rendering(const TenantFile& file) {
  const auto of_chart = tempo::parse_version(file.tempo.of_chart);
  if (file.is_written || !of_chart) return std::nullopt;
  return of_chart->version;
}

bool is_read_by(const Installation& installation, const ReadText& text, const std::string& file) {
  using enum discovery::Content;
  return std::ranges::any_of(installation.files, [&](const discovery::TempoFile& one) {
    return one.kind == (text.text.format == TextFormat::config ? config : overrides) &&
           !one.is_secret && !one.is_replaced && one.file == file &&
           (one.object.empty() || (one.object == text.object && one.key == text.source.key));
  });
}

// Tenants below a key that the chart ignores make a file without any.
bool reaches_tempo(const TenantFile& file) {
  return !file.is_replaced && (!file.is_empty || file.origin);
}

TextSource source_of_made(const TenantFile& file) {
  return {.key = file.mounted_at, .config_map = file.mounted_at.empty() ? file.config_map : ""};
}

class PartCollector {
 public:
  explicit PartCollector(const policy::Policy& policy) : policy_(policy) {}

  void add(const SourceText& source, const InputGroup& group) {
    if (group.made != nullptr) return add_made(source, group);
    for (const CheckInput& input : group.inputs) {
      if (const auto* file = std::get_if<LooseFile>(&input.subject->asked))
        add_loose(source, group, input, *file);
      else if (input.subject->is_object() && !input.is_encrypted)
        add_config_map(input, group);
    }
  }

  std::vector<ResolvedInstallation> take() && { return std::move(parts_); }

 private:
  void add_loose(const SourceText& source, const InputGroup& group, const CheckInput& input,
                 const LooseFile& file) {
    ReadText read{.text = {.format = file.format, .bytes = std::string(file.text)},
                  .source = {.key = source.file, .files = {{0, source.file}}},
                  .setup = input.setup};
    add_stand_in(input, read.source);
    add_read(read, {{source.file}}, group);
  }

  static void add_stand_in(const CheckInput& input, TextSource& source) {
    const auto* file = std::get_if<LooseFile>(&input.subject->asked);
    if (file == nullptr) return;
    source.object = build_placeholder_config_map(*input.subject, file->text).object;
    source.holder = input.holder;
  }

  void add_part(Installation installation, ReadText text) {
    ResolvedInstallation& part = parts_.emplace_back(ResolvedInstallation{std::move(installation)});
    text.setup.texts.clear();
    text.setup.gaps = std::move(part.setup.gaps);
    part.setup = std::move(text.setup);
    part.add(std::move(text.text), std::move(text.source));
  }

  // For each installation that reads the text; if there is none, for `alone`.
  void add_read(const ReadText& text, const Installation& alone, const InputGroup& group) {
    if (group.installations.empty() || text.text.format == TextFormat::declared_tenants)
      return add_part(alone, text);
    for (const Installation* one : group.installations) {
      if (is_read_by(*one, text, alone.place.file))
        add_part(*one, text);
      else if (one->readers.empty())
        add_part(alone, text);
    }
  }

  // The keys that hold this kind of file, if rules judge them.
  [[nodiscard]] std::vector<std::string> keys_of(const CheckInput& input, TextFormat format,
                                                 const kube::Object& config_map) const {
    std::vector<std::string> keys = policy::list_present_data_keys(policy_, format, config_map);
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
    Installation alone{{subject.file, subject.line, std::string(request->namespace_name)}};
    alone.name = labels.find("app.kubernetes.io/instance").value_or("");
    policy::Setup setup = input.setup;
    if (setup.image_tag.empty()) setup.image_tag = labels.find(kube::version_label).value_or("");
    for (const std::string& key :
         judged_keys(policy_, {.request = *request, .holder = input.holder})) {
      const auto bytes = request->object.data().find(key);
      for (const auto format :
           {TextFormat::overrides, TextFormat::config, TextFormat::declared_tenants})
        if (bytes && is_one_of(key, keys_of(input, format, request->object))) {
          ReadText text = text_in_object(input, {format, std::string(*bytes)}, key, setup);
          text.source.holder.planned = selector_metadata_of(request->object, key);
          add_read(text, alone, group);
        }
    }
  }

  // A text that cannot be mapped to its manifest counts as a file below it.
  static ReadText text_in_object(const CheckInput& input, policy::Text text, const std::string& key,
                                 policy::Setup setup) {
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

  void add_made(const SourceText& source, const InputGroup& group) {
    Installation known =
        group.installations.empty() ? Installation() : *group.installations.front();
    known.gaps = group.gaps;
    for (const helm::UnreadValue& one : group.made->unread)
      known.gaps.push_back({{}, one.path + ": " + one.reason});
    if (known.chart.name.empty() && !group.made->configs.empty())
      known.chart.name = group.made->configs.back().back().tempo.chart;
    if (!group.made->is_only_tenants_chart()) parts_.push_back({known});
    for (const helm::PossibleConfigs& renderings : group.made->configs)
      for (const TenantFile& rendered_config : renderings)
        add_made_file(source, group, known, rendered_config);
    for (const TenantFile& file : group.made->files) add_made_file(source, group, known, file);
  }

  void add_made_file(const SourceText& source, const InputGroup& group, Installation installation,
                     const TenantFile& file) {
    if (!reaches_tempo(file)) return;
    if (group.installations.empty()) installation.place = source.place_of(file.position.line);
    if (group.is_secret) installation.gaps.push_back({{}, "values are in a Secret"});
    if (file.kind == TenantFile::Kind::config && !file.is_exact && !file.chart.empty())
      installation.gaps.push_back(
          {.place = {},
           .reason = "the chart's tempo.yaml is not known",
           .is_from_newer_chart = std::ranges::any_of(group.gaps, &Gap::is_from_newer_chart) ||
                                  helm::is_after_records(file.chart)});
    const std::string label = effective_version_label(file);
    ReadText text{.text = {.format = text_format_of(file),
                           .bytes = file.text,
                           .is_secret = group.is_secret,
                           .is_whole = file.kind != TenantFile::Kind::config_part,
                           .origin = file.origin,
                           .is_written = file.is_written,
                           .chart_tempo_version = tempo_of_rendering(file)},
                  .source = source_of_made(file),
                  .setup = {.image_tag = label.empty() ? file.tempo.image_tag : label,
                            .likely_expand_env = file.tempo.some_expand_env,
                            .containers = file.tempo.containers,
                            .bundled_store = file.tempo.bundled_store,
                            .tenant_ids = file.tempo.tenant_ids}};
    for (const CheckInput& input : group.inputs)
      if (input.subject->made.data() == &file) add_stand_in(input, text.source);
    for (const JoinedFiles::File& part : source.parts->files())
      text.source.files[part.lines_before] = part.name;
    add_part(std::move(installation), std::move(text));
  }

  const policy::Policy& policy_;
  RequestReader reader_;
  std::vector<ResolvedInstallation> parts_;
};

}  // namespace

kube::PlannedObject selector_metadata_of(const kube::Object& object, const std::string& key) {
  kube::PlannedObject metadata{
      .name = std::string(object.name()), .key = key, .may_have_more_labels = false};
  for (const auto& [label, value] : object.labels().entries())
    metadata.labels.emplace(label, value.string_or_empty());
  return metadata;
}

std::vector<ResolvedInstallation> collect_installation_parts(const policy::Policy& policy,
                                                             const ResolvedInputs& resolved) {
  PartCollector collector(policy);
  for (const Batch& batch : resolved.batches)
    for (const InputGroup& group : batch.groups) collector.add(*batch.source, group);
  return std::move(collector).take();
}

}  // namespace tempo_admission::check
