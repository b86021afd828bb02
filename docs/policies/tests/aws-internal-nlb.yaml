# In docs/policies: tempo-admission policy test --policy aws-internal-nlb.yaml --values-dir tests/load-balancer tests/aws-internal-nlb.yaml
tests:
- name: a new gateway gets an internal load balancer
  object: &gateway
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-gateway
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: gateway}
    spec: {type: LoadBalancer, ports: [{name: http, port: 80}]}
  annotations:
    service.beta.kubernetes.io/aws-load-balancer-type: external
    service.beta.kubernetes.io/aws-load-balancer-scheme: internal
    service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
    service.beta.kubernetes.io/aws-load-balancer-subnets: subnet-0123,subnet-4567
    service.beta.kubernetes.io/aws-load-balancer-ssl-cert: arn:aws:acm:example

- name: a public one is refused
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-gateway
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: gateway}
      annotations: {service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing}
    spec: {type: LoadBalancer, ports: [{name: http, port: 80}]}
  denied: [service/different-value]

- name: a live load balancer keeps what it has
  oldObject: *gateway
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-gateway
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: gateway}
      annotations: {example.com/note: edited}
    spec: {type: LoadBalancer, ports: [{name: http, port: 80}]}
  annotations: {service.beta.kubernetes.io/aws-load-balancer-scheme: null}

- name: a gateway inside the cluster gets nothing
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-gateway
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: gateway}
    spec: {ports: [{name: http, port: 80}]}
  annotations: {service.beta.kubernetes.io/aws-load-balancer-scheme: null}

- name: another component gets only what the preset adds
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-querier
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
    spec: {type: LoadBalancer, ports: [{name: http-metrics, port: 3200}]}
  annotations: {service.beta.kubernetes.io/aws-load-balancer-scheme: null, prometheus.io/scrape: "true"}

- name: Loki's gateway gets nothing
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: loki-gateway
      labels: {app.kubernetes.io/name: loki, app.kubernetes.io/component: gateway}
    spec: {type: LoadBalancer, ports: [{name: http, port: 80}]}
  selected: false
