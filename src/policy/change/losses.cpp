#include "policy/change/losses.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "policy/change/harm_words.hpp"
#include "policy/change/harms.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_loss_findings = 20;  // those beyond are one finding for each code
// Of the names in one printed suppression. It ends a hint, and redact() cuts those at 4 KiB.
constexpr std::size_t max_confirmed_bytes = 3000;
constexpr std::chrono::days time_to_confirm{7};

std::string_view code_of(const Harm& harm) {
  return harm.is_certain() ? code::change_loses_traces.code : code::change_not_known.code;
}

// "48h" and "2d" are one value.
bool is_same_value(const std::string& confirmed, const Harm& harm, const std::string& value) {
  if (confirmed == value) return true;
  return harm.to == Harm::To::retention && harm.after->is_known() &&
         parse_go_duration(confirmed) == harm.after->number;
}

// With a value, the names are meant literally: "*" is the block of that name, and no name stands
// for a cause in tempo.yaml.
bool is_for_tenant(const Suppression& one, const Harm& harm) {
  if (one.new_value.empty())
    return one.tenants.empty() || matches_any(one.tenants, harm.tenant.substr(0, max_tenant_bytes));
  return one.tenants.empty() ? harm.changed_block.empty()
                             : is_one_of(harm.changed_block, one.tenants);
}

const Suppression* confirmation_of(const Harm& harm, const Model& model, const Occasion& occasion) {
  for (const Suppression& one : model.suppressions) {
    if (one.code != code_of(harm) || one.has_expired(occasion.now)) continue;
    const bool is_here = one.namespaces.empty() || occasion.namespace_name.empty() ||
                         matches_any(one.namespaces, occasion.namespace_name);
    if (is_here && is_for_tenant(one, harm) &&
        (one.new_value.empty() || is_same_value(one.new_value, harm, new_value_of(harm))))
      return &one;
  }
  return nullptr;
}

// A JSON string is YAML too, whatever the name.
std::string quoted_list(const std::vector<std::string_view>& names) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_list();
  for (const std::string_view name : names) json.item(name);
  json.end_list();
  return out.take();
}

// The entry of `suppressions` that confirms these harms, and no others.
std::string confirmation_for(std::span<const Harm> harms, const Occasion& occasion) {
  std::vector<std::string_view> blocks;
  std::size_t bytes = 0;
  std::size_t left_out = 0;
  for (const Harm& harm : harms) {
    if (harm.changed_block.empty()) continue;
    bytes += harm.changed_block.size() + std::string_view(R"("", )").size();
    if (bytes <= max_confirmed_bytes)
      blocks.push_back(harm.changed_block);
    else
      ++left_out;
  }
  std::string entry = "- {code: " + std::string(code_of(harms.front()));
  if (!occasion.namespace_name.empty())
    entry += ", namespaces: " + quoted_list({occasion.namespace_name});
  if (!blocks.empty()) entry += ", tenants: " + quoted_list(blocks);
  entry += ", newValue: \"" + new_value_of(harms.front()) + '"';
  if (occasion.now) {
    const auto last_day = std::chrono::floor<std::chrono::days>(*occasion.now) + time_to_confirm;
    entry += ", until: \"" + text_of_day(last_day) + '"';
  }
  entry += ", reason: intended}";
  if (left_out == 0) return entry;
  return entry + "  # the next run prints an entry for " + counted(left_out, "other tenant");
}

// Harms with one cause.
struct HarmGroup {
  const Suppression* confirmed_by = nullptr;
  std::vector<Harm> harms = {};
  bool has_one_cause = true;
};

bool hides_something(const Harm& harm) {
  return harm.hidden.before || harm.hidden.after || harm.hidden.tenant;
}

// The entry that confirms a harm has its new value, and the name of the changed block.
bool hides_confirmation(const Harm& harm) {
  return harm.hidden.after || (harm.hidden.tenant && harm.changed_block == harm.tenant);
}

// What is missing is said once, whatever it hides. A hidden value tells no two causes apart.
auto cause_of(const Harm& harm) {
  const bool is_certain = harm.is_certain();
  return std::tuple(harm.missing, harm.to == Harm::To::retention, harm.changed_block.empty(),
                    is_certain ? harm.to : Harm::To::storage,
                    is_certain && !harm.hidden.before ? harm.before->number : 0,
                    harm.hidden.after ? "" : new_value_of(harm), harm.rests_on_neighbour,
                    hides_confirmation(harm));
}

