# judged for: 2.10
overrides:
  other: {ingestion_rate_limit_bytes: 1000, ingestion_burst_size_bytes: 1000}
  scoped-name: {ingestion_rate_limit_bytes: 1000, burst_size_bytes: 1000}
  typo: {ingestion_rate_limit_bytes: 1000, ingestion_burst_size_byte: 1}
