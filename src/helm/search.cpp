#include "helm/search.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "helm/value_trees.hpp"
#include "tempo_admission/helm/operator_files.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::find_member;
using yaml::Member;
using yaml::Value;

constexpr std::array<std::string_view, 3> family = {"overrides", "global_overrides",
                                                    "per_tenant_overrides"};

constexpr std::string_view distributed_chart = "tempo-distributed";
constexpr std::string_view block_name = "tempo";
constexpr std::string_view provisioner = "provisioner";

// A part of a chart's values that has keys of the table.
bool is_block(std::string_view holder) {
  return holder == block_name || holder == provisioner;
}

// Many charts have a `config`.
bool is_config_text(const Member& member) {
  return member.key == "config" && is_text(&member.value);
}

bool is_in_family(std::string_view key, std::string_view holder) {
  if (holder == provisioner) return key == "additionalTenants";
  if (holder == block_name && key == "structuredConfig") return true;
  return std::ranges::find(family, key) != family.end();
}

std::vector<const Member*> keys_of_table(const Value& values, std::string_view holder,
                                         bool is_of_tempo) {
  std::vector<const Member*> keys;
  for (const Member& member : values.members)
    if (is_in_family(member.key, holder) || (is_of_tempo && is_config_text(member)))
      keys.push_back(&member);
  return keys;
}

bool mentions(std::string_view text, std::string_view word) {
  return text.find(word) != std::string_view::npos;
}

// Values that have these beside `tempo` are those of the chart itself, and not of an umbrella.
bool has_own_settings(const Value* values) {
  return values != nullptr && (find_path(*values, "traces.otlp") != nullptr ||
                               find_path(*values, "storage.trace") != nullptr);
}

// Their charts have `overrides` and a `provisioner`, too.
bool is_of_other_database(std::string_view place) {
  return !mentions(place, block_name) &&
         (mentions(place, "loki") || mentions(place, "mimir") || mentions(place, "pyroscope"));
}

}  // namespace

void Search::run(const ReleaseValues& values) {
  const Release& release = values.release;
  const bool has_chart = !release.chart.name.empty();
  Context context{.path = values.root,
                  .is_root = true,
                  .is_secret = values.is_secret,
                  .names_chart = has_chart && !release.is_chart_unknown,
                  .is_chart_unknown = release.is_chart_unknown,
                  .global_args = find_path(values.merged, "global.extraArgs"),
                  .chart = has_chart ? release.chart : chart_,
                  .ignored_document = values.ignored_document};
  static const Value none;
  const Value* own = find_path(values.merged, release.subchart);
  if (own == nullptr) own = &none;
  if (!release.subchart.empty()) context.path += release.subchart + '.';
  const auto first = installations_.size();
  const auto name = base_name((has_chart ? release.chart : chart_).name);
  visit(*own, std::move(context));
  // Values around those of a chart belong to an umbrella, unless they have tenants of their own.
  if (installations_.size() > first + 1 && installations_[first].values == own &&
      std::ranges::count(found_, own, &Found::values) == 0)
    installations_.erase(installations_.begin() + static_cast<std::ptrdiff_t>(first));
  for (Installation& one : std::span(installations_).subspan(first)) {
    one.is_complete = release.is_complete;
    one.is_named = one.values == own && !release.is_chart_unknown && is_in_table(name);
    one.start = values.start;
  }
}

// What the mapping says about itself and what is below it.
void Search::recognize(const Value& value, Context& context) {
  recognize_chart(value, context);
  if (!is_block(context.holder)) context.chart_values = &value;
  if (context.global_args == nullptr) context.global_args = find_path(value, "global.extraArgs");
}

// Where nobody says which chart it is, the keys do. An umbrella chart often calls tempo-distributed
// `tempo`, as the chart calls a block of its own; then --chart names the one below.
void Search::recognize_chart(const Value& value, Context& context) {
  const auto name = base_name(context.chart.name);
  const bool may_be_subchart = context.holder == block_name &&
                               (name != block_name || find_member(value, block_name) != nullptr) &&
                               !(context.names_chart && is_in_table(name));
  if (may_be_subchart && is_whole_chart(value) && !has_own_settings(context.chart_values)) {
    context.holder = {};
    context.is_root = true;
    if (!is_in_table(name)) context.chart = {};
  }
  if (context.is_root && context.chart.name.empty() && is_for_distributed(value))
    context.chart.name = distributed_chart;
}

void Search::visit(const Value& value, Context context) {
  visit_items(value, context);
  if ((value.members.empty() && !context.is_root) || is_for_operator(value)) return;
  recognize(value, context);
  const bool has_keys = add_keys(value, context);
  for (const Member& member : value.members) {
    if (has_keys && is_in_family(member.key, context.holder)) continue;
    if (member.loss != yaml::Loss::none) duplicates_.push_back(&member);
    Context below = context;
    below.path += member.key + '.';
    below.holder = member.key;
    below.is_root = false;
    below.is_below_root = context.is_root;
    visit(member.value, std::move(below));
  }
}

