backendScheduler: {config: {provider: {compaction: {compaction: {block_retention: 48h}}}}}
overrides: {per_tenant_override_config: /runtime-config/overrides.yaml}
per_tenant_overrides: {}
