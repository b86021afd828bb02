overrides:
  1: {ingestion: &rates {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  1.0: {ingestion: *rates}
  t: {ingestion: *rates, read: {}, read: {}}
