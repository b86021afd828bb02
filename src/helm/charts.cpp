#include "helm/charts.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>

#include "helm/texts.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/helm/password_secret.hpp"
#include "tempo_admission/kube/chart_range.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::find_member;
using yaml::Value;

constexpr std::string_view distributed = "tempo-distributed";
constexpr std::string_view single = "tempo";

constexpr std::array<std::string_view, 3> declared_lists = {"tenants", "access_policies", "tokens"};
constexpr auto settings_of_job = std::to_array<std::string_view>(
    {"backend", "strict", "otherNamespaces", "gateway", "adminApi", "policyConfigMap",
     "timeoutSeconds", "networkPolicy", "image", "imagePullSecrets", "resources", "podLabels",
     "podAnnotations", "nodeSelector", "tolerations"});

std::string_view name_in(std::string_view charts) {
  return charts.substr(0, charts.find(' '));
}

bool is_text(const Value* value) {
  return value != nullptr && std::holds_alternative<std::string>(value->scalar);
}

bool has_any(const Value& values, std::span<const std::string_view> paths) {
  return std::ranges::any_of(
      paths, [&values](std::string_view path) { return find_path(values, path) != nullptr; });
}

// Keys of Tempo's own block: who writes them next to tenants means tempo.yaml.
bool has_config_key(const Value* overrides) {
  constexpr std::array<std::string_view, 5> keys{
      "defaults", "per_tenant_override_config", "per_tenant_override_period",
      "user_configurable_overrides", "enable_legacy_overrides"};
  return overrides != nullptr && has_any(*overrides, keys);
}

// Higher than any that a chart has had.
constexpr std::string_view newest = "9999";

// The newest version below "4.0.0", "4.1" or "4": 3.9999.9999, 4.0.9999, 3.9999.9999.
std::string newest_below(std::string_view bound) {
  while (bound.starts_with(' ') || bound.starts_with('v')) bound.remove_prefix(1);
  bound = bound.substr(0, bound.find_first_of(" ,-+"));
  std::array<int, 3> numbers{};
  for (int& number : numbers) {
    const auto part = bound.substr(0, bound.find('.'));
    std::from_chars(part.data(), part.data() + part.size(), number);
    bound.remove_prefix(std::min(part.size() + 1, bound.size()));
  }
  const auto last =
      std::ranges::find_if(numbers.rbegin(), numbers.rend(), [](int n) { return n > 0; });
  if (last == numbers.rend()) return {};
  --*last;
  std::string version;
  for (auto number = numbers.begin(); number != numbers.end(); ++number)
    version += (version.empty() ? "" : ".") +
               (number >= last.base() ? std::string(newest) : std::to_string(*number));
  return version;
}

// "^1.2" leaves all but the first number open, "~1.2.3" the last one, "1.x" what it says.
std::string newest_like(std::string_view constraint) {
  std::size_t fixed = 3;
  if (constraint.starts_with('^')) fixed = 1;
  if (constraint.starts_with('~')) fixed = 2;
  while (constraint.find_first_of("^~=v ") == 0) constraint.remove_prefix(1);
  constraint = constraint.substr(0, constraint.find_first_of("-+ "));
  std::string version;
  for (std::size_t part = 0; part < 3; ++part) {
    const auto number = constraint.substr(0, constraint.find('.'));
    constraint.remove_prefix(std::min(number.size() + 1, constraint.size()));
    const bool is_open = part >= fixed || number.empty() || !std::ranges::all_of(number, is_digit);
    if (is_open) fixed = 0;
    version += (part == 0 ? "" : ".") + std::string(is_open ? newest : number);
  }
  return version;
}

// The newest version that a constraint allows; empty if it has alternatives or is a template or a
// digest.
std::string newest_allowed(std::string_view constraint) {
  if (constraint.find_first_of("|{$:") != std::string_view::npos) return {};
  if (const auto bound = constraint.find('<'); bound != std::string_view::npos) {
    const auto version = constraint.substr(bound + 1);
    return version.starts_with('=') ? newest_like(version) : newest_below(version);
  }
  if (constraint.find(',') != std::string_view::npos) return {};
  if (constraint.find('>') != std::string_view::npos) return std::string(newest) + ".0.0";
  return newest_like(constraint);
}

