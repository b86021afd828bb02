# judged for: 2.10, three replicas
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  below-the-replicas: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, tenant_shard_size: 2}}
  as-many: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, tenant_shard_size: 3}}
  off: {<<: *limits, ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000, tenant_shard_size: 0}}
