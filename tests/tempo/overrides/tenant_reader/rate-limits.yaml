overrides:
  none: {}
  no-burst:
    ingestion: {rate_limit_bytes: 1000}
  zero: {ingestion: {rate_limit_bytes: 0, burst_size_bytes: 1000}}
  both: {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
