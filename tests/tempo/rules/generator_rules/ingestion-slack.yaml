overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  longest: {<<: *limits, metrics_generator: {ingestion_time_range_slack: 12h}}
  longer: {<<: *limits, metrics_generator: {ingestion_time_range_slack: 13h}}
  negative: {<<: *limits, metrics_generator: {ingestion_time_range_slack: -1s}}
