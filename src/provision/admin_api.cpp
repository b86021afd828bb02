#include "provision/admin_api.hpp"

#include <cstdint>
#include <string>
#include <utility>

#include "provision/admin_objects.hpp"
#include "provision/exchange.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {
namespace {

constexpr const char* admin_api = "the admin API";
constexpr std::uint64_t max_list_bytes = 64U << 20;

std::string target_of(AdminKind kind, const std::string& name = {}) {
  return std::string("/admin/api/v3/") + kind.path +
         (name.empty() ? "" : '/' + client::percent_encoded(name));
}

// A realm that stays keeps the fields that we do not know.
Json merged_realms(const Json& stored, Json wanted) {
  for (Json& realm : wanted)
    for (Json old : stored) {
      if (member(old, "tenant") != realm["tenant"] || member(old, "cluster") != realm["cluster"])
        continue;
      if (old.contains("label_policies")) old["label_policies"] = Json::array();
      old.update(realm);
      realm = std::move(old);
      break;
    }
  return wanted;
}

}  // namespace

Result<client::Response, Problem> AdminApi::call(const Resource& subject,
                                                 client::Request request) const {
  if (!request.body.empty()) request.headers.push_back({"Content-Type", "application/json"});
  auto answer = send_(std::move(request));
  if (!answer) return tl::unexpected(unanswered(subject, admin_api, answer.error()));
  if (answer->is_success()) return *std::move(answer);
  Problem problem = refused(subject, admin_api, answer->status);
  if (answer->status == 401 || answer->status == 403)
    problem.hint = "wrong admin token: --admin-token-file needs a token with the scope admin";
  return tl::unexpected(std::move(problem));
}

Result<AdminObjects, Problem> AdminApi::list(AdminKind kind) const {
  const Resource subject{"list of", kind.path};
  const auto answer = call(subject, {.target = target_of(kind) + "?include-non-active=true",
                                     .max_response_bytes = max_list_bytes});
  if (!answer) return tl::unexpected(answer.error());
  Json list = json_in(*answer);
  if (!list.is_object() || !(list["items"].is_array() || list["items"].is_null()))
    return tl::unexpected(Problem{subject, "the answer is not a list of the admin API",
                                  "check --admin-url", Retry::briefly});
  AdminObjects objects;
  for (Json& item : list["items"])
    if (std::string name = text_in(item, "name"); !name.empty())
      objects.emplace(std::move(name), std::move(item));
  return objects;
}

// The status for an absent object is unknown, and may be 500.
Result<void, Problem> AdminApi::look_up(AdminKind kind, const std::string& name,
                                        AdminObjects& objects) const {
  if (name.empty() || objects.contains(name)) return {};
  const Resource subject{kind.name, name};
  const auto answer = send_({.target = target_of(kind, name)});
  if (!answer) return tl::unexpected(unanswered(subject, admin_api, answer.error()));
  if (answer->status > 500 || answer->status == 429)
    return tl::unexpected(refused(subject, admin_api, answer->status));
  if (Json object = json_in(*answer); answer->is_success() && text_in(object, "name") == name)
    objects.emplace(name, std::move(object));
  return {};
}

Result<Json, Problem> AdminApi::create(AdminKind kind, const Json& fields) const {
  return call({kind.name, text_in(fields, "name")},
              {.method = "POST", .target = target_of(kind), .body = body_of(fields)})
      .map(json_in);
}

Result<void, Problem> AdminApi::update(AdminKind kind, const std::string& name,
                                       const Json& fields) const {
  const Resource subject{kind.name, name};
  const auto stored = call(subject, {.target = target_of(kind, name)});
  if (!stored) return tl::unexpected(stored.error());
  Json object = json_in(*stored);
  const std::string etag(stored->header("ETag"));
  if (text_in(object, "name") != name || etag.empty())
    return tl::unexpected(Problem{subject, "the admin API did not return it with an ETag",
                                  "check that no proxy changes the answer", Retry::briefly});
  for (const auto& [field, value] : fields.items())
    object[field] = field == "realms" ? merged_realms(member(object, "realms"), value) : value;
  const auto answer = call(subject, {.method = "PUT",
                                     .target = target_of(kind, name),
                                     .headers = {{"If-Match", etag}},
                                     .body = body_of(object)});
  if (!answer) return tl::unexpected(answer.error());
  return {};
}

}  // namespace tempo_admission::provision
