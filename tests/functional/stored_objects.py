"""Objects as a cluster stores them, and the report of a scan of them."""

import base64
import functools
import json
import tempfile
from pathlib import Path

from support import fast_yaml, objects
from support.objects import of_kind, selecting, with_container, with_metadata, with_pod, with_spec
from support.program import make_certificates, run

TEMPO = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/instance": "t"}
POLICY_HEAD = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: recommended\n"
GOOD = "overrides:\n  team-a:\n    ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 2000000}\n"
MISSPELT = GOOD + "    global: {max_bytes_per_trase: 1}\n"


def manifest(kind, name, labels=TEMPO, api_version="v1", **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": "tempo", "labels": labels}, **fields}


def overrides(text, name="runtime"):
    return manifest("ConfigMap", name, data={"overrides.yaml": text})


def as_secret(config_map):
    data = {key: base64.b64encode(text.encode()).decode() for key, text in config_map["data"].items()}
    return config_map | {"kind": "Secret", "data": data}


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


@functools.cache
def ca_bundle():
    with tempfile.TemporaryDirectory() as folder:
        return base64.b64encode((make_certificates(Path(folder)) / "ca.crt").read_bytes()).decode()


def webhook(namespace, rules, flags=("--mode=warn",), ready=2):
    """The objects of an installed webhook. The last two are its mutating and its validating configuration."""
    def one(kind, **rest):
        return {"kind": kind, "metadata": {"name": "guard", "namespace": namespace, "uid": f"{kind}-{namespace}"}, **rest}

    registration = list(fast_yaml.load_all(run("policy", "webhooks", "--service", "guard", "--namespace", namespace).stdout))
    for configuration in registration:
        for entry in configuration["webhooks"]:
            entry["clientConfig"]["caBundle"] = ca_bundle()
    container = {"args": ["serve", "--policy", "/rules/policy.yaml", *flags, f"--own-namespace={namespace}"],
                 "image": "tempo-admission:0.4.0", "volumeMounts": [{"name": "rules", "mountPath": "/rules"}]}
    pod = {"containers": [container], "volumes": [{"name": "rules", "configMap": {"name": "guard"}}]}
    return [one("ConfigMap", data={"policy.yaml": POLICY_HEAD + rules}), one("Service", spec={"selector": {"app": "guard"}}),
            one("Deployment", status={"readyReplicas": ready} if ready else {},
                spec={"replicas": 2, "template": {"metadata": {"labels": {"app": "guard"}}, "spec": pod}}),
            *(one(configuration["kind"], webhooks=configuration["webhooks"]) for configuration in registration)]


def report_of(api, *arguments):
    done = api.scan("--format", "json", *arguments)
    assert done.returncode in (0, 1), done.stderr.decode()
    return json.loads(done.stdout)


def codes(report):
    return [finding["code"] for result in report["results"] for finding in result["findings"]]
