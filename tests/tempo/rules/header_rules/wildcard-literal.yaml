overrides:
  "*":
    ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}
    metrics_generator: {remote_write_headers: {X-Scope-OrgID: "*"}}
