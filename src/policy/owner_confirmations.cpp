#include "tempo_admission/policy/owner_confirmations.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/model/model.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/policy/fetched_object.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_owner_entries = 32;  // that hold today
constexpr std::size_t max_owner_entry_bytes = 4096;
constexpr std::chrono::days longest_confirmation{31};

std::vector<std::string> parts_between(std::string_view separators, std::string_view text) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of(separators), text.size());
    if (end > 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

// nullopt for an unknown key, because a typo must not widen an entry.
std::optional<Suppression> read_owners_entry(std::string_view text) {
  std::map<std::string, std::string> values;
  for (const std::string& word : parts_between(" \t\r\n", text)) {
    const auto equals = word.find('=');
    const std::string key = word.substr(0, equals);
    if (equals == word.npos ||
        !is_one_of(key, {"code", "configMap", "tenants", "path", "oldValue", "newValue", "until"}))
      return std::nullopt;
    values[key] = word.substr(equals + 1);
  }
  const auto until = parse_rfc3339(values["until"] + "T00:00:00Z");
  if (!until) return std::nullopt;
  return Suppression{.code = values["code"],
                     .tenants = parts_between(",", values["tenants"]),
                     .reason = std::string("in the ConfigMap ") + confirmations_config_map,
                     .until = std::chrono::floor<std::chrono::days>(*until),
                     .new_value = values["newValue"],
                     .paths = parts_between("", values["path"]),
                     .old_value = values["oldValue"],
                     .config_map = values["configMap"]};
}

bool names_one_near_change(const Suppression& entry, std::chrono::sys_seconds now) {
  return is_one_of(entry.code, {code::change_loses_traces.code, code::change_not_known.code}) &&
         !entry.new_value.empty() && !entry.has_expired(now) &&
         entry.until <= now + longest_confirmation;
}

std::string key_for_entry(std::string_view entry) {
  return "loss-" + crypto::sha256_hex(entry).substr(0, 8);
}

}  // namespace

bool owners_may_confirm(const Policy& policy, const Question& question) {
  return policy.model().owners_confirm && question.fetched.is_allowed &&
         kube::is_dns_subdomain(question.request.namespace_name);
}

Policy with_owner_confirmations(const Policy& policy, const Question& question) {
  const FetchedObject stored(question.fetched, confirmations_config_map);
  if (!owners_may_confirm(policy, question) || !question.now || !stored.object().present())
    return policy;
  auto model = std::make_shared<Model>(in_namespace(policy, question).model());
  const std::size_t most = model->suppressions.size() + max_owner_entries;
  for (const auto& [key, value] : stored.object().data().entries()) {
    const std::string_view text = value.string_or_empty();
    if (text.size() > max_owner_entry_bytes || model->suppressions.size() == most) continue;
    if (auto entry = read_owners_entry(text); entry && names_one_near_change(*entry, *question.now))
      model->suppressions.push_back(*std::move(entry));
  }
  return Policy(std::move(model));
}

std::string as_owners_entry(const Suppression& entry) {
  const auto is_plain = [](char c) {
    return is_letter_or_digit(c) || std::string_view("!-_.*()").find(c) != std::string_view::npos;
  };
  if (!entry.until || !std::ranges::all_of(joined(entry.tenants, ""), is_plain)) return {};
  std::string text = "code=" + entry.code;
  for (const auto& [key, value] : {std::pair{"configMap", entry.config_map},
                                   {"tenants", joined(entry.tenants, ",")},
                                   {"path", joined(entry.paths)},
                                   {"oldValue", entry.old_value},
                                   {"newValue", entry.new_value},
                                   {"until", text_of_day(*entry.until)}})
    if (!value.empty()) text.append(" ").append(key).append("=").append(value);
  return text;
}

// Server-side apply keeps the keys of other field managers, and creates the ConfigMap if it must.
std::string command_to_confirm(std::string_view namespace_name,
                               const std::vector<std::string>& entries) {
  std::string command =
      "kubectl -n " + std::string(namespace_name) + " create configmap " + confirmations_config_map;
  for (const std::string& entry : entries)
    command.append(" --from-literal=")
        .append(key_for_entry(entry))
        .append("='")
        .append(entry)
        .append("'");
  return command + " --dry-run=client -o yaml | kubectl apply --server-side -f - --field-manager=" +
         key_for_entry(command);
}

}  // namespace tempo_admission::policy
