#include "tempo_admission/tempo/config.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "tempo/config/config_document.hpp"
#include "tempo/config/config_findings.hpp"
#include "tempo/config/config_values.hpp"
#include "tempo/config/decoded_config.hpp"
#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/env/env_findings.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/findings/version_search.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/scoped_edit.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/nested_entries.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoDocument;
using yaml::GoNode;
using yaml::NodeKind;

// A null in one of these leaves a pointer that Tempo's own check follows.
constexpr std::array<std::string_view, 3> needed_blocks = {"storage", "storage.trace",
                                                           "storage.trace.block"};

// A key at the top that only enterprise builds have.
GoNode enterprise_key(GoNode root) {
  if (!root || root.kind() != NodeKind::mapping) return {};
  for (std::size_t i = 0; i < root.size(); ++i) {
    const auto key = root.entry(i).key;
    if (is_one_of(key.as_string(),
                  {"admin_api", "admin_client", "auth", "federation", "gateway", "license"}))
      return key;
  }
  return {};
}

void report_death(GoNode null, std::string_view path, Report& report) {
  report.add(code::config_dies_on_null, position_of(null), Path{.name = path}, [&] {
    const std::string name(path);
    if (name.empty())
      return Message{"a file that is only null would crash Tempo", "write {} for all defaults"};
    return Message{"an empty value (null) in '" + name + "' would crash Tempo",
                   "write {} for the defaults, or remove the key"};
  });
}

// The blocks of backends that Tempo's own check looks into: cmd/tempo/app/config.go, CheckConfig().
std::vector<std::string> checked_backends(const ConfigReading& reading) {
  const std::string client = reading.values().has_legacy_overrides()
                                 ? "overrides.<legacy>.user_configurable_overrides.client."
                                 : "overrides.user_configurable_overrides.client.";
  const std::string backend(reading.text("storage.trace.backend"));
  if (!is_one_of(backend, {"local", "s3", "gcs", "azure"})) return {};
  if (reading.text(client + "backend") == backend)
    return {"storage.trace." + backend, client + backend};
  if (backend == "s3") return {"storage.trace.s3"};
  return {};
}

void check_nulls(const ConfigReading& reading) {
  auto paths = checked_backends(reading);
  paths.insert(paths.begin(), needed_blocks.begin(), needed_blocks.end());
  for (const auto& path : paths) {
    const auto value = reading.values().at(path);
    if (value.from != ConfigValue::From::zero) continue;
    return report_death(value.node, path_in_file(path), reading.report());
  }
}

// "${NAME}" or "${NAME...}": its arguments, and the text around it, may be secrets.
std::string first_reference(std::string_view string) {
  string.remove_prefix(std::min(string.find("${"), string.size()));
  const auto start = without_arguments(string);
  return std::string(start) + (string.substr(start.size()).starts_with('}') ? "}" : "...}");
}

void report_open_structure(GoNode string, Report& report) {
  report.add(code::config_open_structure, position_of(string), {}, [&] {
    return Message{quoted_excerpt(first_reference(string.as_string())) +
                       " may expand to a whole block: whether Tempo loads the file depends on the "
                       "environment",
                   "use variables for single values"}
        .quoting({first_reference(string.as_string())});
  });
}

void check_decoded(GoNode root, const DecodedConfig& config, const ConfigSettings& settings,
                   Depth depth, Report& report) {
  report.versions().decides(settings.version, config.decoded_alike);
  report_faults(config.faults, settings, report);
  if (!config.open.empty()) return report_open_structure(config.open.front().node, report);
  // Rules follow merge keys, which is bounded only if the decoder has followed them to their end.
  if (config.is_cut_short || settings.yaml.effort->is_spent()) return;
  const ConfigValues values(settings.version, config.stored, config.has_legacy_overrides);
  const ConfigReading reading(values, settings, report);
  check_changed_defaults(reading);
  if (!report.tempo_rejects()) check_nulls(reading);
  // Nothing is known of the rules of an older release.
  if (depth == Depth::verdict || settings.fit == Fit::older) return;
  // Who plans an upgrade wants to know all that ends Tempo, not only what ends it first.
  if (!report.tempo_rejects() || settings.upgraded_from) {
    if (!report.tempo_rejects()) check_bare_durations(config.stored, reading);
    check_config_values(reading);
    check_config_start(reading);
    check_config_running(root, reading);
  } else if (!settings.containers.empty()) {  // --fix goes on to the edits of these
    const StartScene scene(reading);
    StartReport start(reading, scene);
    check_start_overrides(start);
    check_config_running(root, reading);
  }
  constexpr std::uint64_t for_unlisted = 2'000;  // instructions; judge_config() sees a spent effort
  settings.yaml.effort->spend(steps_of(report.more() * for_unlisted), "describing what is wrong");
}

