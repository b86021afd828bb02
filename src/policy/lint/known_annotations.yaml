# Annotations that other programs read from a Service, by the prefix of their keys. The first family that has a key counts.
# known_annotations.hpp explains the fields; `readOn` and `badValue` of a family hold for its rows unless they have their own.
# A row accepts any value unless it has `words`, `caselessWords`, a range (`from`, `to`), or a `kind` of value_grammar.cpp.
# `expected` follows "write" in a hint; `padded` says that the reader removes blanks around the value.

# The job kubernetes-service-endpoints, which most scrape configurations copy.
- prefix: prometheus.io/
  reader: Prometheus
  address: https://github.com/prometheus-community/helm-charts/blob/main/charts/prometheus/values.yaml
  annotations:
    scrape: {kind: only-true}
    scrape-slow: {kind: only-true}
    scheme: {words: [http, https]}
    port: {kind: digits}

- prefix: service.beta.kubernetes.io/aws-load-balancer-
  reader: the AWS Load Balancer Controller
  address: &aws https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/service/annotations/
  readOn: load-balancer
  badValue: rejected
  annotations:
    type:
      words: [external, nlb, nlb-ip]
      badValue: ignored
      fixed: true
      oldValue: nlb-ip
      successor: "external, with service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip"
    name: {kind: short-name, fixed: true}
    nlb-target-type: {words: [instance, ip], badValue: ignored}
    scheme: {words: [internal, internet-facing]}
    internal: {successor: "service.beta.kubernetes.io/aws-load-balancer-scheme: internal (or internet-facing)"}
    ip-address-type: {words: [ipv4, dualstack]}
    proxy-protocol: {words: ["*"]}
    access-log-enabled: &now-an-attribute {successor: service.beta.kubernetes.io/aws-load-balancer-attributes}
    access-log-s3-bucket-name: *now-an-attribute
    access-log-s3-bucket-prefix: *now-an-attribute
    cross-zone-load-balancing-enabled: *now-an-attribute
    ssl-cert: {}
    ssl-ports: {}
    ssl-negotiation-policy: {}
    backend-protocol:
      words: [ssl, tcp, http, https]
      badValue: ignored
      awsTypes: [external, nlb-ip, nlb]
      narrower: {words: [ssl, tcp]}
    additional-resource-tags: &tags {kind: keys-or-pairs, awsTypes: [external, nlb-ip], narrower: {kind: escaped-pairs}}
    healthcheck-protocol: {caselessWords: [tcp, http, https]}
    healthcheck-port: {}
    healthcheck-path: {}
    healthcheck-healthy-threshold: {kind: number}
    healthcheck-unhealthy-threshold: {kind: number}
    healthcheck-timeout: {kind: number}
    healthcheck-interval: {kind: number}
    healthcheck-success-codes: {}
    eip-allocations: {}
    private-ipv4-addresses: {}
    ipv6-addresses: {}
    target-group-attributes: {kind: escaped-pairs}
    subnets: {}
    alpn-policy: {words: [HTTP1Only, HTTP2Only, HTTP2Optional, HTTP2Preferred, None]}
    target-node-labels: *tags
    attributes: {kind: escaped-pairs}
    security-groups: {}
    manage-backend-security-group-rules:
      # What Go's strconv.ParseBool accepts.
      words: ["1", t, T, "TRUE", "true", "True", "0", f, F, "FALSE", "false", "False"]
      expected: '"true" or "false"'

- prefix: service.beta.kubernetes.io/load-balancer-source-ranges
  reader: the cloud provider
  address: *aws
  readOn: load-balancer
  badValue: rejected
  annotations:
    "": {kind: networks}

