// A scan presents stored objects to the checker under pseudo file names, such as
// "tracing/service:a". Reports show object paths instead, such as "tracing/service/a". These
// functions convert locations between the two forms.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::check {

[[nodiscard]] std::string object_path(std::string_view namespace_name, std::string_view kind,
                                      std::string_view name);

// The inverse of display_file_name(): turns "tracing/service/a" into "tracing/service:a".
[[nodiscard]] std::string to_pseudo_file_name(std::string file);

// Returns the checker's location for the object with this object path.
[[nodiscard]] Place location_of_stored_object(const std::string& file);

[[nodiscard]] discovery::ExposedServices with_display_file_names(
    discovery::ExposedServices exposed);

// Appends the references of `source` to `target`, with object paths as their locations.
void copy_address_references(const discovery::ExternalReferences& source,
                             discovery::ExternalReferences& target);

// Makes the finding's location refer to a line within the ConfigMap key's value. A line of the
// manifest would be useless, because a scan's manifests are not files that the user can open.
void convert_locations_to_object_paths(ReportedFinding& reported, const std::string& file);

// Does the same for the result and for all its findings.
void convert_locations_to_object_paths(CheckResult& result);

}  // namespace tempo_admission::check
