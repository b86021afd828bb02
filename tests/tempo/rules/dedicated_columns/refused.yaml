overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  no-name: {<<: *limits, storage: {parquet_dedicated_columns: [{type: string, scope: span}]}}
  null-column: {<<: *limits, storage: {parquet_dedicated_columns: [~]}}
  type: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: float, scope: span}]}}
  scope: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: int, scope: link}]}}
  nearly-a-scope: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: int, scope: Resource}]}}
  twice: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: int, scope: span}, {name: a, type: string, scope: span}]}}
  option: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a, type: int, scope: span, options: [zip]}]}}
