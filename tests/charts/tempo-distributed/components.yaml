# Services and workloads of the three published versions, as a table.
#
# appVersion   by the version of the chart
# ports        a Service's ports by the names used below: [name, port, target] or [name, port, target, protocol]
# receivers    more ports of both distributor Services where everything is on
# services     name         without the release's prefix
#              in           by version: default, optional (only with everything), replaced (not with everything)
#              component    where it is not the name
#              labels       more of them
#              annotations  as rendered: an empty map or null, which the API server drops
#              headless, notReady  clusterIP None; publishNotReadyAddresses
#              select       instead of the component
# workloads    in           as above
#              kind, replicas, ports  what the pods listen on; member: part of the memberlist ring
appVersion: {1.61.3: 2.9.0, 2.26.2: 2.10.7, 4.7.0: 3.1.2}

ports:
  metrics: [http-metrics, 3200, http-metrics]
  http: [http, 3200, http-metrics]
  grpc: [grpc, 9095, grpc]
  grpc-9095: [grpc, 9095, 9095]
  grpclb: [grpclb, 9096, grpc]
  gossip: [gossip-ring, 7946, 7946]
  memcached: [memcached-client, 11211, client]
  exporter: [http-metrics, 9150, http-metrics]
  web: [http-metrics, 80, http-metrics]
  generator-grpc: [grpc, 9095, 9095]
  generator-metrics: [http-metrics, 3200, 3200]

receivers:
  - [distributor-jaeger-thrift-compact, 6831, jaeger-compact, UDP]
  - [distributor-jaeger-thrift-binary, 6832, jaeger-binary, UDP]
  - [distributor-jaeger-thrift-http, 14268, jaeger-http]
  - [grpc-distributor-jaeger, 14250, grpc-jaeger]
  - [distributor-zipkin, 9411, zipkin]
  - [distributor-otlp-http, 4318, otlp-http]
  - [grpc-distributor-otlp, 4317, grpc-otlp]
  - [distributor-otlp-legacy, 55680, grpc-otlp]
  - [distributor-opencensus, 55678, opencensus]

