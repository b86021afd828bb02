# Tempo in a mesh. Its members gossip over TCP on port 7946, and their side speaks first: a proxy that
# waits for a request to detect the protocol delays each connection.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
exempt:
  namespaces: [istio-system, linkerd]
services:
- name: linkerd-gossip
  reason: Linkerd passes on memberlist as it is, without detecting a protocol
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
      app.kubernetes.io/component: gossip-ring
  annotations:
    config.linkerd.io/opaque-ports: "7946"
- name: istio-own-namespace
  reason: >-
    only Tempo's own namespace needs to know its inner Services; every other proxy has less to hold
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
    matchExpressions:
    # NotIn also matches Services without a component, such as the single binary's.
    - {key: app.kubernetes.io/component, operator: Exists}
    - {key: app.kubernetes.io/component, operator: NotIn, values: [distributor, gateway, query-frontend]}
  annotations:
    networking.istio.io/exportTo: .
