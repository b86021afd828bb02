// Builds a page of metrics in Prometheus's text format. Knows nothing of which metrics exist.
#pragma once

#include <prometheus/metric_family.h>

#include <deque>
#include <string>
#include <vector>

#include "app/serve/worker_metrics.hpp"

namespace tempo_admission::app {

// The families of one scrape, in the order in which they are begun. References to them stay valid.
class MetricsPage {
 public:
  prometheus::MetricFamily& counter(const char* name, const char* help);
  prometheus::MetricFamily& gauge(const char* name, const char* help);
  prometheus::MetricFamily& histogram(const char* name, const char* help);
  [[nodiscard]] std::string text() const;

 private:
  std::deque<prometheus::MetricFamily> families_;
};

// Adds an empty sample to the family.
prometheus::ClientMetric& add_sample(prometheus::MetricFamily& family, const Labels& labels);

// Adds a number to a family of counters or gauges; the family's type says which member is printed.
void add(prometheus::MetricFamily& family, const Labels& labels, auto number) {
  prometheus::ClientMetric& sample = add_sample(family, labels);
  sample.counter.value = sample.gauge.value = static_cast<double>(number);
}

// Adds the sum of several workers' histograms.
void add_sum(prometheus::MetricFamily& family, const Labels& labels,
             const std::vector<const Histogram*>& histograms);

}  // namespace tempo_admission::app
