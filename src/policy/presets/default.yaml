# The built-in policy, for the charts tempo-distributed (1.x to 3.x), tempo (single binary) and
# Bitnami's grafana-tempo; tempo-operator's Services get only the gossip-ring rule.
# To change it, write a policy with `extends: default` and only what differs.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
mode: enforce
tempo:
  version: auto
  replicationFactor: 1
  expandEnv: auto            # true or false if you know whether Tempo runs with -config.expand-env
  # legacyOverrides: false   # if absent, a tempo.yaml beside the tenants decides
  # releases: [tempo, "tempo-*", "*-tempo", "*-tempo-*"]   # Helm releases that are checked as a whole
recognize:
  # Objects of these charts count as labelled app.kubernetes.io/name: tempo.
  charts: [tempo, tempo-distributed, grafana-tempo]
  # Other ConfigMaps that are evidently Tempo's are refused only for a loss or an empty tenant.
  unlabelled: true
exempt:
  namespaces: [kube-system]
services:
- name: discovery
  reason: >-
    a headless twin selects the same pods as its Service: scraping both would count every sample
    twice
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
      prometheus.io/service-monitor: "false"
    matchExpressions:
    - {key: app.kubernetes.io/component, operator: NotIn, values: [gossip-ring]}
    - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [tempo-operator]}
  annotations:
    prometheus.io/scrape: "false"
- name: query-frontend-discovery
  reason: >-
    the query-frontend's headless twin has no such label; its port grpclb identifies it
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
      app.kubernetes.io/component: query-frontend
    matchExpressions:
    - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [tempo-operator]}
  ports: [grpclb]
  annotations:
    prometheus.io/scrape: "false"
- name: gossip-ring
  reason: >-
    port 7946 speaks memberlist, not HTTP: each scrape would log an error in Tempo, and the target
    would be down; the pods serve their metrics through their own Services
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
      app.kubernetes.io/component: gossip-ring
  annotations:
    prometheus.io/scrape: "false"
- name: gateway
  reason: >-
    nginx serves no metrics; what load balancers and DNS controllers read on its Service is checked
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
      app.kubernetes.io/component: gateway
  annotations: {}
- name: component-metrics
  reason: >-
    every Tempo component serves Prometheus metrics on its HTTP port; the annotation must be the
    port's number, a name would be ignored
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: NotIn
      values: [gossip-ring, gateway]
    - {key: prometheus.io/service-monitor, operator: NotIn, values: ["false"]}
    - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [tempo-operator]}
  # Whether an exporter runs next to memcached cannot be seen from its Services.
  skipWhenLabel:
    app.kubernetes.io/component: "memcached*"
  # Somebody decided against scraping this Service.
  skipWhenAnnotation: {prometheus.io/scrape: ["false", "False"]}
  ports: [http-metrics]
  withoutPorts: [grpclb, memcached-client]
  annotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: '{{ port "http-metrics" }}'
    prometheus.io/path: /metrics
- name: single-binary-metrics
  reason: the single binary serves its metrics on the port that its chart names tempo-prom-metrics
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
    matchExpressions:
    - {key: app.kubernetes.io/component, operator: NotIn, values: [gossip-ring, gateway]}
    - {key: prometheus.io/service-monitor, operator: NotIn, values: ["false"]}
    - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [tempo-operator]}
  skipWhenAnnotation: {prometheus.io/scrape: ["false", "False"]}
  ports: [tempo-prom-metrics]
  withoutPorts: [http-metrics, grpclb]
  annotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: '{{ port "tempo-prom-metrics" }}'
    prometheus.io/path: /metrics
- name: bitnami-metrics
  reason: >-
    Bitnami's chart calls the HTTP port http, also on the gossip ring and a headless Service, so the
    components are selected by name
  chart: grafana-tempo
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
    matchExpressions:
    - {key: app.kubernetes.io/component, operator: NotIn, values: [gossip-ring, gateway]}
    - {key: prometheus.io/service-monitor, operator: NotIn, values: ["false"]}
    - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [tempo-operator]}
  names: ["*-compactor", "*-distributor", "*-ingester", "*-metrics-generator", "*-querier",
          "*-query-frontend"]
  skipWhenAnnotation: {prometheus.io/scrape: ["false", "False"]}
  ports: [http]
  withoutPorts: [http-metrics, tempo-prom-metrics, grpclb]
  annotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: '{{ port "http" }}'
    prometheus.io/path: /metrics
- name: http-port-metrics
  # In a policy that extends this one, the rule comes after your own rules, unless you name it.
  reason: without a chart, Tempo's HTTP port can have any name, so it is selected by its number
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
    matchExpressions:
    - {key: app.kubernetes.io/component, operator: NotIn, values: [gossip-ring, gateway]}
    - {key: prometheus.io/service-monitor, operator: NotIn, values: ["false"]}
    - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [tempo-operator]}
  skipWhenLabel:
    app.kubernetes.io/component: "memcached*"
    # A user's own chart may be called tempo too, so Grafana's is known by its port's name below.
    helm.sh/chart: ["tempo-distributed-*", "grafana-tempo-*"]
  skipWhenAnnotation: {prometheus.io/scrape: ["false", "False"]}
  types: [ClusterIP, NodePort, LoadBalancer]
  # A headless Service is usually the twin of another one.
  headless: false
  ports: [3200, 3100]
  withoutPorts: [http-metrics, tempo-prom-metrics, grpclb]
  annotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: "{{ port 3200 3100 }}"
    prometheus.io/path: /metrics
tenants:
- name: overrides
  reason: >-
    running pods only log an overrides file that they cannot read, and do not start again with it;
    an empty tenant crashes every running pod
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
  key: overrides.yaml
  format: overrides
- name: declared-tenants
  reason: >-
    a wrong name, reference or scope, or a plaintext token, is found before the admin API is called
  selector:
    matchLabels:
      tempo-admission.io/tenants: "true"
  key: tenants.yaml
  format: tenants
configs:
- name: config
  reason: >-
    Tempo reads tempo.yaml when it starts, and does not start with one unknown key or wrong value
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
  key: tempo.yaml
  secrets: true              # the charts can keep the file in a Secret (configStorageType)
