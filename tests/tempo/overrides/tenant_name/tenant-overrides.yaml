overrides:
  overrides: {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
