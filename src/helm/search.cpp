// Finds the values that Tempo's charts make files of among the values of a release, at any depth:
// they may be below the name of a subchart that nothing declares.
#include <utility>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include "helm/installation.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/operator_files.hpp"

namespace tempo_admission::helm {
namespace {

constexpr std::string_view distributed_chart = "tempo-distributed";
constexpr std::string_view block_name = "tempo";
constexpr std::string_view provisioner = "provisioner";

// A part of a chart's values that has keys of the table.
bool is_block(std::string_view holder) {
  return holder == block_name || holder == provisioner;
}

bool is_in_family(std::string_view key, std::string_view holder) {
  if (holder == provisioner) return key == "additionalTenants";
  if (holder == block_name && key == "structuredConfig") return true;
  return is_one_of(key, {"overrides", "global_overrides", "per_tenant_overrides"});
}

// Many charts have a `config`.
std::vector<const Member*> keys_of_table(const Value& values, std::string_view holder,
                                         bool is_of_tempo) {
  std::vector<const Member*> keys;
  for (const Member& member : values.members)
    if (is_in_family(member.key, holder) ||
        (is_of_tempo && member.key == "config" && is_text(&member.value)))
      keys.push_back(&member);
  return keys;
}

// Keys of Tempo's own block: who writes them next to tenants means tempo.yaml.
bool has_config_key(const Value* overrides) {
  return overrides != nullptr &&
         has_any_path(*overrides,
                      {"defaults", "per_tenant_override_config", "per_tenant_override_period",
                       "user_configurable_overrides", "enable_legacy_overrides"});
}

// Settings of tempo-distributed's pods. The other chart has some of Tempo's own settings under
// these names, below `tempo`.
bool has_components(const Value& values) {
  return std::ranges::any_of(values.members, [&](const Member& member) {
    if (member.key == "distributor" || member.key == "compactor") return true;
    return is_one_of(member.key,
                     {"ingester", "querier", "queryFrontend", "metricsGenerator", "liveStore",
                      "backendScheduler", "backendWorker", "blockBuilder"}) &&
           has_any_path(member.value,
                        {"replicas", "resources", "config", "autoscaling", "persistence",
                         "extraArgs", "extraEnv", "nodeSelector", "tolerations"});
  });
}

// Whether what is called `tempo` is all the values of a chart, and no block in them. Values that
// have Tempo's settings beside it are those of the chart itself, and not of an umbrella.
bool is_whole_chart(const Value& values, const Value& outer) {
  const bool is_block_of_single_binary =
      (has_any_path(values, {"retention", "receivers", "compactor.compaction"}) ||
       has_any_path(outer, {"persistence", "tempoQuery"})) &&
      !has_any_path(values, {"tempo", "traces", "gateway", "memcached", "compactor.config"});
  return !is_block_of_single_binary &&
         (has_components(values) ||
          has_any_path(values, {"tempo", "traces", "gateway", "memcached"})) &&
         !has_any_path(outer, {"traces.otlp", "storage.trace"});
}

// Returns the chart that values with components are for, or "" if they have none.
std::string_view evident_chart(const Value& values) {
  if (!has_components(values) && !has_any_path(values, {"tempo.structuredConfig"})) return {};
  return leans_to_single_binary(values) ? "tempo" : distributed_chart;
}

// The version that `values` were written for, going by their keys. `holder` is their own key.
std::string assumed_label(const Value& values, std::string_view holder, std::string_view name) {
  if (holder == provisioner || find_member(values, "structuredConfig"))
    return "tempo-distributed-2.0.0";
  const Value* overrides = find_member(values, "overrides");
  const bool is_new =
      find_member(values, "per_tenant_overrides") != nullptr || has_config_key(overrides);
  if (name == "tempo" || (name != distributed_chart && holder == block_name))
    return is_new ? "tempo-1.19.0" : "tempo-1.18.0";
  if (is_new) return "tempo-distributed-1.33.0";
  return is_text(overrides) ? "tempo-distributed-1.15.1" : "tempo-distributed-1.32.0";
}

// Whether a mapping can be the one with the keys of the table, where no chart is named.
bool looks_like_tempo(const Value& values, std::string_view holder) {
  if (holder.find(block_name) != std::string_view::npos) return true;
  // No other chart of Grafana's has these.
  const Words keys = {"per_tenant_overrides", "global_overrides", "metricsGenerator",
                      "multitenancyEnabled", "tempoQuery"};
  // In the block that both of Tempo's charts have.
  const Words in_block = {"structuredConfig", "storage", "receivers",
                          "retention",        "server",  "multitenancyEnabled"};
  const Value* block = find_member(values, block_name);
  return has_any_path(values, keys) ||
         (block != nullptr && (has_any_path(*block, keys) || has_any_path(*block, in_block)));
}

// Whether they have `overrides`, and in or beside them a setting that only Tempo has. This is also
// true of a tempo.yaml that is written as a mapping.
bool has_overrides_for_traces(const Value& values) {
  const Value* overrides = find_member(values, "overrides");
  if (overrides == nullptr) return false;
  return has_any_path(values, {"traces.otlp.grpc", "traces.otlp.http", "traces.jaeger",
                               "traces.zipkin", "storage.trace", "liveStore"}) ||
         std::ranges::any_of(overrides->members, [](const Member& tenant) {
           return has_any_path(
               tenant.value,
               {"ingestion.rate_limit_bytes", "ingestion.burst_size_bytes",
                "ingestion.max_traces_per_user", "global.max_bytes_per_trace",
                "compaction.block_retention", "metrics_generator", "ingestion_rate_limit_bytes",
                "max_traces_per_user", "max_bytes_per_trace", "metrics_generator_processors"});
         });
}

// Their charts have `overrides` and a `provisioner`, too.
bool is_of_other_database(std::string_view place) {
  return !has_any_word(place, {block_name}) && has_any_word(place, {"loki", "mimir", "pyroscope"});
}

class Search {
 public:
  Search(const Release& release, const ChartVersion& chart, const Texts& texts, TenantFiles& result)
      : release_(release), chart_(chart), texts_(texts), result_(result) {}