// `leaving` are strings whose references may change other values. False if decoding was cut short.
bool read_root(GoNode root, const std::vector<GoNode>& leaving, const ConfigSettings& settings,
               Depth depth, Report& report) {
  if (!root) {  // Tempo keeps all its defaults
    check_decoded(root, {}, settings, depth, report);
    return true;
  }
  if (root.is_null()) {
    report_death(root, {}, report);
    return true;
  }
  const auto config = decode_config(root, leaving, settings);
  check_decoded(root, config, settings, depth, report);
  return !config.is_cut_short;
}

std::optional<bool> verdict(const GoDocument& document, const Report& report,
                            const ConfigSettings& settings) {
  if (report.tempo_rejects()) return false;
  if (document.outcome() == yaml::GoOutcome::limited || settings.yaml.effort->is_spent())
    return std::nullopt;
  constexpr std::array unknown = {&code::config_older_field, &code::config_open_structure,
                                  &code::env_yaml_syntax, &code::yaml_too_deep};
  const bool is_unknown = std::any_of(unknown.begin(), unknown.end(), [&](const FindingInfo* info) {
    return report.holds(info->code);
  });
  return is_unknown ? std::nullopt : std::optional(true);
}

// The edit of those findings that are about limits in the flat format.
void add_scoped_overrides(std::string_view text, Diagnostics& diagnostics) {
  for (auto& diagnostic : diagnostics) {
    if (!is_one_of(diagnostic.code, {code::config_legacy_overrides.code,
                                     code::config_legacy_overrides_disabled.code}))
      continue;
    diagnostic.no_edits_because = "'overrides' is in braces, or has anchors or merge keys";
    const LineIndex lines(text);
    const yaml::BlockLines blocks(lines);
    for (const auto& entry : blocks.entries_below(0)) {
      if (yaml::key_on(lines, entry) != "overrides") continue;
      if (auto edit = scoped_edit(lines, blocks, {entry.first, 1}, LimitsOf::defaults)) {
        edit->may_have_secrets = true;
        diagnostic.edits = {*std::move(edit)};
        diagnostic.no_edits_because.clear();
      }
    }
  }
}

// Only what the whole file is.
void report_enterprise(GoNode key, const ConfigSettings& settings, FileResult& judgement) {
  Report report(settings.max_diagnostics);
  report.add(code::config_not_open_source, position_of(key), Path{.name = key.as_string()}, [&] {
    return Message{"not an open-source build, not judged: '" + std::string(key.as_string()) +
                       "' belongs to Grafana Enterprise Traces",
                   ""};
  });
  report.finish("", judgement);
}

FileResult judge_parsed(const ConfigDocument& file, const ConfigSettings& settings, Depth depth) {
  Report report = file.report;
  report.judge_for(settings);
  report.versions().same_findings = {};  // the rules read defaults, which differ
  const GoNode root = file.tree.root();
  const bool is_parsed = file.tree.outcome() == yaml::GoOutcome::accepted;
  const bool is_cut_short =
      (is_parsed && !read_root(root, file.leaving, settings, depth, report)) ||
      settings.yaml.effort->is_spent();
  if (settings.yaml.effort->is_spent() && !report.holds(code::yaml_too_costly.code))
    report.add(yaml::too_costly(*settings.yaml.effort, {}));
  FileResult judgement;
  judgement.tempo_accepts = verdict(file.tree, report, settings);
  judgement.tempo_runs = report.tempo_ends() ? std::optional(false) : judgement.tempo_accepts;
  judgement.is_complete = !is_cut_short && file.tree.outcome() != yaml::GoOutcome::limited;
  judgement.node_count = file.tree.document().node_count();
  // What ends the decoding early is an error in any build: no limit could be checked.
  if (const auto key = enterprise_key(root); key && !is_cut_short) {
    report_enterprise(key, settings, judgement);
    return judgement;
  }
  report.finish(file.text, judgement);
  advise_units_first(judgement.diagnostics);
  add_scoped_overrides(file.text, judgement.diagnostics);
  file.expanded.relocate(judgement.diagnostics);
  return judgement;
}

}  // namespace

FileResult judge_config(std::string_view text, const ConfigSettings& settings) {
  return judge_config_of_any(text, settings, {});
}

FileResult judge_config_of_any(std::string_view text, const ConfigSettings& given,
                               const std::vector<Version>& others) {
  Effort own(yaml::ample_steps(text.size()) * (others.size() + 1));
  ConfigSettings settings = given;
  if (settings.yaml.effort == nullptr) settings.yaml.effort = &own;
  const auto file = parse_config(text, settings);
  auto newest = judge_parsed(*file, settings, Depth::findings);
  // Only the newest version may stand for a later one.
  settings.fit = std::min(settings.fit, Fit::unknown);
  FileResult older;
  search_versions(given.version, others, newest, [&](Version version, Depth depth) -> FileResult& {
    settings.version = version;
    return older = judge_parsed(*file, settings, depth);
  });
  return newest;
}

}  // namespace tempo_admission::tempo
