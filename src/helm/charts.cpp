#include "tempo_admission/helm/charts.hpp"

#include <ranges>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <vector>
#include "helm/chart_data.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/password_secret.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/kube/chart_range.hpp"

namespace tempo_admission::helm {
namespace {

constexpr std::string_view distributed = "tempo-distributed";
constexpr std::string_view single = "tempo";

constexpr auto declared_lists =
    std::to_array<std::string_view>({"tenants", "access_policies", "tokens", "tenantsByName"});
constexpr auto settings_of_job = std::to_array<std::string_view>({"backend",
                                                                  "strict",
                                                                  "otherNamespaces",
                                                                  "gateway",
                                                                  "adminApi",
                                                                  "policyConfigMap",
                                                                  "timeoutSeconds",
                                                                  "networkPolicy",
                                                                  "image",
                                                                  "imagePullSecrets",
                                                                  "resources",
                                                                  "podLabels",
                                                                  "podAnnotations",
                                                                  "nodeSelector",
                                                                  "tolerations",
                                                                  "limits",
                                                                  "affinity",
                                                                  "priorityClassName",
                                                                  "topologySpreadConstraints",
                                                                  "podSecurityContext",
                                                                  "securityContext"});

std::string_view name_in(std::string_view charts) {
  return charts.substr(0, charts.find(' '));
}

// The charts have moved to grafana-community, and this repository keeps the releases up to their
// deprecation (helm-charts pull requests 4104 and 4106).
constexpr std::string_view former_repository = "grafana.github.io/helm-charts";
constexpr std::string_view former_releases_of_distributed = "<=1.61.3";
constexpr std::string_view former_releases_of_single = "<=1.24.4";

bool is_former_repository(std::string_view address) {
  return lower_case(address).find(former_repository) != std::string::npos;
}

bool is_unpinned_tempo_chart(const ChartVersion& chart) {
  const std::string_view name = base_name(chart.name);
  return (name == single || name == distributed) && chart.version.empty() &&
         !chart.name.ends_with(".tgz");
}

// "1.23.0" of "tempo-1.23.0.tgz"; empty if it is not an archive with a version in its name.
std::string_view archive_version(std::string_view chart) {
  constexpr std::string_view ending = ".tgz";
  const auto start = chart.find_last_of('/') + 1 + base_name(chart).size() + 1;
  if (!chart.ends_with(ending) || start + ending.size() > chart.size()) return {};
  return chart.substr(start, chart.size() - ending.size() - start);
}

std::optional<kube::VersionConstraint> constraint_of(const ChartVersion& chart) {
  if (!is_in_table(base_name(chart.name)) || base_name(chart.name) == tenants_chart)
    return std::nullopt;
  if (is_unpinned_in_former_repository(chart)) return kube::parse_constraint("*");
  return kube::parse_constraint(chart.version.empty() ? archive_version(chart.name)
                                                      : chart.version);
}

std::string version_text(std::uint64_t major, std::uint64_t minor, std::uint64_t patch) {
  return std::to_string(major) + '.' + std::to_string(minor) + '.' + std::to_string(patch);
}

// The three releases of which one comes next.
std::array<std::string, 3> successors_of(std::string_view version) {
  const kube::VersionConstraint exact = kube::parse_constraint(version).value();
  const auto [major, minor, patch] = exact.alternatives.front().front().version.numbers;
  return {version_text(major, minor, patch + 1), version_text(major, minor + 1, 0),
          version_text(major + 1, 0, 0)};
}

// The label of the newest known release that Helm would install.
std::optional<std::string> newest_allowed(const ChartVersion& chart) {
  const auto wanted = constraint_of(chart);
  if (!wanted) return std::nullopt;
  const auto name = base_name(chart.name);
  const auto former = name == single ? former_releases_of_single : former_releases_of_distributed;
  const bool is_former =
      is_former_repository(chart.repository) || is_unpinned_in_former_repository(chart);
  const auto offered = kube::parse_constraint(is_former ? former : "*");
  const auto is_allowed = [&](std::string_view version) {
    return offered && kube::allows(*wanted, version) && kube::allows(*offered, version);
  };
  const auto releases = known_releases(name) | std::views::reverse;
  const auto found = std::ranges::find_if(releases, is_allowed, &ChartRelease::version);
  if (found == releases.end()) return std::nullopt;
  const bool is_open = is_at_end_of_records(found->label()) &&
                       std::ranges::any_of(successors_of(found->version), is_allowed);
  return found->label().append(is_open ? or_later : "");
}

// Counts, for each of Tempo's charts, the outer keys of the values that only that chart reads.
std::map<std::string_view, std::size_t> count_exclusive_keys(const Value& values) {
  std::vector<std::string> paths;
  for (const Member& member : values.members) paths.push_back(member.key);
  for (const Member& member : members_at(values, "tempo")) paths.push_back("tempo." + member.key);
  std::map<std::string_view, std::size_t> counts;
  for (const std::string& path : paths) {
    std::set<std::string_view> readers;
    for (const SharedRelease& release : newest_releases())
      if (release->reads(path)) readers.insert(release->name);
    if (readers.size() == 1) ++counts[*readers.begin()];
  }
  return counts;
}

}  // namespace

std::string_view base_name(std::string_view chart) {
  chart = chart.substr(chart.find_last_of('/') + 1);
  if (!chart.ends_with(".tgz")) return chart;
  for (std::size_t at = 1; at + 1 < chart.size(); ++at)
    if (chart[at] == '-' && is_digit(chart[at + 1])) return chart.substr(0, at);
  return chart;
}

bool is_in_table(std::string_view name) {
  return name == tenants_chart || std::ranges::any_of(chart_keys, [name](const ChartKey& row) {
           return name_in(row.charts) == name;
         });
}

bool is_unpinned_in_former_repository(const ChartVersion& chart) {
  return is_unpinned_tempo_chart(chart) &&
         (is_former_repository(chart.repository) || is_former_repository(chart.address_of_alias));
}

// The owner's name is in the repository's HTTP and OCI addresses, and is the alias that its README
// uses. An alias counts only if no file says what it stands for.
bool is_unpinned_in_current_repository(const ChartVersion& chart) {
  const std::string& address =
      chart.address_of_alias.empty() ? chart.repository : chart.address_of_alias;
  return is_unpinned_tempo_chart(chart) && !is_unpinned_in_former_repository(chart) &&
         lower_case(address.empty() ? chart.name : address).find("grafana-community") !=
             std::string::npos;
}

std::optional<std::string> chosen_release(const ChartVersion& chart) {
  if (auto label = newest_allowed(chart)) return label;
  auto label = label_of(chart);
  // A recorded release that is not allowed is one that the former repository does not have.
  return label && has_nearest_record(*label) && !is_recorded(*label) ? label : std::nullopt;
}

bool is_recorded(const ChartVersion& chart) {
  const auto label = label_of(chart);
  return label && is_recorded(*label);
}

bool is_of_unknown_major(const ChartVersion& chart) {
  const auto label = label_of(chart);
  if (!label) return false;
  const ChartRelease& newest = known_releases(*label).back();
  return is_in_range(*label, std::string(newest.name) + " >=" + successors_of(newest.version)[2]);
}

std::optional<std::string> label_of(const ChartVersion& chart) {
  if (auto label = newest_allowed(chart)) return label;
  const auto wanted = constraint_of(chart);
  if (!wanted) return std::nullopt;
  const auto [major, minor, patch] = wanted->alternatives.back().front().version.numbers;
  const auto version = version_text(major, minor, patch);
  std::string label = std::string(base_name(chart.name)) + '-' + version;
  if (kube::allows(*wanted, version)) return label;
  // A pre-release or a constraint such as ">4.7.0" does not allow the version that it names.
  return is_at_end_of_records(label) ? std::optional(label.append(or_later)) : std::nullopt;
}

std::string advice_on_chart(std::string_view name, std::string_view minor) {
  if (name.empty()) return {};
  const ChartRelease& own = listed_release_for(name, minor);
  if (own.tempo_minor() == minor)
    return "use the chart " + own.label() + ", which installs Tempo " + std::string(own.tempo);
  const ChartRelease& other = listed_release_for(distributed, minor);
  return "no known version of the chart " + std::string(name) + " installs Tempo " +
         std::string(minor) + "; stay with the Tempo that the chart installs" +
         (other.tempo_minor() == minor ? ", or move to the chart " + other.label() : "");
}

const ChartKey* find_key(std::string_view label, std::string_view holder, std::string_view key) {
  for (const ChartKey& row : chart_keys) {
    const bool is_there = row.holder.empty() || row.holder == holder;
    if (row.key == key && is_there && is_in_range(label, row.charts)) return &row;
  }
  return nullptr;
}

bool is_tempo_config(const Value& values) {
  const Words at_top = {"auth_enabled",
                        "backend_scheduler",
                        "backend_worker",
                        "block_builder",
                        "live_store",
                        "metrics_generator",
                        "multitenancy_enabled",
                        "query_frontend",
                        "stream_over_http_enabled",
                        "target",
                        "usage_report"};
  // The charts have blocks of these names, too.
  const Words in_blocks = {
      "compactor.compaction",        "distributor.receivers",      "ingester.lifecycler",
      "ingester.max_block_duration", "ingester.trace_idle_period", "querier.frontend_worker",
      "server.grpc_listen_port",     "server.http_listen_port",    "server.log_level",
      "storage.trace.local.path",    "storage.trace.wal.path"};
  // Charts write their keys in camelCase, and Tempo never does.
  const auto has_chart_key = [](const Value& mapping) {
    return has_any_path(mapping,
                        {"config", "gateway", "global", "global_overrides", "image", "memcached",
                         "minio", "per_tenant_overrides", "persistence", "provisioner", "replicas",
                         "resources", "service", "tempo", "traces"}) ||
           std::ranges::any_of(mapping.members, [](const Member& member) {
             return std::ranges::any_of(member.key, is_upper);
           });
  };
  return (has_any_path(values, at_top) || has_any_path(values, in_blocks)) &&
         !has_chart_key(values) && std::ranges::none_of(values.members, [&](const Member& member) {
           return has_chart_key(member.value);
         });
}

bool is_declared_list(const Member& member) {
  return nearest_name(member.key, declared_lists).has_value();
}

bool declares_something(const Value& values) {
  return has_short_form(values) ||
         std::ranges::any_of(values.members, [](const yaml::Member& member) {
           return is_declared_list(member) && !member.value.items.empty();
         });
}

bool has_short_form(const Value& values) {
  const Value* const map = find_member(values, "tenantsByName");
  return map != nullptr && !(map->members.empty() && map->items.empty());
}

bool has_declaration(const Value& values) {
  if (has_short_form(values)) return true;
  return std::ranges::any_of(items_at(values, "access_policies"), [](const Value& policy) {
    return std::ranges::any_of(items_at(policy, "scopes"), [](const Value& scope) {
      return text_at(scope, "").starts_with("trace");
    });
  });
}

bool has_form_of_declaration(const Value& values) {
  return declares_something(values) &&
         std::ranges::all_of(values.members, [](const Member& member) {
           return is_declared_list(member) || std::ranges::count(settings_of_job, member.key) > 0;
         });
}

bool names_tokens_passwords(const Value& values) {
  return text_at(values, "gateway.basicAuth.existingSecret") == tokens_password_secret;
}

// One key of the other chart is a common mistake, and proves nothing.
bool fits_other_chart(const yaml::Value& values, std::string_view name) {
  if (!is_in_table(name) || name == tenants_chart) return false;
  auto counts = count_exclusive_keys(values);
  return counts[name] == 0 && counts[name == single ? distributed : single] > 1;
}

bool leans_to_single_binary(const Value& values) {
  if (!has_any_path(values, {"tempo.retention", "persistence"})) return false;
  auto counts = count_exclusive_keys(values);
  return 2 * counts[single] >= counts[distributed];
}

}  // namespace tempo_admission::helm
