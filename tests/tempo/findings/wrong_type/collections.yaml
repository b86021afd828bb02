overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  string-for-a-list: {<<: *limits, forwarders: otlp}
  strings-with-commas: {<<: *limits, forwarders: 'kafka, otlp'}
  empty-parts: {<<: *limits, forwarders: ', a b,'}
  list-in-a-list: {<<: *limits, forwarders: [[a]]}
  mapping-in-a-list: {<<: *limits, forwarders: [a, {b: c}]}
  list-for-headers: {<<: *limits, metrics_generator: {remote_write_headers: [a]}}
  list-for-a-header: {<<: *limits, metrics_generator: {remote_write_headers: {A: [sesame]}}}
  string-for-a-mapping: {<<: *limits, cost_attribution: {dimensions: a}}
  missing-space: {<<: *limits, read: max_search_duration:1h}
  dashes: {<<: *limits, read: [max_search_duration: 1h]}
