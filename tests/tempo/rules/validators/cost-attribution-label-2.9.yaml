# judged for: 2.9
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  unchecked: {<<: *limits, cost_attribution: {dimensions: {a: 1 bad}}}
