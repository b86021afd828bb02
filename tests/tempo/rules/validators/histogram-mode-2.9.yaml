# judged for: 2.9
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  unknown: {<<: *limits, metrics_generator: {generate_native_histograms: x}}
  both: {<<: *limits, metrics_generator: {generate_native_histograms: both}}
