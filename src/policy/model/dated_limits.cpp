#include "policy/model/dated_limits.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <optional>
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

template <class Entry>
void apply_exceptions(Bound bound, std::vector<Entry>& entries) {
  std::vector<const Entry*> exceptions;
  for (const Entry& entry : entries)
    if (limit_in(entry).until && limit_in(entry).*bound) exceptions.push_back(&entry);
  std::vector<Entry> parts;
  for (Entry& general : entries) {
    if (!(limit_in(general).*bound)) continue;
    Globs excepted;
    for (const Entry* exception : exceptions)
      if (may_replace(*exception, general))
        std::ranges::copy(limit_in(*exception).tenants, std::back_inserter(excepted));
    if (!excepted.empty())
      limit_in(parts.emplace_back(general)) = split_off(bound, limit_in(general), excepted);
  }
  entries.insert(entries.end(), parts.begin(), parts.end());
}

template <class Entry>
std::vector<Entry> entries_at(std::optional<std::chrono::sys_seconds> now,
                              std::vector<Entry> entries) {
  std::erase_if(entries, [&](const Entry& entry) { return is_past(limit_in(entry).until, now); });
  for (const Bound bound : {&Limit::min, &Limit::max}) apply_exceptions(bound, entries);
  std::erase_if(entries, [](const Entry& entry) { return !limit_in(entry).demands_something(); });
  return entries;
}

}  // namespace

bool may_replace(const Limit& exception, const Limit& general) {
  return !general.until && general.path == exception.path;
}

bool may_replace(const RetentionLimit& exception, const RetentionLimit& general) {
  return exception.mode >= general.mode && may_replace(exception.limit, general.limit);
}

std::vector<Limit> limits_at(std::optional<std::chrono::sys_seconds> now,
                             std::vector<Limit> limits) {
  return entries_at(now, std::move(limits));
}

std::vector<RetentionLimit> limits_at(std::optional<std::chrono::sys_seconds> now,
                                      std::vector<RetentionLimit> limits) {
  return entries_at(now, std::move(limits));
}

}  // namespace tempo_admission::policy