  std::vector<Installation> run(const ReleaseValues& values) {
    const bool has_chart = !release_.chart.name.empty();
    const ChartVersion& chart = has_chart ? release_.chart : chart_;
    static const Value none;
    const Value* own = find_path(values.merged, release_.subchart);
    if (own == nullptr) own = &none;
    visit(*own, {.path = values.root + release_.subchart + (release_.subchart.empty() ? "" : "."),
                 .is_root = true,
                 .names_chart = has_chart && !release_.is_chart_unknown,
                 .global_args = find_path(values.merged, "global.extraArgs"),
                 .chart = chart});
    // Values around those of a chart belong to an umbrella, unless they have tenants of their own.
    if (installations_.size() > 1 && installations_[0].values == own &&
        installations_[0].keys.empty())
      installations_.erase(installations_.begin());
    for (Installation& one : installations_) {
      one.is_complete = release_.is_complete;
      one.is_named =
          one.values == own && !release_.is_chart_unknown && is_in_table(base_name(chart.name));
      one.start = values.start;
      one.outer_global = find_member(values.merged, "global");
      one.release = &release_;
    }
    return std::move(installations_);
  }

 private:
  struct Context {
    std::string path = {};         // ends with '.', if not empty
    std::string_view holder = {};  // the key of the mapping
    bool is_root = false;          // of a chart's values
    bool is_below_root = false;
    bool names_chart = false;             // the file itself says which chart it is
    const Value* chart_values = nullptr;  // the mapping itself; in a block, the one above
    const Value* global_args = nullptr;
    ChartVersion chart = {};
  };

  // Where nobody says which chart it is, the keys do. An umbrella chart often calls
  // tempo-distributed `tempo`, as the chart calls a block of its own; then --chart names the one
  // below.
  static void recognize_chart(const Value& value, Context& context) {
    const auto name = base_name(context.chart.name);
    const bool may_be_subchart =
        context.holder == block_name &&
        (name != block_name || find_member(value, block_name) != nullptr) &&
        !(context.names_chart && is_in_table(name));
    if (may_be_subchart && is_whole_chart(value, *context.chart_values)) {
      context.holder = {};
      context.is_root = true;
      if (!is_in_table(name)) context.chart = {};
    }
    if (context.is_root && context.chart.name.empty()) context.chart.name = evident_chart(value);
  }

  void visit(const Value& value, Context context) {
    for (std::size_t i = 0; i < value.items.size(); ++i) {
      Context item = context;
      item.path += std::to_string(i) + '.';
      item.holder = {};
      item.is_root = false;
      visit(value.items[i], std::move(item));
    }
    if ((value.members.empty() && !context.is_root) || is_for_operator(value)) return;
    recognize_chart(value, context);
    if (!is_block(context.holder)) context.chart_values = &value;
    if (context.global_args == nullptr) context.global_args = find_path(value, "global.extraArgs");
    const bool has_keys = add_keys(value, context);
    for (const Member& member : value.members) {
      if (has_keys && is_in_family(member.key, context.holder)) continue;
      Context below = context;
      below.path += member.key + '.';
      below.holder = member.key;
      below.is_root = false;
      below.is_below_root = context.is_root;
      visit(member.value, std::move(below));
    }
  }

