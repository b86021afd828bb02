#include "app/serve/metric_family.hpp"

#include <prometheus/text_serializer.h>

#include <limits>

namespace tempo_admission::app {

using prometheus::MetricFamily;
using prometheus::MetricType;

MetricFamily& MetricsPage::counter(const char* name, const char* help) {
  return families_.emplace_back(MetricFamily{name, help, MetricType::Counter, {}});
}

MetricFamily& MetricsPage::gauge(const char* name, const char* help) {
  return families_.emplace_back(MetricFamily{name, help, MetricType::Gauge, {}});
}

MetricFamily& MetricsPage::histogram(const char* name, const char* help) {
  return families_.emplace_back(MetricFamily{name, help, MetricType::Histogram, {}});
}

std::string MetricsPage::text() const {
  return prometheus::TextSerializer().Serialize({families_.begin(), families_.end()});
}

prometheus::ClientMetric& add_sample(MetricFamily& family, const Labels& labels) {
  prometheus::ClientMetric& sample = family.metric.emplace_back();
  for (const auto& [name, value] : labels)
    sample.label.push_back({std::string(name), std::string(value)});
  return sample;
}

void add_sum(MetricFamily& family, const Labels& labels,
             const std::vector<const Histogram*>& histograms) {
  auto& sum = add_sample(family, labels).histogram;
  for (std::size_t bucket = 0; bucket <= Histogram::bounds.size(); ++bucket) {
    for (const Histogram* histogram : histograms) sum.sample_count += histogram->in_bucket(bucket);
    const double bound = bucket < Histogram::bounds.size()
                             ? static_cast<double>(Histogram::bounds[bucket]) / 1e6
                             : std::numeric_limits<double>::infinity();
    sum.bucket.push_back({sum.sample_count, bound});
  }
  for (const Histogram* histogram : histograms)
    sum.sample_sum += static_cast<double>(histogram->sum().count()) / 1e9;
}

}  // namespace tempo_admission::app
