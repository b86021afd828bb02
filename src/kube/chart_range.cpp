#include "tempo_admission/kube/chart_range.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <optional>
#include <span>
#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::kube {
namespace {

using Term = VersionBound;

bool is_identifier_character(char c) {
  return is_letter_or_digit(c) || c == '-';
}

// Removes and returns everything up to the separator; the separator is removed as well.
std::string_view take_until(std::string_view& text, char separator) {
  const auto at = text.find(separator);
  const auto taken = text.substr(0, at);
  text.remove_prefix(at == std::string_view::npos ? text.size() : at + 1);
  return taken;
}

std::optional<std::uint64_t> parse_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool whole = error == std::errc() && stop == text.data() + text.size() && !text.empty();
  if (!whole || (text.size() > 1 && text.front() == '0')) return std::nullopt;
  return number;
}

bool is_prerelease(std::string_view text) {
  while (true) {
    const bool last = text.find('.') == std::string_view::npos;
    const auto identifier = take_until(text, '.');
    if (identifier.empty()) return false;
    if (!std::all_of(identifier.begin(), identifier.end(), is_identifier_character)) return false;
    if (last) return true;
  }
}

// "1", "v1.2", "1.2.3-rc.1+build": build metadata is dropped.
std::optional<VersionBound> parse_version(std::string_view text) {
  if (text.starts_with('v')) text.remove_prefix(1);
  text = text.substr(0, text.find('+'));
  const bool has_prerelease = text.find('-') != std::string_view::npos;
  auto numbers = take_until(text, '-');
  VersionBound parsed;
  while (true) {
    const bool last = numbers.find('.') == std::string_view::npos;
    const auto number = parse_number(take_until(numbers, '.'));
    if (!number || parsed.precision == parsed.version.numbers.size()) return std::nullopt;
    parsed.version.numbers[parsed.precision++] = *number;
    if (last) break;
  }
  if (!has_prerelease) return parsed;
  if (parsed.precision != parsed.version.numbers.size() || !is_prerelease(text))
    return std::nullopt;
  parsed.version.prerelease = text;
  return parsed;
}

std::strong_ordering compare_identifiers(std::string_view a, std::string_view b) {
  const bool a_is_number = std::all_of(a.begin(), a.end(), is_digit);
  const bool b_is_number = std::all_of(b.begin(), b.end(), is_digit);
  // Numbers come before words; a longer number is a larger one.
  if (a_is_number != b_is_number) return b_is_number <=> a_is_number;
  if (a_is_number && a.size() != b.size()) return a.size() <=> b.size();
  return a <=> b;
}

std::strong_ordering compare_prereleases(std::string_view a, std::string_view b) {
  // A version without a pre-release comes after those with one.
  if (a.empty() || b.empty()) return a.empty() <=> b.empty();
  while (!a.empty() && !b.empty()) {
    const auto order = compare_identifiers(take_until(a, '.'), take_until(b, '.'));
    if (order != 0) return order;
  }
  return b.empty() <=> a.empty();
}

// Compares so many numbers; with all three, the pre-releases too.
std::strong_ordering compare_first(std::size_t numbers, const SemanticVersion& version,
                                   const VersionBound& bound) {
  if (numbers == version.numbers.size()) return version <=> bound.version;
  for (std::size_t i = 0; i < numbers; ++i)
    if (const auto order = version.numbers[i] <=> bound.version.numbers[i]; order != 0)
      return order;
  return std::strong_ordering::equal;
}

bool is_within(const VersionBound& bound, const SemanticVersion& version) {
  const auto order = compare_first(bound.precision, version, bound);
  if (bound.sign == "!=") return order != 0;
  if (order == 0) return bound.sign.empty() || bound.sign.ends_with('=');
  return bound.sign.starts_with(order < 0 ? '<' : '>');
}

