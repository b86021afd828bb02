"""Builders of Kubernetes objects: each makes a default object, and applies modifiers to it in their order.

    workload(named("querier"), tempo_version("3.0.3"), with_args("-target=querier"))

The defaults are one installation of Tempo in the namespace `tempo`: the Service selects the workload's pods, which read
the key `tempo.yaml` of the ConfigMap. No two objects share a part, so a test may edit what it gets.
"""

from collections.abc import Callable, Mapping
from copy import deepcopy
from typing import Any

Tree = dict[str, Any]
Modifier = Callable[[Tree], None]

TEMPO = {"app.kubernetes.io/name": "tempo"}


def modified(original: Tree, *modifiers: Modifier) -> Tree:
    """Returns a changed copy, such as the new side of an update."""
    result = deepcopy(original)
    for modify in modifiers:
        modify(result)
    return deepcopy(result)


def manifest(api_version: str, kind: str, *modifiers: Modifier, **fields: Any) -> Tree:
    metadata = {"name": "tempo", "namespace": "tempo", "labels": dict(TEMPO)}
    return modified({"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}, *modifiers)


def config_map(data: Mapping[str, Any], *modifiers: Modifier) -> Tree:
    return manifest("v1", "ConfigMap", *modifiers, data=dict(data))


def service(*modifiers: Modifier) -> Tree:
    """Returns a querier's Service with its metrics port, and without annotations."""
    spec = {"selector": dict(TEMPO), "ports": [{"name": "http-metrics", "port": 3200}]}
    return manifest("v1", "Service", with_labels({"app.kubernetes.io/component": "querier"}), *modifiers, spec=spec)


def workload(*modifiers: Modifier) -> Tree:
    """Returns a Deployment of Tempo 2.10.8, which an API server accepts."""
    container = {"name": "tempo", "image": "grafana/tempo:2.10.8", "args": ["-config.file=/conf/tempo.yaml"]}
    spec = {"template": {"spec": {"containers": [container]}}}
    return manifest("apps/v1", "Deployment", selecting(TEMPO), mounting({"conf": "tempo"}), *modifiers, spec=spec)


def tempo_stack(*modifiers: Modifier) -> Tree:
    """Returns a TempoStack that sets only its storage."""
    spec = {"storage": {"secret": {"name": "bucket", "type": "s3"}}}
    return manifest("tempo.grafana.com/v1alpha1", "TempoStack", with_metadata(labels=None), *modifiers, spec=spec)


def pod_of(one: Tree) -> Tree:
    """Returns the spec of a workload's pods, which is a part of the workload and no copy."""
    return one["spec"]["template"]["spec"]


def container_of(one: Tree) -> Tree:
    """Returns Tempo's container, which is the first."""
    return pod_of(one)["containers"][0]


def of_kind(kind: str) -> Modifier:
    return lambda one: one.update(kind=kind)


def named(name: str) -> Modifier:
    return with_metadata(name=name)


def in_namespace(namespace: str | None) -> Modifier:
    return with_metadata(namespace=namespace)


def with_labels(labels: Mapping[str, str]) -> Modifier:
    """Adds labels. `with_metadata(labels=...)` replaces them."""
    return lambda one: one["metadata"].setdefault("labels", {}).update(labels)


def with_annotations(annotations: Mapping[str, str]) -> Modifier:
    return lambda one: one["metadata"].setdefault("annotations", {}).update(annotations)


def with_metadata(**fields: Any) -> Modifier:
    """Replaces these fields; None removes one."""
    return lambda one: _replace(one["metadata"], fields)


def with_spec(**fields: Any) -> Modifier:
    """Replaces these fields, such as `replicas` or `ports`; None removes one."""
    return lambda one: _replace(one["spec"], fields)


def with_pod(**fields: Any) -> Modifier:
    """Replaces these fields of the pods' spec; None removes one."""
    return lambda one: _replace(pod_of(one), fields)


def with_container(**fields: Any) -> Modifier:
    """Replaces these fields of Tempo's container; None removes one."""
    return lambda one: _replace(container_of(one), fields)


def tempo_version(tag: str) -> Modifier:
    """Sets the tag of the image, and no label."""
    return with_container(image=f"grafana/tempo:{tag}")


def with_args(*args: str) -> Modifier:
    """Appends arguments to those of Tempo's container."""
    return lambda one: container_of(one)["args"].extend(args)


def with_sidecars(*containers: Tree) -> Modifier:
    return lambda one: pod_of(one)["containers"].extend(deepcopy(containers))


def selecting(labels: Mapping[str, str]) -> Modifier:
    """Replaces a workload's selector and the labels of its pods."""

    def modify(one: Tree) -> None:
        one["spec"]["selector"] = {"matchLabels": dict(labels)}
        one["spec"]["template"].setdefault("metadata", {})["labels"] = dict(labels)

    return modify


def mounting(config_maps: Mapping[str, str]) -> Modifier:
    """Replaces all volumes. {"conf": "lake"} mounts the ConfigMap `lake` at /conf."""

    def modify(one: Tree) -> None:
        container_of(one)["volumeMounts"] = [{"name": folder, "mountPath": f"/{folder}"} for folder in config_maps]
        pod_of(one)["volumes"] = [{"name": folder, "configMap": {"name": name}} for folder, name in config_maps.items()]

    return modify


def _replace(part: Tree, fields: Tree) -> None:
    for name, value in fields.items():
        if value is None:
            part.pop(name, None)
        else:
            part[name] = deepcopy(value)
