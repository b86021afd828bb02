overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  one-name-in-two-scopes: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: int, scope: span}, {name: a, type: int, scope: event}]}}
  options: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: int, scope: span, options: [array, blob]}]}}
  none: {<<: *limits, storage: {parquet_dedicated_columns: []}}
