#include "check/judge/scraped_twice.hpp"

#include <gtest/gtest.h>
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::check::scraped_twice_test {
namespace {

Endpoint scraped_by(std::vector<std::string> who) {
  Endpoint endpoint;
  endpoint.namespace_name = "tempo";
  endpoint.service = "querier";
  endpoint.port = 3200;
  endpoint.scraped_by = std::move(who);
  return endpoint;
}

CheckReport report_about(const std::string& name) {
  CheckReport report;
  report.results.resize(1);
  report.results.front().kind = "Service";
  report.results.front().namespace_name = "tempo";
  report.results.front().name = name;
  return report;
}

void note_double_scrapes(const std::vector<Endpoint>& endpoints, CheckReport& report) {
  const auto rules = policy::load_policy(*policy::preset("default")).value().policy;
  const policy::FindingCollector collector(rules.model(), {});
  check::note_double_scrapes(endpoints, std::vector{&report.results.front()}, collector);
}

TEST(ScrapedTwice, IsAWarningOnTheService) {
  auto report = report_about("querier");
  note_double_scrapes({scraped_by({"annotations", "ServiceMonitor m"})}, report);
  ASSERT_EQ(report.results.front().findings.size(), 1);
  const auto& what = report.results.front().findings.front().finding.what;
  EXPECT_EQ(what.code, "manifest/scraped-twice");
  EXPECT_EQ(what.message, "port 3200 is scraped twice: by its annotations and ServiceMonitor m");
}

TEST(ScrapedTwice, IsOnlyForeseenWhereThePatchAddsTheAnnotations) {
  auto report = report_about("querier");
  CheckResult& service = report.results.front();
  service.patch = {{"/metadata/annotations/prometheus.io~1scrape", "true"}};
  note_double_scrapes({scraped_by({"annotations", "ServiceMonitor m"})}, report);
  EXPECT_EQ(service.findings.at(0).finding.what.message,
            "port 3200 would be scraped twice once the webhook adds its annotations: "
            "ServiceMonitor m scrapes it");
}

TEST(ScrapedTwice, IsNotSaidOfOneWayOrOfAnotherService) {
  auto report = report_about("querier");
  note_double_scrapes({scraped_by({"annotations"}), scraped_by({})}, report);
  EXPECT_TRUE(report.results.front().findings.empty());
  auto other = report_about("other");
  note_double_scrapes({scraped_by({"annotations", "ServiceMonitor m"})}, other);
  EXPECT_TRUE(other.results.front().findings.empty());
}

}  // namespace
}  // namespace tempo_admission::check::scraped_twice_test
