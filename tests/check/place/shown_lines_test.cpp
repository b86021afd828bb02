#include "check/place/shown_lines.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::check {
namespace {

std::string shown_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) lines.push_back(take_line(text));
  const auto shown = lines_to_show(lines);
  std::string all;
  for (std::size_t i = 0; i < lines.size(); ++i)
    if (shown[i]) all.append(lines[i]).append("\n");
  return all;
}

// Texts with the credential "hunter2"; what is called "kept" has nothing to do with it.
using Credential = TableTest<std::string>;

TEST_EACH_ROW(Credential, IsHiddenWithItsWholeValueAndNothingElse) {
  const auto shown = shown_of(GetParam());
  EXPECT_EQ(shown.find("hunter2"), shown.npos) << shown;
  EXPECT_NE(shown.find("kept"), shown.npos) << shown;
}

ROWS(InBlocks, Credential,
     {"s3:\n  secret_key: |-\n    hunter2\n  kept: 1\n",
      "password: >-\n  a: b\n\n  hunter2: c\nkept: 1\n", "password:\n  hunter2\nkept: 1\n",
      "- password: |\n   hunter2\n  kept: 1\n",
      "secrets:\n- a\n- name: b\n  value: hunter2\nkept: 1\n",
      "? password\n: |\n    hunter2: a\nkept: 1\n", "my_token:\n  - hunter2\nkept: 1\n",
      "password: |\n  # hunter2\n  a\nkept: 1\n", "pasword: >-\n  hunter2 a\nkept: 1\n"});

ROWS(InQuotes, Credential,
     {"password: \"a\n  hunter2\"\nkept: 1\n", "password: \"a\nb: hunter2\"\nkept: 1\n",
      "password: 'it''s\nb: hunter2'\nkept: 1\n",
      "password: !!str \"a\\\"\nb: hunter2\"\nkept: 1\n",
      "a: \"x:\\n secret_key:\\\n  \\ hunter2\\n b: \\\"\n  c: hunter2\"\nkept: 1\n"});

ROWS(InBraces, Credential,
     {"s3: {a: b, secret_key:\nhunter2, c: d}\nkept: 1\n",
      "receivers: {a: b,\nc: hunter2}\nkept: 1\n",
      "{a: {token: [x,\n y]}, password: {\nb: hunter2}}\nkept: 1\n",
      "password:\n{a: hunter2}\nkept: 1\n", "secrets:\n[\na,\nhunter2]\nkept: 1\n",
      "{\n  \"auth\": {\n    \"a\": \"hunter2\"\n  },\n  \"kept\": 1\n}\n",
      "password: a{b\nkept: 1\nsecrets: [\nhunter2\n]\n"});

ROWS(InComments, Credential,
     {"# etcd:\n#   password: >-\n#     a\n#     hunter2\nkept: 1\n",
      "  # # password: >-\n  # #   hunter2\n  kept: 1\n",
      "# password: \"a\n# b: hunter2\"\nkept: 1\n"});

ROWS(Elsewhere, Credential,
     {"a: &pw hunter2\nkept: 1\npassword: *pw\n",
      "a: &pw\n  b: hunter2\nkept: 1\npassword: {b: *pw}\n",
      "kept: 1\n---\ndata:\n  a: hunter2\nkind: Secret\n---\nb: 1\n",
      "items:\n- data: {a: hunter2}\n  kind: Secret\n- kept: 1\n",
      "key: |\n  -----BEGIN PRIVATE KEY-----\n  hunter2\n  "
      "-----END PRIVATE KEY-----\nkept: 1\n"});

ROWS(InUrls, Credential,
     {"- url: https://h/push?k=hunter2\n  kept: 1\n", "- url: h/hunter2\n  kept: 1\n",
      "proxy_url: >-\n  h/hunter2\nkept: 1\n", "a: \"https://h/\\\n  hunter2\"\nkept: 1\n",
      "a: [dns://hunter2]\nkept: 1\n", "a:  # https://h/hunter2\n  kept: 1\n",
      "# a: https://h/hunter2\nkept: 1\n", "a: &u h/hunter2\nkept: 1\nproxy_url: *u\n"});

TEST(LinesToShow, HaveWhatFollowsAnEntryWithoutChildren) {
  EXPECT_EQ(shown_of("s3:\n  bucket: b\n  secret_key: x\n  endpoint: e\n\n}\n"),
            "s3:\n  bucket: b\n  endpoint: e\n\n}\n");
}

TEST(LinesToShow, HaveASectionWhoseCommentSpeaksOfCredentials) {
  EXPECT_EQ(shown_of("s3:  # see the Secret\n  bucket: b\n"), "  bucket: b\n");
}

TEST(ShownLines, HaveKeysWhereValuesAreUnknown) {
  ShownLines lines;
  EXPECT_EQ(lines.next("receivers:"), Shown::all);
  EXPECT_EQ(lines.next("  otlp: {a: b}"), Shown::keys);
  EXPECT_EQ(lines.next("  password: |"), Shown::nothing);
  EXPECT_EQ(lines.next("    a: b"), Shown::nothing);
  EXPECT_EQ(lines.next("  jaeger:"), Shown::keys);
  EXPECT_EQ(lines.next("a: b"), Shown::all);
}

// A tenant may be called so.
TEST(ShownLines, HaveKeysBelowASectionThatIsNamedLikeACredential) {
  ShownLines lines;
  EXPECT_EQ(lines.next("token-service:"), Shown::nothing);
  EXPECT_EQ(lines.next("  ingestion:"), Shown::keys);
}

}  // namespace
}  // namespace tempo_admission::check
