overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  unknown: {<<: *limits, metrics_generator: {processors: [span-metricz]}}
  removed-in-3: {<<: *limits, metrics_generator: {processors: [local-blocks]}}
  since-3: {<<: *limits, metrics_generator: {processors: [host-info, span-metrics-size]}}
  since-2-8: {<<: *limits, metrics_generator: {processors: [host-info]}}
