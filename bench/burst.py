#!/usr/bin/python3
"""Many workloads get an image at once with which Tempo would not start: bench/burst.py PROGRAM

The chart's two replicas answer a real API server. Each burst must be refused whole. On a full node, a pod gets only the CPU that it
requests, so the replicas are throttled for the second burst.
"""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path

import rollouts
import workload

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from harness.control_plane import ControlPlane  # type: ignore[import-not-found]
from harness.release import GUARDED, Release  # type: ignore[import-not-found]

WORKLOADS = TENANTS = 100


def threads_of(pid: int) -> list[Path]:
    return list(Path(f"/proc/{pid}/task").iterdir())


def cpu_seconds(pids: list[int]) -> float:
    return sum(int((thread / "schedstat").read_text().split()[0]) for pid in pids for thread in threads_of(pid)) / 1e9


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


def image_of(cluster: ControlPlane, namespace: str, name: str) -> str:
    return str(cluster.api.get("Deployment", namespace, name).body["spec"]["template"]["spec"]["containers"][0]["image"])


def burst(cluster: ControlPlane, namespace: str, pids: list[int], name: str) -> None:
    patch = {"spec": rollouts.deployment("3.0.3", TENANTS)["spec"]}
    start, used = time.monotonic(), cpu_seconds(pids)
    with ThreadPoolExecutor(WORKLOADS) as pool:
        answers = list(pool.map(lambda number: cluster.api.merge("Deployment", namespace, f"tempo-{number}", patch), range(WORKLOADS)))
    refused = sum("manifest/would-not-start" in answer.message for answer in answers)
    seconds, used = time.monotonic() - start, cpu_seconds(pids) - used
    stored = sum(image_of(cluster, namespace, f"tempo-{number}").endswith(":3.0.3") for number in range(WORKLOADS))
    print(f"{name}: {refused} of {WORKLOADS} refused and {stored} stored in {seconds:.1f} s, with {used:.2f} s of CPU")
    if stored or refused < WORKLOADS:
        sys.exit("a workload was not refused for its image")


def main(folder: Path) -> None:
    cluster = ControlPlane(folder / "control-plane")
    try:
        cluster.start()
        namespace = install_tempo(cluster)
        release = Release(cluster, folder / "release", *GUARDED, replicas=2)
        try:
            release.start()
            pids = [replica.process.pid for replica in release.replicas]
            burst(cluster, namespace, pids, "an idle node")
            with ExitStack() as throttles:
                for pid in pids:
                    throttles.enter_context(tenth_of_a_core(pid))
                burst(cluster, namespace, pids, "a tenth of a core each")
        finally:
            release.stop()
    finally:
        cluster.stop()


if __name__ == "__main__":
    os.environ["TEMPO_ADMISSION_BINARY"] = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as directory:
        main(Path(directory))
