// Reads the objects that tempo-distributed renders from `extraObjects`, passing each through `tpl`.
// Source: templates/extra-manifests.yaml of the chart.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "helm/chart_config.hpp"
#include "helm/installation.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {
namespace {

constexpr auto tempo_file_name_parts =
    std::to_array<std::string_view>({"overrides.y", "tempo.y", "tenants.y"});

bool mentions_tempo_file(std::string_view text) {
  return std::ranges::any_of(tempo_file_name_parts, [text](std::string_view name) {
    return text.find(name) != text.npos;
  });
}

bool has_template_action(std::string_view text) {
  return text.find("{{") != text.npos;
}

class ExtraObjectReader {
 public:
  ExtraObjectReader(std::string path, Texts& texts, TenantFiles& result)
      : path_(std::move(path)), texts_(texts), result_(result) {}

  void add(const yaml::Value& item) {
    const std::string_view text = string_of(&item);
    if (text.empty()) return add_object(item);
    if (!has_template_action(text)) {
      if (const auto objects = texts_.read_inside(item)) {
        for (const yaml::Value& object : *objects) add_object(object);
        return;
      }
    }
    if (mentions_tempo_file(text)) record_unread_template(item);
  }

 private:
  void add_object(const yaml::Value& object) {
    const std::string kind = text_at(object, "kind");
    if (!is_one_of(kind, {"ConfigMap", "Secret"})) return;
    const auto data = members_at(object, kind == "Secret" ? "stringData" : "data");
    const auto is_tempo_file = [](const yaml::Member& member) {
      return mentions_tempo_file(member.key);
    };
    const auto is_template = [](const yaml::Member& member) {
      return has_template_action(string_of(&member.value));
    };
    // Skip an object whose data or labels contain a template. Its contents are unknown, or else the
    // rules that apply are, because rules select objects by label.
    if (std::ranges::any_of(data, is_template) || is_text(find_path(object, "metadata.labels")) ||
        std::ranges::any_of(members_at(object, "metadata.labels"), is_template)) {
      if (std::ranges::any_of(data, is_tempo_file)) record_unread_template(object);
      return;
    }
    ExtraObject extra{.value = object, .position = texts_.place(object.source, object.text)};
    for (const yaml::Member& member : data)
      if (auto origin = texts_.origin_of(member.value)) extra.origins[member.key] = *origin;
    result_.objects.push_back(std::move(extra));
  }

  void record_unread_template(const yaml::Value& item) {
    result_.unread.push_back({.path = path_,
                              .position = texts_.place(item.source, item.text),
                              .reason = "has a template; check what helm template prints"});
  }

  std::string path_;
  Texts& texts_;
  TenantFiles& result_;
};

}  // namespace

void add_extra_objects(const Installation& installation, const ChartValues& values, Texts& texts,
                       TenantFiles& result) {
  constexpr std::string_view key = "extraObjects";
  if (!values.release->reads(key)) return;
  ExtraObjectReader reader(installation.root + std::string(key), texts, result);
  for (const yaml::Value& item : items_at(*installation.values, key)) reader.add(item);
}

}  // namespace tempo_admission::helm
