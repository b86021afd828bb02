#include "check/resolve/chart_generated_files.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "check/input/api_refusals.hpp"
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "check/resolve/loose_file.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/chart_paths.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/pinned_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/text.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using helm::TenantFile;
using policy::TextFormat;

// Builds the check target for one generated file. `renderings` has that file once for each chart
// version that may be installed. The last one carries the diagnostics about the values.
Subject make_subject_for_generated_file(std::span<const TenantFile> renderings,
                                        const CheckOptions& options) {
  const TenantFile& file = renderings.back();
  return {
      .line = file.position.line,
      .asked = Remark(),
      .written = Written::part_of_file,
      .name = file.path,
      .namespace_name = file.namespace_name.empty() ? options.namespace_name : file.namespace_name,
      .changes = file.changes,
      .made = renderings};
}

policy::Setup build_setup_for_tenant_file(const TenantFile& file,
                                          const helm::TenantFiles& generated) {
  policy::Setup setup{.likely_expand_env = file.tempo.expands_env,
                      .containers = file.tempo.containers};
  if (file.tempo.expands_env) setup.expand_env = true;
  if (generated.configs.size() != 1) return setup;
  const TenantFile& config = generated.configs.front().back();
  const bool is_whole = config.kind == TenantFile::Kind::config && config.is_whole;
  setup.texts.push_back({.bytes = config.text,
                         .is_secret = is_encrypted(config.text),
                         .is_whole = is_whole && !file.is_empty});
  return setup;
}

// Returns the overrides files that Tempo will read. The check of tempo.yaml needs them to decide
// whether the default retention applies to any tenant.
std::vector<policy::Text> collect_overrides_texts(const helm::TenantFiles& generated) {
  std::vector<policy::Text> texts;
  for (const TenantFile& file : generated.files)
    if (text_format_of(file) == TextFormat::overrides && !file.is_empty && !file.is_replaced)
      texts.push_back({.format = TextFormat::overrides, .bytes = file.text});
  return texts;
}

void set_planned_overrides_config_map(const helm::TenantFiles& generated, policy::Setup& setup) {
  if (generated.unwritten_overrides) setup.overrides_object = generated.unwritten_overrides->object;
  for (const TenantFile& tenants : generated.files)
    if (text_format_of(tenants) == TextFormat::overrides && !tenants.is_replaced &&
        !tenants.is_of_operator)
      setup.overrides_object = tenants.object;
}

// Describes how Tempo runs with this tempo.yaml. Variables count as expanded if any component has
// -config.expand-env, because users often omit the flag for components that do not use the fields
// with variables.
policy::Setup build_setup_for_tempo_yaml(const TenantFile& file,
                                         const helm::TenantFiles& generated) {
  policy::Setup setup{.likely_expand_env = false};
  if (file.tempo.some_expand_env) setup.expand_env = true;
  // Set the -target values, unless the chart is unknown and the user wrote the whole tempo.yaml.
  // Such values do not reveal which chart runs the file.
  if (!file.is_written || !file.chart.empty()) setup.targets = file.tempo.targets;
  // Trust the containers' flags only if the chart version is specified. Otherwise these values may
  // be one of several files, and another file may set the flags.
  if (file.is_exact && !file.chart.empty()) setup.containers = file.tempo.containers;
  if (std::ranges::all_of(generated.files, &TenantFile::is_empty) &&
      (file.is_exact || file.is_whole))
    setup.files_without_tenants = {chart_overrides_paths.begin(), chart_overrides_paths.end()};
  setup.texts = collect_overrides_texts(generated);
  set_planned_overrides_config_map(generated, setup);
  return setup;
}

class GeneratedInputBuilder {
 public:
  GeneratedInputBuilder(const helm::TenantFiles& generated, const policy::Policy& policy,
                        const CheckOptions& options, ResolvedInputs& resolved, InputGroup& group)
      : generated_(generated),
        policy_(policy),
        options_(options),
        resolved_(resolved),
        group_(group) {}

  void add_all_generated_files() {
    group_.made = &generated_;
    for (const TenantFile& file : generated_.files) add_file({&file, 1});
    if (generated_.unwritten_overrides && policy::requires_wildcard_tenant(policy_))
      add_file({&*generated_.unwritten_overrides, 1});
    for (const helm::PossibleConfigs& renderings : generated_.configs) add_file(renderings);
    for (const TenantFile& gateway : generated_.gateways) {
      Subject subject = make_subject_for_generated_file({&gateway, 1}, options_);
      subject.is_listed_if_clean = false;
      add_input(std::move(subject));
    }
    for (const helm::ExtraObject& object : generated_.objects) add_object(object);
  }

 private:
  CheckInput& add_input(Subject subject) {
    CheckInput& input = group_.inputs.emplace_back();
    input.subject = &resolved_.subjects.emplace_back(std::move(subject));
    input.setup.gaps = group_.gaps;
    const auto* release = group_.installations.empty() ? nullptr : group_.installations.front();
    if (release != nullptr && release->recipe)
      input.namespace_name = release->recipe->namespace_name;
    return input;
  }

