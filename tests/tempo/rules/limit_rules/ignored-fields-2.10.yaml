# judged for: 2.10
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  strategy: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, rate_strategy: global}}
  global-traces: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, max_global_traces_per_user: 5}}
  no-global-traces: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, max_global_traces_per_user: 0}}
