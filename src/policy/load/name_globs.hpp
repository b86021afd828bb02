// A policy selects namespaces, tenants and other things by globs such as "team-*". A mistaken glob,
// such as "team-.*", would silently match nothing, so these functions warn of it. A Location is a
// node of the policy file, at which warnings are reported.
#pragma once

#include <cstdint>

#include "policy/model/object_filter.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// The kind of name that a glob must match. Each kind allows different characters.
enum class NameOf : std::uint8_t {
  any,             // Any string is valid, as in a user name.
  namespace_name,  // A Kubernetes namespace.
  object,          // A Kubernetes object, such as a ConfigMap.
  tenant,          // A tenant of Tempo.
  port             // A port of a Service. The policy must give its whole name, without wildcards.
};

// Warns if the glob looks like a regular expression, or if no valid name can match it.
void warn_if_unmatchable(const Location& glob, NameOf name_kind);

// Reads a list of globs, and calls warn_if_unmatchable() for each.
[[nodiscard]] Globs read_name_globs(const Location& location, NameOf name_kind);

}  // namespace tempo_admission::policy
