#include "check/compare/change_rules.hpp"

#include <cstddef>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "check/input/creation.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/config_map_request.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {
namespace {

// Returns the JSON of the source's ConfigMap, with `text` as the contents of its files.
std::string config_map_with_contents(const TextSource& source, const policy::Text& text) {
  auto object = nlohmann::json::parse(source.object, nullptr, false);
  for (const auto& [format, key] : source.holder.keys) object["data"][key] = text.bytes;
  return dump(object);
}

// Makes up the old ConfigMap for an installation that gets its first overrides file, so that there
// is something to compare with. It is the new ConfigMap with that file emptied, because Tempo
// treats an empty file like none. Returns nullopt if the old installation is only partly known.
std::optional<TextSource> make_empty_overrides_baseline(const ResolvedInstallation& before,
                                                        const ResolvedInstallation* after) {
  constexpr auto format = policy::TextFormat::overrides;
  const policy::Setup& setup = before.setup;
  const TextSource* new_source = find_config_map_source(after, format);
  if (new_source == nullptr || !new_source->holder.keys.contains(format) || !setup.gaps.empty() ||
      setup.containers.empty() || setup.text(policy::TextFormat::config) == nullptr)
    return std::nullopt;
  auto object = nlohmann::json::parse(new_source->object, nullptr, false);
  if (!object.is_object() || !object["data"].is_object()) return std::nullopt;
  const policy::Text* text = setup.text(format);
  object["data"][new_source->holder.keys.at(format)] =
      text != nullptr ? text->bytes : "overrides: {}";
  TextSource emptied = *new_source;
  emptied.object = dump(object);
  return emptied;
}

// Returns the JSON of the ConfigMap after the change, "" if it is deleted, or nullopt if that is
// unknown. A chart's ConfigMap does not count as deleted when its last tenant is removed, because
// the chart still generates it.
std::optional<std::string> updated_config_map_json(const TextSource& stored,
                                                   const ResolvedInstallation* after,
                                                   policy::TextFormat format) {
  if (after == nullptr) return "";
  if (const TextSource* new_source = find_config_map_source(after, format))
    return new_source->object;
  const policy::Text* text = after->setup.text(format);
  if (text == nullptr) return std::nullopt;
  return stored.holder.is == policy::Holder::Is::object ? ""
                                                        : config_map_with_contents(stored, *text);
}

// Returns what the webhook would know about Tempo during this update. It fetches the second file
// (tempo.yaml for an update of the overrides, and vice versa), but does not see the flags. Several
// candidates for that file are only guesses at a chart's output, so all of them are dropped.
policy::Setup setup_visible_to_webhook(const policy::Setup& full_setup,
                                       policy::TextFormat updated_format,
                                       const policy::Holder& holder) {
  policy::Setup setup{.image_tag = full_setup.image_tag, .gaps = full_setup.gaps};
  for (const policy::Text& text : full_setup.texts)
    if (text.format != updated_format && text.is_whole) setup.texts.push_back(text);
  if (setup.texts.size() > 1) setup.texts.clear();
  // A file outside a ConfigMap never reaches the webhook, so check it with the real flags.
  if (holder.is == policy::Holder::Is::file) setup.containers = full_setup.containers;
  return setup;
}

}  // namespace

const TextSource* find_config_map_source(const ResolvedInstallation* resolved,
                                         policy::TextFormat format) {
  for (std::size_t i = 0; resolved != nullptr && i < resolved->sources.size(); ++i)
    if (resolved->setup.texts[i].format == format && !resolved->sources[i].object.empty())
      return &resolved->sources[i];
  return nullptr;
}

policy::Decision decide_update(const policy::Policy& policy, const CheckOptions& options,
                               const ResolvedInstallation& before,
                               const ResolvedInstallation* after, policy::TextFormat format) {
  const TextSource* stored = find_config_map_source(&before, format);
  const auto emptied = stored == nullptr && format == policy::TextFormat::overrides
                           ? make_empty_overrides_baseline(before, after)
                           : std::nullopt;
  if (emptied) stored = &*emptied;
  if (stored == nullptr) return {};
  const auto new_object = updated_config_map_json(*stored, after, format);
  if (!new_object || *new_object == stored->object) return {};
  const std::string& json = *new_object;
  kube::JsonReader old_reader;
  kube::JsonReader new_reader;
  const kube::Object old_object(old_reader.read({stored->object}).value_or(kube::JsonValue()));
  const kube::Object object(json.empty() ? kube::JsonValue()
                                         : new_reader.read({json}).value_or(kube::JsonValue()));
  const std::string namespace_name = before.namespace_name();
  const kube::AdmissionRequest request = kube::config_map_request(
      namespace_name.empty() ? old_object.namespace_name() : std::string_view(namespace_name),
      old_object, object);
  const policy::Setup setup =
      setup_visible_to_webhook((after != nullptr ? *after : before).setup, format, stored->holder);
  return decide(policy, {.request = request,
                         .now = options.now,
                         .setup = setup,
                         .holder = stored->holder,
                         .terms = options.tempo});
}

}  // namespace tempo_admission::check
