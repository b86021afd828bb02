# judged for: 2.9
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  one: {<<: *limits, metrics_generator: {native_histogram_bucket_factor: 1}}
  zero: {<<: *limits, metrics_generator: {native_histogram_bucket_factor: 0}}
