# A scanner of the objects that are stored already, with the webhook's policy: docs/scan.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- role.yaml
- scanner.yaml