void Search::visit_items(const Value& value, const Context& context) {
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    Context item = context;
    item.path += std::to_string(i) + '.';
    item.holder = {};
    item.is_root = false;
    visit(value.items[i], std::move(item));
  }
}

// Whoever wrote it may think that it was checked.
void Search::note_config(const Value& values, const Context& context) {
  const auto config = std::ranges::find_if(values.members, is_config_text);
  const bool is_own_root = context.is_root && context.chart.name.empty();
  if (config == values.members.end() || !is_own_root) return;
  if (std::get<std::string>(config->value.scalar).find(':') == std::string::npos) return;
  note_unclaimed(*config, "name the chart with --chart", context);
}

// A typo can hide the one setting that would show them to be Tempo's.
void Search::note_overrides(const Member& overrides, const Context& context) {
  if (!context.is_root || !context.is_chart_unknown || is_below_other_database(context)) return;
  note_unclaimed(overrides, "check what helm template prints", context);
}

void Search::note_unclaimed(const Member& member, const std::string& advice,
                            const Context& context) {
  unread_.push_back({.path = context.path + member.key,
                     .position = texts_.place(member.written, member.value.text),
                     .reason = "nothing says that it is Tempo's; " + advice,
                     .is_secret = context.is_secret});
}

bool Search::are_tempos(const Value& values, const Context& context) {
  const auto name = base_name(context.chart.name);
  if (context.is_root && is_in_table(name)) return true;
  if (looks_like_tempo(values, context.holder) || names_tokens_passwords(values)) return true;
  const bool is_config = mentions(context.holder, "config") || mentions(context.holder, "Config");
  return !is_config && has_overrides_for_traces(values) && !is_below_other_database(context);
}

bool Search::is_below_other_database(const Context& context) {
  return is_of_other_database(context.path) ||
         is_of_other_database(context.path + std::string(base_name(context.chart.name)));
}

// The caller's version counts where the file has none, unless the file names Tempo's other chart.
std::optional<std::string> Search::known_label(const ChartVersion& chart) const {
  if (auto label = label_of(chart)) return label;
  const auto name = base_name(chart.name);
  if (is_in_table(name) && name != base_name(chart_.name)) return std::nullopt;
  return label_of(chart_);
}

// Returns whether the mapping has keys of the table.
bool Search::add_keys(const Value& values, const Context& context) {
  const auto name = base_name(context.chart.name);
  const bool is_of_tempo = are_tempos(values, context);
  if (!is_of_tempo) note_config(values, context);
  const auto keys = keys_of_table(values, context.holder, is_of_tempo);
  const bool is_own_root = context.is_root && context.chart.name.empty();
  const bool is_provisioner = context.holder == provisioner && !is_below_other_database(context);
  const bool may_be_tempos = is_of_tempo || is_own_root || is_provisioner;
  if (is_installation(values, context)) add_installation(context);
  if (keys.empty()) return false;
  if (!may_be_tempos) {
    note_overrides(*keys.front(), context);
    return false;
  }
  const auto known = known_label(context.chart);
  const std::string label = known ? *known : assumed_label(values, context.holder, name);
  for (const Member* member : keys)
    add(*member, context,
        {.label = label, .is_assumed = !known, .row = row_of(*member, values, label, context)});
  return true;
}

// In the values of tempo-distributed itself, `tempo` is not a subchart.
const ChartKey* Search::row_of(const Member& member, const Value& values, const std::string& label,
                               const Context& context) {
  const bool is_in_chart = context.is_below_root && is_in_table(base_name(context.chart.name));
  const bool is_own_block = context.holder == block_name && label.starts_with(distributed_chart) &&
                            (is_in_chart || find_member(values, "structuredConfig") != nullptr);
  if (is_own_block && member.key != "structuredConfig") return nullptr;
  return find_key(label, context.holder, member.key);
}

void Search::add(const Member& member, const Context& context, Found found) {
  if (found.row == nullptr && member.key == "config") return;
  found.member = &member;
  found.path = context.path + member.key;
  found.root = root_of(context);
  found.values = context.chart_values;
  add_installation(context);
  found.is_secret = context.is_secret;
  found.ignored_document = context.ignored_document;
  found_.push_back(std::move(found));
}

bool Search::is_installation(const Value& values, const Context& context) {
  if (!context.is_root) return context.holder == distributed_chart;
  const bool has_storage =
      context.chart.name.empty() && find_path(values, "storage.trace") != nullptr;
  return has_storage || are_tempos(values, context);
}

std::string Search::root_of(const Context& context) {
  const auto own = is_block(context.holder) ? context.holder.size() + 1 : 0;
  return context.path.substr(0, context.path.size() - own);
}

void Search::add_installation(const Context& context) {
  if (std::ranges::count(installations_, context.chart_values, &Installation::values) > 0) return;
  const auto name = base_name(context.chart.name);
  installations_.push_back({.values = context.chart_values,
                            .root = root_of(context),
                            .chart = std::string(is_in_table(name) ? name : ""),
                            .label = known_label(context.chart),
                            .global_args = context.global_args,
                            .is_secret = context.is_secret});
}

}  // namespace tempo_admission::helm