// Removes and returns the first of the signs that the text starts with; empty if there is none.
std::string_view take_sign(std::string_view& text, std::initializer_list<std::string_view> signs) {
  const auto* sign = std::ranges::find_if(signs, [&](auto one) { return text.starts_with(one); });
  if (sign == signs.end()) return {};
  text.remove_prefix(sign->size());
  return *sign;
}

// Removes and returns the characters at the start that are in `set`.
std::string_view take_any(std::string_view& text, std::string_view set) {
  const auto taken = text.substr(0, text.find_first_not_of(set));
  text.remove_prefix(taken.size());
  return taken;
}

constexpr std::string_view constraint_blanks = " \t\n\f\r";

// Unlike those of a label, they may be wildcards and have leading zeros.
bool take_numbers(std::string_view& text, Term& term) {
  bool is_open = false;
  for (std::size_t i = 0; i < 3 && (i == 0 || text.starts_with('.')); ++i) {
    text.remove_prefix(i == 0 ? 0 : 1);
    const auto part = take_any(text, "0123456789xX*");
    if (part.empty()) return false;
    is_open = is_open || (part.size() == 1 && !is_digit(part.front()));
    if (is_open) continue;
    const auto number =
        parse_number(part.substr(std::min(part.find_first_not_of('0'), part.size() - 1)));
    if (!number) return false;
    term.version.numbers[term.precision++] = *number;
  }
  return true;
}

bool is_padded_number(std::string_view word) {
  return word.size() > 1 && word.front() == '0' && std::ranges::all_of(word, is_digit);
}

std::optional<Term> take_term(std::string_view& text) {
  Term term;
  term.sign = take_sign(text, {"!=", ">=", "=>", "<=", "=<", "~>", "=", ">", "<", "~", "^"});
  take_any(text, constraint_blanks);
  if (text.starts_with('v')) text.remove_prefix(1);
  if (!take_numbers(text, term)) return std::nullopt;
  for (const char mark : {'-', '+'}) {
    if (!text.starts_with(mark)) continue;
    const auto words = text.substr(1, text.find_first_of("+, \t\n\f\r", 1) - 1);
    if (!is_prerelease(words)) return std::nullopt;
    if (mark == '-') term.version.prerelease = words;
    text.remove_prefix(words.size() + 1);
  }
  if (std::ranges::any_of(names_in_path(term.version.prerelease), is_padded_number))
    return std::nullopt;
  return term;
}

// Reads "- B" after the last of the terms.
bool take_range_end(std::string_view& text, std::vector<Term>& terms) {
  text.remove_prefix(1);
  auto last = take_any(text, constraint_blanks).empty() ? std::nullopt : take_term(text);
  if (!last || !last->sign.empty() || !terms.back().sign.empty()) return false;
  terms.back().sign = ">=";
  terms.emplace_back(*std::move(last)).sign = "<=";
  take_any(text, constraint_blanks);
  return true;
}

// Helm replaces "A - B" and the blanks around it with ">= A, <= B ", so a range may follow only a
// comma or a range, and any term may follow a range.
std::optional<std::vector<Term>> parse_terms(std::string_view text) {
  std::vector<Term> terms;
  take_any(text, constraint_blanks);
  bool may_be_range = true;
  while (auto term = take_term(text)) {
    terms.push_back(*std::move(term));
    const bool is_apart = !take_any(text, constraint_blanks).empty();
    const bool is_range = is_apart && text.starts_with('-');
    if (is_range && !(may_be_range && take_range_end(text, terms))) break;
    may_be_range = is_range;
    if (text.empty()) return terms;
    if (!text.starts_with(',') && !is_apart) break;
    if (!text.starts_with(',')) continue;
    text.remove_prefix(1);
    take_any(text, constraint_blanks);
    may_be_range = true;
  }
  return std::nullopt;
}

// How many of its numbers a release must share with a term that has "^", "~" or a wildcard.
std::size_t fixed_numbers(const Term& term) {
  const auto [major, minor, patch] = term.version.numbers;
  if (term.precision == 1) return 1;
  if (term.sign != "^") return term.precision != 2 && (major | minor | patch) == 0 ? 0 : 2;
  if (major > 0) return 1;
  return minor > 0 || term.precision == 2 ? 2 : 3;
}

