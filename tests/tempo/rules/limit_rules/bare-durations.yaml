overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  seconds-meant: {<<: *limits, metrics_generator: {collection_interval: 30}}
  exponent: {<<: *limits, metrics_generator: {native_histogram_min_reset_duration: 1e9}}
  zero: {<<: *limits, metrics_generator: {collection_interval: 0}}
  unit: {<<: *limits, metrics_generator: {collection_interval: 30s}}
  fatal-is-not-negative: {<<: *limits, metrics_generator: {collection_interval: -30s}}
