// A version constraint made from any bytes, and the laws that its combinations obey.
#include <cstddef>
#include <cstdint>
#include <string>

#include "fuzz/invariant.hpp"
#include "tempo_admission/kube/chart_range.hpp"

namespace tempo_admission::kube {
namespace {

using fuzz::expect;

void check(const std::string& text) {
  const auto constraint = parse_constraint(text);
  const auto either = parse_constraint(text + " || 1.2.3");
  const auto both = parse_constraint(text + ", !=1.2.3");
  expect(constraint.has_value() == either.has_value(), "an alternative is read on its own");
  if (!constraint || !either) return;
  expect(both.has_value(), "a term may follow any constraint");
  expect(allows(*either, "1.2.3"), "one alternative is enough");
  if (both && constraint->alternatives.size() == 1)
    expect(!allows(*both, "1.2.3"), "every term must hold");
  for (const char* release : {"0.0.0", "0.1.0", "1.2.4", "18446744073709551615.0.0"}) {
    const bool is_allowed = allows(*constraint, release);
    expect(allows(*either, release) == is_allowed, "an alternative adds only what it allows");
    expect(both && allows(*both, release) == is_allowed, "a term removes only what it forbids");
  }
  // Deep enough: a third alternative with several terms, which no seed has.
  fuzz::reached(constraint->alternatives.size());
  fuzz::planted_bug(constraint->alternatives.size() > 2 && constraint->alternatives[2].size() > 1);
}

}  // namespace
}  // namespace tempo_admission::kube

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  tempo_admission::kube::check(std::string(data, data + size));
  return 0;
}
