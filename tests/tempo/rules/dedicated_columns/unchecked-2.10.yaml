# judged for: 2.10
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  no-type: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a}]}}
