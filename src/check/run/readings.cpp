#include "check/run/readings.hpp"

#include <algorithm>
#include <utility>
#include "check/input/subject.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/nearest.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Content;
using discovery::Installation;

std::vector<policy::TempoFlags> flags_of(const Installation& installation) {
  policy::TempoFlags common{.image_tag = installation.tempo_version};
  if (std::ranges::count(installation.files, Content::overrides, &discovery::TempoFile::kind) > 0)
    common.config = installation.config;
  common.is_config_secret = installation.is_config_secret || is_encrypted(installation.config);
  if (installation.has_variables) common.likely_expand_env = true;
  for (const discovery::Reader& reader : installation.readers)
    if (!reader.process.enables("config.verify"))  // that one starts no module
      common.containers.push_back(reader.process);
  std::map<std::pair<bool, bool>, policy::TempoFlags> ways;
  for (const discovery::Reader& reader : installation.readers) {
    const bool expands = reader.process.enables("config.expand-env");
    const auto target = reader.process.value_of("target");
    const bool has_target = !target.empty() && target.find('$') == target.npos;
    policy::TempoFlags& flags = ways.try_emplace({expands, has_target}, common).first->second;
    flags.expand_env = expands;
    if (has_target) flags.targets.emplace_back(target);
  }
  std::vector<policy::TempoFlags> all;
  for (auto& [way, flags] : ways) all.push_back(std::move(flags));
  return all.empty() ? std::vector{common} : all;
}

void add_reading(Reading reading, std::vector<Reading>& readings) {
  const auto same = std::ranges::find_if(readings, [&](const Reading& other) {
    return other.gaps.empty() && reading.gaps.empty() && other.flags == reading.flags &&
           other.replaced == reading.replaced;
  });
  if (same == readings.end()) return readings.push_back(std::move(reading));
  same->installations.push_back(reading.installations.front());
  same->is_secret = same->is_secret || reading.is_secret;
  same->is_config_map = same->is_config_map || reading.is_config_map;
}

}  // namespace

void place_at_readers(std::span<const Installation* const> installations,
                      std::span<CheckResult> results) {
  for (CheckResult& result : results) {
    for (ReportedFinding& found : result.findings) {
      const Diagnostic& what = found.finding.what;
      if (what.code != code::manifest_unknown_flag.code || installations.empty()) continue;
      for (const discovery::Reader& reader : installations.front()->readers) {
        if (what.message.find(reader.process.name) == std::string::npos) continue;
        found.file = reader.place.file;
        found.in_file = Position{reader.place.line, 1};
        found.excerpt = {};
      }
    }
  }
}

Readings::Readings(const CheckOptions& options) : given_(options.tempo) {
  for (const Installation* installation : options.installations) {
    std::map<std::array<std::string, 3>, Reading> own;
    for (const auto& [kind, file, object, namespace_name, key, is_secret, is_replaced,
                      is_config_map] : installation->files) {
      const bool takes_default = !object.empty() && namespace_name.empty();
      Reading& reading =
          own[{file, object, takes_default ? options.namespace_name : namespace_name}];
      reading.is_secret = is_secret;
      reading.is_config_map = is_config_map;
      if (is_replaced)
        reading.replaced.insert(key);
      else if (!key.empty())
        reading.flags.mounted[kind == Content::config ? policy::TextFormat::config
                                                      : policy::TextFormat::overrides] = key;
    }
    for (policy::TempoFlags& flags : flags_of(*installation)) {
      for (const auto& [name, reading] : own) {
        flags.mounted = reading.flags.mounted;
        add_reading({flags,
                     {installation},
                     installation->gaps,
                     reading.is_secret,
                     reading.replaced,
                     reading.is_config_map},
                    readings_[name]);
      }
    }
  }
}

std::vector<Reading> Readings::of(const std::string& file, const std::string& object,
                                  const std::string& namespace_name, Reading otherwise) const {
  const auto found = readings_.find({file, object, namespace_name});
  auto all = found == readings_.end() ? std::vector{std::move(otherwise)} : found->second;
  // The result names the version of the first, which is the one nearest to the file.
  std::ranges::stable_sort(all, std::greater(), [&](const Reading& one) {
    return one.installations.empty() ? 0
                                     : discovery::closeness(one.installations[0]->place.file, file);
  });
  for (Reading& reading : all) {
    policy::TempoFlags& flags = reading.flags;
    if (given_.expand_env) flags.expand_env = given_.expand_env;
    if (!given_.targets.empty()) flags.targets = given_.targets;
    flags.version = given_.version;
    flags.upgraded_from = given_.upgraded_from;
  }
  return all;
}

}  // namespace tempo_admission::check
