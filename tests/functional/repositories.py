"""The parts of small repositories, and what a report says of them. Files that are not strings are written as YAML."""

import json
import subprocess
from pathlib import Path
from typing import Any

from program import BINARY, clean_environment
from support import fast_yaml, objects
from support.objects import with_metadata, with_spec

Tree = dict[str, Any]

RATE = "per_tenant_overrides.a.ingestion.rate_limit_bytes"
NO_BUCKET = {"storage": {"trace": {"backend": "s3"}}}
BUCKET = {"storage": {"trace": {"s3": {"bucket": "spans", "endpoint": "s3.example.com"}}}}
# Every supported Tempo runs with CONFIG, only 2.x with OLD, and only one that expands variables with EXPANDED.
CONFIG = """\
distributor:
  receivers: {otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}}
storage:
  trace: {backend: local, wal: {path: /var/tempo/wal}, local: {path: /var/tempo/blocks}}
"""
OLD = CONFIG + "compactor:\n  compaction:\n    block_retention: 48h\n"
EXPANDED = CONFIG + "server:\n  http_listen_port: ${PORT}\n"
FLAG = "-config.file=/conf/main.yaml"


def rate(value: object, name: str = "rate_limit_bytes") -> Tree:
    return {"per_tenant_overrides": {"a": {"ingestion": {name: value, "burst_size_bytes": 2000}}}}


GOOD, BAD, TYPO = rate(1000), rate("15MB"), rate(1000, "rate_limit_byte")


def text(*documents: object) -> str:
    return fast_yaml.dump(*documents, sort_keys=False, width=1000)


def an_object(api: str, kind: str, name: str = "traces", namespace: str = "", **rest: object) -> Tree:
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name} | ({"namespace": namespace} if namespace else {})} | rest


def config_map(data: Tree, name: str = "traces", namespace: str = "") -> Tree:
    return objects.config_map(data, with_metadata(name=name, namespace=namespace or None, labels=None))


def flux_patch(name: str = "traces", namespace: str = "", **spec: object) -> Tree:
    return an_object("helm.toolkit.fluxcd.io/v2", "HelmRelease", name, namespace, spec=spec)


def flux(version: str = "1.61.3", name: str = "traces", namespace: str = "", chart: str = "tempo-distributed", **spec: object) -> Tree:
    return flux_patch(name, namespace, chart={"spec": {"chart": chart, "version": version}}, **spec)


def deployer(path: str = "./app", name: str = "apps", **spec: object) -> Tree:
    source = {"kind": "GitRepository", "name": "flux-system"}
    return an_object("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, spec={"path": path, "sourceRef": source} | spec)


def argo(chart: str = "tempo-distributed", version: str = "1.61.3", **helm: object) -> Tree:
    source = {"repoURL": "https://example.com", "chart": chart, "targetRevision": version, "helm": helm}
    return an_object("argoproj.io/v1alpha1", "Application", spec={"source": source})


def k3s(**spec: object) -> Tree:
    return an_object("helm.cattle.io/v1", "HelmChart", spec={"chart": "tempo-distributed", "version": "1.61.3"} | spec)


def helmfile(**keys: object) -> Tree:
    return {"releases": [{"name": "traces", "chart": "grafana/tempo-distributed", "version": "1.61.3"} | keys]}


def skaffold(**keys: object) -> Tree:
    release = {"name": "traces", "remoteChart": "grafana/tempo-distributed", "version": "1.61.3"} | keys
    return {"apiVersion": "skaffold/v4beta6", "kind": "Config", "deploy": {"helm": {"releases": [release]}}}


def ansible(**keys: object) -> list[Tree]:
    return [{"kubernetes.core.helm": {"name": "traces", "chart_ref": "grafana/tempo-distributed", "chart_version": "1.61.3"} | keys}]


def fleet(**keys: object) -> Tree:
    return {"helm": {"repo": "https://example.com", "chart": "tempo-distributed", "version": "1.61.3"} | keys}


def helm_charts(**keys: object) -> Tree:
    return {"helmCharts": [{"name": "tempo-distributed", "version": "1.61.3", "releaseName": "tempo"} | keys]}


def umbrella(version: str = "1.61.3", **keys: object) -> Tree:
    dependency = {"name": "tempo-distributed", "alias": "spans", "version": version, "repository": "https://example.com"}
    return {"apiVersion": "v2", "name": "all", "version": "1.0.0", "dependencies": [dependency | keys]}


def terraform(body: str, version: str = '"1.61.3"') -> str:
    return f'resource "helm_release" "traces" {{\n  name = "traces"\n  chart = "tempo-distributed"\n  version = {version}\n{body}\n}}\n'


def container(image: str = "grafana/tempo:2.9.0", **keys: object) -> Tree:
    return {"name": "main", "image": image, "args": [FLAG], "volumeMounts": [{"name": "v", "mountPath": "/conf"}]} | keys


def pod(*containers: Tree, source: str = "traces") -> Tree:
    return {"containers": list(containers or [container()]), "volumes": [{"name": "v", "configMap": {"name": source}}]}


def deployment(*containers: Tree, name: str = "traces", namespace: str = "", source: str = "traces") -> Tree:
    return objects.workload(with_metadata(name=name, namespace=namespace or None, labels=None),
                            with_spec(selector=None, template={"spec": pod(*containers, source=source)}))


def service(image: str = "grafana/tempo:2.9.0", **keys: object) -> Tree:
    return {"image": image, "command": [FLAG], "volumes": ["./main.yaml:/conf/main.yaml"]} | keys


def compose(**services: Tree) -> Tree:
    return {"services": services}


def overlay(directory: str, base: Tree, **keys: object) -> Tree:
    """The files of `base` in base/ with a kustomization, and a kustomization with `keys` on top of it."""
    return {f"base/{name}": content for name, content in ({"kustomization.yaml": {"resources": list(base)}} | base).items()} | {
        f"{directory}/kustomization.yaml": {"resources": ["../base"]} | keys}


def write(root: Path, files: Tree) -> None:
    for name, content in files.items():
        path = root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes((content if isinstance(content, str) else text(content)).encode())


def run(root: Path, files: Tree, *arguments: str) -> subprocess.CompletedProcess[str]:
    write(root, files)
    return subprocess.run([BINARY, "check", *arguments], cwd=root, capture_output=True, text=True, env=clean_environment(), check=False)


class Report:
    """What `check --fail-on not-judged` says of the files."""

    def __init__(self, root: Path, files: Tree, *arguments: str) -> None:
        done = run(root, files, "--format", "json", "--fail-on", "not-judged", *(arguments or ["."]))
        whole = json.loads(done.stdout)
        self.code, self.stderr, self.failures = done.returncode, done.stderr, whole["failures"]
        self.results, self.installations, self.gaps = whole["results"], whole["installations"], whole["notJudged"]
        self.findings = [found for result in self.results for found in result["findings"]]
        self.errors, self.warnings = (
            [f"{found['file']} {found['code']}" for found in self.findings if found["severity"] == severity]
            for severity in ("error", "warning"))
        self.complete = [one["complete"] for one in self.installations]
        self.versions = [one["tempoVersion"] for one in self.installations]
