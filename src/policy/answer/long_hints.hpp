// A warning has room for 256 characters, which is too little for the list of what a tenant's entry
// lacks. Such a hint gets warnings of its own.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Appends the attachments of the hints, with the clauses for which the findings' own `warnings` had
// no room. An attachment is appended as a whole or not at all.
void append_long_hints(const std::vector<Finding>& findings, std::string_view object_name,
                       std::vector<std::string>& warnings);

}  // namespace tempo_admission::policy
