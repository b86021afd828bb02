# judged for: 2.10
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  since-3.0: {<<: *limits, read: {left_pad_trace_ids: true}}
  removed-in-3.0: {<<: *limits, metrics_generator: {processor: {local_blocks: {}}}}
