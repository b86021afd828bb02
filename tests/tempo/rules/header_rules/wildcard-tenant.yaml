overrides:
  "*":
    ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}
    metrics_generator: {remote_write_headers: {x-scope-orgid: all-traces}}
