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

// A chart still writes the ConfigMap when its last tenant goes.
std::string without_tenants(const TextSource& source, const policy::Text& text) {
  auto object = nlohmann::json::parse(source.object, nullptr, false);
  for (const auto& [format, key] : source.holder.keys) object["data"][key] = text.bytes;
  return dump(object);
}

// A Tempo that is known to have had no overrides file ran as with an empty one. Returns the holder
// of its first file, with that file emptied.
std::optional<TextSource> before_first_overrides(const ResolvedInstallation& before,
                                                 const ResolvedInstallation* after) {
  constexpr auto format = policy::TextFormat::overrides;
  const policy::Setup& setup = before.setup;
  const TextSource* written = find_config_map_source(after, format);
  if (written == nullptr || !written->holder.keys.contains(format) || !setup.gaps.empty() ||
      setup.containers.empty() || setup.text(policy::TextFormat::config) == nullptr)
    return std::nullopt;
  auto object = nlohmann::json::parse(written->object, nullptr, false);
  if (!object.is_object() || !object["data"].is_object()) return std::nullopt;
  const policy::Text* text = setup.text(format);
  object["data"][written->holder.keys.at(format)] = text != nullptr ? text->bytes : "overrides: {}";
  TextSource emptied = *written;
  emptied.object = dump(object);
  return emptied;
}

// As JSON; empty if it is deleted, and nullopt if it is not known what is there now.
std::optional<std::string> object_after(const TextSource& stored, const ResolvedInstallation* after,
                                        policy::TextFormat format) {
  if (after == nullptr) return "";
  if (const TextSource* written = find_config_map_source(after, format)) return written->object;
  const policy::Text* text = after->setup.text(format);
  if (text == nullptr) return std::nullopt;
  return stored.holder.is == policy::Holder::Is::object ? "" : without_tenants(stored, *text);
}

// The webhook would fetch Tempo's other file, and would see no flags. Several whole texts are only
// guesses at what a chart renders.
policy::Setup setup_for_update(const policy::Setup& known, policy::TextFormat written,
                               const policy::Holder& holder) {
  policy::Setup setup{.image_tag = known.image_tag, .gaps = known.gaps};
  for (const policy::Text& text : known.texts)
    if (text.format != written && text.is_whole) setup.texts.push_back(text);
  if (setup.texts.size() > 1) setup.texts.clear();
  // No webhook sees a file that is in no ConfigMap, so there the real retention counts.
  if (holder.is == policy::Holder::Is::file) setup.containers = known.containers;
  return setup;
}

}  // namespace

const TextSource* find_config_map_source(const ResolvedInstallation* one,
                                         policy::TextFormat format) {
  for (std::size_t i = 0; one != nullptr && i < one->sources.size(); ++i)
    if (one->setup.texts[i].format == format && !one->sources[i].object.empty())
      return &one->sources[i];
  return nullptr;
}

policy::Decision decide_update(const policy::Policy& policy, const CheckOptions& options,
                               const ResolvedInstallation& before,
                               const ResolvedInstallation* after, policy::TextFormat format) {
  const TextSource* stored = find_config_map_source(&before, format);
  const auto emptied = stored == nullptr && format == policy::TextFormat::overrides
                           ? before_first_overrides(before, after)
                           : std::nullopt;
  if (emptied) stored = &*emptied;
  if (stored == nullptr) return {};
  const auto new_object = object_after(*stored, after, format);
  if (!new_object || *new_object == stored->object) return {};
  const std::string& json = *new_object;
  kube::JsonReader old_reader;
  kube::JsonReader new_reader;
  const kube::Object old_object(old_reader.read({stored->object}).value_or(kube::JsonValue()));
  const kube::Object object(json.empty() ? kube::JsonValue()
                                         : new_reader.read({json}).value_or(kube::JsonValue()));
  const std::string space = before.namespace_name();
  const kube::AdmissionRequest request = kube::config_map_request(
      space.empty() ? old_object.namespace_name() : std::string_view(space), old_object, object);
  const policy::Setup setup =
      setup_for_update((after != nullptr ? *after : before).setup, format, stored->holder);
  return decide(policy, {.request = request,
                         .now = options.now,
                         .setup = setup,
                         .holder = stored->holder,
                         .terms = options.tempo});
}

}  // namespace tempo_admission::check
