# Another name for the overlay audit-only.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../audit-only
