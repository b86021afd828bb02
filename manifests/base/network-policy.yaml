# In: the webhook port from anywhere, because a NetworkPolicy cannot name the API server (it lives on the
# host network), and metrics from the namespace "monitoring". Out: nothing.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: tempo-admission
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: tempo-admission
      app.kubernetes.io/component: webhook
  policyTypes: [Ingress, Egress]
  ingress:
  - ports:
    - {port: 8443, protocol: TCP}
  - from:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}
    ports:
    - {port: 8080, protocol: TCP}
