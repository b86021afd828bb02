#!/usr/bin/python3
"""One pass of `scan` over a real API server, beside a client that only reads the same pages: bench/scan.py PROGRAM

tests/e2e/tools.sh provides the API server. Filling it takes a minute or two.
"""

import http.client
import json
import os
import re
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any
from urllib.parse import quote

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from harness.control_plane import ControlPlane  # type: ignore[import-not-found]
from harness.objects import monitoring_kind  # type: ignore[import-not-found]
from harness.reports import report_api  # type: ignore[import-not-found]
from harness.scanner import access_flags  # type: ignore[import-not-found]

RUNS = int(os.environ.get("BENCH_RUNS", "5"))
NAMESPACES = 100  # each with a Tempo of 100 tenants and nine Services
CONFIG_MAPS, SERVICES, MONITORS = 100, 50, 7  # in each namespace
LARGE_CONFIG_MAPS = 200
TENANTS = "overrides:\n" + "".join(
    f"  team-{n}:\n    ingestion: {{rate_limit_bytes: 1000000, burst_size_bytes: 2000000}}\n" for n in range(100))


class Api:
    """The administrator's connection, which stays open."""

    def __init__(self, flags: list[str]) -> None:
        url, ca_file, token_file = (flag.partition("=")[2] for flag in flags)
        self._address, self._tls = url.removeprefix("https://"), ssl.create_default_context(cafile=ca_file)
        self._headers = {"Authorization": f"Bearer {Path(token_file).read_text()}", "Content-Type": "application/json"}
        self._connection = http.client.HTTPSConnection(self._address, context=self._tls)

    def ask(self, method: str, path: str, body: Any = None) -> bytes:
        self._connection.request(method, f"/api/v1/{path}", body and json.dumps(body).encode(), self._headers)
        answer = self._connection.getresponse()
        text = answer.read()
        assert answer.status < 300, text
        return text

    def create(self, namespace: str, resource: str, name: str, app: str, **fields: Any) -> None:
        metadata = {"name": name, "labels": {"app.kubernetes.io/name": app, "app.kubernetes.io/instance": app}}
        self.ask("POST", f"namespaces/{namespace}/{resource}", {"metadata": metadata, **fields})

    def seconds_to_read(self) -> float:
        start = time.perf_counter()
        for resource in ("configmaps", "services"):
            page = self.ask("GET", f"{resource}?limit=100")
            while token := re.search(rb'"continue":"([^"]+)"', page[:2000]):
                page = self.ask("GET", f"{resource}?limit=100&continue={quote(token[1], safe='')}")
        return time.perf_counter() - start


def fill(api: Api, namespace: str) -> None:
    api.ask("POST", "namespaces", {"metadata": {"name": namespace}})
    api.create(namespace, "configmaps", "tempo-runtime", "tempo", data={"overrides.yaml": TENANTS})
    for number in range(1, CONFIG_MAPS):
        api.create(namespace, "configmaps", f"shop-{number}", "shop", data={"settings.yaml": "key: value\n" * 200})
    for number in range(SERVICES):
        app = "tempo" if number < 9 else "shop"
        api.create(namespace, "services", f"{app}-{number}", app,
                   spec={"clusterIP": "None", "ports": [{"name": "http-metrics", "port": 3200}]})


def add_monitors(cluster: ControlPlane, namespace: str) -> None:
    """All releases have one name, and each monitor names its own namespace, as Tempo's charts write it."""
    spec = {"selector": {"matchLabels": {"app.kubernetes.io/instance": "tempo"}}, "namespaceSelector": {"matchNames": [namespace]},
            "endpoints": [{"port": "http-metrics"}]}
    for number in range(MONITORS):
        monitor = {"apiVersion": "monitoring.coreos.com/v1", "kind": "ServiceMonitor", "metadata": {"name": f"tempo-{number}"}}
        path = f"/apis/monitoring.coreos.com/v1/namespaces/{namespace}/servicemonitors"
        assert cluster.api.request("POST", path, monitor | {"spec": spec}).ok


def timed(command: list[str]) -> tuple[float, float, dict[str, int]]:
    """Seconds, peak MiB and the summary. A child of this process would inherit its peak memory."""
    done = subprocess.run(["/usr/bin/time", "--format=%e %M", *command], capture_output=True, text=True, check=True)
    seconds, kib = map(float, done.stderr.split()[-2:])
    return seconds, kib / 1024, json.loads(done.stdout)["summary"]


def measure_reports(cluster: ControlPlane, command: list[str], namespaces: int) -> None:
    def writes() -> float:
        return sum(cluster.metric("apiserver_request_total", resource="policyreports", verb=verb) for verb in ("POST", "PUT", "DELETE"))

    for title in ("all reports are new", "nothing has changed"):
        before = writes()
        seconds, mib, summary = timed([*command, "--reports", *(f"--namespace=team-{number}" for number in range(namespaces))])
        print(f"  {title:48}{summary['selected']:9,}{seconds:9.1f}{writes() - before:10,.0f}{mib:10.1f}", flush=True)
    for number in range(namespaces):
        cluster.api.request("DELETE", f"/apis/wgpolicyk8s.io/v1alpha2/namespaces/team-{number}/policyreports")


def measure(title: str, api: Api, command: list[str]) -> None:
    seconds, ratios, peak_mib = [], [], 0.0
    for _ in range(RUNS):
        reading = api.seconds_to_read()
        took, mib, summary = timed(command)
        seconds.append(took)
        ratios.append(took / reading)
        peak_mib = max(peak_mib, mib)
    print(f"  {title:40}{summary['objects']:8,}{summary['selected']:9,}{statistics.median(seconds):9.1f}"
          f"{statistics.median(ratios):10.2f}{peak_mib:10.1f}", flush=True)


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        cluster = ControlPlane(Path(folder) / "control-plane")
        try:
            cluster.start()
            flags = access_flags(cluster, Path(folder) / "token")
            api, command = Api(flags), [sys.argv[1], "scan", "--format=json", *flags]
            cluster.kubectl("create", "-f", "-", stdin=json.dumps(monitoring_kind("ServiceMonitor")))
            with report_api(cluster, "policyreports"):  # The API server delays writes to a kind that is seconds old.
                for number in range(NAMESPACES):
                    fill(api, f"team-{number}")
                print(f"\n{'with --reports':50}{'judged':>9}{'seconds':>9}{'writes':>10}{'peak MiB':>10}")
                for namespaces in (NAMESPACES // 10, NAMESPACES):
                    measure_reports(cluster, command, namespaces)
            print(f"\n{'one scan':42}{'objects':>8}{'judged':>9}{'seconds':>9}{'/reading':>10}{'peak MiB':>10}")
            measure("10,000 ConfigMaps, 5,000 Services", api, command)
            for number in range(LARGE_CONFIG_MAPS):
                api.create("default", "configmaps", f"large-{number}", "shop", data={"blob": "x" * (2**20 - 100)})
            measure(f"and {LARGE_CONFIG_MAPS} ConfigMaps of 1 MiB", api, command)
            for number in range(NAMESPACES):
                add_monitors(cluster, f"team-{number}")
            measure(f"and {NAMESPACES * MONITORS} ServiceMonitors", api, command)
        finally:
            cluster.stop()


if __name__ == "__main__":
    main()
