overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  lists-and-mappings: {<<: *limits, storage: {parquet_dedicated_columns: [{name: [a], type: {}, scope: [span]}]}}
