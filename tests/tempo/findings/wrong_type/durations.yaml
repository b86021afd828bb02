overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  words: {<<: *limits, compaction: {block_retention: 5 minutes}}
  fraction-of-hours: {<<: *limits, compaction: {block_retention: 1.5h}}
  fraction-of-days: {<<: *limits, compaction: {block_retention: 1.5d}}
  not-a-number: {<<: *limits, compaction: {block_retention: nan d}}
  days-where-go-has-none: {<<: *limits, metrics_generator: {collection_interval: 1d}}
