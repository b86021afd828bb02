overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  section: {<<: *limits, ingestions: {}}
  field: {<<: *limits, read: {unsafe_query_hint: true}}
  plural: {<<: *limits, forwarder: [kafka]}
  in-a-list: {<<: *limits, storage: {parquet_dedicated_columns: [{nam: a, name: a, type: int, scope: span}]}}
  nothing-like-it: {<<: *limits, compaction: {bogus: 1}}
  in-a-large-section: {<<: *limits, metrics_generator: {bogus: 1}}