  void add_file(std::span<const TenantFile> renderings) {
    const TenantFile& file = renderings.back();
    const TextFormat format = text_format_of(file);
    const LooseFile loose = make_loose_file(policy_, format, file.text);
    Subject subject = make_subject_for_generated_file(renderings, options_);
    subject.asked = loose;
    if (file.origin) subject.origins[loose.key] = *file.origin;
    if (format == TextFormat::overrides) refuse_oversized_overrides(file, subject);
    if (format == TextFormat::config)
      subject.is_listed_if_clean = should_list_without_findings(file);
    set_tempo_setup_and_config_map(file, loose, add_input(std::move(subject)));
  }

  static void refuse_oversized_overrides(const TenantFile& file, Subject& subject) {
    auto error = refuse_size(file.text.size(), file.position);
    if (!error) return;
    error->hint = "the chart renders these tenants into one ConfigMap; shorten them";
    subject.refusals.push_back(*std::move(error));
  }

  // Returns whether to list this tempo.yaml in the report even if it has no findings. A file that
  // holds only chart defaults is listed only if the release has nothing else to show: no file with
  // tenants and no unreadable input.
  [[nodiscard]] bool should_list_without_findings(const TenantFile& config) const {
    if (config.kind != TenantFile::Kind::config) return false;
    return config.origin || config.is_written || (generated_.files.empty() && group_.gaps.empty());
  }

  void set_tempo_setup_and_config_map(const TenantFile& file, const LooseFile& loose,
                                      CheckInput& input) const {
    const bool is_config = loose.format == TextFormat::config;
    input.setup = is_config ? build_setup_for_tempo_yaml(file, generated_)
                            : build_setup_for_tenant_file(file, generated_);
    input.setup.image_tag = file.tempo.image_tag;
    input.setup.version_label = effective_version_label(file);
    input.setup.gaps = group_.gaps;
    const bool is_in_config_map = !is_config || file.is_config_map;
    input.holder = {
        .is = is_in_config_map ? policy::Holder::Is::config_map_to_be : policy::Holder::Is::file,
        .keys = {{loose.format, loose.key}},
        .has_namespace = !input.namespace_name.empty() || !file.namespace_name.empty() ||
                         options_.has_explicit_namespace(),
        .planned = file.object};
    const bool is_known = !is_config || (file.is_exact && file.kind == TenantFile::Kind::config);
    if (!file.chart.empty() && !file.tempo.label.empty() && is_known && is_in_config_map)
      input.seen_by_webhook = {.version_label = version_label_seen_by_webhook(file)};
  }

  void add_object(const helm::ExtraObject& object) {
    Subject subject{.line = object.position.line,
                    .asked = creation_of(object.value, options_.namespace_name),
                    .origins = object.origins};
    add_input(std::move(subject));
  }

  const helm::TenantFiles& generated_;
  const policy::Policy& policy_;
  const CheckOptions& options_;
  ResolvedInputs& resolved_;
  InputGroup& group_;
};

}  // namespace

TextFormat text_format_of(const TenantFile& file) {
  if (file.kind == TenantFile::Kind::overrides) return TextFormat::overrides;
  return file.kind == TenantFile::Kind::declared_tenants ? TextFormat::declared_tenants
                                                         : TextFormat::config;
}

std::string effective_version_label(const TenantFile& file) {
  const bool has_label = !file.chart.empty() && !tempo::parse_version(file.tempo.image_tag);
  return has_label ? file.tempo.of_chart : std::string();
}

void add_chart_generated_files(const helm::TenantFiles& generated, const policy::Policy& policy,
                               const CheckOptions& options, ResolvedInputs& resolved,
                               InputGroup& group) {
  GeneratedInputBuilder(generated, policy, options, resolved, group).add_all_generated_files();
}

void add_helm_value_diagnostics(const helm::TenantFiles& generated, const CheckOptions& options,
                                ResolvedInputs& resolved, InputGroup& group) {
  const auto add = [&](const TenantFile& file) {
    Subject subject = make_subject_for_generated_file({&file, 1}, options);
    // Helm did render these values, so drop any prediction that it would fail.
    std::erase_if(subject.changes, [](const Diagnostic& change) {
      return change.code == code::values_not_rendered.code;
    });
    if (subject.changes.empty()) return;
    group.inputs.push_back({.subject = &resolved.subjects.emplace_back(std::move(subject)),
                            .setup = {.gaps = group.gaps}});
  };
  for (const TenantFile& file : generated.files) add(file);
  for (const helm::PossibleConfigs& renderings : generated.configs) add(renderings.back());
}

std::string version_label_seen_by_webhook(const helm::TenantFile& file) {
  const auto pinned = file.object.labels.find(policy::pinned_version_label);
  return pinned != file.object.labels.end() ? pinned->second : file.tempo.label;
}

}  // namespace tempo_admission::check
