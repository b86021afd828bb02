"""An installation before and after a change: its files in each form, and what each door says about lost traces."""

import json
import re
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

import yaml
from program import run
from repositories import Tree, an_object, config_map, flux, text, write
from reviews import review

LOSS, NOT_KNOWN = "change/loses-traces", "change/not-known"
DEFAULT = "extends: default\n"
TAGS = {"2.10": "2.10.8", "3.0": "3.0.3"}
CHARTS = {"2.10": "2.26.2", "3.0": "3.3.0"}
DELETERS = {"2.10": "compactor", "3.0": "backend_worker"}
KAFKA = {"ingest": {"kafka": {"address": "broker:9092", "topic": "traces"}}}
LIMITS = {
    "ingestion": {"rate_limit_bytes": 4000000, "burst_size_bytes": 6000000, "max_traces_per_user": 5000},
    "global": {"max_bytes_per_trace": 3000000},
}

Done = subprocess.CompletedProcess[bytes]
Said = list[tuple[str, str]]  # the code and the message of each finding about a loss


def s3(bucket: str = "spans", **keys: object) -> Tree:
    return {"backend": "s3", "s3": {"bucket": bucket, "endpoint": "store.example.org"} | keys}


def kept(retention: str) -> Tree:
    return {"block_retention": retention}


@dataclass(frozen=True)
class Tempo:
    """`defaults` and each of `tenants` are what stands below `compaction`."""

    retention: str | None = "1440h"  # of the process
    tenants: dict[str, Tree] = field(default_factory=dict)
    defaults: Tree = field(default_factory=dict)
    flag: str | None = None
    version: str = "2.10"
    storage: Tree = field(default_factory=s3)
    multitenancy: bool = True
    namespace: str = "observe"
    search_bytes: int = 500000  # decides no loss


def blocks_of(tempo: Tempo) -> Tree:
    rest = LIMITS | {"read": {"max_bytes_per_tag_values_query": tempo.search_bytes}}
    blocks = {name: rest | ({"compaction": block} if block else {}) for name, block in tempo.tenants.items()}
    return dict(json.loads(json.dumps(blocks)))  # a copy, so that the YAML has no anchors


def defaults_of(tempo: Tempo) -> Tree:
    return {"read": {"max_bytes_per_tag_values_query": tempo.search_bytes}} | ({"compaction": tempo.defaults} if tempo.defaults else {})


def flags_of(tempo: Tempo) -> list[str]:
    name = {"2.10": "compactor.compaction.compaction", "3.0": "backend-worker.compaction"}[tempo.version]
    return [f"-{name}.block-retention={tempo.flag}"] if tempo.flag else []


def bare_files(tempo: Tempo) -> Tree:
    config = {
        "multitenancy_enabled": tempo.multitenancy,
        "storage": {"trace": tempo.storage},
        "overrides": {"per_tenant_override_config": "/conf/overrides.yaml", "defaults": defaults_of(tempo)},
    }
    if tempo.retention:
        config[DELETERS[tempo.version]] = {"compaction": kept(tempo.retention)}
    return {"tempo.yaml": text(config), "overrides.yaml": text({"overrides": blocks_of(tempo)})}


def compose_project(tempo: Tempo, *flags: str, **keys: object) -> Tree:
    service = {
        "image": f"grafana/tempo:{TAGS[tempo.version]}",
        "command": ["-config.file=/conf/tempo.yaml", *flags_of(tempo), *flags],
        "volumes": ["./tempo.yaml:/conf/tempo.yaml", "./overrides.yaml:/conf/overrides.yaml"],
    }
    return bare_files(tempo) | {"compose.yaml": {"services": {"traces": service | keys}}}


def config_map_of(tempo: Tempo, *keys: str) -> Tree:
    """With these of its two files, or with both."""
    one = config_map({key: content for key, content in bare_files(tempo).items() if key in keys or not keys}, namespace=tempo.namespace)
    one["metadata"]["labels"] = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/version": TAGS[tempo.version]}
    return one


def manifests(tempo: Tempo) -> Tree:
    container = {
        "name": "tempo",
        "image": f"grafana/tempo:{TAGS[tempo.version]}",
        "args": ["-config.file=/conf/tempo.yaml", *flags_of(tempo)],
        "volumeMounts": [{"name": "conf", "mountPath": "/conf"}],
    }
    pod = {"containers": [container], "volumes": [{"name": "conf", "configMap": {"name": "traces"}}]}
    workload = an_object("apps/v1", "StatefulSet", namespace=tempo.namespace, spec={"template": {"spec": pod}})
    return {"all.yaml": text(config_map_of(tempo), workload)}


def values_of(tempo: Tempo) -> Tree:
    """For the chart tempo-distributed."""
    deleter: Tree = {"config": {"compaction": kept(tempo.retention)}} if tempo.retention else {}
    deleter |= {"extraArgs": flags_of(tempo)} if tempo.flag else {}
    values = {
        "multitenancyEnabled": tempo.multitenancy,
        "storage": {"trace": tempo.storage},
        "overrides": {"defaults": defaults_of(tempo)},
        "per_tenant_overrides": blocks_of(tempo),
    }
    if deleter:
        values["compactor" if tempo.version == "2.10" else "backendWorker"] = deleter
    return values | (KAFKA if tempo.version == "3.0" else {})


def release_of(tempo: Tempo, **spec: object) -> Tree:
    return flux(CHARTS[tempo.version], namespace=tempo.namespace, values=values_of(tempo), **spec)


def helm_release(tempo: Tempo) -> Tree:
    return {"release.yaml": release_of(tempo)}


def below(directory: str, files: Tree) -> Tree:
    return {f"{directory}/{name}": content for name, content in files.items()}


def about_losses(findings: list[Tree]) -> Said:
    return [(found["code"], found["message"]) for found in findings if found["code"] in (LOSS, NOT_KNOWN)]


def codes(said: Said) -> list[str]:
    return [code for code, _ in said]


def report_of(done: Done) -> Tree:
    assert done.returncode in (0, 1), done.stderr.decode()
    return dict(json.loads(done.stdout))


class PullRequest:
    """The files of the base and of the change, in two directories below `root`."""

    def __init__(self, root: Path, before: Tree, after: Tree) -> None:
        self.root = root
        for side, files in (("base", before), ("head", after)):
            (root / side).mkdir(parents=True)
            write(root / side, files)

    def run(self, command: str, *arguments: object) -> Done:
        return run(command, *(arguments or ["."]), "--base", "../base", cwd=self.root / "head")

    def report(self, command: str, *arguments: object) -> Tree:
        return report_of(self.run(command, *(arguments or ["."]), "--format", "json"))

    def findings(self, *arguments: object) -> list[Tree]:
        return [found for result in self.report("check", *arguments)["results"] for found in result["findings"]]

    def said(self, *arguments: object) -> Said:
        """By `check` and by `tenants`, which must agree."""
        checked, listed = about_losses(self.findings(*arguments)), about_losses(self.report("tenants", *arguments)["losses"])
        assert sorted(checked) == sorted(listed)
        return checked


def update(before: Tree, after: Tree, *arguments: object) -> Tree:
    """The webhook's response."""
    return dict(report_of(run("review", "--phase", "validate", *arguments, stdin=review(after, "UPDATE", before)))["response"])


def codes_in(response: Tree) -> list[str]:
    return re.findall(r"(change/[a-z-]+)=", response.get("auditAnnotations", {}).get("findings", ""))


def printed_suppressions(message: str) -> list[Tree]:
    return [yaml.safe_load(entry) for entry in re.findall(r"^ *- (\{code: .*\})$", message, re.MULTILINE)]
