#!/usr/bin/python3
"""The time that checking a Helm release as a whole adds to an upgrade: bench/releases.py PROGRAM

A real API server is asked in turns to create the Secret of a listed and of an unlisted release, with the same content. The release
has about the size of tempo-distributed's: ten workloads, and this project's chart in place of its templates.
"""

import base64
import os
import statistics
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import rollouts
import workload
from burst import cpu_seconds

sys.path += [str(Path(__file__).resolve().parents[1] / folder) for folder in ("tests", "tests/e2e")]
from harness.control_plane import ControlPlane  # type: ignore[import-not-found]
from harness.release import CHART, GUARDED, Release  # type: ignore[import-not-found]
from support.helm_releases import release_secret  # type: ignore[import-not-found]

Json = dict[str, Any]

ROUNDS, WORKLOADS = 40, 10
# Each upgrade has the version of Tempo and the retention of the first tenant, and whether it is allowed.
UPGRADES = {"an edit of one tenant": ("2.10.8", "400h", True), "a refused edit": ("2.10.8", "24h", False),
            "the upgrade to Tempo 3": ("3.0.3", "336h", True)}


def config_maps(tenants: int, version: str, retention: str) -> list[Json]:
    overrides = workload.overrides(tenants, workload.USUAL_TENANT).replace("336h", retention, 1)  # type: ignore[no-untyped-call]
    labels = rollouts.LABELS | {"app.kubernetes.io/version": version, "app.kubernetes.io/managed-by": "Helm"}
    files = {"tempo-runtime": {"overrides.yaml": overrides},
             "tempo-config": {"tempo.yaml": rollouts.CONFIG.replace("/runtime/", "/runtime-config/")}}
    return [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "labels": labels}, "data": data}
            for name, data in files.items()]


def deployment(number: int, version: str) -> Json:
    one = rollouts.deployment(version, 0)
    one["metadata"] = {"name": f"tempo-{number}", "labels": rollouts.LABELS}
    pod = one["spec"]["template"]["spec"]
    pod["volumes"][1]["configMap"]["name"] = "tempo-runtime"
    pod["containers"][0]["volumeMounts"][1]["mountPath"] = "/runtime-config"
    pod["containers"][0]["env"] = [{"name": f"SETTING_{index}", "value": "x" * 20} for index in range(40)]
    return one


def secret_of(name: str, namespace: str, objects: list[Json]) -> Json:
    files = [base64.b64encode(path.read_bytes()).decode() for path in sorted(CHART.rglob("*")) if path.is_file()]
    secret: Json = release_secret(objects, name, namespace=namespace, templates=files)
    secret["metadata"]["namespace"] = namespace
    return secret


def seconds_to_create(cluster: ControlPlane, secret: Json, is_allowed: bool) -> float:
    start = time.perf_counter()
    answer = cluster.api.create(secret, dry_run=True)
    seconds = time.perf_counter() - start
    if answer.ok != is_allowed:
        sys.exit(f"an unexpected answer: {answer.code} {answer.message}")
    return seconds


def measure(cluster: ControlPlane, pid: int, tenants: int) -> None:
    namespace = cluster.create_namespace("releases")
    for one in config_maps(tenants, "2.10.8", "336h"):
        assert cluster.api.create(one | {"metadata": one["metadata"] | {"namespace": namespace}}).ok
    for name, (version, retention, is_allowed) in UPGRADES.items():
        objects = [*config_maps(tenants, version, retention), *(deployment(number, version) for number in range(WORKLOADS))]
        listed, unlisted = secret_of("tempo", namespace, objects), secret_of("other", namespace, objects)
        used = cpu_seconds([pid])
        pairs = [(seconds_to_create(cluster, listed, is_allowed), seconds_to_create(cluster, unlisted, True)) for _ in range(ROUNDS)]
        used = cpu_seconds([pid]) - used
        added = statistics.median(checked - unchecked for checked, unchecked in pairs)
        ratio = statistics.median(checked / unchecked for checked, unchecked in pairs)
        print(f"{name}, {tenants} tenants, {len(listed['data']['release']) // 1000} KB: {added * 1000:.0f} ms more, "
              f"{ratio:.1f} times an unchecked Secret, {used / ROUNDS * 1000:.1f} ms of the webhook's CPU")


def main(folder: Path) -> None:
    cluster = ControlPlane(folder / "control-plane")
    try:
        cluster.start()
        with Release(cluster, folder / "release", *GUARDED, replicas=1) as release:
            for tenants in (20, 1000):
                measure(cluster, release.replicas[0].process.pid, tenants)
    finally:
        cluster.stop()


if __name__ == "__main__":
    os.environ["TEMPO_ADMISSION_BINARY"] = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as directory:
        main(Path(directory))
