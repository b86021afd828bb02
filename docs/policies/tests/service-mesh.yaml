# In docs/policies: tempo-admission policy test --policy service-mesh.yaml tests/service-mesh.yaml
tests:
- name: gossip is opaque, and stays in its namespace
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-gossip-ring
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: gossip-ring}
    spec: {ports: [{name: gossip-ring, port: 7946}]}
  annotations: {config.linkerd.io/opaque-ports: "7946", networking.istio.io/exportTo: .}

- name: another inner Service is not opaque
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-querier
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  annotations: {config.linkerd.io/opaque-ports: null, networking.istio.io/exportTo: .}

- name: other namespaces know the distributor
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-distributor
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: distributor}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  annotations: {networking.istio.io/exportTo: null}

- name: other namespaces know the query-frontend
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-query-frontend
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: query-frontend}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  annotations: {networking.istio.io/exportTo: null}

- name: other namespaces know the gateway
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-gateway
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: gateway}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  annotations: {networking.istio.io/exportTo: null}

- name: other namespaces know the single binary
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo
      labels: {app.kubernetes.io/name: tempo}
    spec: {ports: [{name: tempo-prom-metrics, port: 3200}]}
  annotations: {networking.istio.io/exportTo: null}

- name: Loki's gossip is left alone
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: loki-gossip-ring
      labels: {app.kubernetes.io/name: loki, app.kubernetes.io/component: gossip-ring}
    spec: {ports: [{name: gossip-ring, port: 7946}]}
  selected: false

- name: the namespace istio-system is exempt
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-querier
      namespace: istio-system
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  selected: false

- name: the namespace linkerd is exempt
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-querier
      namespace: linkerd
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  selected: false
