// The fields of an Event about a refused write, which `serve` writes and `scan` reads.
// docs/cli.md describes them.
#pragma once

#include <cstddef>
#include <string_view>

namespace tempo_admission::app::refusal_event {

inline constexpr std::string_view component = "tempo-admission";
inline constexpr std::string_view refused = "Refused";
inline constexpr std::string_view would_refuse = "WouldRefuse";

inline constexpr std::string_view user_annotation = "tempo-admission.io/user";
// A JSON list of objects with the members "tenant" and "code".
inline constexpr std::string_view violations_annotation = "tempo-admission.io/violations";
// The most entries in that annotation. A single write can affect thousands of tenants.
inline constexpr std::size_t max_violations = 100;

}  // namespace tempo_admission::app::refusal_event
