overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  one: {<<: *limits, metrics_generator: {native_histogram_bucket_factor: 1}}
  zero: {<<: *limits, metrics_generator: {native_histogram_bucket_factor: 0}}
  just-above-one: {<<: *limits, metrics_generator: {native_histogram_bucket_factor: 1.0001}}
  below-one: {<<: *limits, metrics_generator: {native_histogram_bucket_factor: 0.5}}
  not-a-number: {<<: *limits, metrics_generator: {native_histogram_bucket_factor: .nan}}
