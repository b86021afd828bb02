#include <gtest/gtest.h>

#include <string>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::start_endpoints_test {
namespace {

std::string with_endpoint(const std::string& endpoint, const std::string& backend = "s3") {
  return "storage: {trace: {backend: " + backend + ", s3: {endpoint: \"" + endpoint + "\"}}}\n";
}

TEST(StartEndpoints, AreHosts) {
  EXPECT_EQ(warned(with_endpoint("http://minio:9000")),
            "1:47 config/endpoint storage.trace.s3.endpoint: the S3 endpoint must be a host, not a "
            "URL: the store would not start; write the host only, for example "
            "s3.eu-central-1.amazonaws.com, and insecure: true\n");
  EXPECT_NE(warned(with_endpoint("s3.example.com/tempo")), "");
  EXPECT_EQ(warned(with_endpoint("s3.example.com")), "");
  EXPECT_EQ(warned(with_endpoint("minio:9000/")), "");
}

TEST(StartEndpoints, CountForTheirBackend) {
  EXPECT_EQ(warned(with_endpoint("http://minio:9000", "gcs")), "");
  EXPECT_EQ(warned(with_endpoint("${ENDPOINT}/x")), "");
}

}  // namespace
}  // namespace tempo_admission::tempo::start_endpoints_test
