# judged for: 3.0, expanding variables
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  scope: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: int, scope: "${SCOPE}"}]}}
  option: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: int, scope: span, options: ["${OPTION}"]}]}}
