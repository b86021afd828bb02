// Prints how texts with references to environment variables are read, for the comparison with
// drone/envsubst (tests/go_yaml). Input: one text after the other, each as a decimal length, a
// newline and the bytes. Output, one line each: the reason why it is refused, or its parts and
// whether expanding it panics.
#include <algorithm>
#include <array>
#include <cstdio>
#include <string>
#include <string_view>

#include "answer_texts.hpp"
#include "tempo/env/env_template.hpp"

namespace {

using tempo_admission::Effort;
using tempo_admission::tempo::env_crash;
using tempo_admission::tempo::EnvCrash;
using tempo_admission::tempo::EnvPart;
using tempo_admission::tempo::EnvTemplate;
using tempo_admission::tempo::read_env_template;

constexpr std::array<std::string_view, 4> reasons = {
    "bad substitution", "missing closing brace", "unable to parse variable name",
    "unable to parse substitution within function"};

std::string as_string(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c > 0x20 && c < 0x7F && c != '"' && c != '%') {
      out += c;
      continue;
    }
    std::array<char, 4> code{};
    std::snprintf(code.data(), code.size(), "%%%02X", static_cast<unsigned char>(c));
    out += code.data();
  }
  return out + '"';
}

class Printer {
 public:
  Printer(const EnvTemplate& read, std::string_view text) : read_(read), text_(text) {}

  // Iterative: references may be nested as deep as the text is long.
  std::string print() {
    std::string out;
    for (const auto& part : read_.parts) {
      close_until(part.parent, out);
      if (part.parent != EnvPart::no_parent) out += ',';
      if (!part.is_reference) {
        out += as_string(read_.unescaped(text_, part.begin, part.end));
        continue;
      }
      out += "${" + as_string(part.name) + as_string(part.function);
      open_.push_back(static_cast<std::uint32_t>(&part - read_.parts.data()));
    }
    close_until(EnvPart::no_parent, out);
    return out;
  }

 private:
  void close_until(std::uint32_t parent, std::string& out) {
    while (!open_.empty() && open_.back() != parent) {
      out += '}';
      open_.pop_back();
    }
  }

  const EnvTemplate& read_;
  std::string_view text_;
  std::vector<std::uint32_t> open_;
};

bool has_unknown_length(const EnvTemplate& read) {
  return std::any_of(read.parts.begin(), read.parts.end(), [&](const EnvPart& part) {
    if (!part.is_reference || part.parent == EnvPart::no_parent) return false;
    const auto& outer = read.parts[part.parent];
    return outer.function == ":" && outer.argument_count == 2;
  });
}

std::string_view crash_of(const EnvTemplate& read, std::string_view text) {
  if (has_unknown_length(read)) return "?";
  auto worst = EnvCrash::never;
  for (std::size_t i = 0; i < read.parts.size(); ++i)
    if (read.parts[i].is_reference) worst = std::max(worst, env_crash(read, i, text));
  if (worst == EnvCrash::always) return "always";
  return worst == EnvCrash::if_long ? "if_long" : "never";
}

std::string answer(std::string_view text) {
  Effort effort(UINT64_MAX);
  const auto read = read_env_template(text, effort);
  if (read->fault) {
    const auto reason = static_cast<std::size_t>(read->fault->reason);
    return "refused " + std::string(reasons.at(reason));
  }
  return "ok " + Printer(*read, text).print() + " " + std::string(crash_of(*read, text));
}

}  // namespace

int main() {
  tempo_admission::answer_texts(answer);
}
