// What both servers have in common: a request that has no answer, or no good one, is a problem. Of
// an answer, a problem repeats only the status.
#pragma once

#include <string>

#include "provision/admin_objects.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

// `server` begins a sentence: "the admin API".
[[nodiscard]] inline Problem unanswered(const Resource& subject, const std::string& server,
                                        const client::Failure& failure) {
  if (failure.cause == client::Failure::Cause::permanent)
    return {subject, failure.message, "check the URL and the CA of " + server};
  return {subject, server + " is not ready: " + failure.message,
          "check that it runs and can be reached from here, or raise --timeout",
          Retry::until_deadline};
}

[[nodiscard]] inline Problem refused(const Resource& subject, const std::string& server,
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

// Returns null for a body that is not JSON, or that is too deep to be copied by recursion.
[[nodiscard]] inline Json json_in(const client::Response& answer) {
  if (!kube::JsonReader().read({answer.body})) return nullptr;
  return Json::parse(answer.body, nullptr, false);
}

[[nodiscard]] inline std::string body_of(const Json& object) {
  return object.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace tempo_admission::provision
