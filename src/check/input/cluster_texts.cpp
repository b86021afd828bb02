#include "tempo_admission/check/cluster_texts.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::check {

discovery::Survey discover_installations_in_manifests(const Manifests& manifests) {
  std::vector<discovery::FileFacts> facts;
  for (const auto& [file, text] : manifests)
    facts.push_back(discovery::examine_file(
        {.file = file, .path = {}, .text = text, .chosen = discovery::Chosen::by_name}));
  return discovery::survey(facts, {}, [&](const std::string& file) {
    const auto found = manifests.find(file);
    return found == manifests.end() ? std::nullopt : std::optional(found->second);
  });
}

std::vector<NamedText> to_named_texts(Manifests manifests) {
  std::vector<NamedText> texts;
  for (auto& [file, text] : manifests) texts.push_back({file, std::move(text)});
  return texts;
}

// The file does not count as missing if its path contains a variable, or if another source of the
// same projected volume could provide it.
bool is_missing_config_map_file(const discovery::Installation& installation, const Gap& gap) {
  for (const discovery::WorkloadContainer& reader : installation.readers)
    for (const auto& [path, object, source, is_sub_path] : reader.mounts)
      if (!object.starts_with("ConfigMap/") && gap.path.starts_with(path) &&
          gap.path.rfind('/') <= path.size())
        return false;
  return gap.source.starts_with("ConfigMap/") && gap.path.find('$') == std::string::npos;
}

const discovery::TempoFile* find_overrides_file_mounted_with_sub_path(
    const discovery::Installation& tempo) {
  for (const discovery::TempoFile& file : tempo.files) {
    if (file.kind != discovery::Content::overrides) continue;
    for (const discovery::WorkloadContainer& reader : tempo.readers)
      for (const discovery::Mount& mount : reader.mounts)
        if (mount.is_sub_path && mount.object == file.object && mount.source == file.key)
          return &file;
  }
  return nullptr;
}

}  // namespace tempo_admission::check
