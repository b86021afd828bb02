multitenancyEnabled: true
ingest:
  kafka:
    address: kafka.kafka.svc:9092
traces:
  otlp:
    grpc:
      enabled: true
storage:
  trace:
    backend: s3
    s3:
      bucket: traces
      endpoint: s3.eu-west-1.amazonaws.com
# Tenants without a retention of their own keep traces for 90 days.
backendScheduler:
  config:
    provider:
      compaction:
        compaction:
          block_retention: 2160h
per_tenant_overrides:
  shop:
    ingestion:
      rate_limit_bytes: 30000000
      burst_size_bytes: 40000000
      max_traces_per_user: 10000
    global:
      max_bytes_per_trace: 5000000
    compaction:
      block_retention: 720h
  billing:
    ingestion:
      rate_limit_bytes: 5000000
      burst_size_bytes: 10000000
      max_traces_per_user: 10000
    global:
      max_bytes_per_trace: 5000000
