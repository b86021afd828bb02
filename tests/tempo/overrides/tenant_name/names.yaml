overrides:
  0xff: {ingestion: &rates {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  a b: {ingestion: *rates}
  work.json: {ingestion: *rates}
  .: {ingestion: *rates}
  team-*: {ingestion: *rates}
  "*": {ingestion: *rates}
  defaults: {ingestion: *rates}
  ingestion: {ingestion: *rates}
  ingestion_rate_limit_bytes: {ingestion: *rates}
  team-a: {ingestion: *rates}
