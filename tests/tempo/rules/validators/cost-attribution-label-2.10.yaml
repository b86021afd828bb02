# judged for: 2.10
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  reserved: {<<: *limits, cost_attribution: {dimensions: {a: __name__}}}
  two-labels: {<<: *limits, cost_attribution: {dimensions: {a: x, b: y}}}
