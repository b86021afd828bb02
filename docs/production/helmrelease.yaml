apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: tempo-admission, namespace: flux-system}
spec:
  interval: 10m
  releaseName: tempo-admission
  targetNamespace: tempo-admission
  storageNamespace: tempo-admission
  install: {createNamespace: true}
  chart:
    spec:
      sourceRef: {kind: GitRepository, name: flux-system}
      chart: charts/tempo-admission
      reconcileStrategy: Revision  # so that a change of the values needs no new chart version
      valuesFiles:
      - charts/tempo-admission/values.yaml
      - charts/tempo-admission/recommended-values.yaml
      - tempo-admission/values.yaml
