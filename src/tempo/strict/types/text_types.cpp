// Types that decode a whole value: a Go string that is then parsed, a list of strings, or a map
// with default entries.
#include <array>
#include <cstddef>
#include <cstdint>
#include <set>
#include <span>
#include <utility>
#include <variant>

#include "tempo/findings/later_release.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/strict/types/go_texts.hpp"
#include "tempo/strict/types/own_types.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo::own_types {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

// "a mapping", "a list", "another string", or the quoted scalar if it is a plain value.
std::string found_words(GoNode node) {
  if (node.kind() == NodeKind::mapping) return "a mapping";
  if (node.kind() == NodeKind::sequence) return "a list";
  if (node.as_string().empty()) return "an empty value";
  return is_plain_value(node.as_string()) ? quoted_excerpt(node.as_string()) : "another string";
}

// A scalar decodes into a Go string, anything else does not: "expected `wanted`, found a list".
TypeFault refused_unless_scalar(GoNode node, std::string_view wanted) {
  if (node.kind() == NodeKind::scalar) return std::nullopt;
  return unexpected(node, wanted, "");
}

using Choices = std::span<const std::string_view>;

// "a log level (debug, info, warn or error)"
std::string with_choices(std::string_view kind, Choices choices) {
  return std::string(kind) + " (" + joined(choices.first(choices.size() - 1)) + " or " +
         std::string(choices.back()) + ")";
}

// Empty without a near word: the message lists them all.
std::string choice_hint(Choices choices, std::string_view written) {
  const auto text = lower_case(go_trimmed(written));
  for (const auto word : choices)
    if (lower_case(word) == text) return "write " + std::string(word);
  if (const auto near = nearest_name(written, choices))
    return "did you mean " + quoted_excerpt(*near) + "?";
  // "warning" for "warn", "err" for "error".
  constexpr std::size_t telling = 3;
  if (text.size() < telling) return "";
  for (const auto word : choices)
    if (word.starts_with(text) || (word.size() >= telling && text.starts_with(word)))
      return "did you mean " + quoted_excerpt(word) + "?";
  return "";
}

TypeFault not_one_of(std::string_view kind, Choices choices, GoNode node) {
  constexpr std::size_t longest_typo = 64;  // bytes
  const auto wanted = with_choices(kind, choices);
  if (node.as_string().size() > longest_typo) return unexpected(node, wanted, "");
  // A field that takes nothing but these words holds no secret.
  auto fault = unexpected(node, wanted, choice_hint(choices, node.as_string()));
  if (looks_like_secret(node.as_string())) return fault;
  fault->may_be_new_name = may_be_new_name(node.as_string(), choices);
  fault->message = "expected " + wanted + ", found " + quoted_excerpt(node.as_string());
  fault->quoted_value = node.as_string();
  return fault;
}

// "100 MB" as it must be written: without spaces and with the units' letter case.
std::string meant_byte_size(std::string_view text) {
  std::string meant;
  for (const char c : text) {
    if (c == ' ' || c == '_') continue;
    meant += to_lower(c) == c && !is_digit(c) && c != '.' ? static_cast<char>(c - 'a' + 'A') : c;
    if (meant.ends_with("I")) meant.back() = 'i';
  }
  if (is_byte_size(meant)) return meant;
  if (is_byte_size(meant + "B")) return meant + "B";
  return is_byte_size(meant + "iB") ? meant + "iB" : "";
}

bool is_number_up_to(std::string_view two_digits, int most) {
  return is_digit(two_digits[0]) && is_digit(two_digits[1]) &&
         (two_digits[0] - '0') * 10 + (two_digits[1] - '0') <= most;
}

// Go reads a little more than RFC 3339: an hour of one digit, a fraction after a comma, and zones
// up to 24:60. Written here as RFC 3339 has it, as far as it is about whether it is a time.
std::string strict_rfc3339(std::string_view text) {
  std::string strict(text);
  constexpr std::size_t hour = 11;
  constexpr std::size_t fraction = 19;
  if (strict.size() > hour + 1 && strict[hour + 1] == ':') strict.insert(hour, 1, '0');
  if (strict.size() > fraction && strict[fraction] == ',') strict[fraction] = '.';
  if (strict.size() < fraction + 6) return strict;
  const auto zone = std::string_view(strict).substr(strict.size() - 6);
  const bool has_sign = zone[0] == '+' || zone[0] == '-';
  if (has_sign && zone[3] == ':' && is_number_up_to(zone.substr(1, 2), 24) &&
      is_number_up_to(zone.substr(4, 2), 60))
    strict.replace(strict.size() - 6, 6, "Z");
  return strict;
}

TypeFault read_item(GoNode node, TenantRegexes&) {
  return refused_unless_scalar(node, "a list of strings");
}

