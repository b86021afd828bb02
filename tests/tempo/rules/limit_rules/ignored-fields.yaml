overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  groups: {<<: *limits, read: {max_condition_groups_per_tag_query: 4}}
  strategy: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, rate_strategy: global}}
  global-traces: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, max_global_traces_per_user: 5}}
  no-global-traces: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, max_global_traces_per_user: 0}}
