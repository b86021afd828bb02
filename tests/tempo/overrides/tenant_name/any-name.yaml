overrides:
  global: {ingestion: &rates {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  storage: {ingestion: *rates, storage: {parquet_dedicated_columns: []}}
  default: {ingestion: *rates}
  defaults: {ingestion: *rates}
  compaction: {block_retention: 1h}
