# judged for: 2.10
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  search: {<<: *limits, max_search_bytes_per_trace: 0}
  spans: {<<: *limits, max_spans_per_trace: 250000}
  rate: {<<: *limits, ingestion_rate_limit: 5, ingestion_burst_size: 5}
