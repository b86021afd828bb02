// Groups the components of one release by the image that they run.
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

// Returns the tag by which to group a component. The chart's default image gives "", even if the
// values spell out its tag. If the chart version is unknown, its default tag is unknown too. A
// component without a tag is then grouped with the first component that has one.
std::string normalized_tag(const Image& image, const TenantFile& file) {
  if (file.chart.empty()) return image.tag.empty() ? file.tempo.image_tag : image.tag;
  return image.tag == file.tempo.of_chart ? std::string() : image.tag;
}

std::set<std::string> distinct_tags(const TenantFile& file) {
  std::set<std::string> tags;
  for (const Image& image : file.tempo.images) tags.insert(normalized_tag(image, file));
  return tags;
}

// Keeps only the containers that run `tag`. Leaves the file unchanged if none of its containers
// does.
void keep_containers_with_tag(const std::string& tag, TenantFile& file) {
  if (!distinct_tags(file).contains(tag)) return;
  RunningTempo& tempo = file.tempo;
  const std::vector<Image> images = std::exchange(tempo.images, {});
  const std::vector<TempoContainer> containers = std::exchange(tempo.containers, {});
  tempo.targets.clear();
  for (std::size_t i = 0; i < images.size(); ++i) {
    if (normalized_tag(images[i], file) != tag) continue;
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

std::vector<TenantFiles> split_by_image(const TenantFiles& generated) {
  std::set<std::string> tags;
  for (const PossibleConfigs& renderings : generated.configs)
    if (auto config_tags = distinct_tags(renderings.back()); config_tags.size() > 1)
      tags.merge(config_tags);
  std::vector<TenantFiles> by_image;
  for (const std::string& tag : tags) {
    TenantFiles& image_files = by_image.emplace_back(generated);
    for (TenantFile& file : image_files.files) keep_containers_with_tag(tag, file);
    for (PossibleConfigs& renderings : image_files.configs)
      for (TenantFile& rendering : renderings) keep_containers_with_tag(tag, rendering);
  }
  return by_image;
}

}  // namespace tempo_admission::helm
