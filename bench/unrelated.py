#!/usr/bin/python3
"""What the webhook configurations cost a write that has nothing to do with Tempo: bench/unrelated.py PROGRAM

The policies take turns on one real API server, and each round gives a ratio to no webhooks. No webhook runs, because none may be
called. The first write after a change also pays for compiling the match conditions.
"""

import http.client
import json
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any
from urllib.parse import urlparse

import yaml  # type: ignore[import-untyped]

sys.path.append(str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from harness.control_plane import ControlPlane  # type: ignore[import-not-found]

Json = dict[str, Any]

ROUNDS, WRITES = 9, 150
NONE = "no webhooks"
TEMPO = {"app.kubernetes.io/name": "tempo"}
LABELS = {"app.kubernetes.io/name": "shop", "app.kubernetes.io/managed-by": "Helm", "helm.sh/chart": "shop-1.2.3"}
OBJECTS: dict[str, Json] = {"configmaps": {"kind": "ConfigMap", "data": {"settings.json": "x" * 1000}},
                            "services": {"kind": "Service", "spec": {"ports": [{"port": 80}]}}}


def for_teams(count: int, selection: Json) -> Json:
    """The word TEAM in the selection becomes each team's name."""
    rule = json.dumps({"name": "TEAM", "key": "overrides.yaml", "format": "overrides", "deleteProtection": True, **selection})
    return {"tenants": [json.loads(rule.replace("TEAM", f"team-{number}")) for number in range(count)]}


POLICIES = {"the default preset": {},
            "40 rules by name": for_teams(40, {"names": ["TEAM-overrides"]}),
            "100 rules by namespace": for_teams(100, {"selector": {"matchLabels": TEMPO}, "namespaces": ["TEAM"]}),
            "100 that share no webhook": for_teams(100, {"selector": {"matchLabels": {**TEMPO, "team": "TEAM"}}, "namespaces": ["TEAM"]})}


class Writer:
    """Updates one object of each resource over one connection, as a controller does."""

    def __init__(self, cluster: ControlPlane) -> None:
        kubeconfig = yaml.safe_load(cluster.kubeconfig.read_text())
        server = kubeconfig["clusters"][0]["cluster"]
        trusted = ssl.create_default_context(cafile=server["certificate-authority"])
        self._connection = http.client.HTTPSConnection(urlparse(server["server"]).netloc, context=trusted)
        self._headers = {"Authorization": f"Bearer {kubeconfig['users'][0]['user']['token']}", "Content-Type": "application/json"}
        self._stored = {resource: cluster.api.create({**rest, "metadata": {"name": "shop", "namespace": "default", "labels": LABELS}}).body
                        for resource, rest in OBJECTS.items()}

    def seconds_of_update(self, resource: str) -> float:
        changed = self._stored[resource]
        changed["metadata"]["annotations"] = {"written": str(time.time_ns())}
        body, start = json.dumps(changed), time.perf_counter()
        self._connection.request("PUT", f"/api/v1/namespaces/default/{resource}/shop", body.encode(), self._headers)
        response = self._connection.getresponse()
        answer, seconds = response.read(), time.perf_counter() - start
        if response.status != http.HTTPStatus.OK:
            sys.exit(answer.decode())
        self._stored[resource] = json.loads(answer)
        return seconds


def register(cluster: ControlPlane, configurations: str) -> None:
    cluster.kubectl("delete", "mutatingwebhookconfigurations,validatingwebhookconfigurations", "--all")
    if configurations:
        cluster.kubectl("create", "--filename=-", stdin=configurations)
    time.sleep(0.5)  # The API server learns of them a moment later.


def configurations_of(program: str, policy: Json) -> str:
    return subprocess.check_output([program, "policy", "webhooks", "--policy=-", "--fail-closed"], text=True,
                                   input=json.dumps({"policy": {"preset": "default", **policy}}))


def measure(cluster: ControlPlane, program: str) -> None:
    writer = Writer(cluster)
    variants = {NONE: "", **{name: configurations_of(program, policy) for name, policy in POLICIES.items()}}
    first: dict[str, list[float]] = {name: [] for name in variants}
    later: dict[tuple[str, str], list[float]] = {(name, resource): [] for name in variants for resource in OBJECTS}
    for _ in range(ROUNDS):
        for name, configurations in variants.items():
            register(cluster, configurations)
            first[name].append(writer.seconds_of_update("configmaps"))
            for resource in OBJECTS:
                later[name, resource].append(statistics.median(writer.seconds_of_update(resource) for _ in range(WRITES)))
    if cluster.metric("apiserver_admission_webhook_request_total"):
        sys.exit("an unrelated write was sent to a webhook")
    for name in variants:
        shown = []
        for resource in OBJECTS:
            ratios = [own / bare for own, bare in zip(later[name, resource], later[NONE, resource], strict=True)]
            shown.append(f"{resource} {statistics.median(later[name, resource]) * 1000:.2f} ms, "
                         f"{statistics.median(ratios):.2f} ({min(ratios):.2f}..{max(ratios):.2f})")
        print(f"{name}: {'; '.join(shown)}; the first ConfigMap {statistics.median(first[name]) * 1000:.0f} ms")


def main(program: str, folder: Path) -> None:
    cluster = ControlPlane(folder / "control-plane")
    try:
        cluster.start()
        measure(cluster, program)
    finally:
        cluster.stop()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        main(sys.argv[1], Path(directory))
