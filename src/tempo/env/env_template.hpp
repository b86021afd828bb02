// Text with references to environment variables, in the grammar of drone/envsubst, which Tempo uses
// with -config.expand-env=true: ${NAME}, ${NAME:-default}, ${NAME/old/new}, ... and the escapes
// \\, \/ and $$. Knows nothing of YAML, or of the values of variables. Pure: any thread may call
// it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::tempo {

// A piece of text, or a reference with its arguments. Offsets are in the text that was read.
struct EnvPart {
  static constexpr std::uint32_t no_parent = UINT32_MAX;

  bool is_reference = false;
  std::uint32_t begin = 0;
  std::uint32_t end = 0;             // of a reference: after its "}"
  std::uint32_t parent = no_parent;  // the reference that this is an argument of
  std::uint32_t argument = 0;        // its number there
  std::uint32_t argument_count = 0;  // of a reference
  std::string_view name = {};        // of a reference: the variable
  std::string_view function = {};    // of a reference: "", ":-", "#", "//", ...
};

// Why envsubst refuses a text, in its own terms.
enum class EnvFaultReason : std::uint8_t {
  bad_substitution,
  missing_closing_brace,
  no_variable_name,
  bad_argument,
};

struct EnvFault {
  EnvFaultReason reason = EnvFaultReason::bad_substitution;
  std::size_t reference = 0;  // where the outermost reference starts
  std::size_t offset = 0;     // where reading it stopped
  bool is_at_end = false;     // it stopped because the text ended: more text might complete it
};

// A text as envsubst reads it.
struct EnvTemplate {
  std::optional<EnvFault> fault;     // `parts` then end before it
  std::vector<EnvPart> parts;        // in the order of the text; arguments follow their reference
  std::vector<std::uint32_t> eaten;  // bytes that escapes lose: the "\" or "$" before the one kept
  std::size_t end = 0;               // what follows a zero byte is dropped

  [[nodiscard]] bool has_references() const;
  // Takes the escapes of "$${" out of `eaten`: a text that only looks like a reference stays apart
  // from one.
  void keep_literal_references(std::string_view text);
  // A part of the text without the bytes that escapes lose.
  [[nodiscard]] std::string unescaped(std::string_view text, std::size_t begin,
                                      std::size_t part_end) const;
  // What expansion makes of a text without a fault, with references left as they are.
  [[nodiscard]] std::string unescaped(std::string_view text) const {
    return unescaped(text, 0, end);
  }
};

// Linear in time and memory. nullopt if the effort is spent. Views in the result point into `text`,
// which must be smaller than 4 GiB.
[[nodiscard]] std::optional<EnvTemplate> read_env_template(std::string_view text, Effort& effort);

// What a reference does to a variable with a value that is known to have some length.
enum class EnvCrash : std::uint8_t { never, if_long, always };

// ${NAME:0:-1}: envsubst takes a negative length to slice a Go string, which panics. Lengths that
// are themselves references are not judged.
[[nodiscard]] EnvCrash env_crash(const EnvTemplate& read, std::size_t reference,
                                 std::string_view text);

// unicode.IsLetter or unicode.IsDigit.
[[nodiscard]] bool is_letter_or_digit_in_go(char32_t c);

}  // namespace tempo_admission::tempo
