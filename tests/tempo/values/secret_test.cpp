#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>
#include <string>
#include <vector>

#include "table.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/redactor.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo::secret_test {
namespace {

std::string random_text(std::mt19937& random, std::string_view alphabet, std::size_t length) {
  std::string text;
  for (std::size_t i = 0; i < length; ++i)
    text += alphabet[std::uniform_int_distribution<std::size_t>(0, alphabet.size() - 1)(random)];
  return text;
}

// Assembled here so that secret scanners do not report this file.
std::string token(const std::string& prefix) {
  return prefix + "_AbCdEfGh12345678IjKlMnOp";
}

using Credential = TableTest<std::string>;

TEST_EACH_ROW(Credential, LooksLikeASecret) {
  EXPECT_TRUE(looks_like_secret(GetParam())) << GetParam();
}

ROWS(Table, Credential,
     {token("glc"), token("glsa"), token("ghp"), token("github_pat"),
      "AKIA" + std::string("ABCDEFGHIJKLMNOP"), "Bearer abc", "bearer  xyz",
      "Authorization: Bearer abc", "Basic dXNlcjpwYXNz",
      "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2lnbmF0dXJl", "-----BEGIN RSA PRIVATE KEY-----\nMIIE",
      "a word and " + token("glc"), "https://user:secret@example.com",
      "postgres://u:p/w@db:5432/x?y", "see amqps://:secret@host"});

using Harmless = TableTest<std::string>;

TEST_EACH_ROW(Harmless, DoesNotLookLikeASecret) {
  EXPECT_FALSE(looks_like_secret(GetParam())) << GetParam();
}

ROWS(Table, Harmless,
     {"",
      "team-a",
      "write-team-a-observability-platform-production",
      "2027-01-01T00:00:00Z",
      "b4af8459-3937-4d6b-9f0e-1c2d3e4f5a6b",
      "B4aF8459-3937-4D6b-9f0E-1c2D3e4F5a6b",
      "Team A, the Platform Team of Northern Europe",
      "Bearer ${TOKEN}",
      "${TOKEN}",
      "Basic Platform",
      "Bearer",
      "the bearer token of a team",
      "Bearer authentication",
      "tempo-distributed-1.61.3",
      "glc_short",
      "app.kubernetes.io/managed-by",
      "https://tempo-gateway.example.com:3200/v1",
      "https://user@example.com:3200",
      "https://user:${PASSWORD}@example.com",
      "http://a:1 b@c",
      "mail a:b@example.com",
      "/etc/tempo/overrides/PerTenantOverrides.yaml",
      "metrics_generator_processor_span_metrics_histogram_buckets",
      "GrafanaEnterpriseTracesProvisioner",
      "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa1",
      "{env=\"dev\", team=~\"a|b\"}",
      "traces:write"});

TEST(FindSecret, PointsAtTheCredentialItself) {
  const std::string text = "Authorization: Bearer abc";
  EXPECT_EQ(find_secret(text), text.find("abc"));
}

TEST(FindSecret, PointsAtThePasswordOfAUrl) {
  EXPECT_EQ(find_secret("x https://u:secret@h"), 12U);
}

TEST(FindSecret, PointsAtTheStartOfAPrivateKey) {
  EXPECT_EQ(find_secret("key: -----BEGIN PRIVATE KEY-----"), 5U);
}

std::vector<Position> secrets_in(std::string_view text) {
  std::vector<Position> positions;
  for (const auto& found : find_secrets_by_line(text, 10)) positions.push_back(found.position);
  return positions;
}

TEST(FindSecretsByLine, CountsCodePointsAndEveryEndOfALine) {
  EXPECT_THAT(secrets_in("x\r\ny\r\xC3\xA9 = " + token("glc") + "\n"),
              testing::ElementsAre(Position{3, 5}));
}

TEST(FindSecretsByLine, TellsEachLineThatHasOne) {
  EXPECT_THAT(secrets_in(token("glc") + "\n\n " + token("ghp")),
              testing::ElementsAre(Position{1, 1}, Position{3, 2}));
}

TEST(FindSecretsByLine, TakesAPrivateKeyForOne) {
  const std::string key = "-----BEGIN PRIVATE KEY-----\n" + token("glc") + "\n" + token("ghp") +
                          "\n-----END PRIVATE KEY-----\n";
  EXPECT_THAT(secrets_in(key + token("glsa")),
              testing::ElementsAre(Position{1, 1}, Position{5, 1}));
}

TEST(FindSecretsByLine, StopsWhereThereIsNoEnd) {
  std::string text;
  for (int i = 0; i < 100; ++i) text += token("glc") + "\n";
  EXPECT_EQ(secrets_in(text).size(), 10U);
}

using RandomText = TableTest<std::pair<std::string_view, std::size_t>>;

// The bound allows for chance: random text may happen to look like words.
TEST_EACH_ROW(RandomText, IsNearlyAlwaysFound) {
  const auto [alphabet, length] = GetParam();
  std::mt19937 random(9);
  int found = 0;
  for (int i = 0; i < 1'000; ++i)
    found += looks_like_secret(random_text(random, alphabet, length)) ? 1 : 0;
  EXPECT_GE(found, 950);
}

ROWS(Alphabets, RandomText,
     {std::pair{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/", 32U},
      std::pair{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789", 40U},
      std::pair{"abcdefghijklmnopqrstuvwxyz0123456789", 32U}, std::pair{"0123456789abcdef", 32U},
      std::pair{"0123456789abcdef", 64U}});

TEST(WithoutCredentials, RedactsWhatIsCertain) {
  EXPECT_EQ(without_credentials("unknown field 'password:hunter2' in 's3'"),
            "unknown field 'password:<redacted>' in 's3'");
  EXPECT_EQ(without_credentials("a.S3_SECRET_KEY=hunter2"), "a.S3_SECRET_KEY=<redacted>");
  EXPECT_EQ(without_credentials("duplicate key 'Bearer hunter2'"),
            "duplicate key 'Bearer <redacted>'");
  EXPECT_EQ(without_credentials("'https://u:hunter2@h' and 'https://u:hunter3@h'"),
            "'https://u:<redacted>' and 'https://u:<redacted>'");
  EXPECT_EQ(without_credentials("unknown field 'x-api-key:hunter2'"),
            "unknown field 'x-api-key:<redacted>'");
}

TEST(WithoutCredentials, RedactsAPrivateKeyToItsEnd) {
  EXPECT_EQ(without_credentials("key '-----BEGIN PRIVATE KEY----- MII hunter2 -----END PRIVATE "
                                "KEY-----' is unknown"),
            "key '<redacted>' is unknown");
  EXPECT_EQ(without_credentials("'-----BEGIN RSA PRIVATE KEY----- hunter2"), "'<redacted>");
}

TEST(WithoutCredentials, ReadsOnBehindASchemeThatIsThereTwice) {
  EXPECT_EQ(without_credentials("'Bearer Bearer hunter2'"), "'Bearer Bearer <redacted>'");
}

TEST(WithoutCredentials, RedactsAKeyAtTheEndOfAPath) {
  EXPECT_EQ(without_credentials("a.dimensions.Bearer hunter2"), "a.dimensions.Bearer <redacted>");
  EXPECT_EQ(without_credentials("Bearer hunter2.Bearer hunter2"),
            "Bearer <redacted>.Bearer <redacted>");
}

TEST(WithoutCredentials, RedactsATokenAtAnyDepthOfAPath) {
  for (const std::string prefix : {"glc_", "ghp_", "glpat-", "AKIA", "eyJ", "hvs.", "SG."})
    for (const std::string parents : {"a.", "a.ingestion.", "a.b[0].", "in a.g.S."})
      for (const std::string children : {"", ".rate_limit_bytes", "[1]"}) {
        const std::string key = prefix + "AbCdEfGh1234567890abcdef";
        EXPECT_EQ(without_credentials(parents + key + children), parents + "<redacted>") << key;
      }
  const std::string short_key = "overrides.ASIA.ingestion.rate_limit_bytes";
  EXPECT_EQ(without_credentials(short_key), short_key);
}

TEST(WithoutCredentials, LeavesAPathWhoseFirstKeyOnlyStartsLikeAToken) {
  for (const std::string tenant : {"ASIA", "ASIA-east", "npm_x", "sk-a", "pypi-mirror", "eyJ"})
    for (const std::string before : {"", "overrides.", "unknown field "}) {
      const std::string text = before + tenant + ".ingestion.rate_limit_bytes";
      EXPECT_EQ(without_credentials(text), text);
      EXPECT_TRUE(may_repeat(text)) << text;
    }
}

TEST(WithoutCredentials, RedactsAllOfATokenThatHasDots) {
  // The first is a JWT with the shortest possible header, {"alg":"none"}.
  for (const std::string token :
       {"eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0.", "eyJhbGciOiJIUzI1NiJ9.e30.c2lnbmF0dXJl",
        "SG.AbCdEfGh1234567890abcd.c2lnbmF0dXJl", "hvs.AbCdEfGh1234567890abcdef.Ab1cD"}) {
    EXPECT_TRUE(looks_like_secret(token)) << token;
    for (const std::string before : {"", "overrides.", "the key "})
      EXPECT_EQ(without_credentials(before + token), before + "<redacted>") << token;
  }
}

TEST(MayRepeat, IsFalseForWhatLooksLikeACredentialAndForWhatIsOne) {
  EXPECT_TRUE(may_repeat("team-a"));
  EXPECT_FALSE(may_repeat("password:hunter2"));
  EXPECT_FALSE(may_repeat("wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"));
}

TEST(WithoutCredentials, LeavesWhatItHasRedacted) {
  for (const std::string text : {"Bearer hunter2", "'https://u:hunter2@h' x", "password:hunter2",
                                 "-----BEGIN PRIVATE KEY----- hunter2"}) {
    const auto once = without_credentials(text);
    EXPECT_EQ(without_credentials(once), once);
  }
}

TEST(WithoutCredentials, LeavesEverythingElse) {
  for (const std::string text :
       {"unknown field 'rate_limit_bytes:15000000'", "write password: ${PASSWORD}",
        "password:${PASSWORD}", "the key 'token:'", "tenant '01JFQ3V5Z8K2M4N6P7R9S1T3V5'",
        "secret.yaml:12:3", "Bearer ${TOKEN}"})
    EXPECT_EQ(without_credentials(text), text);
}

// There are more distinct texts than a Redactor keeps, and most of them recur.
TEST(Redactor, HasTheEffectOfRedact) {
  const std::vector<std::string> starts = {"", "not ", "Bearer ", std::string(5000, ' ')};
  std::mt19937 random(1);
  Redactor redactor;
  for (int draw = 0; draw < 1000; ++draw) {
    std::string text = starts[random() % starts.size()];
    text += random() % 2 == 0 ? token("glc") : "word";
    text += std::to_string(random() % 20);
    std::string expected = text;
    redact(expected);
    redactor.redact(text);
    ASSERT_EQ(text, expected);
  }
}

}  // namespace
}  // namespace tempo_admission::tempo::secret_test