std::vector<HarmGroup> grouped_by_cause(const std::vector<Harm>& harms, const Model& model,
                                        const Occasion& occasion) {
  std::vector<HarmGroup> groups;
  std::map<std::pair<const Suppression*, decltype(cause_of({}))>, std::size_t> numbers;
  std::map<std::pair<bool, std::string_view>, std::size_t> beyond_cap;
  for (const Harm& harm : harms) {
    const Suppression* confirmed = confirmation_of(harm, model, occasion);
    const std::pair key(confirmed, cause_of(harm));
    const auto known = numbers.find(key);
    const bool has_room = known != numbers.end() || numbers.size() < max_loss_findings;
    const std::size_t number =
        has_room ? numbers.try_emplace(key, groups.size()).first->second
                 : beyond_cap.try_emplace({confirmed != nullptr, code_of(harm)}, groups.size())
                       .first->second;
    if (number == groups.size())
      groups.push_back({.confirmed_by = confirmed, .has_one_cause = has_room});
    groups[number].harms.push_back(harm);
  }
  return groups;
}

// At the new value if that is written, else at the block that applies.
void locate_loss(const Harm& harm, Loss& loss) {
  Diagnostic& what = loss.finding.what;
  const bool is_in_block = harm.to == Harm::To::retention && harm.after->field.empty();
  if (harm.changed_block.empty() && !is_in_block) {
    what.position = harm.after->position;
    loss.text = harm.after->layer;
    return;
  }
  loss.file = TextFormat::overrides;
  what.position =
      is_in_block && harm.after->position.known() ? harm.after->position : harm.block_position;
}

Diagnostic describe_group(const HarmGroup& group, std::string_view writer) {
  return std::ranges::any_of(group.harms, hides_something) ? describe_hidden_harms(group.harms)
                                                           : describe_harms(group.harms, writer);
}

// Without the neighbour the effect would not be known, so it is refused only if such changes are.
bool only_warns_of(const HarmGroup& group, const Model& model) {
  return std::ranges::all_of(group.harms, &Harm::rests_on_neighbour) &&
         FindingCollector(model, {}).severity_of(diagnostic(code::change_not_known, {}, "")) !=
             Severity::error;
}

Loss loss_of(const HarmGroup& group, const Model& model, const Occasion& occasion) {
  const Harm& first = group.harms.front();
  const bool is_secret = occasion.has_secret && first.to == Harm::To::retention;
  Loss loss{
      .finding = {.rule = {},
                  .mode = model.loss_mode,
                  .key = {},
                  .what = is_secret ? describe_secret_retention(first)
                                    : describe_group(group, occasion.writer)},
      .handling = {.only_warns = only_warns_of(group, model), .confirmation = group.confirmed_by}};
  Diagnostic& what = loss.finding.what;
  locate_loss(first, loss);
  if (is_secret) return loss;
  if (group.has_one_cause && group.confirmed_by == nullptr && !hides_confirmation(first)) {
    loss.finding.confirmation = confirmation_for(group.harms, occasion);
    what.hint += or_confirm + loss.finding.confirmation;
  }
  for (const Harm& harm : group.harms)
    if (harm.to == Harm::To::retention)
      loss.tenants.emplace_back(harm.tenant.empty() ? "*" : harm.tenant);
  return loss;
}

// A gap that hides the retention hides the storage too.
void drop_repeated_doubts(std::vector<Harm>& harms) {
  std::vector<std::string_view> said;
  for (const Harm& harm : harms)
    if (harm.to == Harm::To::retention && !harm.is_certain() && !is_one_of(harm.missing, said))
      said.push_back(harm.missing);
  std::erase_if(harms, [&](const Harm& harm) {
    if (harm.to == Harm::To::retention || harm.is_certain()) return false;
    const bool is_said = is_one_of(harm.missing, said);
    said.push_back(harm.missing);
    return is_said;
  });
}

}  // namespace

std::vector<Loss> losses_of(const Model& model, const Occasion& occasion, std::vector<Harm> harms) {
  std::vector<Loss> losses;
  drop_repeated_doubts(harms);
  for (const HarmGroup& group : grouped_by_cause(harms, model, occasion))
    losses.push_back(loss_of(group, model, occasion));
  std::ranges::stable_partition(losses, [](const Loss& loss) {
    return loss.finding.what.code == code::change_loses_traces.code;
  });
  return losses;
}

void doubt_all(std::vector<Harm>& harms, std::string_view why) {
  for (Harm& harm : harms)
    if (harm.is_certain()) harm.missing = why;
}

}  // namespace tempo_admission::policy
