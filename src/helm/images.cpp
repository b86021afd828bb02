// The components of one release, by the image that they run.
#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/tenant_files.hpp"

namespace tempo_admission::helm {
namespace {

// Empty for the chart's own, however the values name it. If the chart's release is not known,
// neither is its image, and a component without a tag goes with the first that has one.
std::string tag_of(const Image& image, const TenantFile& file) {
  if (file.chart.empty()) return image.tag.empty() ? file.tempo.image_tag : image.tag;
  return image.tag == file.tempo.of_chart ? std::string() : image.tag;
}

std::set<std::string> tags_of(const TenantFile& file) {
  std::set<std::string> tags;
  for (const Image& image : file.tempo.images) tags.insert(tag_of(image, file));
  return tags;
}

// Leaves the containers with this tag. A file that none of them reads stays as it is.
void keep_image(const std::string& tag, TenantFile& file) {
  if (!tags_of(file).contains(tag)) return;
  RunningTempo& tempo = file.tempo;
  const std::vector<Image> images = std::exchange(tempo.images, {});
  const std::vector<TempoContainer> containers = std::exchange(tempo.containers, {});
  tempo.targets.clear();
  for (std::size_t i = 0; i < images.size(); ++i) {
    if (tag_of(images[i], file) != tag) continue;
    tempo.images.push_back(images[i]);
    tempo.containers.push_back(containers[i]);
    if (const auto target = containers[i].value_of("target"); !target.empty())
      tempo.targets.emplace_back(target);
  }
  if (file.chart.empty() && tag == tempo.image_tag) return;
  tempo.image_tag = tempo.images.front().tag;
  tempo.tag_position = tempo.images.front().position;
}

}  // namespace

std::vector<TenantFiles> split_by_image(const TenantFiles& made) {
  std::set<std::string> tags;
  for (const PossibleConfigs& forms : made.configs)
    if (auto own = tags_of(forms.back()); own.size() > 1) tags.merge(own);
  std::vector<TenantFiles> all;
  for (const std::string& tag : tags) {
    TenantFiles& one = all.emplace_back(made);
    for (TenantFile& file : one.files) keep_image(tag, file);
    for (PossibleConfigs& forms : one.configs)
      for (TenantFile& form : forms) keep_image(tag, form);
  }
  return all;
}

}  // namespace tempo_admission::helm
