overrides:
  1: {ingestion: &rates {rate_limit_bytes: 1, burst_size_bytes: 1}}
  1.0: {ingestion: *rates}
  t: {ingestion: *rates, read: {}, read: {}}
