#include "tempo/findings/name_contrast.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::tempo {
namespace {

// No field has a longer name, nor one that nearest_name() would find near it.
constexpr std::size_t max_name_bytes = 128;

constexpr std::string_view other_unit = "it has a different unit: convert the value";
constexpr std::string_view opposite = "it means the opposite";
constexpr std::string_view other_subject = "it configures something else";

// No word of one side is a misspelling of another word of the other side. Each is between spaces.
struct Contrast {
  std::string_view one;
  std::string_view other;
  std::string_view caveat;
};

constexpr std::string_view scaled_sizes =
    " kb mb gb tb kib mib gib kbyte mbyte gbyte kbytes mbytes gbytes tbytes kibytes mibytes "
    "gibytes kilobytes megabytes gigabytes bits kbits mbits gbits ";
constexpr std::string_view time_units = " ns us ms s seconds minutes hours days ";
constexpr std::string_view protocols =
    " http https http2 http3 grpc grpcs tcp udp tls mtls inet4 inet6 ipv4 ipv6 v1 v2 v3 v4 ";

constexpr auto contrasts = std::to_array<Contrast>({
    {scaled_sizes, " b bytes ", other_unit},
    {scaled_sizes, scaled_sizes, other_unit},
    {time_units, time_units, other_unit},
    {protocols, protocols, other_subject},
    {" bytes ", " spans traces blocks ", other_subject},
    {" read ", " write ", other_subject},
    {" send ", " recv receive ", other_subject},
    {" min minimum ", " max maximum ", opposite},
    {" enable enabled ", " disable disabled ", opposite},
    {" include included includes ", " exclude excluded excludes ", opposite},
    {" allow allowed ", " deny denied ", opposite},
    {" internal intrinsic ", " external extrinsic ", opposite},
    {" before until ", " after ", opposite},
    {" in ", " out ", opposite},
    {" sync ", " async ", opposite},
});

// "insecure" of "secure"
bool is_negation_of(std::string_view negated, std::string_view word) {
  return negated.ends_with(word) && is_one_of(negated.substr(0, negated.size() - word.size()),
                                              {"in", "un", "no", "non", "de", "dis"});
}

// Does not search for the spaces, because that would stop at every word.
bool is_on_side(std::string_view word, std::string_view side) {
  for (auto at = side.find(word); at != side.npos; at = side.find(word, at + 1))
    if (side[at - 1] == ' ' && side[at + word.size()] == ' ') return true;
  return false;
}

// "" if the words are not known to differ in meaning.
std::string_view caveat_for(const std::string& a, const std::string& b) {
  if (is_negation_of(a, b) || is_negation_of(b, a)) return opposite;
  const auto are_in = [&](std::string_view of_a, std::string_view of_b) {
    return is_on_side(a, of_a) && is_on_side(b, of_b);
  };
  for (const auto& [one, other, caveat] : contrasts)
    if (are_in(one, other) || are_in(other, one)) return caveat;
  return {};
}

std::vector<std::string> words_not_in(const std::vector<std::string>& others,
                                      std::vector<std::string> words) {
  for (const auto& shared : others) std::erase(words, shared);
  return words;
}

}  // namespace

std::vector<std::string> words_of(std::string_view name) {
  std::vector<std::string> words;
  if (name.size() > max_name_bytes) return words;
  char last = '_';
  for (const char c : name) {
    const bool starts_word = !is_letter_or_digit(last) || (is_upper(c) && !is_upper(last));
    last = c;
    if (!is_letter_or_digit(c)) continue;
    if (starts_word) words.emplace_back();
    words.back() += to_lower(c);
  }
  return words;
}

bool differs_by_last_letter(std::string_view a, std::string_view b) {
  if (a.size() < b.size()) std::swap(a, b);
  return a.size() == b.size() + 1 && a.starts_with(b);
}

std::optional<std::string> contrast_hint(std::string_view written, std::string_view field) {
  const auto of_written = words_of(written);
  const auto of_field = words_of(field);
  const auto ours = words_not_in(of_field, of_written);
  const auto theirs = words_not_in(of_written, of_field);
  const auto hint = [&](std::string_view caveat) {
    return "the closest field is '" + std::string(field) + "', but " + std::string(caveat);
  };
  for (std::size_t i = 0; i < std::min(ours.size(), theirs.size()); ++i)
    if (const auto caveat = caveat_for(ours[i], theirs[i]); !caveat.empty()) return hint(caveat);
  const bool loses_unit = theirs.empty() && ours.size() == 1 &&
                          (is_on_side(ours[0], time_units) || is_on_side(ours[0], scaled_sizes));
  if (loses_unit) return hint(other_unit);
  return std::nullopt;
}

}  // namespace tempo_admission::tempo
