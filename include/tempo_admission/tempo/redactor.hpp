// Redacts the texts of many findings, which often repeat the same sentences for each tenant. Knows
// nothing of what a credential looks like.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {

// Keeps unredacted copies of recent texts in memory, so use one only for a single file or review.
class Redactor {
 public:
  // Has the effect of tempo::redact(), but does not search a recent sentence again.
  void redact(std::string& text) {
    const bool is_sentence = text.size() <= max_sentence_bytes && text.find(' ') != text.npos;
    if (!is_sentence) return tempo::redact(text);
    if (redacted_.size() == max_sentences) redacted_.clear();
    const auto [known, is_new] = redacted_.try_emplace(text, text);
    if (is_new) tempo::redact(known->second);
    text = known->second;
  }

 private:
  static constexpr std::size_t max_sentences = 64;
  static constexpr std::size_t max_sentence_bytes = 1024;

  std::map<std::string, std::string> redacted_;  // by original text
};

}  // namespace tempo_admission::tempo