TypeFault list_fault(GoNode node, TenantRegexes& regexes, ReadOwnType read_item,
                     std::string_view wanted, std::string_view example) {
  // go-yaml v2 sets a slice to nil for a null, unless it keeps the old value.
  if (node.kind() != NodeKind::sequence && !node.is_null())
    return unexpected(node, wanted, "for example " + std::string(example));
  for (std::size_t i = 0; i < node.size(); ++i) {
    const auto item = node.item(i);
    if (!item.fits_its_tag())
      return ValueFault{item, "expected a value that fits its tag", "remove the tag"};
    if (item.keeps_old_value()) continue;  // the Go string stays ""
    if (auto fault = read_item(item, regexes)) return fault;
  }
  return std::nullopt;
}

// spanmetrics.Subprocessor is an int, and Tempo's default has these, each true.
constexpr std::int64_t default_subprocessors = 3;

TypeFault add_subprocessor(const yaml::GoEntry& entry, std::set<std::int64_t>& seen) {
  const auto number =
      entry.key.kind() == NodeKind::scalar ? go_int(entry.key.value()) : std::nullopt;
  if (!number)
    return unexpected(entry.key, "the number of a subprocessor",
                      "use 'overrides' to choose the subprocessors of a tenant");
  if (entry.value.kind() != NodeKind::scalar ||
      (!entry.value.is_null() && !std::holds_alternative<bool>(entry.value.value())))
    return unexpected(entry.value, "true or false", "");
  const bool is_default = *number >= 0 && *number < default_subprocessors;
  if (!is_default && seen.insert(*number).second) return std::nullopt;
  return ValueFault{entry.key,
                    "duplicate key " + quoted_excerpt(entry.key.as_string()) +
                        (is_default ? " (Tempo's defaults contain it)" : ""),
                    "remove the line"};
}

}  // namespace

TypeFault unexpected(GoNode node, std::string_view wanted, std::string hint) {
  return ValueFault{node, "expected " + std::string(wanted) + ", found " + found_words(node),
                    std::move(hint)};
}

TypeFault read_text(GoNode node, TenantRegexes&) {
  if (node.kind() == NodeKind::scalar) return std::nullopt;
  return unexpected(node, "a string of names separated by commas", "for example zone-a,zone-b");
}

TypeFault read_secret(GoNode node, TenantRegexes&) {
  return refused_unless_scalar(node, "a string");
}

TypeFault read_byte_size(GoNode node, TenantRegexes&) {
  constexpr std::string_view wanted = "a size with a unit (B, KiB, MiB, GiB, ...)";
  if (node.kind() != NodeKind::scalar) return unexpected(node, wanted, "for example 100MiB");
  if (is_byte_size(node.as_string())) return std::nullopt;
  const auto meant = meant_byte_size(node.as_string());
  return unexpected(node, wanted, meant.empty() ? "for example 100MiB" : "write " + meant);
}

TypeFault read_encoding(GoNode node, TenantRegexes&) {
  static constexpr std::array<std::string_view, 9> names = {
      "none", "gzip", "lz4-64k", "lz4-256k", "lz4-1M", "lz4", "snappy", "zstd", "s2"};
  if (auto fault = refused_unless_scalar(node, "an encoding such as zstd")) return fault;
  for (const auto name : names)
    if (go_equal_fold(node.as_string(), name)) return std::nullopt;
  return not_one_of("an encoding", names, node);
}

TypeFault read_log_level(GoNode node, TenantRegexes&) {
  static constexpr std::array<std::string_view, 4> names = {"debug", "info", "warn", "error"};
  if (auto fault = refused_unless_scalar(node, "a log level such as info")) return fault;
  return is_one_of(node.as_string(), names) ? std::nullopt : not_one_of("a log level", names, node);
}

TypeFault read_tls_version(GoNode node, TenantRegexes&) {
  static constexpr std::array<std::string_view, 4> names = {"TLS10", "TLS11", "TLS12", "TLS13"};
  if (auto fault = refused_unless_scalar(node, "a TLS version such as TLS12")) return fault;
  const auto text = node.as_string();
  if (is_one_of(text, names)) return std::nullopt;
  // "1.2", "VersionTLS12".
  for (const auto name : names)
    if (text == "1." + std::string(name.substr(4)) || text == "Version" + std::string(name))
      return unexpected(node, with_choices("a TLS version", names), "write " + std::string(name));
  return not_one_of("a TLS version", names, node);
}

TypeFault read_relabel_action(GoNode node, TenantRegexes&) {
  static constexpr std::array<std::string_view, 11> names = {
      "replace",  "keep",      "drop",      "keepequal", "dropequal", "hashmod",
      "labelmap", "labeldrop", "labelkeep", "lowercase", "uppercase"};
  if (auto fault = refused_unless_scalar(node, "a relabel action such as keep")) return fault;
  if (is_one_of(go_lower_case(node.as_string()), names)) return std::nullopt;
  return not_one_of("a relabel action", names, node);
}

