overrides:
  "*": &limits {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}
  password: {<<: *limits, metrics_generator: {remote_write_headers: {authorization: Basic abc}}}
  credential-as-name: {<<: *limits, metrics_generator: {remote_write_headers: {"Bearer abc": x}}}
  token: {<<: *limits, metrics_generator: {remote_write_headers: {X-Auth-Token: abc}}}
  tenant: {<<: *limits, metrics_generator: {remote_write_headers: {X-Scope-OrgID: other}}}
  own-tenant: {<<: *limits, metrics_generator: {remote_write_headers: {X-Scope-OrgID: own-tenant}}}
  variable: {<<: *limits, metrics_generator: {remote_write_headers: {X-A: "${B}"}}}
  literal-star: {<<: *limits, metrics_generator: {remote_write_headers: {X-Scope-OrgID: "*"}}}
  own-name-by-default: {<<: *limits, metrics_generator: {remote_write_headers: {X-Scope-OrgID: ""}}}
  ordinary: {<<: *limits, metrics_generator: {remote_write_headers: {X-Team: blue}}}
  empty-password: {<<: *limits, metrics_generator: {remote_write_headers: {Authorization: ""}}}