// Settings of tempo-distributed's pods. The other chart has some of Tempo's own settings under
// these names, below `tempo`.
bool has_components(const Value& values) {
  constexpr std::array<std::string_view, 8> components{
      "ingester",  "querier",          "queryFrontend", "metricsGenerator",
      "liveStore", "backendScheduler", "backendWorker", "blockBuilder"};
  constexpr std::array<std::string_view, 9> of_pods{"replicas",    "resources",    "config",
                                                    "autoscaling", "persistence",  "extraArgs",
                                                    "extraEnv",    "nodeSelector", "tolerations"};
  return std::ranges::any_of(values.members, [&](const yaml::Member& member) {
    if (member.key == "distributor" || member.key == "compactor") return true;
    return std::ranges::find(components, member.key) != components.end() &&
           has_any(member.value, of_pods);
  });
}

}  // namespace

std::string_view base_name(std::string_view chart) {
  chart = chart.substr(chart.find_last_of('/') + 1);
  if (!chart.ends_with(".tgz")) return chart;
  for (std::size_t at = 1; at + 1 < chart.size(); ++at)
    if (chart[at] == '-' && is_digit(chart[at + 1])) return chart.substr(0, at);
  return chart;
}

std::string_view archive_version(std::string_view chart) {
  constexpr std::string_view ending = ".tgz";
  const auto start = chart.find_last_of('/') + 1 + base_name(chart).size() + 1;
  if (!chart.ends_with(ending) || start + ending.size() > chart.size()) return {};
  return chart.substr(start, chart.size() - ending.size() - start);
}

bool is_in_table(std::string_view name) {
  return name == tenants_chart || std::ranges::any_of(chart_keys, [name](const ChartKey& row) {
           return name_in(row.charts) == name;
         });
}

std::optional<std::string> label_of(const ChartReference& chart) {
  const auto name = base_name(chart.name);
  std::string_view version = chart.version;
  if (version.empty()) version = archive_version(chart.name);
  if (!is_in_table(name) || name == tenants_chart || version.empty()) return std::nullopt;
  auto label = std::string(name) + '-' + newest_allowed(version);
  if (!kube::matches({.chart = std::string(name), .bounds = {}}, label)) return std::nullopt;
  return label;
}

bool is_constraint(std::string_view label) {
  return label.find(newest) != std::string_view::npos;
}

const ChartKey* find_key(std::string_view label, std::string_view holder, std::string_view key) {
  for (const ChartKey& row : chart_keys) {
    const bool is_there = row.holder.empty() || row.holder == holder;
    if (row.key == key && is_there && kube::matches(*kube::parse_chart_range(row.charts), label))
      return &row;
  }
  return nullptr;
}

std::string assumed_label(const Value& values, std::string_view holder, std::string_view name) {
  if (holder == "provisioner") return "tempo-distributed-2.0.0";
  if (find_member(values, "structuredConfig") != nullptr) return "tempo-distributed-2.0.0";
  const Value* overrides = find_member(values, "overrides");
  const bool is_old = find_member(values, "global_overrides") != nullptr;
  const bool is_new = find_member(values, "per_tenant_overrides") != nullptr ||
                      (!is_old && has_config_key(overrides));
  if (name == single || (name != distributed && holder == single))
    return is_new ? "tempo-1.19.0" : "tempo-1.18.0";
  if (is_new) return "tempo-distributed-1.33.0";
  return is_text(overrides) ? "tempo-distributed-1.15.1" : "tempo-distributed-1.32.0";
}

bool is_for_distributed(const Value& values) {
  const Value* block = find_member(values, single);
  return has_components(values) ||
         (block != nullptr && find_member(*block, "structuredConfig") != nullptr);
}

bool is_whole_chart(const Value& values) {
  constexpr std::array<std::string_view, 4> others{"tempo", "traces", "gateway", "memcached"};
  return has_components(values) || has_any(values, others);
}

