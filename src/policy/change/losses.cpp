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
#include "policy/change/loss_causes.hpp"
#include "policy/change/loss_messages.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_loss_findings = 20;  // those beyond are one finding for each code
// Of the names in one printed suppression. It ends a hint, and redact() cuts those at 4 KiB.
constexpr std::size_t max_confirmed_bytes = 3000;
constexpr std::chrono::days time_to_confirm{7};

std::string_view code_of(const LossCause& cause) {
  return cause.is_certain() ? code::change_loses_traces.code : code::change_not_known.code;
}

// "48h" and "2d" are one value. An entry without a value is for any.
bool is_same_value(const std::string& confirmed, const LossCause& cause, const std::string& value) {
  if (confirmed.empty() || confirmed == value) return true;
  return cause.kind == LossCause::Kind::retention && cause.after->is_known() &&
         parse_go_duration(confirmed) == cause.after->number;
}

// With a value, the names are meant literally: "*" is the block of that name, and no name stands
// for a cause in tempo.yaml.
bool is_for_tenant(const Suppression& one, const LossCause& cause) {
  if (one.new_value.empty())
    return one.tenants.empty() ||
           matches_any(one.tenants, cause.tenant.substr(0, max_tenant_bytes));
  return one.tenants.empty() ? cause.changed_block.empty()
                             : is_one_of(cause.changed_block, one.tenants);
}

std::string name_of_write(const ChangeContext& context) {
  constexpr std::size_t digits = 12;
  return "write-" + context.digest_of_write.substr(0, digits);
}

bool confirms_write(const Suppression& one, const LossCause& cause, const ChangeContext& context) {
  return !context.digest_of_write.empty() && one.new_value == name_of_write(context) &&
         (one.tenants.empty() || is_one_of(cause.changed_block, one.tenants));
}

// A review that does not see the pod prints this entry for a variable, so it also holds where the
// variable's value is seen.
bool confirms_variable(const Suppression& one, const LossCause& cause) {
  return cause.after->is_from_literal && one.code == code::change_not_known.code &&
         one.new_value == "unknown";
}

bool hides_block(const LossCause& cause) {
  return cause.hidden.tenant && cause.changed_block == cause.tenant;
}

