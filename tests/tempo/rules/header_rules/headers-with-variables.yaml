# judged for: 3.0, expanding variables
overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  password: {<<: *limits, metrics_generator: {remote_write_headers: {authorization: "${PASSWORD}"}}}
  tenant: {<<: *limits, metrics_generator: {remote_write_headers: {X-Scope-OrgID: "${TENANT}"}}}
  name: {<<: *limits, metrics_generator: {remote_write_headers: {"${HEADER}": x}}}
  literal: {<<: *limits, metrics_generator: {remote_write_headers: {authorization: Basic abc}}}
