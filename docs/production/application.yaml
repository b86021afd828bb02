apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: tempo-admission, namespace: argocd}
spec:
  project: default
  source:
    repoURL: https://git.example.com/platform.git
    targetRevision: HEAD
    path: charts/tempo-admission
    helm:
      releaseName: tempo-admission
      valueFiles: [recommended-values.yaml, ../../tempo-admission/values.yaml]
  destination: {server: "https://kubernetes.default.svc", namespace: tempo-admission}
  syncPolicy:
    automated: {prune: true}
    syncOptions: [CreateNamespace=true]  # not ServerSideApply=true, which cannot drop a webhook beside cert-manager
  ignoreDifferences:  # cert-manager writes the caBundle
  - group: admissionregistration.k8s.io
    kind: MutatingWebhookConfiguration
    jqPathExpressions:
    - .webhooks[]?.clientConfig.caBundle
    # GKE Autopilot adds an expression with its own namespaces.
    - >-
      .webhooks[]?.namespaceSelector.matchExpressions[]?
      | select(.key == "kubernetes.io/metadata.name" and .operator == "NotIn" and all(.values[]; test("^(kube|gke)-")))
  - group: admissionregistration.k8s.io
    kind: ValidatingWebhookConfiguration
    jqPathExpressions: [".webhooks[]?.clientConfig.caBundle"]
