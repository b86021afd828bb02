overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  hints: {<<: *limits, read: {unsafe_query_hints: true}}
  no-hints: {<<: *limits, read: {unsafe_query_hints: false}}
  no-compaction: {<<: *limits, compaction: {compaction_disabled: true}}
  delay: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, artificial_delay: 6s}}
  short-delay: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, artificial_delay: 5s}}