# The column "Location" of the page: these can be on a Service, too, unless they say Ingress.
- prefix: alb.ingress.kubernetes.io/
  reader: the AWS Load Balancer Controller
  address: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/ingress/annotations/
  badValue: rejected
  annotations:
    target-type: {words: [instance, ip]}
    backend-protocol: {words: [HTTP, HTTPS]}
    backend-protocol-version: {words: [HTTP1, HTTP2, GRPC]}
    target-group-attributes: {kind: escaped-pairs}
    tags: {kind: escaped-pairs}
    target-node-labels: {kind: escaped-pairs}
    healthcheck-protocol: {words: [HTTP, HTTPS]}
    healthcheck-interval-seconds: {kind: number}
    healthcheck-timeout-seconds: {kind: number}
    healthy-threshold-count: {kind: number}
    unhealthy-threshold-count: {kind: number}
    auth-type: {words: [none, oidc, cognito]}
    auth-idp-cognito: {kind: json-object}
    auth-idp-oidc: {kind: json-object}
    auth-on-unauthenticated-request: {words: [authenticate, allow, deny]}
    auth-session-timeout: {kind: number}
    load-balancer-name: {readOn: ingress}
    group.name: {readOn: ingress}
    group.order: {readOn: ingress}
    ip-address-type: {readOn: ingress}
    scheme: {readOn: ingress}
    subnets: {readOn: ingress}
    security-groups: {readOn: ingress}
    customer-owned-ipv4-pool: {readOn: ingress}
    load-balancer-attributes: {readOn: ingress}
    wafv2-acl-arn: {readOn: ingress}
    waf-acl-id: {readOn: ingress}
    shield-advanced-protection: {readOn: ingress}
    listen-ports: {readOn: ingress}
    ssl-redirect: {readOn: ingress}
    inbound-cidrs: {readOn: ingress}
    certificate-arn: {readOn: ingress}
    ssl-policy: {readOn: ingress}
    actions.*: {readOn: ingress}
    conditions.*: {readOn: ingress}

- prefix: nginx.ingress.kubernetes.io/
  reader: ingress-nginx
  address: https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/
  annotations:
    "*": {readOn: ingress}

- prefix: cloud.google.com/
  reader: GKE
  address: &google-source https://github.com/kubernetes/ingress-gce/blob/master/pkg/annotations/service.go
  badValue: rejected
  annotations:
    neg: {kind: json-object}
    backend-config: {kind: json-object}
    app-protocols: {kind: app-protocols}
    load-balancer-type:
      words: &google-types [Internal, internal, External]
      expected: &google-type "Internal or External: with any other value the load balancer is external"
      readOn: load-balancer
      badValue: ignored
      successor: networking.gke.io/load-balancer-type
    network-tier: {words: [Standard, Premium], readOn: load-balancer, badValue: ignored}
    l4-rbs: {words: [enabled], readOn: load-balancer, badValue: ignored}
    neg-status: {readOn: nothing}

- prefix: networking.gke.io/managed-certificates
  reader: GKE
  address: &google https://cloud.google.com/kubernetes-engine/docs/concepts/service-load-balancer-parameters
  annotations:
    "": {readOn: ingress}

- prefix: beta.cloud.google.com/
  reader: GKE
  address: *google-source
  badValue: rejected
  annotations:
    backend-config: {kind: json-object, successor: cloud.google.com/backend-config}

- prefix: networking.gke.io/
  reader: GKE
  address: *google
  readOn: load-balancer
  annotations:
    load-balancer-type: {words: *google-types, expected: *google-type}
    internal-load-balancer-subnet: {successor: networking.gke.io/load-balancer-subnet}
    load-balancer-subnet: {}
    weighted-load-balancing: {words: [pods-per-node]}

- prefix: service.kubernetes.io/
  reader: GKE
  address: *google-source
  readOn: nothing
  annotations:
    tcp-forwarding-rule: {}
    tcp-forwarding-rule-ipv6: {}
    udp-forwarding-rule: {}
    udp-forwarding-rule-ipv6: {}
    backend-service: {}
    firewall-rule: {}
    firewall-rule-ipv6: {}
    healthcheck: {}
    firewall-rule-for-hc: {}