services:
  - {name: distributor, in: {1.61.3: default, 2.26.2: default, 4.7.0: default}, ports: [metrics, grpc-9095, receivers]}
  - {name: distributor-discovery, component: distributor, in: {1.61.3: default, 2.26.2: default, 4.7.0: default},
     ports: [metrics, receivers], headless: true, labels: {prometheus.io/service-monitor: "false"}}
  - {name: ingester, in: {1.61.3: replaced, 2.26.2: replaced}, ports: [metrics, grpc]}
  - {name: ingester-zone-a, component: ingester, in: {1.61.3: optional, 2.26.2: optional}, ports: [metrics, grpc],
     select: {app.kubernetes.io/component: ingester, zone: zone-a}}
  - {name: ingester-zone-b, component: ingester, in: {1.61.3: optional, 2.26.2: optional}, ports: [metrics, grpc],
     select: {app.kubernetes.io/component: ingester, zone: zone-b}}
  - {name: ingester-zone-c, component: ingester, in: {1.61.3: optional, 2.26.2: optional}, ports: [metrics, grpc],
     select: {app.kubernetes.io/component: ingester, zone: zone-c}}
  - {name: ingester-discovery, component: ingester, in: {1.61.3: default, 2.26.2: default}, ports: [metrics, grpc],
     headless: true, labels: {prometheus.io/service-monitor: "false"}}
  - {name: querier, in: {1.61.3: default, 2.26.2: default, 4.7.0: default}, ports: [metrics, grpc-9095]}
  - {name: query-frontend, in: {1.61.3: default, 2.26.2: default, 4.7.0: default}, ports: [metrics, grpc]}
  - {name: query-frontend-discovery, component: query-frontend, ports: [http, grpc, grpclb],
     in: {1.61.3: default, 2.26.2: default, 4.7.0: default}, headless: true, notReady: true}
  - {name: gossip-ring, in: {1.61.3: default, 2.26.2: default, 4.7.0: default}, ports: [gossip], annotations: null,
     headless: true, notReady: true, select: {app.kubernetes.io/part-of: memberlist}}
  - {name: compactor, in: {1.61.3: default, 2.26.2: replaced}, ports: [metrics]}
  - {name: memcached, in: {1.61.3: default}, ports: [memcached, exporter]}
  - {name: memcached, in: {2.26.2: default, 4.7.0: default}, ports: [memcached, exporter], headless: true}
  - {name: memcached-bloom, in: {2.26.2: optional, 4.7.0: optional}, ports: [memcached, exporter], headless: true}
  - {name: memcached-parquet-footer, in: {2.26.2: optional, 4.7.0: optional}, ports: [memcached, exporter], headless: true}
  - {name: memcached-parquet-page, in: {4.7.0: optional}, ports: [memcached, exporter], headless: true}
  - {name: memcached-frontend-search, in: {2.26.2: optional, 4.7.0: optional}, ports: [memcached, exporter], headless: true}
  - {name: metrics-generator, in: {1.61.3: optional, 2.26.2: optional, 4.7.0: optional},
     ports: [generator-grpc, generator-metrics], labels: {app.kubernetes.io/part-of: memberlist}}
  - {name: metrics-generator-discovery, component: metrics-generator, ports: [generator-grpc, generator-metrics],
     in: {1.61.3: optional, 2.26.2: optional, 4.7.0: optional}, headless: true,
     labels: {app.kubernetes.io/part-of: memberlist, prometheus.io/service-monitor: "false"}}
  - {name: gateway, in: {1.61.3: optional, 2.26.2: optional, 4.7.0: optional}, ports: [web]}
  - {name: backend-scheduler, in: {2.26.2: optional, 4.7.0: default}, ports: [metrics, grpc-9095], headless: true}
  - {name: backend-worker, in: {2.26.2: optional, 4.7.0: default}, ports: [metrics], headless: true}
  - {name: block-builder, in: {2.26.2: optional, 4.7.0: default}, ports: [metrics], headless: true}
  - {name: live-store, in: {2.26.2: optional, 4.7.0: default}, ports: [metrics], headless: true}
  - {name: admin-api, in: {1.61.3: optional, 2.26.2: optional}, ports: [metrics, grpc], annotations: {},
     labels: {app.kubernetes.io/part-of: memberlist}}
  - {name: enterprise-gateway, in: {1.61.3: optional, 2.26.2: optional}, ports: [metrics], annotations: {}}
  - {name: enterprise-federation-frontend, in: {1.61.3: optional, 2.26.2: optional}, ports: [metrics]}

workloads:
  - {name: distributor, in: {1.61.3: default, 2.26.2: default, 4.7.0: default}, kind: Deployment, member: true,
     ports: {http-metrics: 3200, http-memberlist: 7946}}
  - {name: ingester, in: {1.61.3: default, 2.26.2: default}, kind: StatefulSet, replicas: 3, member: true,
     ports: {http-metrics: 3200, grpc: 9095, http-memberlist: 7946}}
  - {name: querier, in: {1.61.3: default, 2.26.2: default, 4.7.0: default}, kind: Deployment, member: true,
     ports: {http-metrics: 3200, http-memberlist: 7946}}
  - {name: query-frontend, in: {1.61.3: default}, kind: Deployment, ports: {http-metrics: 3200, grpc: 9095}}
  - {name: query-frontend, in: {2.26.2: default, 4.7.0: default}, kind: Deployment, member: true,
     ports: {http-metrics: 3200, grpc: 9095, http-memberlist: 7946}}
  - {name: compactor, in: {1.61.3: default, 2.26.2: replaced}, kind: Deployment, member: true,
     ports: {http-metrics: 3200, http-memberlist: 7946}}
  - {name: backend-scheduler, in: {4.7.0: default}, kind: StatefulSet, member: true,
     ports: {http-metrics: 3200, grpc: 9095, http-memberlist: 7946}}
  - {name: backend-worker, in: {4.7.0: default}, kind: StatefulSet, member: true, ports: {http-metrics: 3200, http-memberlist: 7946}}
  - {name: block-builder, in: {4.7.0: default}, kind: StatefulSet, replicas: 3, member: true,
     ports: {http-metrics: 3200, http-memberlist: 7946}}
  - {name: live-store, in: {4.7.0: default}, kind: StatefulSet, replicas: 3, member: true,
     ports: {http-metrics: 3200, http-memberlist: 7946}}
  - {name: memcached, in: {1.61.3: default, 2.26.2: default, 4.7.0: default}, kind: StatefulSet, ports: {client: 11211}}
