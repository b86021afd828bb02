#include "policy/model/dated_limits.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {
namespace {

using Bound = std::optional<tempo::FieldValue> Limit::*;

// Moves the bound into a limit of its own, so that the other demands stay on the excepted tenants.
Limit split_off(Bound bound, Limit& general, const Globs& excepted) {
  Limit part = general;
  part.min = part.max = std::nullopt;
  part.allowed.clear();
  part.pattern = nullptr;
  part.required = part.forbidden = false;
  part.*bound = std::exchange(general.*bound, std::nullopt);
  part.except.insert(part.except.end(), excepted.begin(), excepted.end());
  return part;
}

// `limit_in` returns the Limit of an entry.
template <class Entry>
void apply_exceptions(Bound bound, std::vector<Entry>& entries, const auto& limit_in) {
  std::map<std::string, Globs> excepted;  // by path
  for (Entry& entry : entries)
    if (const Limit& limit = limit_in(entry); limit.until && limit.*bound)
      std::ranges::copy(limit.tenants, std::back_inserter(excepted[limit.path]));
  std::vector<Entry> parts;
  for (Entry& entry : entries) {
    Limit& general = limit_in(entry);
    if (general.until || !(general.*bound) || !excepted.contains(general.path)) continue;
    limit_in(parts.emplace_back(entry)) = split_off(bound, general, excepted[general.path]);
  }
  entries.insert(entries.end(), parts.begin(), parts.end());
}

template <class Entry>
std::vector<Entry> entries_at(std::optional<std::chrono::sys_seconds> now,
                              std::vector<Entry> entries, const auto& limit_in) {
  std::erase_if(entries, [&](Entry& entry) { return is_past(limit_in(entry).until, now); });
  for (const Bound bound : {&Limit::min, &Limit::max}) apply_exceptions(bound, entries, limit_in);
  std::erase_if(entries, [&](Entry& entry) { return !limit_in(entry).demands_something(); });
  return entries;
}

}  // namespace

std::vector<Limit> limits_at(std::optional<std::chrono::sys_seconds> now,
                             std::vector<Limit> limits) {
  return entries_at(now, std::move(limits), std::identity());
}

std::vector<RetentionLimit> limits_at(std::optional<std::chrono::sys_seconds> now,
                                      std::vector<RetentionLimit> limits) {
  return entries_at(now, std::move(limits), std::mem_fn(&RetentionLimit::limit));
}

}  // namespace tempo_admission::policy
