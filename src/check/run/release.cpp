#include "check/run/release.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include "check/run/source_map.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/policy/example_object.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::check {
namespace {

using Json = nlohmann::json;
using Data = std::map<std::string, std::string>;

std::vector<std::string> keys_for(const policy::Policy& policy, policy::TextFormat format) {
  std::vector<std::string> keys;
  for (auto& example : example_objects(policy, format)) keys.push_back(std::move(example.key));
  return keys;
}

// The first of these keys that the data has.
Data::const_iterator find_any(const Data& data, const std::vector<std::string>& keys) {
  return std::ranges::find_if(
      data, [&](const auto& entry) { return std::ranges::find(keys, entry.first) != keys.end(); });
}

policy::Finding tenant_twice(const tempo::Tenant& tenant, const std::string& key,
                             const std::string& other) {
  return {.rule = "check",
          .mode = policy::Mode::warn,
          .key = key,
          .what = diagnostic(code::manifest_tenant_twice, tenant.position,
                             "tenant '" + tenant.name + "' is also in the ConfigMap '" + other +
                                 "' of this release: Tempo reads one of them",
                             "remove it from the one that Tempo does not mount", tenant.name)};
}

}  // namespace

void add_warnings_of_both(Subject tenants, const std::string& key, const std::string& config,
                          Checker& checker, const LineIndex& lines, CheckResult& result) {
  const Creation creation = std::get<Creation>(tenants.asked);
  Json object = Json::parse(creation.object);
  object["data"][key] = config;
  tenants.asked = creation_of(object, creation.namespace_name);
  auto checked = checker.check(tenants, lines);
  if (!checked || !checked->result) return;
  std::set<std::pair<std::string, std::string>> known;
  const auto is_first = [&known](const ReportedFinding& found) {
    return known.emplace(found.finding.what.code, found.finding.what.path).second;
  };
  std::ranges::for_each(result.findings, is_first);
  for (ReportedFinding& found : checked->result->findings)
    if (found.finding.what.severity == Severity::warning && found.finding.key != key &&
        is_first(found))
      result.findings.push_back(std::move(found));
}

void Releases::add(const Subject& subject, std::shared_ptr<const SourceFile> file,
                   std::size_t result) {
  const auto* const creation = std::get_if<Creation>(&subject.asked);
  if (creation == nullptr || creation->kind != "ConfigMap") return;
  kube::JsonReader reader;
  const auto value = reader.read({creation->object, 0});
  if (!value) return;
  const kube::Object object(*value);
  const auto instance = object.labels().find("app.kubernetes.io/instance");
  if (!instance) return;
  Member member{.subject = subject, .file = std::move(file), .result = result, .data = {}};
  for (const auto& [key, text] : object.data().entries())
    if (text.string()) member.data.emplace(key, *text.string());
  members_[{creation->namespace_name, std::string(*instance)}].push_back(std::move(member));
}

void Releases::add(Releases others, std::size_t results_before) {
  for (auto& [release, members] : others.members_) {
    for (Member& member : members) {
      member.result += results_before;
      members_[release].push_back(std::move(member));
    }
  }
}

void Releases::check(Checker& checker, CheckReport& report) const {
  for (const auto& [release, members] : members_) {
    if (members.size() < 2) continue;
    check_together(members, checker, report);
    check_tenants(members, checker.policy_in_use(), report);
  }
}

void Releases::check_together(const std::vector<Member>& members, Checker& checker,
                              CheckReport& report) {
  const auto configs = keys_for(checker.policy_in_use(), policy::TextFormat::config);
  const auto tenants = keys_for(checker.policy_in_use(), policy::TextFormat::overrides);
  const auto has_config = [&](const Member& member) {
    return find_any(member.data, configs) != member.data.end();
  };
  // Which of several Tempo reads is unknown.
  if (std::ranges::count_if(members, has_config) != 1) return;
  const Data* const config = &std::ranges::find_if(members, has_config)->data;
  const auto& [key, text] = *find_any(*config, configs);
  for (const Member& member : members) {
    if (&member.data == config || find_any(member.data, tenants) == member.data.end()) continue;
    add_warnings_of_both(member.subject, key, text, checker, member.file->lines,
                         report.results[member.result]);
  }
}

void Releases::check_tenants(const std::vector<Member>& members, const policy::Policy& policy,
                             CheckReport& report) {
  const auto keys = keys_for(policy, policy::TextFormat::overrides);
  std::map<std::string, const Member*, std::less<>> owners;  // by tenant
  for (const Member& member : members) {
    const auto file = find_any(member.data, keys);
    if (file == member.data.end()) continue;
    CheckResult& result = report.results[member.result];
    SourceMap map(member.subject, member.file->lines);
    for (const auto& tenant : tempo::judge_overrides(file->second, {}).tenants) {
      const Member& owner = *owners.try_emplace(tenant.name, &member).first->second;
      const std::string& name = report.results[owner.result].name;
      if (name != result.name &&
          discovery::are_on_one_path(owner.subject.file, member.subject.file))
        result.findings.push_back(
            map.locate(tenant_twice(tenant, file->first, name), file->second));
    }
  }
}

}  // namespace tempo_admission::check
