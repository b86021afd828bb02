#include <gtest/gtest.h>

#include "table.hpp"
#include "tempo/strict/types/own_type.hpp"

namespace tempo_admission::tempo {
namespace {

struct TextCase {
  const char* go_type;
  const char* value;
  const char* said;
};

using TextTypes = TableTest<TextCase>;

TEST_EACH_ROW(TextTypes, AcceptWhatTempoDoes) {
  EXPECT_EQ(said_by(GetParam().go_type, GetParam().value), GetParam().said);
}

ROWS(Sizes, TextTypes,
     {TextCase{"flagext.Bytes", "100MiB", "accepted"},
      TextCase{"flagext.Bytes", "1g",
               "expected a size with a unit (B, KiB, MiB, GiB, ...), found '1g'; write 1GB"},
      TextCase{"flagext.Bytes", "100 mb",
               "expected a size with a unit (B, KiB, MiB, GiB, ...), found '100 mb'; write 100MB"},
      TextCase{"flagext.Bytes", "65536",
               "expected a size with a unit (B, KiB, MiB, GiB, ...), found '65536'; write 65536B"},
      TextCase{"flagext.Bytes", "[1]",
               "expected a size with a unit (B, KiB, MiB, GiB, ...), found a list; for example "
               "100MiB"},
      TextCase{"flagext.Bytes", "Null",
               "expected a size with a unit (B, KiB, MiB, GiB, ...), found an empty value; for "
               "example 100MiB"}});

ROWS(Words, TextTypes,
     {TextCase{"log.Level", "warn", "accepted"},
      TextCase{"log.Level", "INFO",
               "expected a log level (debug, info, warn or error), found 'INFO'; write info"},
      TextCase{"log.Level", "warning",
               "expected a log level (debug, info, warn or error), found 'warning'; did you mean "
               "'warn'?"},
      TextCase{"log.Level", "trace",
               "expected a log level (debug, info, warn or error), found 'trace'"},
      TextCase{"log.Level", "{a: b}", "expected a log level such as info, found a mapping"},
      TextCase{"backend.Encoding", "LZ4-256K", "accepted"},
      TextCase{"backend.Encoding", "snapy",
               "expected an encoding (none, gzip, lz4-64k, lz4-256k, lz4-1M, lz4, snappy, zstd "
               "or s2), found 'snapy'; did you mean 'snappy'?"},
      TextCase{"config.TLSVersion", "TLS13", "accepted"},
      TextCase{"config.TLSVersion", "VersionTLS12",
               "expected a TLS version (TLS10, TLS11, TLS12 or TLS13), found another string; "
               "write TLS12"},
      TextCase{"config.TLSVersion", "1.2",
               "expected a TLS version (TLS10, TLS11, TLS12 or TLS13), found '1.2'; write TLS12"},
      TextCase{"relabel.Action", "HashMod", "accepted"},
      TextCase{"relabel.Action", "dorp",
               "expected a relabel action (replace, keep, drop, keepequal, dropequal, hashmod, "
               "labelmap, labeldrop, labelkeep, lowercase or uppercase), found 'dorp'; did you "
               "mean 'drop'?"}});

ROWS(Others, TextTypes,
     {TextCase{"config.Secret", "5", "accepted"},
      TextCase{"flagext.Secret", "[s3cr3t]", "expected a string, found a list"},
      TextCase{"flagext.StringSliceCSV", "a,b", "accepted"},
      TextCase{"flagext.StringSliceCSV", "[a, b]",
               "expected a string of names separated by commas, found a list; for example "
               "zone-a,zone-b"},
      TextCase{"model.Duration", "1d12h", "accepted"},
      TextCase{"model.Duration", "1.5h",
               "expected a duration of whole numbers with units (ms, s, m, h, d, w, y), found "
               "'1.5h'; for example 30s, 1h30m or 14d"},
      TextCase{"model.LabelName", "a-b", "accepted"},
      TextCase{"model.LabelName", "''",
               "expected a label name, found an empty value; for example __name__"},
      TextCase{"relabel.Regexp", "traces_.*", "accepted"},
      TextCase{"relabel.Regexp", "(?<name>x)", "accepted"},
      TextCase{"relabel.Regexp", "a**",
               "expected a regular expression in RE2 syntax: bad repetition operator: **"},
      TextCase{"relabel.Regexp", "(hunter2",
               "expected a regular expression in RE2 syntax: missing )"},
      TextCase{"time.Time", "2026-01-31", "accepted"},
      TextCase{"time.Time", "'2026-01-31T1:00:00,5+24:60'", "accepted"},
      TextCase{"time.Time", "{}", "accepted"},
      TextCase{"time.Time", "'2026-01-31'",
               "expected a time such as 2026-01-31T12:00:00Z (RFC 3339), found another string"}});

TEST(TextTypes, NeverQuoteAUrl) {
  EXPECT_EQ(said_by("config.URL", "http://a/b"), "accepted");
  EXPECT_EQ(said_by("*config.URL", "http://user:hunter2@a b/"),
            "expected a URL, found one with a character that is not valid in a host name; for "
            "example https://mimir.example/api/v1/push");
  EXPECT_EQ(said_by("config.URL", "{url: x}"),
            "expected a URL, found a mapping; for example https://mimir.example/api/v1/push");
}

TEST(TextTypes, DoNotQuoteWhatLooksLikeACredential) {
  EXPECT_EQ(said_by("log.Level", "glc_eyJvIjoiNjU0MzIxIiwibiI6InRva2VuIn0="),
            "expected a log level (debug, info, warn or error), found another string");
}

}  // namespace
}  // namespace tempo_admission::tempo
