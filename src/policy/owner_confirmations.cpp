// The webhook can refuse a change that makes Tempo lose traces. If the loss is intended, the owners
// of the namespace can confirm it in a ConfigMap. Each value of that ConfigMap is one "entry":
//
//   code=change/loses-traces newValue=14d until=2027-01-05
//
// This file turns each entry into a Suppression, which makes the policy allow the matching finding.
// It also builds the kubectl command that adds entries.
#include "tempo_admission/policy/owner_confirmations.hpp"

#include <re2/re2.h>
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <utility>
#include <vector>

#include "policy/change/loss_messages.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_owner_entries = 32;  // Expired entries do not count.
constexpr std::size_t max_owner_entry_bytes = 4096;
constexpr std::chrono::days max_confirmation_duration{31};

// Splits the text at each of the separator characters, and drops empty parts. Without separators,
// the whole text is one part.
std::vector<std::string> split_on_any_of(std::string_view separators, std::string_view text) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of(separators), text.size());
    if (end > 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

using EntryValues = std::map<std::string, std::string>;

// Returns the entry without the text inside reason="...". An unclosed quote is left in place, so
// that it cannot swallow the keys after it.
std::string without_quoted_reason(std::string_view entry) {
  static const re2::RE2 reason(R"((^|\s)reason=("[^"]*"|'[^']*')(\s|$))");
  std::string text(entry);
  re2::RE2::Replace(&text, reason, " reason= ");
  return text;
}

// Splits an entry into its keys and values. An unknown key is an error, because a misspelled
// `tenants` or `release` would change what is confirmed.
Result<EntryValues> parse_entry_values(std::string_view text) {
  EntryValues values;
  std::string key;
  for (const std::string& word : split_on_any_of(" \t\r\n", without_quoted_reason(text))) {
    const auto equals = word.find('=');
    if (equals != word.npos) key = word.substr(0, equals);
    // An unquoted reason extends to the next KEY=. All its words are dropped, because the webhook's
    // answer must not quote a stored ConfigMap.
    if (key == "reason") continue;
    if (equals == word.npos) return failure("with a word that is not KEY=VALUE");
    if (!is_one_of(key, {"code", "release", "configMap", "tenants", "path", "oldValue", "newValue",
                         "until"}))
      return failure("with an unknown key");
    if (word.find_first_of("\"'") != word.npos) return failure("with quotes");
    values[key] = word.substr(equals + 1);
  }
  return values;
}

// Parses one confirmation of a loss, whether or not it has expired. An error message is a fragment
// such as "without newValue", which callers put after "an entry". It never quotes the entry.
Result<Suppression> parse_confirmation_entry(std::string_view text, std::chrono::sys_seconds now) {
  if (text.size() > max_owner_entry_bytes) return failure("with more than 4 KiB");
  auto parsed = parse_entry_values(text);
  if (!parsed) return tl::unexpected(parsed.error());
  EntryValues& values = *parsed;
  const auto until = parse_rfc3339(values["until"] + "T00:00:00Z");
  if (!is_one_of(values["code"], {code::change_loses_traces.code, code::change_not_known.code}))
    return failure("without the code of a loss");
  if (values["newValue"].empty()) return failure("without newValue");
  if (!values["oldValue"].empty() &&
      !(retention_in(values["oldValue"]) && retention_in(values["newValue"])))
    return failure("with a retention that is not like 14d or 336h");
  if (!until) return failure("without a date in until");
  if (*until > now + max_confirmation_duration)
    return failure("with a date more than 31 days ahead");
  return Suppression{.code = values["code"],
                     .tenants = split_on_any_of(",", values["tenants"]),
                     .reason = std::string("in the ConfigMap ") + confirmations_config_map,
                     .until = std::chrono::floor<std::chrono::days>(*until),
                     .new_value = values["newValue"],
                     .paths = split_on_any_of("", values["path"]),
                     .old_value = values["oldValue"],
                     .config_map = values["configMap"],
                     .release = values["release"]};
}

// Returns each key of the ConfigMap with its parsed entry, or with the reason to ignore the entry.
std::vector<std::pair<std::string_view, Result<Suppression>>> parse_confirmation_entries(
    const kube::Object& config_map, std::chrono::sys_seconds now) {
  std::vector<std::pair<std::string_view, Result<Suppression>>> entries;
  std::size_t active_count = 0;
  for (const auto& [key, value] : config_map.data().entries()) {
    auto entry = parse_confirmation_entry(value.string_or_empty(), now);
    if (entry && !entry->has_expired(now) && ++active_count > max_owner_entries)
      entry = failure("beyond the first 32");
    entries.emplace_back(key, std::move(entry));
  }
  return entries;
}

std::string make_confirmation_data_key(std::string_view entry) {
  return "loss-" + crypto::sha256_hex(entry).substr(0, 8);
}

}  // namespace

bool owners_may_confirm(const Policy& policy, const Question& question) {
  return policy.model().owners_confirm && question.fetched.may_read_config_maps &&
         kube::is_dns_subdomain(question.request.namespace_name) &&
         !is_exempt(policy.model().exempt, question.request);
}

// Returns a copy of the namespace's policy in which the valid entries are suppressions.
Policy apply_owner_confirmations(const Policy& policy, const Question& question) {
  const FetchedObject stored(question.fetched, confirmations_config_map);
  if (!owners_may_confirm(policy, question) || !question.now || !stored.object().present())
    return policy;
  auto model = std::make_shared<Model>(in_namespace(policy, question).model());
  // Invalid and expired entries are recorded, so that a refusal can explain why they had no effect.
  IgnoredConfirmations& ignored = model->ignored_confirmations;
  for (auto& [key, entry] : parse_confirmation_entries(stored.object(), *question.now)) {
    if (!entry)
      ++ignored.by_fault[entry.error().message];
    else if (entry->has_expired(question.now))
      ignored.expired.push_back(*std::move(entry));
    else
      model->suppressions.push_back(*std::move(entry));
  }
  return Policy(std::move(model));
}

Diagnostics find_invalid_confirmations(const kube::Object& config_map,
                                       std::chrono::sys_seconds now) {
  Diagnostics diagnostics;
  for (const auto& [key, entry] : parse_confirmation_entries(config_map, now))
    if (!entry)
      diagnostics.push_back(diagnostic(
          code::policy_no_effect, Position(),
          in_quotes(key) + " is an entry " + entry.error().message + ", so it confirms nothing",
          "remove it, or write it as the refusal prints it", std::string(key)));
  return diagnostics;
}

// Server-side apply creates the ConfigMap if needed, and keeps the keys of other field managers.
// Each command uses a different field manager, so earlier entries are kept.
std::string build_confirmation_command(std::string_view namespace_name,
                                       const std::vector<std::string>& entries) {
  ShellCommand create_command{"kubectl", "-n", namespace_name};
  create_command.add({"create", "configmap", confirmations_config_map});
  for (const std::string& entry : entries)
    create_command.add_assignment("--from-literal=" + make_confirmation_data_key(entry), entry);
  ShellCommand apply_command{"kubectl", "apply", "--server-side", "-f", "-"};
  apply_command.add_assignment("--field-manager",
                               make_confirmation_data_key(create_command.text()));
  return create_command.with({"--dry-run=client", "-o", "yaml"}).text() + " | " +
         apply_command.text();
}

}  // namespace tempo_admission::policy
