#include "check/resolve/made_files.hpp"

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

// `forms` are those of one file; the last one has what Helm changes.
Subject subject_of_renderings(std::span<const TenantFile> renderings, const CheckOptions& options) {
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

policy::Setup setup_of_tenants(const TenantFile& file, const helm::TenantFiles& made) {
  policy::Setup setup{.likely_expand_env = file.tempo.expands_env,
                      .containers = file.tempo.containers};
  if (file.tempo.expands_env) setup.expand_env = true;
  if (made.configs.size() != 1) return setup;
  const TenantFile& config = made.configs.front().back();
  const bool is_whole = config.kind == TenantFile::Kind::config && config.is_whole;
  setup.texts.push_back({.bytes = config.text,
                         .is_secret = is_encrypted(config.text),
                         .is_whole = is_whole && !file.is_empty});
  return setup;
}

// They decide whether any tenant gets the retention of tempo.yaml.
std::vector<policy::Text> overrides_of(const helm::TenantFiles& made) {
  std::vector<policy::Text> texts;
  for (const TenantFile& file : made.files)
    if (text_format_of(file) == TextFormat::overrides && !file.is_empty && !file.is_replaced)
      texts.push_back({.format = TextFormat::overrides, .bytes = file.text});
  return texts;
}

void set_overrides_object(const helm::TenantFiles& made, policy::Setup& setup) {
  if (made.unwritten_overrides) setup.overrides_object = made.unwritten_overrides->object;
  for (const TenantFile& tenants : made.files)
    if (text_format_of(tenants) == TextFormat::overrides && !tenants.is_replaced &&
        !tenants.is_of_operator)
      setup.overrides_object = tenants.object;
}

// Variables are expanded if any component does it: the others often lack the flag because they do
// not use the fields that have variables.
policy::Setup setup_of_config(const TenantFile& file, const helm::TenantFiles& made) {
  policy::Setup setup{.likely_expand_env = false};
  if (file.tempo.some_expand_env) setup.expand_env = true;
  // The text of a whole tempo.yaml does not show which of the charts it is for.
  if (!file.is_written || !file.chart.empty()) setup.targets = file.tempo.targets;
  // Values that name no chart may be one file of several, and another may hold the flags.
  if (file.is_exact && !file.chart.empty()) setup.containers = file.tempo.containers;
  if (std::ranges::all_of(made.files, &TenantFile::is_empty) && (file.is_exact || file.is_whole))
    setup.files_without_tenants = {chart_overrides_paths.begin(), chart_overrides_paths.end()};
  setup.texts = overrides_of(made);
  set_overrides_object(made, setup);
  return setup;
}

class MadeFiles {
 public:
  MadeFiles(const helm::TenantFiles& made, const policy::Policy& policy,
            const CheckOptions& options, ResolvedInputs& resolved, InputGroup& group)
      : made_(made), policy_(policy), options_(options), resolved_(resolved), group_(group) {}

  void add_all() {
    group_.made = &made_;
    for (const TenantFile& file : made_.files) add_file({&file, 1});
    if (made_.unwritten_overrides && policy::requires_wildcard_tenant(policy_))
      add_file({&*made_.unwritten_overrides, 1});
    for (const helm::PossibleConfigs& renderings : made_.configs) add_file(renderings);
    for (const TenantFile& gateway : made_.gateways) {
      Subject subject = subject_of_renderings({&gateway, 1}, options_);
      subject.is_listed_if_clean = false;
      add(std::move(subject));
    }
    for (const helm::ExtraObject& object : made_.objects) add_object(object);
  }

 private:
  CheckInput& add(Subject subject) {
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
    Subject subject = subject_of_renderings(renderings, options_);
    subject.asked = loose;
    if (file.origin) subject.origins[loose.key] = *file.origin;
    if (format == TextFormat::overrides) refuse_too_many_tenants(file, subject);
    if (format == TextFormat::config) subject.is_listed_if_clean = is_worth_listing(file);
    describe_reader(file, loose, add(std::move(subject)));
  }

  static void refuse_too_many_tenants(const TenantFile& file, Subject& subject) {
    auto error = refuse_size(file.text.size(), file.position);
    if (!error) return;
    error->hint = "the chart renders these tenants into one ConfigMap; shorten them";
    subject.refusals.push_back(*std::move(error));
  }

  // Beside tenants or gaps, a tempo.yaml that the values leave as it is says nothing.
  [[nodiscard]] bool is_worth_listing(const TenantFile& config) const {
    if (config.kind != TenantFile::Kind::config) return false;
    return config.origin || config.is_written || (made_.files.empty() && group_.gaps.empty());
  }

  void describe_reader(const TenantFile& file, const LooseFile& loose, CheckInput& input) const {
    const bool is_config = loose.format == TextFormat::config;
    input.setup = is_config ? setup_of_config(file, made_) : setup_of_tenants(file, made_);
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
    add(std::move(subject));
  }

  const helm::TenantFiles& made_;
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

void add_chart_generated_files(const helm::TenantFiles& made, const policy::Policy& policy,
                               const CheckOptions& options, ResolvedInputs& resolved,
                               InputGroup& group) {
  MadeFiles(made, policy, options, resolved, group).add_all();
}

void add_helm_value_diagnostics(const helm::TenantFiles& made, const CheckOptions& options,
                                ResolvedInputs& resolved, InputGroup& group) {
  const auto add = [&](const TenantFile& file) {
    Subject subject = subject_of_renderings({&file, 1}, options);
    // Helm has rendered the values, whatever our records of the chart say.
    std::erase_if(subject.changes, [](const Diagnostic& change) {
      return change.code == code::values_not_rendered.code;
    });
    if (subject.changes.empty()) return;
    group.inputs.push_back({.subject = &resolved.subjects.emplace_back(std::move(subject)),
                            .setup = {.gaps = group.gaps}});
  };
  for (const TenantFile& file : made.files) add(file);
  for (const helm::PossibleConfigs& renderings : made.configs) add(renderings.back());
}

std::string version_label_seen_by_webhook(const helm::TenantFile& file) {
  const auto pinned = file.object.labels.find(policy::pinned_version_label);
  return pinned != file.object.labels.end() ? pinned->second : file.tempo.label;
}

}  // namespace tempo_admission::check
