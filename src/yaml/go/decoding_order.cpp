// go-yaml v3 sorts the keys that it writes. For v2 that matters in one respect: what comes before
// "<<".
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "yaml/go/decoded_tree.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr std::string_view merge_text = "<<";

// Go's int64, which overflows, of a number at the start of a key.
bool is_negative_in_go(std::string_view digits) {
  std::uint64_t number = 0;
  for (const char c : digits) {
    if (!is_digit(c)) break;
    number = number * 10 + static_cast<std::uint64_t>(c - '0');
  }
  return static_cast<std::int64_t>(number) < 0;
}

// sorter.go of go-yaml v3: letters and numbers come after "<".
bool is_text_before_merge(std::string_view text) {
  const auto same = static_cast<std::size_t>(
      std::mismatch(text.begin(), text.end(), merge_text.begin(), merge_text.end()).first -
      text.begin());
  if (same == text.size()) return text.size() < merge_text.size();
  if (same == merge_text.size()) return false;
  const char next = text[same];
  if (is_digit(next)) return is_negative_in_go(text.substr(same));
  return static_cast<unsigned char>(next) < static_cast<unsigned char>(merge_text[same]);
}

// Where v3 writes a key: first what is not a string but a time, which comes last.
bool is_written_before_merge(GoNode key) {
  if (!key.is_plain()) return is_text_before_merge(key.as_string());
  const auto value = key.value();
  if (std::holds_alternative<std::string>(value)) return is_text_before_merge(key.as_string());
  return !std::holds_alternative<Timestamp>(value);
}

}  // namespace

DecodingOrder::DecodingOrder(GoNode mapping) : size_(mapping.size()) {
  if (!mapping.tree_->is_direct && mapping.tree_->may_hold_merge_text) sort(mapping);
}

void DecodingOrder::sort(GoNode mapping) {
  std::vector<std::uint32_t> later;
  for (std::uint32_t i = 0; i < size_; ++i)
    if (mapping.entry(i).key.is_merge_key()) later.push_back(i);
  if (later.empty()) return;
  for (std::uint32_t i = 0; i < size_; ++i) {
    const GoNode key = mapping.entry(i).key;
    sorted_bytes_ += key.as_string().size();
    if (!key.is_merge_key()) (is_written_before_merge(key) ? indexes_ : later).push_back(i);
  }
  indexes_.insert(indexes_.end(), later.begin(), later.end());
}

}  // namespace tempo_admission::yaml
