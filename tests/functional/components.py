"""The ConfigMap and the workloads of the release `quay`, and their findings in `check` and in the webhook."""

import pytest
import yaml
from guarded_cluster import GuardedCluster
from repositories import Report
from support import objects
from support.objects import named, with_args, with_labels

STORAGE = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}}}
OTLP = {"distributor": {"receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}}}}}}
RELEASE = with_labels({"app.kubernetes.io/instance": "quay", "app.kubernetes.io/version": "2.10.8"})


def config(settings):
    return objects.config_map({"tempo.yaml": yaml.safe_dump(STORAGE | settings)}, RELEASE)


def component(target, *modifiers):
    return objects.workload(named(target), with_args(f"-target={target}"), RELEASE, *modifiers)


def found(root, code, *documents, flags=()):
    files = {"helmfile.yaml" if "releases" in one else f"{number}.yaml": one for number, one in enumerate(documents)}
    return [f"{one['message']}; {one['hint']}" for one in Report(root, files, ".", *flags).findings if one["code"] == code]


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        yield guarded


def warnings_of(cluster, code, *written):
    answers = [cluster.write(one) for one in written]
    assert all(one.is_allowed for one in answers), answers
    return [warning for one in answers for warning in one.warnings if code in warning]
