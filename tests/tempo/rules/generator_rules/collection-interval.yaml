overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  one-second-too-short: {<<: *limits, metrics_generator: {collection_interval: 14s}}
  shortest: {<<: *limits, metrics_generator: {collection_interval: 15s}}
  longest: {<<: *limits, metrics_generator: {collection_interval: 5m}}
  one-second-too-long: {<<: *limits, metrics_generator: {collection_interval: 301s}}
  by-default: {<<: *limits, metrics_generator: {collection_interval: 0}}
  bare-is-reported-as-bare: {<<: *limits, metrics_generator: {collection_interval: 30}}
