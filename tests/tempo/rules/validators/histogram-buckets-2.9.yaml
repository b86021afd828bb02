# judged for: 2.9
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  falling: {<<: *limits, metrics_generator: {processor: {span_metrics: {histogram_buckets: [2, 1]}}}}
