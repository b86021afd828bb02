"""Objects as a cluster stores them, and the report of a scan of them."""

import json

from support import objects
from support.objects import of_kind, selecting, with_container, with_metadata, with_pod, with_spec

TEMPO = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/instance": "t"}
GOOD = "overrides:\n  team-a:\n    ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 2000000}\n"
MISSPELT = GOOD + "    global: {max_bytes_per_trase: 1}\n"


def manifest(kind, name, labels=TEMPO, api_version="v1", **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": "tempo", "labels": labels}, **fields}


def overrides(text, name="runtime"):
    return manifest("ConfigMap", name, data={"overrides.yaml": text})


def querier(name="querier", labels=TEMPO):
    return manifest("Service", name, labels, spec={"ports": [{"name": "http-metrics", "port": 3200}]})


def workload(volume, kind="StatefulSet", image="grafana/tempo:2.9.0", labels=TEMPO):
    return objects.workload(
        of_kind(kind), with_metadata(name="ingester", labels=labels), selecting({}), with_spec(selector=None),
        with_container(name="main", image=image, volumeMounts=[{"name": "config", "mountPath": "/conf"}]),
        with_pod(volumes=[{"name": "config", **volume}]))


def monitor(name, selector, **more):
    spec = {"selector": {"matchLabels": selector}, "endpoints": [{"port": "http-metrics"}], **more}
    return manifest("ServiceMonitor", name, {}, "monitoring.coreos.com/v1", spec=spec)


def report_of(api, *arguments):
    done = api.scan("--format", "json", *arguments)
    assert done.returncode in (0, 1), done.stderr.decode()
    return json.loads(done.stdout)


def codes(report):
    return [finding["code"] for result in report["results"] for finding in result["findings"]]
