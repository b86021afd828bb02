#include <gtest/gtest.h>

#include "table.hpp"
#include "tempo/strict/types/own_type.hpp"

namespace tempo_admission::tempo {
namespace {

struct BlockCase {
  const char* value;
  const char* said;
};

using AzureAd = TableTest<BlockCase>;

TEST_EACH_ROW(AzureAd, IsChecked) {
  EXPECT_EQ(said_by("*azuread.AzureADConfig", GetParam().value), GetParam().said);
}

#define AN_ID "00000000-0000-0000-0000-000000000000"

ROWS(Blocks, AzureAd,
     {BlockCase{"{sdk: {}}", "accepted"},
      BlockCase{"{cloud: AzureChina, managed_identity: {client_id: " AN_ID "}}", "accepted"},
      BlockCase{
          "{cloud: azure, sdk: {}}",
          "expected a cloud (AzurePublic, AzureGovernment or AzureChina), found another string"},
      BlockCase{"{scope: 'a,b', sdk: {}}",
                "expected a scope of letters, digits, spaces and the characters _ : / . -"},
      BlockCase{"{}", "expected a way to authenticate, such as 'managed_identity'"},
      BlockCase{"{sdk: {}, managed_identity: {}}",
                "both 'managed_identity' and 'sdk'; keep one of them"},
      BlockCase{"{managed_identity: {}}", "accepted"},
      BlockCase{"{managed_identity: {client_id: x}}",
                "expected 'client_id' to be a UUID; for example " AN_ID},
      BlockCase{"{workload_identity: {client_id: " AN_ID "}}",
                "expected 'tenant_id' in 'workload_identity'"},
      BlockCase{"{workload_identity: {client_id: " AN_ID ", tenant_id: x}}",
                "expected 'tenant_id' to be a UUID; for example " AN_ID},
      BlockCase{"{oauth: {client_id: " AN_ID ", client_secret: s, tenant_id: '?'}}", "accepted"},
      BlockCase{"{oauth: {client_id: " AN_ID ", tenant_id: x}}",
                "expected 'client_secret' in 'oauth'"}});

#undef AN_ID

using SigV4 = TableTest<BlockCase>;

TEST_EACH_ROW(SigV4, IsChecked) {
  EXPECT_EQ(said_by("*sigv4.SigV4Config", GetParam().value), GetParam().said);
}

ROWS(Blocks, SigV4,
     {BlockCase{"{}", "accepted"},
      BlockCase{"{access_key: a, secret_key: b, role_arn: c, external_id: d}", "accepted"},
      BlockCase{"{access_key: a}",
                "expected both 'access_key' and 'secret_key', or neither; without "
                "them, AWS' default credentials are used"},
      BlockCase{"{external_id: a}", "'external_id' requires 'role_arn'"}});

using ClientTls = TableTest<BlockCase>;

TEST_EACH_ROW(ClientTls, IsChecked) {
  EXPECT_EQ(said_by("config.TLSConfig", GetParam().value), GetParam().said);
}

ROWS(Blocks, ClientTls,
     {BlockCase{"{}", "accepted"}, BlockCase{"Null", "accepted"},
      BlockCase{"{cert_file: a, key: b, ca_ref: c}", "accepted"},
      BlockCase{"{ca: a, ca_file: b}",
                "more than one of 'ca', 'ca_file' and 'ca_ref'; keep one of them"},
      BlockCase{"{cert: a}",
                "a client certificate requires 'key' or 'key_file'; a client "
                "certificate needs both"},
      BlockCase{"{key_ref: a}",
                "a client key requires 'cert' or 'cert_file'; a client certificate "
                "needs both"}});

}  // namespace
}  // namespace tempo_admission::tempo
