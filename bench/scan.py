#!/usr/bin/python3
"""One pass of `scan` over a real API server, beside a client that only reads the same pages: bench/scan.py PROGRAM

tests/e2e/tools.sh provides the API server. Filling it takes a minute or two. The first tables show how the cost grows, and need only
a mock of the API server.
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
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import quote

sys.path.extend(str(Path(__file__).resolve().parents[1] / "tests" / folder) for folder in ("e2e", "functional"))
from fake_api_server import FakeApiServer  # type: ignore[import-not-found]
from harness.control_plane import ControlPlane  # type: ignore[import-not-found]
from harness.objects import monitoring_kind  # type: ignore[import-not-found]
from harness.reports import report_api  # type: ignore[import-not-found]
from harness.scanner import access_flags  # type: ignore[import-not-found]
from support import objects  # type: ignore[import-not-found]
from support.without_chart import CONFIG  # type: ignore[import-not-found]

RUNS = int(os.environ.get("BENCH_RUNS", "5"))
NAMESPACES = 100  # each with a Tempo of 100 tenants and nine Services
CONFIG_MAPS, SERVICES, MONITORS = 100, 50, 7  # in each namespace
LARGE_CONFIG_MAPS = 200
EXCEPTIONS = 300
IN_ONE_NAMESPACE = (500, 5_000)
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


def cost_of_scan(program: str, stored: list[Any], limits: list[Any]) -> tuple[float, float]:
    """CPU seconds and peak MiB, each the least of all runs."""
    with tempfile.TemporaryDirectory() as folder, FakeApiServer(None, Path(folder)) as api:
        api.store(*stored)
        policy = Path(folder, "policy.yaml")
        policy.write_text(json.dumps({"policy": {"preset": "recommended", "tenants": [{"name": "overrides", "limits": limits}]}}))
        command = ["/usr/bin/time", "--format=%U %S %M", program, "scan", f"--policy={policy}", "--allow-plain-http", *api.flags]
        runs = [subprocess.run(command, capture_output=True, text=True, check=False) for _ in range(RUNS)]
    assert all(done.returncode in (0, 1) for done in runs), runs[0].stderr
    costs = [[float(word) for word in done.stderr.split()[-3:]] for done in runs]
    return min(user + system for user, system, _ in costs), min(kib for _, _, kib in costs) / 1024


def print_exceptions(program: str) -> None:
    """The exceptions should add less than a fifth to the memory, even if their tenants do not exist."""
    entry = "{ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 2000000}}"
    stored = [objects.config_map({"overrides.yaml": "overrides:\n" + "".join(f"  site-{site}-team-{n}: {entry}\n" for n in range(200))},
                                 objects.with_metadata(namespace=f"site-{site}", uid=str(site))) for site in range(NAMESPACES)]
    cap = {"path": "ingestion.rate_limit_bytes", "max": 20_000_000}
    _, plain_mib = cost_of_scan(program, stored, [cap])
    print(f"\n{f'{EXCEPTIONS} exceptions, 20,000 tenants':42}{'CPU s':>8}{'peak MiB':>10}{'/without':>10}")
    for title, word in (("each for one tenant", "team"), ("each for a misspelt tenant", "taem")):
        exceptions = [cap | {"max": 30_000_000 + n, "exception": True, "tenants": [f"site-{n % NAMESPACES}-{word}-{n // NAMESPACES}"]}
                      for n in range(EXCEPTIONS)]
        seconds, mib = cost_of_scan(program, stored, [cap, *exceptions])
        print(f"  {title:40}{seconds:8.2f}{mib:10.1f}{mib / plain_mib:10.2f}", flush=True)


def releases_in_one_namespace(count: int, with_workloads: bool) -> Iterator[Any]:
    for number in range(count):
        name, own = objects.named(f"tempo-{number}"), objects.TEMPO | {"shard": str(number)}
        yield objects.service(name, objects.with_spec(selector=own))
        yield objects.config_map({"tempo.yaml": CONFIG}, name)
        if with_workloads:
            yield objects.workload(name, objects.selecting(own), objects.mounting({"conf": f"tempo-{number}"}))


def print_one_namespace(program: str) -> None:
    """Ten times the objects should cost at most twelve times as much."""
    print(f"\n{'CPU seconds for one namespace':42}{IN_ONE_NAMESPACE[0]:8,}{IN_ONE_NAMESPACE[1]:10,}{'ratio':>10}")
    for title, with_workloads in (("Services and ConfigMaps", False), ("and a Deployment for each", True)):
        few, many = (cost_of_scan(program, list(releases_in_one_namespace(count, with_workloads)), [])[0] for count in IN_ONE_NAMESPACE)
        print(f"  {title:40}{few:8.2f}{many:10.2f}{many / few:10.1f}", flush=True)


def main() -> None:
    print_exceptions(sys.argv[1])
    print_one_namespace(sys.argv[1])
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
