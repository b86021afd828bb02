// The request that creates a Kubernetes Event.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "app/serve/log.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

inline constexpr std::size_t event_message_limit_bytes = 1024;

struct KubernetesEvent {
  std::string_view component, type, reason, message;
  std::string_view api_version, kind, namespace_name, name;  // of the involved object
  std::string_view uid = {};                                 // empty if that is not known
  std::string_view name_suffix = {};  // if empty, the API server generates one
  std::map<std::string_view, std::string> annotations = {};
};

[[nodiscard]] inline client::Request event_request(const KubernetesEvent& event) {
  const std::string now = std::string(LogTime().now().substr(0, 19)) + 'Z';
  TextBuffer body;
  JsonWriter json(body);
  json.begin_object().text("apiVersion", "v1").text("kind", "Event").begin_object("metadata");
  if (!event.annotations.empty()) {
    json.begin_object("annotations");
    for (const auto& [key, value] : event.annotations) json.key(key).item(value);
    json.end_object();
  }
  const std::string prefix = std::string(event.component) + '-';
  if (event.name_suffix.empty())
    json.text("generateName", prefix).end_object();
  else
    json.text("name", prefix + std::string(event.name_suffix)).end_object();
  json.begin_object("involvedObject").text("apiVersion", event.api_version);
  json.text("kind", event.kind).text("namespace", event.namespace_name).text("name", event.name);
  if (!event.uid.empty()) json.text("uid", event.uid);
  json.end_object().text("type", event.type).text("reason", event.reason);
  json.text("message", event.message, event_message_limit_bytes);
  json.begin_object("source").text("component", event.component).end_object();
  json.text("firstTimestamp", now).text("lastTimestamp", now).number("count", 1).end_object();
  return {
      .method = "POST",
      .target = "/api/v1/namespaces/" + client::percent_encoded(event.namespace_name) + "/events",
      .headers = {{"Content-Type", "application/json"}},
      .body = body.take()};
}

}  // namespace tempo_admission::app
