// A Kubernetes API server and an admin API in memory, as far as provisioning uses them. The tests
// in tests/e2e show that the real API server has the same preconditions.
#pragma once

#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

inline const policy::Policy& built_in_policy() {
  static const auto loaded = policy::load_policy(*policy::preset("default"));
  return loaded->policy;
}

inline std::string secret_path(const std::string& namespace_name, const std::string& name) {
  return "/api/v1/namespaces/" + namespace_name + "/secrets/" + name;
}

struct Servers {
  using Json = nlohmann::json;
  static constexpr const char* config_map = "/api/v1/namespaces/tempo/configmaps/tenants";

  Settings settings{.namespace_name = "tempo", .config_map = "tenants"};
  std::map<std::string, Json> stored;  // Kubernetes' objects by path
  std::set<std::string> forbidden;     // paths
  std::map<std::string, Json> admin;   // by "tokens/NAME"; with the members "etag" and "token"
  bool lists_everything = true;        // otherwise only active tokens are listed
  int clock = 1;
  int writes = 0;
  std::chrono::sys_seconds now{std::chrono::sys_days{std::chrono::year{2030} / 1 / 1}};
  std::string log;

  explicit Servers(Backend backend) { settings.backend = backend; }

  void declare(const std::string& text) {
    stored[config_map] = {{"kind", "ConfigMap"},
                          {"metadata",
                           {{"name", "tenants"},
                            {"namespace", "tempo"},
                            {"resourceVersion", std::to_string(++clock)},
                            {"labels", {{"tempo-admission.io/tenants", "true"}}}}},
                          {"data", {{"tenants.yaml", text}}}};
  }

  [[nodiscard]] std::string value_in(const std::string& path, const std::string& key) const {
    const auto found = stored.find(path);
    if (found == stored.end() || !found->second.contains("data")) return {};
    return *decode_base64(found->second["data"].value(key, ""));
  }

  client::Response kubernetes(const client::Request& request) {
    const std::string path = request.target.substr(0, request.target.find('?'));
    const auto found = stored.find(path);
    if (forbidden.contains(path)) return {403};
    if (request.method == "GET")
      return found == stored.end() ? client::Response{404} : ok(found->second);
    ++writes;
    Json applied = Json::parse(request.body);
    Json& metadata = applied["metadata"];
    if (found == stored.end()
            ? metadata.contains("uid")
            : metadata["resourceVersion"] != found->second["metadata"]["resourceVersion"])
      return {409};
    metadata["resourceVersion"] = std::to_string(++clock);
    metadata.emplace("uid", std::to_string(clock));
    return ok(stored[path] = applied);
  }

  client::Response admin_api(const client::Request& request) {
    const std::string path = request.target.substr(std::string_view("/admin/api/v3/").size());
    if (const auto query = path.find('?'); query != path.npos) return list(path.substr(0, query));
    if (request.method == "POST") return create(path, Json::parse(request.body));
    const auto found = admin.find(path);
    if (found == admin.end()) return {500};
    const std::string etag = found->second["etag"].dump();
    if (request.method == "GET") return {200, {{"ETag", etag}}, shown(found->second).dump()};
    ++writes;
    if (request.headers.front().value != etag) return {412};
    found->second.update(Json::parse(request.body));
    found->second["etag"] = ++clock;
    return {200};
  }

  // A world without delays, whose deadline passes after thirty pauses.
  Dependencies dependencies() {
    return {.kubernetes = [this](const client::Request& request) { return kubernetes(request); },
            .admin_api = [this](const client::Request& request) { return admin_api(request); },
            .now = [this] { return now; },
            .pause =
                [left = 30](std::chrono::milliseconds length) mutable {
                  return length.count() == 0 || --left > 0;
                },
            .audit =
                [this](const Action& action, const std::string&, const Problem*) {
                  log += action.verb + ' ' + action.subject.text() + ' ' + action.detail + '\n';
                },
            .on_read_retry = [](const Problem&) {}};
  }

 private:
  static client::Response ok(const Json& body) { return {200, {}, body.dump()}; }

  static Json shown(Json object) {
    object.erase("token");
    object.erase("etag");
    return object;
  }

  client::Response list(const std::string& kind) {
    if (kind == "clusters") return {200, {}, R"({"items": [{"name": "main"}]})"};
    Json items;
    for (const auto& [path, object] : admin) {
      const bool is_listed = lists_everything || (kind == "tokens" && object["status"] == "active");
      if (is_listed && path.starts_with(kind + '/')) items.push_back(shown(object));
    }
    return ok({{"items", items}});
  }

  client::Response create(const std::string& kind, Json object) {
    ++writes;
    const std::string path = kind + '/' + object["name"].get<std::string>();
    if (admin.contains(path)) return {409};
    object["status"] = "active";
    object["etag"] = ++clock;
    if (kind == "tokens") object["token"] = "value-" + std::to_string(clock) + '.';
    return ok(admin[path] = object);
  }
};

}  // namespace tempo_admission::provision
