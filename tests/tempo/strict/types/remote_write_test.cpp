#include <gtest/gtest.h>

#include <string>

#include "table.hpp"
#include "tempo/strict/types/own_type.hpp"

namespace tempo_admission::tempo {
namespace {

std::string with_url(const std::string& fields) {
  return said_by("config.RemoteWriteConfig", "{url: 'http://a/b', " + fields + "}");
}

TEST(RemoteWrite, NeedsAUrl) {
  for (const auto* value : {"{}", "{url: ~}", "{name: x}", "Null"})
    EXPECT_EQ(said_by("config.RemoteWriteConfig", value),
              "remote_write requires 'url'; for example url: "
              "https://mimir.example/api/v1/push")
        << value;
  EXPECT_EQ(said_by("config.RemoteWriteConfig", "{url: ''}"), "accepted");
}

struct RemoteWriteCase {
  const char* fields;
  const char* said;
};

using RemoteWriteFields = TableTest<RemoteWriteCase>;

TEST_EACH_ROW(RemoteWriteFields, AreChecked) {
  EXPECT_EQ(with_url(GetParam().fields), GetParam().said);
}

constexpr const char* one_of_three =
    "more than one of 'basic_auth', 'oauth2' and 'authorization'; keep one of them";
constexpr const char* one_of_six =
    "more than one of 'basic_auth', 'authorization', 'oauth2', 'sigv4', 'azuread' and "
    "'google_iam'; keep one of them";

ROWS(Headers, RemoteWriteFields,
     {RemoteWriteCase{"headers: {X-Scope-OrgID: a}", "accepted"},
      RemoteWriteCase{"headers: {AUTHORIZATION: a}",
                      "header 'Authorization' may not be set here; use basic_auth, "
                      "authorization, oauth2, sigv4 or azuread"},
      RemoteWriteCase{"headers: {User-Agent: a}",
                      "header 'user-agent' may not be set: Prometheus sets it; remove the line"},
      RemoteWriteCase{"http_headers: {authorization: {values: [a]}}",
                      "header 'authorization' may not be set: Prometheus sets it; remove the "
                      "line"},
      RemoteWriteCase{"http_headers: {X-Scope-OrgID: {values: [a]}}", "accepted"}});

ROWS(Credentials, RemoteWriteFields,
     {RemoteWriteCase{"basic_auth: {username: a, password_file: b}", "accepted"},
      RemoteWriteCase{"basic_auth: {username: a, username_file: b}",
                      "more than one of 'username', 'username_file' and 'username_ref'; "
                      "keep one of them"},
      RemoteWriteCase{"bearer_token: a, bearer_token_file: b",
                      "more than one of 'bearer_token' and 'bearer_token_file'; keep one of "
                      "them"},
      RemoteWriteCase{"bearer_token: a, basic_auth: {}",
                      "more than one of 'basic_auth', 'oauth2', 'bearer_token' and "
                      "'bearer_token_file'; keep one of them"},
      RemoteWriteCase{"bearer_token: a, authorization: {}",
                      "more than one of 'authorization', 'bearer_token' and "
                      "'bearer_token_file'; keep one of them"},
      RemoteWriteCase{"authorization: {type: ' BASIC '}",
                      "type 'Basic' is not allowed here; use basic_auth in place of "
                      "authorization"},
      RemoteWriteCase{"authorization: {}, basic_auth: {}", one_of_three},
      RemoteWriteCase{"oauth2: {client_id: a, token_url: b}, basic_auth: {}", one_of_three},
      RemoteWriteCase{"oauth2: {client_id: a}", "expected 'token_url' in 'oauth2'"},
      RemoteWriteCase{"oauth2: {client_id: a, token_url: b, client_secret: c, "
                      "client_secret_ref: d}",
                      "more than one of 'client_secret', 'client_secret_file' and "
                      "'client_secret_ref'; keep one of them"},
      RemoteWriteCase{
          "oauth2: {client_id: a, token_url: b, signature_algorithm: x, grant_type: "
          "'urn:ietf:params:oauth:grant-type:jwt-bearer'}",
          "expected a signature algorithm (RS256, RS384 or RS512), found another string"},
      RemoteWriteCase{"bearer_token: a, sigv4: {}", one_of_six},
      RemoteWriteCase{"google_iam: {}, azuread: {sdk: {}}", one_of_six},
      RemoteWriteCase{"google_iam: {}, azuread: ~", "accepted"}});

ROWS(Others, RemoteWriteFields,
     {RemoteWriteCase{"write_relabel_configs: [{action: keep}, Null]", "accepted"},
      RemoteWriteCase{"write_relabel_configs: [~]", "empty relabeling rule; remove the item"},
      RemoteWriteCase{"protobuf_message: io.prometheus.write.v2.Request", "accepted"},
      RemoteWriteCase{"protobuf_message: ~",
                      "expected prometheus.WriteRequest or io.prometheus.write.v2.Request, found "
                      "an empty value"},
      RemoteWriteCase{"proxy_url: 'http://p', no_proxy: x", "accepted"},
      RemoteWriteCase{"no_proxy: x", "'no_proxy' requires 'proxy_url'"},
      RemoteWriteCase{"proxy_connect_header: {a: [b]}",
                      "'proxy_connect_header' requires 'proxy_url' or 'proxy_from_environment'"},
      RemoteWriteCase{"proxy_from_environment: true, no_proxy: x",
                      "expected 'no_proxy' not to be set: 'proxy_from_environment' is true; "
                      "remove one of them"}});

TEST(OAuth2, ChecksItsProxy) {
  EXPECT_EQ(said_by("*config.OAuth2", "{no_proxy: x}"), "'no_proxy' requires 'proxy_url'");
  EXPECT_EQ(said_by("*config.OAuth2", "{}"), "accepted");
}

}  // namespace
}  // namespace tempo_admission::tempo
