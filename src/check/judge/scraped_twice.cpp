#include "check/judge/scraped_twice.hpp"

#include <algorithm>
#include <string>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::check {
namespace {

// Annotations that the Service does not have yet scrape nothing.
void note_scrapers(Endpoint endpoint, const policy::FindingCollector& collector,
                   CheckResult& service) {
  auto& scrapers = endpoint.scraped_by;
  if (annotations_in(service.patch).contains("prometheus.io/scrape"))
    std::erase(scrapers, by_annotations);
  const auto how =
      scrapers.size() > 1
          ? " is scraped twice: by its " + joined(scrapers, " and ")
          : " would be scraped twice once the webhook adds its annotations: " + scrapers.front() +
                " scrapes it";
  policy::Finding finding{
      "check",
      policy::Mode::warn,
      {},
      diagnostic(
          code::manifest_scraped_twice, {}, "port " + std::to_string(endpoint.port) + how,
          std::string(scrapers.size() > 1 ? "" : "without the webhook, do nothing; with it, ") +
              "extend the default policy, and give the rule that adds the annotations "
              "skipWhenLabel: {app.kubernetes.io/instance: RELEASE}")};
  collector.add({std::move(finding)}, service);
}

}  // namespace

void note_double_scrapes(const std::vector<Endpoint>& endpoints,
                         std::span<CheckResult* const> results,
                         const policy::FindingCollector& collector) {
  for (const Endpoint& endpoint : endpoints) {
    if (endpoint.scraped_by.size() < 2) continue;
    const auto result = std::ranges::find_if(results, [&](const CheckResult* one) {
      return one->kind == "Service" && one->name == endpoint.service &&
             one->namespace_name == endpoint.namespace_name;
    });
    if (result != results.end()) note_scrapers(endpoint, collector, **result);
  }
}

}  // namespace tempo_admission::check
