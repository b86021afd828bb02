"""Workloads of Tempo and resources of tempo-operator, and their reviews."""


from reviews import review
from support import objects
from support.objects import (
    in_namespace,
    mounting,
    named,
    of_kind,
    tempo_version,
    with_container,
    with_labels,
)

STORAGE = "storage: {trace: {backend: local, local: {path: /var/tempo/blocks}, wal: {path: /var/tempo/wal}}}\n"


def workload(tag="2.10.7", label="2.10.7", args=(), kind="Deployment", mounts=None, namespace="tempo"):
    """`mounts` has the ConfigMap for each directory."""
    return objects.workload(
        of_kind(kind), named("lake-all"), in_namespace(namespace), with_labels({"app.kubernetes.io/version": label}),
        tempo_version(tag), with_container(name="main", args=["-target=all", "-config.file=/conf/tempo.yaml", *args]),
        mounting(mounts or {"conf": "lake-config", "runtime": "lake-runtime"}))


def resource(kind="TempoStack", namespace="tempo", **spec):
    storage = {"secret": {"name": "bucket", "type": "s3"}} if kind == "TempoStack" else {"traces": {"backend": "pv"}}
    return {
        "apiVersion": "tempo.grafana.com/v1alpha1",
        "kind": kind,
        "metadata": {"name": "lake", "namespace": namespace},
        "spec": {"storage": storage, **spec},
    }


def review_of(new, old=None, **request):
    obj = new or old
    group, version = obj["apiVersion"].split("/")
    api = {"group": group, "version": version}
    operation = "DELETE" if not new else "UPDATE" if old else "CREATE"
    return review(new, operation, old, kind=api | {"kind": obj["kind"]}, resource=api | {"resource": obj["kind"].lower() + "s"}, **request)
