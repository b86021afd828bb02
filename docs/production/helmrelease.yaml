apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: tempo-admission, namespace: flux-system}
spec:
  interval: 10m
  # With this name and storageNamespace, the manual's Helm commands find the release.
  releaseName: tempo-admission
  targetNamespace: tempo-admission
  storageNamespace: tempo-admission
  install: {createNamespace: true}
  # Drift detection is off until you give it a `mode`. GKE Autopilot adds an expression after the chart's, in each webhook.
  # If your rules add mutating webhooks, add a path for each. If you set `matchExpressions` in the chart's `namespaceSelector`
  # value, increase the last number of each path by the number of your expressions.
  driftDetection:
    ignore:
    - target: {kind: MutatingWebhookConfiguration}
      paths:
      - /webhooks/0/namespaceSelector/matchExpressions/1
      - /webhooks/1/namespaceSelector/matchExpressions/1
      - /webhooks/2/namespaceSelector/matchExpressions/1
      - /webhooks/3/namespaceSelector/matchExpressions/1
      - /webhooks/4/namespaceSelector/matchExpressions/1
      - /webhooks/5/namespaceSelector/matchExpressions/1
      - /webhooks/6/namespaceSelector/matchExpressions/1
      - /webhooks/7/namespaceSelector/matchExpressions/1
  chart:
    spec:
      sourceRef: {kind: GitRepository, name: flux-system}
      chart: charts/tempo-admission
      reconcileStrategy: Revision  # so that a change of the values needs no new chart version
      valuesFiles:  # This list replaces the chart's default values, so it starts with them.
      - charts/tempo-admission/values.yaml
      - charts/tempo-admission/recommended-values.yaml
      - tempo-admission/values.yaml
