tempo:
  tag: ""
  retention: 24h
  multitenancyEnabled: false
  ingester: {}
  server: {http_listen_port: 3200}
  per_tenant_overrides: {}
