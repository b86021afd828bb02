# The gateway gets an internal Network Load Balancer from the AWS Load Balancer Controller. Subnets and
# certificate differ from cluster to cluster, so they come from a Secret that is mounted as --values-dir:
#   kubectl -n tempo-admission create secret generic load-balancer \
#     --from-literal=subnets=subnet-0123,subnet-4567 --from-literal=certificate=arn:aws:acm:...
# A gateway that is created as a LoadBalancer, or becomes one, is refused with another value, such as internet-facing.
# A live load balancer keeps what it has, and its next update gets a warning for each annotation that it lacks.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
services:
- name: internal-load-balancer
  reason: traces must not leave the network, and every cluster has subnets of its own
  selector:
    matchLabels:
      app.kubernetes.io/name: tempo
      app.kubernetes.io/component: gateway
  types: [LoadBalancer]
  exact: true
  annotations:
    service.beta.kubernetes.io/aws-load-balancer-type: external
    service.beta.kubernetes.io/aws-load-balancer-scheme: internal
    service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
    service.beta.kubernetes.io/aws-load-balancer-subnets: {fromFile: subnets}
    service.beta.kubernetes.io/aws-load-balancer-ssl-cert: {fromFile: certificate}