TypeFault read_relabel_regex(GoNode node, TenantRegexes& regexes) {
  if (auto fault = refused_unless_scalar(node, "a regular expression")) return fault;
  const auto anchored = "^(?s:" + std::string(node.as_string()) + ")$";
  auto error = regexes.fault_of(anchored);
  if (!error) return std::nullopt;
  // RE2 repeats the part that is wrong: show it only if it is an operator, never a pattern.
  constexpr std::size_t operator_size = 3;
  if (const auto part = error->find(": "); part != error->npos)
    if (error->size() - part - 2 > operator_size) error->resize(part);
  return ValueFault{node, "expected a regular expression in RE2 syntax: " + *error, ""};
}

// The old library names a group only as (?P<name>.
TypeFault read_regex_with_python_groups(GoNode node, TenantRegexes& regexes) {
  if (auto fault = read_relabel_regex(node, regexes)) return fault;
  if (!has_short_named_group(node.as_string())) return std::nullopt;
  return ValueFault{node, "this version does not know groups that start with (?<",
                    "write (?P<name>...)"};
}

TypeFault read_classic_label_name(GoNode node, TenantRegexes&) {
  if (node.kind() == NodeKind::scalar && is_label_name(node.as_string())) return std::nullopt;
  return unexpected(node, classic_label_words, "for example service_name");
}

TypeFault read_label_name(GoNode node, TenantRegexes&) {
  if (auto fault = refused_unless_scalar(node, "a label name")) return fault;
  if (!node.as_string().empty() && is_valid_utf8(node.as_string())) return std::nullopt;
  return unexpected(node, "a label name", "for example __name__");
}

TypeFault read_prometheus_duration(GoNode node, TenantRegexes&) {
  constexpr std::string_view wanted =
      "a duration of whole numbers with units (ms, s, m, h, d, w, y)";
  if (node.kind() != NodeKind::scalar) return unexpected(node, wanted, "for example 30s");
  if (parse_prometheus_duration(node.as_string())) return std::nullopt;
  return unexpected(node, wanted, "for example 30s, 1h30m or 14d");
}

TypeFault read_url(GoNode node, TenantRegexes&) {
  // Never quoted: it may contain a password.
  constexpr std::string_view example = "for example https://mimir.example/api/v1/push";
  if (node.kind() != NodeKind::scalar) return unexpected(node, "a URL", std::string(example));
  const auto fault = url_fault(node.as_string());
  if (!fault) return std::nullopt;
  return ValueFault{node, "expected a URL, found one with " + std::string(*fault),
                    std::string(example)};
}

TypeFault read_time(GoNode node, TenantRegexes&) {
  constexpr std::string_view wanted = "a time such as 2026-01-31T12:00:00Z (RFC 3339)";
  // time.Time is a struct without fields that go-yaml can see.
  if (node.kind() == NodeKind::mapping && node.size() == 0) return std::nullopt;
  if (node.kind() != NodeKind::scalar) return unexpected(node, wanted, "");
  if (node.is_null() || std::holds_alternative<yaml::Timestamp>(node.value()) ||
      parse_rfc3339(strict_rfc3339(node.as_string())))
    return std::nullopt;
  return unexpected(node, wanted, "");
}

TypeFault read_texts(GoNode node, TenantRegexes& regexes) {
  return list_fault(node, regexes, read_item, "a list of strings", "[service-graphs]");
}

TypeFault read_label_names(GoNode node, TenantRegexes& regexes) {
  return list_fault(node, regexes, read_label_name, "a list of label names", "[__name__]");
}

TypeFault read_classic_label_names(GoNode node, TenantRegexes& regexes) {
  return list_fault(node, regexes, read_classic_label_name, "a list of label names", "[__name__]");
}

TypeFault read_text_or_texts(GoNode node, TenantRegexes& regexes) {
  if (node.kind() == NodeKind::scalar) return std::nullopt;
  return list_fault(node, regexes, read_item, "a list of strings", "[gossip-ring:7946]");
}

TypeFault read_subprocessors(GoNode node, TenantRegexes&) {
  if (node.kind() == NodeKind::scalar && node.is_null()) return std::nullopt;
  if (node.kind() != NodeKind::mapping)
    return unexpected(node, "a mapping of numbers to true or false", "");
  std::set<std::int64_t> seen;
  for (const auto& entry : BlockFields(node).entries())
    if (auto fault = add_subprocessor(entry, seen)) return fault;
  return std::nullopt;
}

}  // namespace tempo_admission::tempo::own_types
