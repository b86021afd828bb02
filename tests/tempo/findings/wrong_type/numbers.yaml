overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  unit: {<<: *limits, global: {max_bytes_per_trace: 30MB}}
  binary-unit: {<<: *limits, global: {max_bytes_per_trace: 2000 MiB}}
  separators: {<<: *limits, global: {max_bytes_per_trace: '15,000,000'}}
  decimal-comma: {<<: *limits, global: {max_bytes_per_trace: '1,5'}}
  per-second: {<<: *limits, global: {max_bytes_per_trace: 15000 MB/s}}
  variable: {<<: *limits, global: {max_bytes_per_trace: '${SIZE}'}}
  negative: {<<: *limits, metrics_generator: {max_active_series: -1}}
  too-large: {<<: *limits, metrics_generator: {max_active_series: 4294967296}}
  bool: {<<: *limits, read: {unsafe_query_hints: on}}
