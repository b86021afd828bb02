overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  equal: {<<: *limits, metrics_generator: {processor: {span_metrics: {histogram_buckets: [1, 1]}}}}
  null-item: {<<: *limits, metrics_generator: {processor: {span_metrics: {histogram_buckets: [1, ~]}}}}
  falling: {<<: *limits, metrics_generator: {processor: {span_metrics: {histogram_buckets: [2, 1]}}}}
  none: {<<: *limits, metrics_generator: {processor: {span_metrics: {histogram_buckets: []}}}}
  rising: {<<: *limits, metrics_generator: {processor: {span_metrics: {histogram_buckets: [1, 1.5, 2]}}}}
  not-a-number-hides-the-fall: {<<: *limits, metrics_generator: {processor: {span_metrics: {histogram_buckets: [1, .nan, 0]}}}}
