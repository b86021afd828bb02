overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  settings: {<<: *limits, metrics_generator: {processors: {service_graphs: {dimensions: [a]}}}}
  list: {<<: *limits, metrics_generator: {processor: [service-graphs]}}
