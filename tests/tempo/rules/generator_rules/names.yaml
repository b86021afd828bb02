overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  metric: {<<: *limits, metrics_generator: {processor: {host_info: {metric_name: a-b}}}}
  good-metric: {<<: *limits, metrics_generator: {processor: {host_info: {metric_name: a_b}}}}
  intrinsic: {<<: *limits, metrics_generator: {processor: {span_metrics: {intrinsic_dimensions: {spans: true}}}}}
  good-intrinsic: {<<: *limits, metrics_generator: {processor: {span_metrics: {intrinsic_dimensions: {span_kind: true}}}}}
