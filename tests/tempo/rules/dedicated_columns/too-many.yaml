# judged for: 2.10
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  six-integers: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a0, type: int, scope: span}, {name: a1, type: int, scope: span}, {name: a2, type: int, scope: span}, {name: a3, type: int, scope: span}, {name: a4, type: int, scope: span}, {name: a5, type: int, scope: span}]}}
  five-integers: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a0, type: int, scope: span}, {name: a1, type: int, scope: span}, {name: a2, type: int, scope: span}, {name: a3, type: int, scope: span}, {name: a4, type: int, scope: span}]}}
  eleven-strings: {<<: *limits, storage: {parquet_dedicated_columns: [{name: a0, type: string, scope: span}, {name: a1, type: string, scope: span}, {name: a2, type: string, scope: span}, {name: a3, type: string, scope: span}, {name: a4, type: string, scope: span}, {name: a5, type: string, scope: span}, {name: a6, type: string, scope: span}, {name: a7, type: string, scope: span}, {name: a8, type: string, scope: span}, {name: a9, type: string, scope: span}, {name: a10, type: string, scope: span}]}}
