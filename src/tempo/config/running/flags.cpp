// Reports command-line flags that the container's version of Tempo does not define, cannot parse,
// or ignores.
#include <algorithm>  // IWYU pragma: keep
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/tempo_flags.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_number.hpp"

namespace tempo_admission::tempo {
namespace {

using Parsing = PassedFlag::Parsing;
using ValueFrom = PassedFlag::ValueFrom;

struct TempoFlag {
  std::string_view name;
  VersionSet versions;
};

const std::vector<TempoFlag>& tempo_flags() {
  using enum Version;
  static const std::vector<TempoFlag> flags = {
#define FLAG(name, releases, ...) {name, releases},
#include "tempo_admission/base/tempo_flags.inc"
#undef FLAG
  };
  return flags;
}

// Returns a flag with an empty set of versions if no release defines `name`.
TempoFlag find_tempo_flag(std::string_view name) {
  const auto found = std::ranges::lower_bound(tempo_flags(), name, {}, &TempoFlag::name);
  return found != tempo_flags().end() && found->name == name ? *found : TempoFlag{name, {}};
}

std::vector<std::string_view> flags_of(Version version) {
  std::vector<std::string_view> names;
  for (const TempoFlag& flag : tempo_flags())
    if (flag.versions.contains(version)) names.push_back(flag.name);
  return names;
}

std::string unknown_flag_hint(const TempoFlag& flag, Version version) {
  // A space means that the flag and its value were written as one argument. The hint does not
  // repeat the value, which may be a credential.
  if (flag.name.find(' ') != flag.name.npos) return "write '=' between the flag and its value";
  constexpr std::string_view v2_compaction_prefix = "compaction.compaction.";
  if (const auto at = flag.name.rfind(v2_compaction_prefix);
      at != flag.name.npos && version >= Version::v3_0 && !flag.versions.empty())
    return "write -backend-worker.compaction." +
           std::string(flag.name.substr(at + v2_compaction_prefix.size()));
  if (!flag.versions.empty()) return "remove it: only Tempo " + list_of(flag.versions) + " has it";
  const auto known_flags = flags_of(version);
  return nearest_fix(flag.name, known_flags) ? did_you_mean(flag.name, known_flags)
                                             : "remove it; most settings exist only in tempo.yaml";
}

// Go also accepts hexadecimal floats, "inf" and "nan", which parse_go_float() does not.
bool may_be_special_float(std::string_view value) {
  return value.find_first_of("xXnN") != std::string_view::npos;
}

// Go allows "_" between digits. This function is more lenient, and allows it anywhere in a number.
bool is_valid_flag_value(FlagType type, std::string_view value) {
  std::string digits(value);
  std::erase(digits, '_');
  const auto integer = yaml::parse_go_integer(digits, 0);
  switch (type) {
    case FlagType::boolean:
      return is_one_of(
          value, {"1", "t", "T", "true", "TRUE", "True", "0", "f", "F", "false", "FALSE", "False"});
    case FlagType::integer:
      return integer && std::holds_alternative<std::int64_t>(*integer);
    case FlagType::unsigned_integer:
      return integer && is_digit(value.front());
    case FlagType::real:
      return yaml::parse_go_float(digits) || may_be_special_float(value);
    case FlagType::duration:
      return parse_go_duration(value).has_value();
    case FlagType::unchecked:
    case FlagType::unknown:
      break;
  }
  return true;
}

std::string describe_expected_value(FlagType type) {
  switch (type) {
    case FlagType::boolean:
      return "true or false";
    case FlagType::integer:
      return "a whole number without a unit";
    case FlagType::unsigned_integer:
      return "a whole number without a sign or a unit";
    case FlagType::real:
      return "a number";
    case FlagType::duration:
      return "a duration in h, m, s or ms, such as 48h";
    case FlagType::unchecked:
    case FlagType::unknown:
      break;
  }
  return "a value";
}

// These flags look like booleans, but Tempo registers them with dskit's IgnoredFlag, which requires
// a value. Source: loadConfig in cmd/tempo/main.go.
bool is_switch_requiring_explicit_value(const PassedFlag& flag) {
  return is_one_of(flag.name, {"config.expand-env", "config.verify", "config.verify-errors-only"});
}

// The hint quotes the value only if it is a number. Anything else may be a misplaced credential.
std::string invalid_value_hint(const PassedFlag& flag) {
  if (is_switch_requiring_explicit_value(flag))
    return "write -" + std::string(flag.name) + "=true, or remove the flag";
  const FlagType type = type_of_flag(flag.name);
  const bool takes_integer = type == FlagType::integer || type == FlagType::unsigned_integer;
  const bool is_number = yaml::parse_go_float(flag.value).has_value();
  if (takes_integer && is_number && flag.value.find("e+") != std::string_view::npos)
    return "quote the number in the chart's values: Helm renders it as " +
           quoted_excerpt(flag.value);
  if (flag.value.empty() || (flag.value.starts_with('-') && !is_number))
    return "give it a value; quote a 0 in the chart's values, or the chart leaves it out";
  return "write " + describe_expected_value(type);
}

bool has_invalid_value(const PassedFlag& flag, Version version) {
  const bool has_variable = flag.value.find_first_of("${") != std::string_view::npos;
  return flag.parsing == Parsing::parsed && find_tempo_flag(flag.name).versions.contains(version) &&
         !has_variable &&
         (flag.value_from == ValueFrom::nowhere ||
          !is_valid_flag_value(type_of_flag(flag.name), flag.value));
}

struct FlagError {
  std::string flag;  // with its dash, and without a value
  Message message;
  bool may_be_new = false;
};

std::vector<FlagError> find_invalid_flag_values(const ConfigSettings& settings) {
  std::map<std::pair<std::string_view, std::string>, std::vector<std::string_view>>
      containers_by_flag;
  for (const TempoContainer& container : settings.containers)
    for (const PassedFlag& flag : parse_tempo_flags(container.arguments))
      if (!container.has_own_image && has_invalid_value(flag, settings.version))
        containers_by_flag[{flag.name, invalid_value_hint(flag)}].emplace_back(container.name);
  std::vector<FlagError> errors;
  for (const auto& [cause, containers] : containers_by_flag) {
    const auto& [name, hint] = cause;
    const auto dashed_name = '-' + std::string(name);
    errors.push_back({dashed_name,
                      {"invalid value for " + in_quotes(dashed_name) + " in " +
                           summarize_names(containers) + ": Tempo would not start",
                       hint}});
  }
  return errors;
}

// Returns one error for each unknown or invalid flag, however many containers pass it.
std::vector<FlagError> find_flag_errors(const ConfigSettings& settings) {
  std::map<std::string_view, std::vector<std::string_view>> containers_by_flag;
  for (const TempoContainer& container : settings.containers)
    for (const std::string_view name : find_unknown_flags(container.arguments, settings.version))
      if (!container.has_own_image) containers_by_flag[name].emplace_back(container.name);
  std::vector<FlagError> errors = find_invalid_flag_values(settings);
  for (const auto& [name, containers] : containers_by_flag) {
    const auto dashed_name = '-' + std::string(name.substr(0, name.find(' ')));
    errors.push_back(
        {dashed_name,
         {"unknown flag " +
              quoted_excerpt(dashed_name + (name.find(' ') == name.npos ? "" : " ...")) + " in " +
              summarize_names(containers) + ": Tempo would not start",
          unknown_flag_hint(find_tempo_flag(name), settings.version)},
         is_later(settings.fit) && !is_gone(find_tempo_flag(name).versions, settings.version) &&
             may_be_new_name(name, flags_of(settings.version))});
  }
  return errors;
}

// Returns the error caused by a word that is not a flag and follows the flag `previous`, as in
// "-flag false". Go stops parsing there and ignores `ignored_flags`. Returns nullopt if the word
// does no harm. The message repeats the word only if it is a boolean, because anything else may be
// a credential.
std::optional<FlagError> error_for_non_flag_argument(const PassedFlag& previous,
                                                     const std::vector<std::string>& ignored_flags,
                                                     const TempoContainer& container) {
  const bool is_value_of_switch = previous.value_from == ValueFrom::bare_switch &&
                                  is_valid_flag_value(FlagType::boolean, previous.stray_word);
  const std::string flag = '-' + std::string(previous.name);
  const std::string hint =
      is_value_of_switch
          ? "write " + flag + '=' + std::string(previous.stray_word) + " as one argument"
          : "remove that argument, or write it as -NAME=VALUE";
  const std::string location =
      previous.name.empty() ? "its first argument" : "the argument after " + flag;
  if (!ignored_flags.empty())
    return FlagError{ignored_flags.front(),
                     {"Tempo ignores " + first_few(ignored_flags, 3) + " in " + container.name +
                          ": it stops reading flags at " + location + ", which is not a flag",
                      hint}};
  const PassedFlag intended{.name = previous.name, .value = previous.stray_word};
  if (!is_value_of_switch || intended.is_on()) return std::nullopt;
  return FlagError{flag,
                   {"Tempo turns " + flag + " on in " + container.name +
                        ": a switch ignores the argument after it",
                    hint}};
}

// Finds the flags that Tempo silently ignores. The search ends at an unknown or invalid flag,
// because Tempo would then not start at all.
std::vector<FlagError> find_ignored_arguments(const TempoContainer& container, Version version) {
  std::vector<FlagError> errors;
  std::vector<std::string> after_stray_word;
  PassedFlag last_parsed;
  for (const PassedFlag& flag : parse_tempo_flags(container.arguments)) {
    const bool is_defined = find_tempo_flag(flag.name).versions.contains(version);
    if (flag.parsing == Parsing::parsed) {
      if (!is_defined || has_invalid_value(flag, version)) return errors;
      last_parsed = flag;
    }
    if (flag.takes_effect() || !is_defined) continue;
    const std::string dashed_name = '-' + std::string(flag.name);
    if (flag.parsing == Parsing::after_stray_word)
      after_stray_word.push_back(dashed_name);
    else
      errors.push_back({dashed_name,
                        {"Tempo ignores " + in_quotes(dashed_name) + " in " + container.name +
                             ": it is taken for the value of -" + std::string(last_parsed.name),
                         invalid_value_hint(last_parsed)}});
  }
  if (auto error = error_for_non_flag_argument(last_parsed, after_stray_word, container))
    errors.push_back(*std::move(error));
  return errors;
}

// Returns a message if a container's `command` starts with a flag. Compose passes `command` to the
// image's entrypoint, but in Kubernetes it replaces the entrypoint.
std::optional<Message> describe_command_starting_with_flag(const ConfigSettings& settings) {
  AffectedContainers affected;
  for (const TempoContainer& container : settings.containers)
    if (container.has_flag_as_command) affected.add(container);
  if (affected.names.empty()) return std::nullopt;
  return Message{.message = "the command of " + summarize_names(affected.names) +
                            " starts with a flag: the container has no program and cannot start",
                 .hint = "move the flags to args, because command replaces the image's entrypoint",
                 .detail = Detail::fails_to_start,
                 .impact = outage_if(affected.has_pods)};
}

}  // namespace

std::vector<std::string_view> find_unknown_flags(const std::vector<std::string>& words,
                                                 Version version) {
  std::vector<std::string_view> names;
  for (const PassedFlag& flag : parse_tempo_flags(words))
    if (flag.parsing == Parsing::parsed &&
        find_tempo_flag(flag.name).versions.holds_for(version) == VersionSet::Holds::never)
      names.push_back(flag.name);
  return names;
}

void check_flags(const StartReport& report) {
  for (const auto& [flag, message, may_be_new] : find_flag_errors(report.reading().settings()))
    report_at_field(about_name(code::manifest_unknown_flag, may_be_new), flag, message, report);
  if (const auto message = describe_command_starting_with_flag(report.reading().settings()))
    report_at_field(code::manifest_flag_as_command, "command", *message, report);
  std::set<std::string> reported;
  for (const TempoContainer& container : report.reading().settings().containers) {
    if (container.has_own_image) continue;
    for (const FlagError& error : find_ignored_arguments(container, report.reading().version()))
      if (reported.insert(error.flag).second)
        report_at_field(code::manifest_swallowed_flag, error.flag, error.message, report);
  }
}

FileResult judge_flags(const ConfigSettings& settings) {
  Report report(settings.max_diagnostics);
  report.judge_for(settings);
  for (const FlagError& error : find_flag_errors(settings))
    report.add(about_name(code::manifest_unknown_flag, error.may_be_new), {},
               Path{.name = error.flag}, [&] { return error.message; });
  FileResult result;
  report.finish(std::string_view(), result);
  return result;
}

}  // namespace tempo_admission::tempo
