#include "check/stored_locations.hpp"

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::check {

std::string object_path(std::string_view namespace_name, std::string_view kind,
                        std::string_view name) {
  return std::string(namespace_name) + '/' + lower_case(kind) + '/' + std::string(name);
}

std::string to_pseudo_file_name(std::string file) {
  return file.replace(file.rfind('/'), 1, ":");
}

Place location_of_stored_object(const std::string& file) {
  return {to_pseudo_file_name(file), 1, file.substr(0, file.find('/'))};
}

discovery::ExposedServices with_display_file_names(discovery::ExposedServices exposed) {
  exposed.place.file = display_file_name(exposed.place.file);
  for (discovery::ServiceEndpoint& endpoint : exposed.endpoints) endpoint.place = exposed.place;
  for (discovery::AddressReference& address : exposed.addresses)
    address.place.file = display_file_name(address.place.file);
  return exposed;
}

void copy_address_references(const discovery::ExternalReferences& source,
                             discovery::ExternalReferences& target) {
  for (const discovery::AddressReference& reference : source.mentions)
    target.mentions.emplace_back(reference).place.file = display_file_name(reference.place.file);
}

void convert_locations_to_object_paths(ReportedFinding& reported, const std::string& file) {
  const policy::Finding& finding = reported.finding;
  if (reported.in_file) reported.excerpt = {};
  reported.in_file = reported.key_in_file = std::nullopt;
  reported.edits_in_file.clear();
  for (auto& place : reported.installations)
    place = display_file_name(place.substr(0, place.rfind(':')));
  reported.file = finding.key.empty() ? file : file + '/' + finding.key;
  if (!finding.key.empty() && finding.what.position.known())
    reported.in_file = finding.what.position;
}

void convert_locations_to_object_paths(CheckResult& result) {
  result.file = object_path(result.namespace_name, result.kind, result.name);
  result.patch_edits.clear();
  if (const auto line = result.installation.rfind(':'); line != std::string::npos)
    result.installation.replace(0, line, display_file_name(result.installation.substr(0, line)));
  for_each_finding(result, [&](ReportedFinding& reported) {
    convert_locations_to_object_paths(reported, result.file);
  });
}

}  // namespace tempo_admission::check
