#include "helm/running_tempo.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <variant>

#include "helm/texts.hpp"
#include "tempo_admission/base/go_flag.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::find_member;
using yaml::Value;

constexpr std::string_view expand_env_flag = "config.expand-env";

// The chart `tempo` writes "-KEY=VALUE", or only "-KEY" for an empty value, and that includes
// false.
std::string argument_of(const yaml::Member& member) {
  const auto* value = std::get_if<std::string>(&member.value.scalar);
  return '-' + member.key + (value == nullptr || value->empty() ? "" : '=' + *value);
}

// Of a list or a mapping of arguments; the last one wins.
std::optional<bool> expansion_in(const Value* arguments) {
  std::optional<bool> last;
  if (arguments == nullptr) return last;
  for (const Value& item : arguments->items)
    if (const auto expands = go_bool_flag(text_at(item, ""), expand_env_flag)) last = expands;
  for (const yaml::Member& member : arguments->members)
    if (const auto expands = go_bool_flag(argument_of(member), expand_env_flag)) last = expands;
  return last;
}

std::optional<bool> is_enabled(const Value& values, const std::string& block) {
  const Value* enabled = find_path(values, block + ".enabled");
  const bool* is_on = enabled == nullptr ? nullptr : std::get_if<bool>(&enabled->scalar);
  return is_on == nullptr ? std::nullopt : std::optional(*is_on);
}

// Components that not every installation runs count if the values mention them.
bool all_components_expand(const Value& values) {
  constexpr std::array always{"distributor", "querier", "queryFrontend"};
  constexpr std::array others{"ingester",     "compactor",        "metricsGenerator", "liveStore",
                              "blockBuilder", "backendScheduler", "backendWorker"};
  const auto expands = [&values](const std::string& name) {
    return expansion_in(find_path(values, name + ".extraArgs")).value_or(false);
  };
  return std::ranges::all_of(always, expands) &&
         std::ranges::all_of(others, [&](const std::string& name) {
           const bool runs =
               is_enabled(values, name).value_or(find_member(values, name) != nullptr);
           return !runs || expands(name);
         });
}

// Without a digest. A number does not count: Helm writes 2.10 as 2.1.
std::string tag_at(const Value& values, std::string_view path) {
  const Value* value = find_path(values, path);
  const auto* tag = value == nullptr ? nullptr : std::get_if<std::string>(&value->scalar);
  return tag == nullptr ? std::string() : tag->substr(0, tag->find('@'));
}

}  // namespace

RunningTempo running_tempo(const Value& values, std::string_view label, const Value* global_args) {
  if (!label.starts_with("tempo-distributed"))
    return {.image_tag = tag_at(values, "tempo.tag"),
            .expands_env = expansion_in(find_path(values, "tempo.extraArgs")).value_or(false)};
  const bool has_other_image = is_enabled(values, "enterprise").value_or(false);
  // The chart writes the global arguments after those of a component.
  return {.image_tag = has_other_image ? "" : tag_at(values, "tempo.image.tag"),
          .expands_env = expansion_in(global_args).value_or(all_components_expand(values))};
}

}  // namespace tempo_admission::helm
