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

std::string admin_url_path(AdminKind kind, const std::string& name = {}) {
  return std::string("/admin/api/v3/") + kind.path +
         (name.empty() ? "" : '/' + client::percent_encoded(name));
}

// Returns the desired realms (tenant and cluster pairs) of an access policy. If a realm is already
// stored, the stored fields that this program does not know are preserved.
Json merge_realms(const Json& stored, Json desired_realms) {
  for (Json& realm : desired_realms)
    for (Json stored_realm : stored) {
      if (member(stored_realm, "tenant") != realm["tenant"] ||
          member(stored_realm, "cluster") != realm["cluster"])
        continue;
      if (stored_realm.contains("label_policies")) stored_realm["label_policies"] = Json::array();
      stored_realm.update(realm);
      realm = std::move(stored_realm);
      break;
    }
  return desired_realms;
}

}  // namespace

Result<client::Response, Problem> AdminApi::send_expecting_success(const Resource& subject,
                                                                   client::Request request) const {
  if (!request.body.empty()) request.headers.push_back({"Content-Type", "application/json"});
  auto response = send_(std::move(request));
  if (!response) return tl::unexpected(no_response_problem(subject, admin_api, response.error()));
  if (response->is_success()) return *std::move(response);
  Problem problem = http_status_problem(subject, admin_api, response->status);
  if (response->status == 401 || response->status == 403)
    problem.hint = "wrong admin token: --admin-token-file needs a token with the scope admin";
  return tl::unexpected(std::move(problem));
}

Result<AdminObjects, Problem> AdminApi::list(AdminKind kind) const {
  const Resource subject{"list of", kind.path};
  const auto response =
      send_expecting_success(subject, {.target = admin_url_path(kind) + "?include-non-active=true",
                                       .max_response_bytes = max_list_bytes});
  if (!response) return tl::unexpected(response.error());
  Json list = parse_response_json(*response);
  if (!list.is_object() || !(list["items"].is_array() || list["items"].is_null()))
    return tl::unexpected(Problem{subject, "the answer is not a list of the admin API",
                                  "check --admin-url", Retry::briefly});
  AdminObjects objects;
  for (Json& item : list["items"])
    if (std::string name = string_member(item, "name"); !name.empty())
      objects.emplace(std::move(name), std::move(item));
  return objects;
}

// Any error status up to 500, except 429, counts as "does not exist". The API does not document its
// status for a missing object, and may answer 500.
Result<void, Problem> AdminApi::fetch_if_missing(AdminKind kind, const std::string& name,
                                                 AdminObjects& objects) const {
  if (name.empty() || objects.contains(name)) return {};
  const Resource subject{kind.name, name};
  const auto response = send_({.target = admin_url_path(kind, name)});
  if (!response) return tl::unexpected(no_response_problem(subject, admin_api, response.error()));
  if (response->status > 500 || response->status == 429)
    return tl::unexpected(http_status_problem(subject, admin_api, response->status));
  if (Json object = parse_response_json(*response);
      response->is_success() && string_member(object, "name") == name)
    objects.emplace(name, std::move(object));
  return {};
}

Result<Json, Problem> AdminApi::create(AdminKind kind, const Json& fields) const {
  return send_expecting_success(
             {kind.name, string_member(fields, "name")},
             {.method = "POST", .target = admin_url_path(kind), .body = serialize_json(fields)})
      .map(parse_response_json);
}

Result<void, Problem> AdminApi::update(AdminKind kind, const std::string& name,
                                       const Json& fields) const {
  const Resource subject{kind.name, name};
  const auto stored = send_expecting_success(subject, {.target = admin_url_path(kind, name)});
  if (!stored) return tl::unexpected(stored.error());
  Json object = parse_response_json(*stored);
  const std::string etag(stored->header("ETag"));
  if (string_member(object, "name") != name || etag.empty())
    return tl::unexpected(Problem{subject, "the admin API did not return it with an ETag",
                                  "check that no proxy changes the answer", Retry::briefly});
  for (const auto& [field, value] : fields.items())
    object[field] = field == "realms" ? merge_realms(member(object, "realms"), value) : value;
  const auto response = send_expecting_success(subject, {.method = "PUT",
                                                         .target = admin_url_path(kind, name),
                                                         .headers = {{"If-Match", etag}},
                                                         .body = serialize_json(object)});
  if (!response) return tl::unexpected(response.error());
  return {};
}

}  // namespace tempo_admission::provision
