# judged for: 3.0, with forwarders
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  known: {<<: *limits, forwarders: [kafka]}
  nearly: {<<: *limits, forwarders: [kafka, otpl]}
