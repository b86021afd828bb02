overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  no-name: {<<: *limits, metrics_generator: {processor: {span_metrics: {dimension_mappings: [{source_labels: [a]}]}}}}
  no-source: {<<: *limits, metrics_generator: {processor: {span_metrics: {dimension_mappings: [{name: a, source_labels: []}]}}}}
  both: {<<: *limits, metrics_generator: {processor: {span_metrics: {dimension_mappings: [{name: a, source_labels: [b]}]}}}}
