# judged for: 2.10
overrides:
  no-burst: {ingestion: {rate_limit_bytes: 1000}}
