overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  other-section: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, max_bytes_per_trace: 1000}}
  flat-name: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, ingestion_rate_limit_bytes: 1000}}
  loki: {<<: *limits, retention_period: 1h}
  mimir: {<<: *limits, accept_ha_samples: true}
