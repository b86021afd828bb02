overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  unknown: {<<: *limits, metrics_generator: {span_name_sanitization: disabled}}
  empty: {<<: *limits, metrics_generator: {span_name_sanitization: ""}}
  dry-run: {<<: *limits, metrics_generator: {span_name_sanitization: dry_run}}
