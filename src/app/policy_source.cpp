#include "app/policy_source.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/input_file.hpp"
#include "app/stacked_values.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/tempo/later_release.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::size_t policy_limit_bytes = 1U << 20;

Result<PolicyText> read_preset(const std::string& source) {
  const std::string_view name = std::string_view(source).substr(preset_prefix.size());
  const auto yaml = policy::preset(name);
  if (!yaml) {
    const auto near = nearest_name(name, policy::preset_names());
    return failure("unknown preset '" + std::string(name) +
                   "'; known presets: " + joined(policy::preset_names()) +
                   (near ? "; did you mean " + in_quotes(*near) + '?' : ""));
  }
  return PolicyText{source, std::string(*yaml)};
}

// A fromFile name must not leave the directory.
bool stays_below(const std::filesystem::path& name) {
  return !name.empty() && !name.is_absolute() &&
         std::find(name.begin(), name.end(), "..") == name.end();
}

Result<std::string> read_value(const std::string& directory, std::string_view name) {
  if (directory.empty()) {
    return failure("'" + std::string(name) + "' is read from a file; set --values-dir");
  }
  const std::filesystem::path relative(name);
  if (!stays_below(relative)) {
    return failure("'" + std::string(name) + "' must be the name of a file in --values-dir");
  }
  return read_input((std::filesystem::path(directory) / relative).string(), value_limit_bytes,
                    FileKind::regular);
}

std::vector<std::string> version_warnings(const PolicyChoice& choice) {
  if (!choice.tempo_version) return {};
  const std::string flag = choice.tempo_version_origin + ' ' + choice.tempo_version_text + " is ";
  // --upgrade replaces the version, and leaves the text of the one that runs now.
  const auto named = tempo::parse_version(choice.tempo_version_text);
  const bool is_of_flag = named && *named == *choice.tempo_version;
  if (const auto remark = tempo::remark_if_later(*choice.tempo_version))
    return {(is_of_flag ? flag : "the Tempo of --upgrade is ") + *remark};
  if (choice.tempo_version->fit != tempo::Fit::older) return {};
  return {flag + "older than any known version; checking as " +
          std::string(to_string(choice.tempo_version->version))};
}

policy::LoadOptions load_options_for(const PolicyChoice& choice) {
  policy::LoadOptions options;
  options.ceiling = choice.ceiling;
  options.tempo_version = choice.tempo_version;
  options.knows_values = choice.values == ValueFiles::read;
  options.judges_all_config_maps = choice.judges_all_config_maps;
  // GKE calls a webhook unsafe unless it leaves out this namespace, which holds only the nodes'
  // Leases.
  options.exempt_namespaces = {"kube-node-lease"};
  if (!choice.own_namespace.empty()) options.exempt_namespaces.push_back(choice.own_namespace);
  return options;
}

StackedValues stacked(const PolicyText& text) {
  StackedValues files;
  files.add(text.name, text.yaml);
  for (const PolicyText& later : text.later_values) files.add(later.name, later.yaml);
  return files;
}

}  // namespace

Result<PolicyText> read_policy_text(const std::string& source, FileKind kind) {
  if (source.starts_with(preset_prefix)) return read_preset(source);
  auto file = read_text(source, policy_limit_bytes, kind);
  if (!file) return tl::unexpected(file.error());
  return PolicyText{source, std::move(file->text)};
}

Result<ReadyPolicy, Lines> compile_policy(const PolicyText& text, const PolicyChoice& choice) {
  policy::LoadOptions options = load_options_for(choice);
  std::map<std::string, std::string> file_of_value;
  options.read_value = [&](std::string_view name) -> Result<std::string> {
    if (choice.values == ValueFiles::left_out) return std::string();
    const auto fetched = choice.fetched_values.find(std::string(name));
    auto value = fetched != choice.fetched_values.end() ? fetched->second
                                                        : read_value(choice.values_dir, name);
    // Editors and "kubectl create secret --from-file" keep the newline at the end of the file.
    if (value && value->ends_with('\n')) value->pop_back();
    if (value) file_of_value.emplace(*value, name);
    return value;
  };

  const StackedValues files = stacked(text);
  auto loaded = text.later_values.empty() ? policy::load_policy(text.yaml, options)
                                          : policy::load_merged_values(files.texts(), options);
  if (!loaded) {
    Lines lines;
    for (const Diagnostic& diagnostic : loaded.error()) lines.push_back(files.describe(diagnostic));
    return tl::unexpected(std::move(lines));
  }
  std::vector<std::string> warnings = version_warnings(choice);
  for (const Diagnostic& warning : loaded->warnings) warnings.push_back(files.describe(warning));
  if (loaded->merged.empty()) loaded->merged = text.yaml;
  return ReadyPolicy{std::move(loaded->policy),
                     std::move(warnings),
                     std::move(file_of_value),
                     std::move(loaded->extends),
                     std::move(loaded->merged),
                     std::move(loaded->exempt_namespaces),
                     loaded->chart};
}

void apply_mode_of_values(const PolicyChoice& choice, ReadyPolicy& ready) {
  const auto mode = ready.chart.value_or(policy::ChartSettings()).mode;
  if (choice.ceiling || !mode || mode == policy::Mode::enforce) return;
  ready.policy = capped_at(*mode, ready.policy);
  ready.warnings.push_back(
      choice.source + " sets " + std::string(to_string(*mode)) +
      " mode, so nothing is patched or refused; --mode enforce overrides that");
}

}  // namespace tempo_admission::app
