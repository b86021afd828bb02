overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  generator: {<<: *limits, metrics_generator: {storage: {remote_write: [{url: x}]}, registry: {}}}
  tenant: {<<: *limits, per_tenant_override_period: 10s}
