limits:
  configMap: tenant-limits
  tempoVersion: "2.10"
  common:
    ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}
tenantsByName:
  search: {}
  shop:
    limits:
      compaction: {block_retention: 720h}
networkPolicy: {enabled: true}