  // Whoever wrote it may think that it was checked.
  void note_unclaimed(const Value& values, const std::vector<const Member*>& keys,
                      const Context& context) {
    if (!context.is_root) return;
    const auto note = [&](const Member& member, const std::string& advice) {
      result_.unread.push_back({context.path + member.key, texts_.place(member),
                                "not known to be for a Tempo chart; " + advice});
    };
    if (context.chart.name.empty()) {
      if (string_of(find_member(values, "config")).find(':') != std::string_view::npos)
        note(*member_at(values, "config"), "name the chart with --chart");
    } else if (!keys.empty() && release_.is_chart_unknown && !is_below_other_database(context)) {
      // A typo can hide the one setting that would show them to be Tempo's.
      note(*keys.front(), "check what helm template prints");
    }
  }

  static bool are_tempos(const Value& values, const Context& context) {
    const auto name = base_name(context.chart.name);
    if (context.is_root && is_in_table(name)) return true;
    if (looks_like_tempo(values, context.holder) || names_tokens_passwords(values)) return true;
    const bool is_config = has_any_word(std::string(context.holder), {"config", "Config"});
    return !is_config && has_overrides_for_traces(values) && !is_below_other_database(context);
  }

  static bool is_below_other_database(const Context& context) {
    return is_of_other_database(context.path) ||
           is_of_other_database(context.path + std::string(base_name(context.chart.name)));
  }

  // The caller's version counts where the file has none, unless the file names Tempo's other chart.
  [[nodiscard]] std::optional<std::string> known_label(const ChartVersion& chart) const {
    if (auto label = label_of(chart)) return label;
    const auto name = base_name(chart.name);
    if (is_in_table(name) && name != base_name(chart_.name)) return std::nullopt;
    return label_of(chart_);
  }

  // Returns whether the mapping has keys of the table.
  bool add_keys(const Value& values, const Context& context) {
    const bool is_of_tempo = are_tempos(values, context);
    const auto keys = keys_of_table(values, context.holder, is_of_tempo);
    const bool is_own_root = context.is_root && context.chart.name.empty();
    const bool is_provisioner = context.holder == provisioner && !is_below_other_database(context);
    if (is_installation(values, context)) installation_of(context);
    if (!is_of_tempo) note_unclaimed(values, keys, context);
    if (keys.empty() || !(is_of_tempo || is_own_root || is_provisioner)) return false;
    const std::string label =
        known_label(context.chart)
            .value_or(assumed_label(values, context.holder, base_name(context.chart.name)));
    for (const Member* member : keys)
      if (const auto* row = row_of(*member, values, label, context);
          row != nullptr || member->key != "config")
        installation_of(context).keys.push_back({member, context.path + member->key, label, row});
    return true;
  }

  // In the values of tempo-distributed itself, `tempo` is not a subchart.
  static const ChartKey* row_of(const Member& member, const Value& values, const std::string& label,
                                const Context& context) {
    const bool is_in_chart = context.is_below_root && is_in_table(base_name(context.chart.name));
    const bool is_own_block = context.holder == block_name &&
                              label.starts_with(distributed_chart) &&
                              (is_in_chart || find_member(values, "structuredConfig") != nullptr);
    if (is_own_block && member.key != "structuredConfig") return nullptr;
    // Both charts read `config` only at the top. With --chart, another key may be a subchart.
    if (member.key == "config" && is_in_chart && !context.is_root &&
        (context.holder == block_name || context.names_chart))
      return nullptr;
    return find_key(label, context.holder, member.key);
  }

  static bool is_installation(const Value& values, const Context& context) {
    if (!context.is_root) return context.holder == distributed_chart;
    const bool has_storage =
        context.chart.name.empty() && find_path(values, "storage.trace") != nullptr;
    return has_storage || are_tempos(values, context);
  }

  // It is added if it is new.
  Installation& installation_of(const Context& context) {
    const auto known =
        std::ranges::find(installations_, context.chart_values, &Installation::values);
    if (known != installations_.end()) return *known;
    const auto name = base_name(context.chart.name);
    const auto block = is_block(context.holder) ? context.holder.size() + 1 : 0;
    return installations_.emplace_back(
        Installation{.values = context.chart_values,
                     .root = context.path.substr(0, context.path.size() - block),
                     .chart = std::string(is_in_table(name) ? name : ""),
                     .label = known_label(context.chart),
                     .global_args = context.global_args});
  }

  const Release& release_;
  const ChartVersion& chart_;
  const Texts& texts_;
  TenantFiles& result_;
  std::vector<Installation> installations_;
};

}  // namespace

std::vector<Installation> installations_in(const ReleaseValues& values, const ChartVersion& chart,
                                           const Texts& texts, TenantFiles& result) {
  if (base_name(values.release.chart.name) == tenants_chart) return {};
  return Search(values.release, chart.name == tenants_chart ? ChartVersion() : chart, texts, result)
      .run(values);
}

}  // namespace tempo_admission::helm