- prefix: service.beta.kubernetes.io/azure-
  reader: the Azure cloud provider
  address: https://kubernetes-sigs.github.io/cloud-provider-azure/topics/loadbalancer/
  readOn: load-balancer
  badValue: rejected
  annotations:
    # Unlike the other switches, this one is compared exactly.
    load-balancer-internal: {words: ["true", "false"], badValue: ignored}
    load-balancer-internal-subnet: {}
    load-balancer-mode: {}
    load-balancer-resource-group: {}
    load-balancer-ipv4: {}
    load-balancer-ipv6: {}
    load-balancer-tcp-idle-timeout: {from: 4, to: 100, expected: 4 to 100 minutes, padded: true}
    load-balancer-enable-high-availability-ports: {caselessWords: ["true", "false"], badValue: ignored}
    load-balancer-disable-tcp-reset: {caselessWords: ["true", "false"], badValue: ignored}
    load-balancer-health-probe-protocol: {caselessWords: [tcp, http, https], padded: true, badValue: ignored}
    # At least 5 seconds times at least 2 probes must be less than 120 seconds.
    load-balancer-health-probe-interval: {from: 5, to: 59, expected: 5 to 59 seconds, padded: true}
    load-balancer-health-probe-num-of-probe: {from: 2, to: 23, expected: 2 to 23, padded: true}
    load-balancer-health-probe-request-path: {}
    dns-label-name: {}
    allowed-service-tags: {}
    allowed-ip-ranges: {kind: networks}
    pip-name: {}
    pip-name-ipv6: {}
    pip-prefix-id: {}
    pip-prefix-id-ipv6: {}
    pip-tags: {kind: pairs, badValue: ignored}
    pls-create: {caselessWords: ["true", "false"], padded: true, badValue: ignored}

- prefix: external-dns.kubernetes.io/
  reader: external-dns
  address: &external-dns https://kubernetes-sigs.github.io/external-dns/latest/docs/annotations/annotations/
  annotations: &of-external-dns
    hostname: {kind: host-names, readOn: dns-record}
    internal-hostname: {kind: host-names, readOn: dns-record}
    target: {readOn: dns-record}
    ttl: {kind: seconds}
    access: {words: [public, private]}
    endpoints-type: {words: [NodeExternalIP, HostIP]}
    alias: {words: ["true", "false", A, AAAA]}
    ingress-hostname-source: {readOn: ingress}

- prefix: external-dns.alpha.kubernetes.io/
  reader: external-dns
  address: *external-dns
  ignoredSince: "0.22"
  newPrefix: external-dns.kubernetes.io/
  annotations: *of-external-dns

- prefix: networking.istio.io/
  reader: Istio
  address: &istio https://istio.io/latest/docs/reference/config/annotations/
  annotations:
    traffic-distribution:
      caselessWords: [PreferSameZone, PreferSameNode, PreferClose]
      oldValue: PreferClose
      successor: PreferSameZone

- prefix: sidecar.istio.io/
  reader: Istio
  address: *istio
  annotations:
    inject: {readOn: pod}

- prefix: linkerd.io/
  reader: Linkerd
  address: &linkerd https://linkerd.io/2/reference/proxy-configuration/
  annotations:
    inject: {readOn: pod}

- prefix: config.linkerd.io/
  reader: Linkerd
  address: *linkerd
  annotations:
    opaque-ports: {kind: ports}
    proxy-*: {readOn: pod}

- prefix: balancer.linkerd.io/
  reader: Linkerd
  address: https://linkerd.io/2/reference/circuit-breaking/
  annotations:
    failure-accrual: {words: [consecutive, unified]}
    failure-accrual-consecutive-max-failures: {from: 0, to: 4294967295, expected: a whole number}

- prefix: service.alpha.kubernetes.io/tolerate-unready-endpoints
  reader: Kubernetes
  address: https://kubernetes.io/docs/reference/labels-annotations-taints/
  ignoredSince: "1.24"
  annotations:
    "": {successor: "spec.publishNotReadyAddresses: true"}
