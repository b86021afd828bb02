#include "discovery/containers.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>
#include <utility>

#include "discovery/file_names.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"

namespace tempo_admission::discovery {
namespace {

using yaml::Value;

// Compose replaces "${NAME:-DEFAULT}"; the default is what the file itself says.
std::string with_defaults(std::string text) {
  for (auto start = text.find("${"); start != text.npos; start = text.find("${", start)) {
    const auto end = text.find('}', start);
    const auto dash = text.find('-', start);
    if (end == text.npos || dash > end) break;
    text.erase(end, 1).erase(start, dash + 1 - start);
  }
  return text;
}

// A string is split as a shell would, because that is how Compose and `sh -c` pass it on.
void add_words(const Value& value, std::vector<std::string>& words) {
  for (const Value& item : value.items) add_words(item, words);
  const auto text = text_at(value, "");
  for (std::string_view rest = text; !(rest = without_blanks_around(rest)).empty();) {
    const auto word = rest.substr(0, rest.find_first_of(all_blanks));
    words.emplace_back(without_blanks_around(word, "\"'"));
    rest.remove_prefix(word.size());
  }
}

// Loki, Mimir and Tempo's own tools have -config.file, too.
bool runs_tempo(std::string_view image, std::string_view container_name) {
  const auto program = name_of(image_name(image));
  return program == "tempo" || program.ends_with("-tempo") || program == "enterprise-traces" ||
         container_name == "tempo";
}

std::optional<Container> container_of(const Value& container, std::string_view name) {
  Container tempo{.tool = {}, .place = {}, .image = with_defaults(text_at(container, "image"))};
  if (!runs_tempo(tempo.image, name)) return std::nullopt;
  auto& words = tempo.process.arguments;
  for (const char* key : {"entrypoint", "command", "args"})
    if (const Value* value = find_member(container, key)) add_words(*value, words);
  tempo.config_path = with_defaults(std::string(tempo.process.value_of("config.file")));
  if (tempo.config_path.empty()) return std::nullopt;
  tempo.target = tempo.process.value_of("target");
  if (tempo.target.find('$') != std::string::npos) tempo.target.clear();
  tempo.expands_env = tempo.process.enables("config.expand-env");
  return tempo;
}

// `source` is a volume or one of the sources of a projected one.
void add_volume(const Value& source, const Value& mount, std::vector<Mount>& mounts) {
  for (const Value& part : items_at(source, "projected.sources")) add_volume(part, mount, mounts);
  const bool is_secret = find_member(source, "secret") != nullptr;
  const Value* from = find_member(source, is_secret ? "secret" : "configMap");
  if (from == nullptr) return;
  const auto object = (is_secret ? "Secret/" : "ConfigMap/") + text_at(*from, "name") +
                      text_at(*from, "secretName");
  const auto path = text_at(mount, "mountPath");
  const auto part = text_at(mount, "subPath");
  const auto& items = items_at(*from, "items");
  if (items.empty()) mounts.push_back({path, object, part});
  for (const Value& item : items) {
    const auto file = text_at(item, "path");
    if (part.empty() || part == file)
      mounts.push_back({part.empty() ? path + '/' + file : path, object, text_at(item, "key")});
  }
}

// "tempo-distributed-1.61.3", as the label helm.sh/chart has it.
ChartVersion chart_in_label(const std::string& label) {
  const auto dash = label.rfind('-', label.find('.'));
  if (dash == label.npos) return {label, {}};
  return {label.substr(0, dash), label.substr(dash + 1)};
}

void add_pod_containers(const Value& object, const Place& place, std::vector<Container>& found) {
  const Value* pod = find_path(object, "spec.template.spec");
  if (pod == nullptr) pod = find_member(object, "spec");
  if (pod == nullptr) return;
  for (const Value& container : items_at(*pod, "containers")) {
    auto tempo = container_of(container, text_at(container, "name"));
    if (!tempo) continue;
    tempo->tool = "manifests";
    tempo->place = place;
    tempo->chart = chart_in_label(label_at(object, "helm.sh/chart"));
    for (const Value& mount : items_at(container, "volumeMounts"))
      for (const Value& volume : items_at(*pod, "volumes"))
        if (text_at(volume, "name") == text_at(mount, "name"))
          add_volume(volume, mount, tempo->mounts);
    found.push_back(*std::move(tempo));
  }
}

// A volume is "SOURCE:TARGET:MODE" or a mapping.
Mount compose_volume(const Value& volume) {
  auto source = with_defaults(text_at(volume, "source") + text_at(volume, ""));
  auto target = text_at(volume, "target");
  if (const auto colon = source.find(':'); colon != source.npos) {
    target = source.substr(colon + 1, source.find(':', colon + 1) - colon - 1);
    source.erase(colon);
  }
  for (const std::string_view here : {"$PWD/", "${PWD}/"})
    if (source.starts_with(here)) source.erase(0, here.size());
  return {std::move(target), {}, std::move(source)};
}

// A port is a number, "HOST:CONTAINER/PROTOCOL" or a mapping. Of a range, the first one counts.
void add_compose_port(const Value& port, std::vector<ExposedPort>& ports) {
  const Value* const target = find_member(port, "target");
  const yaml::Node& written = target == nullptr ? port.source : target->source;
  if (!written || written.kind() != yaml::NodeKind::scalar) return;
  const std::string_view text = written.text().substr(written.text().rfind(':') + 1);
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  if (number > 0) ports.push_back({number, "a published port"});
}

Mount compose_config(const Value& config, const Value& document) {
  const auto name = text_at(config, "source") + text_at(config, "");
  const Value* all = find_member(document, "configs");
  const Value* defined = all == nullptr ? nullptr : find_member(*all, name);
  const auto target = text_at(config, "target");
  return {target.empty() ? '/' + name : target, {}, defined ? text_at(*defined, "file") : ""};
}

}  // namespace

std::string_view image_name(std::string_view image) {
  image = image.substr(0, image.find('@'));
  return image.substr(0, image.find(':', image.rfind('/') + 1));
}

std::string image_version(std::string_view image) {
  auto tag = image.substr(0, image.find('@')).substr(image_name(image).size());
  tag.remove_prefix(std::min(tag.find_first_not_of(":v"), tag.size()));
  const bool is_version = !tag.empty() && is_digit(tag.front()) && tag.find('.') != tag.npos;
  return is_version ? std::string(tag) : std::string();
}

std::vector<Container> containers_in(const Value& document, const std::string& file,
                                     const Texts& texts) {
  std::vector<Container> found;
  if (is_object(document)) {
    add_pod_containers(document,
                       {file, texts.place(document.source, document.text).line,
                        text_at(document, "metadata.namespace")},
                       found);
    return found;
  }
  const Value* services = find_member(document, "services");
  if (services == nullptr) return found;
  for (const yaml::Member& service : services->members) {
    auto tempo = container_of(service.value, service.key);
    if (!tempo) continue;
    tempo->tool = "Compose";
    tempo->process.name = "the service '" + service.key + "'";
    for (const Value& port : items_at(service.value, "ports"))
      add_compose_port(port, tempo->process.ports);
    tempo->place = {file, texts.place(service.written, service.value.text).line};
    for (const Value& volume : items_at(service.value, "volumes"))
      tempo->mounts.push_back(compose_volume(volume));
    for (const Value& config : items_at(service.value, "configs"))
      tempo->mounts.push_back(compose_config(config, document));
    found.push_back(*std::move(tempo));
  }
  return found;
}

}  // namespace tempo_admission::discovery
