"""The Tempo Operator's TempoStack, for an API server without the operator."""

import json
from typing import Any

from harness.control_plane import ControlPlane
from harness.processes import wait_until

OPERATOR = "/apis/tempo.grafana.com/v1alpha1"


def serve_tempo_stacks(cluster: ControlPlane) -> None:
    """Defines the kind with a schema that accepts any fields."""
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "tempostacks.tempo.grafana.com"},
        "spec": {
            "group": "tempo.grafana.com",
            "scope": "Namespaced",
            "names": {"kind": "TempoStack", "plural": "tempostacks"},
            "versions": [{"name": "v1alpha1", "served": True, "storage": True, "schema": schema}],
        },
    }
    cluster.kubectl("apply", "-f", "-", stdin=json.dumps(definition))
    wait_until(lambda: cluster.api.request("GET", f"{OPERATOR}/tempostacks").ok, "the API server to serve TempoStacks")


def tempo_stack(spec: dict[str, Any]) -> dict[str, Any]:
    return {"apiVersion": "tempo.grafana.com/v1alpha1", "kind": "TempoStack", "metadata": {"name": "lake"}, "spec": spec}
