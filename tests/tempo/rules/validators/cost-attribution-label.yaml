overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  same-label-twice: {<<: *limits, cost_attribution: {dimensions: {a.b: "", a_b: ""}}}
  same-label-in-two-scopes: {<<: *limits, cost_attribution: {dimensions: {span.x: "", resource.x: ""}}}
  reserved: {<<: *limits, cost_attribution: {dimensions: {a: __name__}}}
  two-labels: {<<: *limits, cost_attribution: {dimensions: {a: x, b: y}}}
