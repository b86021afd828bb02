// Helpers for requests to both the Kubernetes API and the admin API. A failed request becomes a
// Problem, which includes the HTTP status but never the response body.
#pragma once

#include <string>

#include "provision/admin_objects.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

// `server` is the name to use in the message, such as "the admin API".
[[nodiscard]] inline Problem no_response_problem(const Resource& subject, const std::string& server,
                                                 const client::Failure& failure) {
  if (failure.cause == client::Failure::Cause::permanent)
    return {subject, failure.message, "check the URL and the CA of " + server};
  return {subject, server + " is not ready: " + failure.message,
          "check that it runs and can be reached from here, or raise --timeout",
          Retry::until_deadline};
}

[[nodiscard]] inline Problem http_status_problem(const Resource& subject, const std::string& server,
                                                 unsigned status) {
  const std::string message = server + " answered " + client::status_text(status);
  if (status == 409 || status == 412)
    return {subject, message, "another client changed it, or created one with this name; run again",
            Retry::until_deadline};
  if (status >= 500 || status == 408 || status == 429)
    return {subject, message, "it may not be ready; read its log, or raise --timeout",
            Retry::until_deadline};
  return {subject, message, "read the reason in its log", Retry::briefly};
}

// Returns null if the body is not JSON, or is nested so deeply that copying it could overflow the
// stack.
[[nodiscard]] inline Json parse_response_json(const client::Response& response) {
  if (!kube::JsonReader().read({response.body})) return nullptr;
  return Json::parse(response.body, nullptr, false);
}

[[nodiscard]] inline std::string serialize_json(const Json& object) {
  return object.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace tempo_admission::provision
