// Flags on a container's command line that its Tempo does not define.
#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

struct TempoFlag {
  std::string_view name;
  VersionSet versions;
  bool is_boolean = false;
};

const std::vector<TempoFlag>& tempo_flags() {
  using enum Version;
  static const std::vector<TempoFlag> flags = {
#include "tempo/config/running/tempo_flags.inc"
  };
  return flags;
}

// A flag that no release has is in no version.
TempoFlag flag_named(std::string_view name) {
  const auto found = std::ranges::find(tempo_flags(), name, &TempoFlag::name);
  return found == tempo_flags().end() ? TempoFlag{name, {}} : *found;
}

// Go's flag package stops at the first word that is neither a flag nor its value. So does this at a
// variable, which may be such a word, and at a program that is not Tempo.
std::vector<TempoFlag> flags_passed(const std::vector<std::string>& words) {
  std::vector<TempoFlag> flags;
  const bool has_program =
      !words.empty() && !words[0].starts_with('-') && ('/' + words[0]).ends_with("/tempo");
  for (std::size_t i = has_program ? 1 : 0; i < words.size(); ++i) {
    const auto name = go_flag_name(words[i]);
    if (name.empty() || name.find_first_of("${") != name.npos) break;
    flags.push_back(flag_named(name));
    if (!flags.back().is_boolean && words[i].find('=') == std::string::npos) ++i;
  }
  return flags;
}

std::string advice_on(const TempoFlag& flag, Version version) {
  // What follows a blank is a value, which may be a credential.
  if (flag.name.find(' ') != flag.name.npos) return "write '=' between the flag and its value";
  constexpr std::string_view of_2_x = "compaction.compaction.";
  if (const auto at = flag.name.rfind(of_2_x);
      at != flag.name.npos && version >= Version::v3_0 && !flag.versions.empty())
    return "write -backend-worker.compaction." + std::string(flag.name.substr(at + of_2_x.size()));
  if (!flag.versions.empty()) return "remove it: only Tempo " + list_of(flag.versions) + " has it";
  std::vector<std::string_view> known;
  for (const TempoFlag& other : tempo_flags())
    if (other.versions.contains(version)) known.push_back(other.name);
  return nearest_fix(flag.name, known) ? did_you_mean(flag.name, known)
                                       : "remove it; most settings exist only in tempo.yaml";
}

struct FlagError {
  std::string flag;  // with its dash, and without a value
  Message message;
};

// One for each unknown flag, however many containers pass it.
std::vector<FlagError> flag_errors(const ConfigSettings& settings) {
  std::map<std::string_view, std::vector<std::string_view>> passed_by;
  for (const TempoContainer& container : settings.containers)
    for (const std::string_view name : unknown_flags(container.arguments, settings.version))
      if (!container.has_own_image) passed_by[name].emplace_back(container.name);
  std::vector<FlagError> errors;
  for (const auto& [name, containers] : passed_by) {
    const auto shown = '-' + std::string(name.substr(0, name.find(' ')));
    errors.push_back(
        {shown,
         {"unknown flag " + quoted_excerpt(shown + (name.find(' ') == name.npos ? "" : " ...")) +
              " in " + first_and_more(containers) + ": Tempo does not start",
          advice_on(flag_named(name), settings.version)}});
  }
  return errors;
}

}  // namespace

std::vector<std::string_view> unknown_flags(const std::vector<std::string>& words,
                                            Version version) {
  std::vector<std::string_view> names;
  for (const TempoFlag& flag : flags_passed(words))
    if (flag.versions.holds_for(version) == VersionSet::Holds::never) names.push_back(flag.name);
  return names;
}

void check_flags(const StartReport& report) {
  for (const auto& [flag, message] : flag_errors(report.reading().settings()))
    report_at(code::manifest_unknown_flag, flag, message, report);
}

FileResult judge_flags(const ConfigSettings& settings) {
  Report report(settings.max_diagnostics);
  report.allow_for_later(settings);
  for (const FlagError& error : flag_errors(settings))
    report.add(code::manifest_unknown_flag, {}, Path{.name = error.flag},
               [&] { return error.message; });
  FileResult result;
  report.finish(std::string_view(), result);
  return result;
}

}  // namespace tempo_admission::tempo