bool is_like(const Term& term, const SemanticVersion& release) {
  if (term.precision == 3 && (term.sign.empty() || term.sign == "="))
    return release == term.version;
  const auto fixed = std::span(release.numbers).first(fixed_numbers(term));
  return release >= term.version &&
         std::equal(fixed.begin(), fixed.end(), term.version.numbers.begin());
}

bool holds(const Term& term, const SemanticVersion& release) {
  const auto& [sign, version, precision] = term;
  const auto as_written = compare_first(precision == 0 ? 3 : precision, release, term);
  if (sign == ">=" || sign == "=>") return release >= version;
  if (sign == "<") return release < version;
  if (sign == ">") return as_written > 0;
  if (sign == "!=") return as_written != 0 || (precision == 2 && !version.prerelease.empty());
  if (!sign.starts_with('<') && sign != "=<") return is_like(term, release);
  constexpr std::array<std::size_t, 4> compared = {2, 1, 2, 3};  // to Helm, "<=*" is "<=0.0"
  return compare_first(compared[precision], release, term) <= 0;
}

}  // namespace

std::strong_ordering operator<=>(const SemanticVersion& a, const SemanticVersion& b) {
  const auto order = a.numbers <=> b.numbers;
  return order != 0 ? order : compare_prereleases(a.prerelease, b.prerelease);
}

Result<ChartRange> parse_chart_range(std::string_view text) {
  take_any(text, " ");
  if (text.empty()) return failure("must start with the name of a chart");
  ChartRange range;
  range.chart = take_until(text, ' ');
  if (!std::all_of(range.chart.begin(), range.chart.end(), is_identifier_character))
    return failure("\"" + range.chart +
                   "\" is not a chart name; write the name first, then \">=1.2\"");
  for (take_any(text, " "); !text.empty(); take_any(text, " ")) {
    const auto word = take_until(text, ' ');
    auto version = word;
    const auto sign = take_sign(version, {"<=", ">=", "!=", "<", ">", "="});
    const auto bound = parse_version(version);
    if (!bound)
      return failure(in_quotes(word, '"') + " is not a version bound such as \">=1.21.1\"");
    range.bounds.push_back({sign, bound->version, bound->precision});
  }
  return range;
}

bool matches(const ChartRange& range, std::string_view chart_label) {
  if (!chart_label.starts_with(range.chart)) return false;
  chart_label.remove_prefix(range.chart.size());
  if (!chart_label.starts_with('-')) return false;
  std::string written(chart_label.substr(1));
  std::replace(written.begin(), written.end(), '_', '+');
  const auto parsed = parse_version(written);
  const auto is_met = [&](const VersionBound& bound) { return is_within(bound, parsed->version); };
  return parsed && std::ranges::all_of(range.bounds, is_met);
}

std::optional<VersionConstraint> parse_constraint(std::string_view text) {
  VersionConstraint constraint;
  for (std::size_t start = 0, end = 0; end != std::string_view::npos; start = end + 2) {
    end = text.find("||", start);
    const auto part = text.substr(start, end - start);
    auto terms = parse_terms(part);
    if (!terms) return std::nullopt;
    // Helm takes a "||" that touches a range for a part of its version, with surprising results.
    const bool touches =
        (start > 0 && part.front() != ' ') || (end != std::string_view::npos && part.back() != ' ');
    if (touches && part.find(" -") != std::string_view::npos) return std::nullopt;
    constraint.alternatives.push_back(*std::move(terms));
  }
  return constraint;
}

bool allows(const VersionConstraint& constraint, std::string_view release) {
  const auto parsed = parse_version(release);
  return parsed && std::ranges::any_of(constraint.alternatives, [&](const auto& terms) {
           return std::ranges::all_of(
               terms, [&](const Term& term) { return holds(term, parsed->version); });
         });
}

}  // namespace tempo_admission::kube
