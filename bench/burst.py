#!/usr/bin/python3
"""Many workloads get an image at once with which Tempo would not start: bench/burst.py PROGRAM

One replica of the chart answers a real API server. Each burst must be refused whole. On a full node, a pod gets only the CPU that it
requests, so the replica is throttled for the second burst.
"""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import rollouts
import workload

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from harness.control_plane import ControlPlane  # type: ignore[import-not-found]
from harness.release import GUARDED, Release  # type: ignore[import-not-found]

WORKLOADS = TENANTS = 100


def threads_of(pid: int) -> list[Path]:
    return list(Path(f"/proc/{pid}/task").iterdir())


def cpu_seconds(pid: int) -> float:
    return sum(int((thread / "schedstat").read_text().split()[0]) for thread in threads_of(pid)) / 1e9


@contextmanager
def tenth_of_a_core(pid: int) -> Iterator[None]:
    """Lets the process run for 10 ms of every 100 ms, as a quota does."""
    loop = f"while kill -STOP {pid}; do sleep 0.09; kill -CONT {pid}; sleep 0.01; done"
    for thread in threads_of(pid):
        os.sched_setaffinity(int(thread.name), {0})
    with subprocess.Popen(["sh", "-c", loop]) as throttle:
        try:
            yield
        finally:
            throttle.kill()


def install_tempo(cluster: ControlPlane) -> str:
    """Returns the namespace. Tempo 3 does not know the section `ingester`."""
    namespace: str = cluster.create_namespace("burst")
    tenants = workload.overrides(TENANTS, workload.USUAL_TENANT)  # type: ignore[no-untyped-call]
    files = {"tempo-config": {"tempo.yaml": rollouts.CONFIG + "ingester: {max_block_duration: 10m}\n"},
             f"tempo-runtime-{TENANTS}": {"overrides.yaml": tenants}}
    for name, data in files.items():
        metadata = {"name": name, "namespace": namespace, "labels": rollouts.LABELS}
        assert cluster.api.create({"kind": "ConfigMap", "metadata": metadata, "data": data}).ok
    for number in range(WORKLOADS):
        one = rollouts.deployment("2.10.8", TENANTS)
        one["metadata"] |= {"name": f"tempo-{number}", "namespace": namespace}
        one["spec"]["selector"] = {"matchLabels": rollouts.LABELS}
        assert cluster.api.create(one).ok
    return namespace


def burst(cluster: ControlPlane, namespace: str, pid: int, name: str) -> None:
    patch = {"spec": rollouts.deployment("3.0.3", TENANTS)["spec"]}
    start, used = time.monotonic(), cpu_seconds(pid)
    with ThreadPoolExecutor(WORKLOADS) as pool:
        answers = list(pool.map(lambda number: cluster.api.merge("Deployment", namespace, f"tempo-{number}", patch), range(WORKLOADS)))
    refused = sum("manifest/would-not-start" in answer.message for answer in answers)
    print(f"{name}: {refused} of {WORKLOADS} refused in {time.monotonic() - start:.1f} s, with {cpu_seconds(pid) - used:.2f} s of CPU")
    if refused < WORKLOADS:
        sys.exit("a workload was admitted")


def main(folder: Path) -> None:
    cluster = ControlPlane(folder / "control-plane")
    try:
        cluster.start()
        namespace = install_tempo(cluster)
        release = Release(cluster, folder / "release", *GUARDED, replicas=1)
        try:
            release.start()
            (replica,) = release.replicas
            burst(cluster, namespace, replica.process.pid, "an idle node")
            with tenth_of_a_core(replica.process.pid):
                burst(cluster, namespace, replica.process.pid, "a tenth of a core")
        finally:
            release.stop()
    finally:
        cluster.stop()


if __name__ == "__main__":
    os.environ["TEMPO_ADMISSION_BINARY"] = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as directory:
        main(Path(directory))