bool is_tempo_config(const Value& values) {
  constexpr auto of_tempo = std::to_array<std::string_view>({"auth_enabled",
                                                             "backend_scheduler",
                                                             "backend_worker",
                                                             "block_builder",
                                                             "compactor.compaction",
                                                             "distributor.receivers",
                                                             "ingester.lifecycler",
                                                             "ingester.max_block_duration",
                                                             "ingester.trace_idle_period",
                                                             "live_store",
                                                             "metrics_generator",
                                                             "multitenancy_enabled",
                                                             "querier.frontend_worker",
                                                             "query_frontend",
                                                             "server.grpc_listen_port",
                                                             "server.http_listen_port",
                                                             "server.log_level",
                                                             "storage.trace.local.path",
                                                             "storage.trace.wal.path",
                                                             "stream_over_http_enabled",
                                                             "target",
                                                             "usage_report"});
  constexpr auto of_charts = std::to_array<std::string_view>(
      {"config", "gateway", "global", "global_overrides", "image", "memcached", "minio",
       "per_tenant_overrides", "persistence", "provisioner", "replicas", "resources", "service",
       "tempo", "traces"});
  // Charts write their keys in camelCase, and Tempo never does.
  const auto has_chart_key = [&of_charts](const Value& mapping) {
    return has_any(mapping, of_charts) ||
           std::ranges::any_of(mapping.members, [](const yaml::Member& member) {
             return std::ranges::any_of(member.key, is_upper);
           });
  };
  return has_any(values, of_tempo) && !has_chart_key(values) &&
         std::ranges::none_of(values.members, [&](const yaml::Member& member) {
           return has_chart_key(member.value);
         });
}

bool looks_like_tempo(const Value& values, std::string_view holder) {
  if (holder.find(single) != std::string_view::npos) return true;
  // No other chart of Grafana's has these.
  constexpr std::array<std::string_view, 5> keys{"per_tenant_overrides", "global_overrides",
                                                 "metricsGenerator", "multitenancyEnabled",
                                                 "tempoQuery"};
  // In the block that both of Tempo's charts have.
  constexpr std::array<std::string_view, 6> in_block{
      "structuredConfig", "storage", "receivers", "retention", "server", "multitenancyEnabled"};
  const Value* block = find_member(values, single);
  return has_any(values, keys) ||
         (block != nullptr && (has_any(*block, keys) || has_any(*block, in_block)));
}

bool has_overrides_for_traces(const Value& values) {
  constexpr std::array<std::string_view, 6> paths{"traces.otlp.grpc", "traces.otlp.http",
                                                  "traces.jaeger",    "traces.zipkin",
                                                  "storage.trace",    "liveStore"};
  constexpr std::array<std::string_view, 10> limits{
      "ingestion.rate_limit_bytes",  "ingestion.burst_size_bytes", "ingestion.max_traces_per_user",
      "global.max_bytes_per_trace",  "compaction.block_retention", "metrics_generator",
      "ingestion_rate_limit_bytes",  "max_traces_per_user",        "max_bytes_per_trace",
      "metrics_generator_processors"};
  const Value* overrides = find_member(values, "overrides");
  if (overrides == nullptr) return false;
  return has_any(values, paths) ||
         std::ranges::any_of(overrides->members, [&limits](const yaml::Member& tenant) {
           return has_any(tenant.value, limits);
         });
}

bool is_declared_list(const yaml::Member& member) {
  return nearest_name(member.key, declared_lists).has_value();
}

bool declares_something(const Value& values) {
  return std::ranges::any_of(values.members, [](const yaml::Member& member) {
    return is_declared_list(member) && !member.value.items.empty();
  });
}

bool has_declaration(const Value& values) {
  return std::ranges::any_of(items_at(values, "access_policies"), [](const Value& policy) {
    return std::ranges::any_of(items_at(policy, "scopes"), [](const Value& scope) {
      return text_at(scope, "").starts_with("trace");
    });
  });
}

bool has_form_of_declaration(const Value& values) {
  return declares_something(values) &&
         std::ranges::all_of(values.members, [](const yaml::Member& member) {
           return is_declared_list(member) || std::ranges::count(settings_of_job, member.key) > 0;
         });
}

bool names_tokens_passwords(const yaml::Value& values) {
  return text_at(values, "gateway.basicAuth.existingSecret") == tokens_password_secret;
}

}  // namespace tempo_admission::helm