const Suppression* confirmation_of(const LossCause& cause, const Model& model,
                                   const ChangeContext& context) {
  for (const Suppression& one : model.suppressions) {
    const bool is_for_variable = confirms_variable(one, cause);
    if ((one.code != code_of(cause) && !is_for_variable) || one.has_expired(context.now)) continue;
    const bool is_here = one.namespaces.empty() || context.namespace_name.empty() ||
                         matches_any(one.namespaces, context.namespace_name);
    if (!is_here) continue;
    const bool has_value =
        is_for_variable || is_same_value(one.new_value, cause, new_value_of(cause));
    if ((has_value && is_for_tenant(one, cause)) || confirms_write(one, cause, context))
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

// The entry of `suppressions` that confirms these causes, and no others.
std::string confirmation_for(std::span<const LossCause> causes, const std::string& new_value,
                             const ChangeContext& context) {
  std::vector<std::string_view> blocks;
  std::size_t bytes = 0;
  std::size_t left_out = 0;
  for (const LossCause& cause : causes) {
    if (cause.changed_block.empty() || hides_block(cause)) continue;
    bytes += cause.changed_block.size() + std::string_view(R"("", )").size();
    if (bytes <= max_confirmed_bytes)
      blocks.push_back(cause.changed_block);
    else
      ++left_out;
  }
  std::string entry = "- {code: " + std::string(code_of(causes.front()));
  if (!context.namespace_name.empty())
    entry += ", namespaces: " + quoted_list({context.namespace_name});
  if (!blocks.empty()) entry += ", tenants: " + quoted_list(blocks);
  entry += ", newValue: \"" + new_value + '"';
  if (context.now) {
    const auto last_day = std::chrono::floor<std::chrono::days>(*context.now) + time_to_confirm;
    entry += ", until: \"" + text_of_day(last_day) + '"';
  }
  entry += ", reason: intended}";
  if (left_out == 0) return entry;
  return entry + "  # the next run prints an entry for " + counted(left_out, "other tenant");
}

// Causes that make one finding. They differ only in their tenants, unless they are beyond the cap.
struct CauseGroup {
  const Suppression* confirmed_by = nullptr;
  std::vector<LossCause> causes = {};
  bool is_uniform = true;
};

bool hides_something(const LossCause& cause) {
  return cause.hidden.before || cause.hidden.after || cause.hidden.tenant;
}

// The entry that confirms a cause has its new value, and the name of the changed block.
bool hides_confirmation(const LossCause& cause) {
  return cause.hidden.after || hides_block(cause);
}

// Uncertain causes are grouped by what is missing. A value that must not be shown is left out,
// because the grouping would reveal it.
auto grouping_key(const LossCause& cause) {
  const bool is_certain = cause.is_certain();
  return std::tuple(cause.missing, cause.kind == LossCause::Kind::retention,
                    cause.changed_block.empty(), is_certain ? cause.kind : LossCause::Kind::storage,
                    is_certain && !cause.hidden.before ? cause.before->number : 0,
                    cause.hidden.after ? "" : new_value_of(cause), cause.rests_on_neighbour(),
                    hides_confirmation(cause), hides_block(cause), cause.is_undo(),
                    cause.is_of_onboarded);
}

std::vector<CauseGroup> in_groups(const std::vector<LossCause>& causes, const Model& model,
                                  const ChangeContext& context) {
  std::vector<CauseGroup> groups;
  std::map<std::pair<const Suppression*, decltype(grouping_key({}))>, std::size_t> numbers;
  std::map<std::pair<bool, std::string_view>, std::size_t> beyond_cap;
  for (const LossCause& cause : causes) {
    const Suppression* confirmed = confirmation_of(cause, model, context);
    const std::pair key(confirmed, grouping_key(cause));
    const auto known = numbers.find(key);
    const bool has_room = known != numbers.end() || numbers.size() < max_loss_findings;
    const std::size_t number =
        has_room ? numbers.try_emplace(key, groups.size()).first->second
                 : beyond_cap.try_emplace({confirmed != nullptr, code_of(cause)}, groups.size())
                       .first->second;
    if (number == groups.size())
      groups.push_back({.confirmed_by = confirmed, .is_uniform = has_room});
    groups[number].causes.push_back(cause);
  }
  return groups;
}

// At the new value if that is written, else at the block that applies.
void locate_loss(const LossCause& cause, Loss& loss) {
  Diagnostic& what = loss.finding.what;
  const bool is_in_block = cause.kind == LossCause::Kind::retention && cause.after->field.empty();
  if (cause.changed_block.empty() && !is_in_block) {
    what.position = cause.after->position;
    loss.text = cause.after->layer;
    return;
  }
  loss.file = TextFormat::overrides;
  what.position =
      is_in_block && cause.after->position.known() ? cause.after->position : cause.block_position;
}

Diagnostic describe_group(const CauseGroup& group, std::string_view writer) {
  return std::ranges::any_of(group.causes, hides_something) ? describe_hidden_loss(group.causes)
                                                            : describe_loss(group.causes, writer);
}

// A finding is enforced as the strictest of its causes.
Enforcement enforcement_of_group(const CauseGroup& group, const Model& model, Write write) {
  Enforcement strictest = Enforcement::warn;
  for (const LossCause& cause : group.causes) {
    const Enforcement own = enforcement_of(cause.evidence, model, write);
    if (own == Enforcement::confirm) return own;
    if (own == Enforcement::by_severity) strictest = own;
  }
  return strictest;
}

// Adds what else the writer can do, besides keeping the old value.
void add_ways_on(const CauseGroup& group, const ChangeContext& context, Finding& finding) {
  const LossCause& first = group.causes.front();
  std::string& hint = finding.what.hint;
  if (std::ranges::all_of(group.causes, &LossCause::is_undo)) {
    hint = "this undoes the last change, so it needs no confirmation";
    finding.is_undo = true;
    return;
  }
  if (first.rests_on_neighbour() && !context.neighbour.empty())
    hint += "; or first roll out that retention in the ConfigMap " + in_quotes(context.neighbour);
  if (first.lasts_until_restart)
    hint +=
        "; or first roll out the new tempo.yaml alone, because running pods reload only the "
        "tenants";
  const bool names_value = group.is_uniform && !hides_confirmation(first);
  if (group.confirmed_by != nullptr || (!names_value && context.digest_of_write.empty())) return;
  finding.confirmation = confirmation_for(
      group.causes, names_value ? new_value_of(first) : name_of_write(context), context);
  hint += or_confirm + finding.confirmation;
}

Loss loss_of(const CauseGroup& group, const Model& model, const ChangeContext& context) {
  const LossCause& first = group.causes.front();
  const bool is_secret = context.has_secret && first.kind == LossCause::Kind::retention;
  const Enforcement enforcement = enforcement_of_group(group, model, context.write);
  Loss loss{.finding = {.rule = {},
                        .mode = model.loss_mode,
                        .key = {},
                        .what = is_secret ? describe_secret_retention(first)
                                          : describe_group(group, context.writer)},
            .handling = {.only_warns = enforcement == Enforcement::warn,
                         .confirmation = group.confirmed_by}};
  if (enforcement == Enforcement::confirm) loss.finding.what.severity = Severity::error;
  loss.is_of_onboarded = std::ranges::all_of(group.causes, &LossCause::is_of_onboarded);
  locate_loss(first, loss);
  if (is_secret) return loss;
  add_ways_on(group, context, loss.finding);
  for (const LossCause& cause : group.causes)
    if (cause.kind == LossCause::Kind::retention)
      loss.tenants.emplace_back(cause.tenant.empty() ? "*" : cause.tenant);
  return loss;
}

// A gap that hides the retention hides the storage too.
void drop_repeated_unknowns(std::vector<LossCause>& causes) {
  std::vector<std::string_view> said;
  for (const LossCause& cause : causes)
    if (cause.kind == LossCause::Kind::retention && !cause.is_certain() &&
        !is_one_of(cause.missing, said))
      said.push_back(cause.missing);
  std::erase_if(causes, [&](const LossCause& cause) {
    if (cause.kind == LossCause::Kind::retention || cause.is_certain()) return false;
    const bool is_said = is_one_of(cause.missing, said);
    said.push_back(cause.missing);
    return is_said;
  });
}

}  // namespace

std::vector<Loss> losses_of(const Model& model, const ChangeContext& context,
                            std::vector<LossCause> causes) {
  std::vector<Loss> losses;
  drop_repeated_unknowns(causes);
  for (const CauseGroup& group : in_groups(causes, model, context))
    losses.push_back(loss_of(group, model, context));
  std::ranges::stable_partition(losses, [](const Loss& loss) {
    return loss.finding.what.code == code::change_loses_traces.code;
  });
  return losses;
}

void downgrade_if_losses_only_warn(std::vector<LossCause>& causes, const Model& model) {
  if (FindingCollector(model, {}).is_error(code::change_loses_traces)) return;
  for (LossCause& cause : causes)
    if (cause.is_certain()) cause.missing = new_file_is_refused;
}

}  // namespace tempo_admission::policy
