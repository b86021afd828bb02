#!/usr/bin/env python3
"""`check .` on a generated repository, beside kubeconform parsing the same files: bench/repository.py PROGRAM [RUNS]

The repository is like those of Flux users: each application has a release, a source, a kustomization and some objects,
and few of them mention Tempo. Of 1,332 files, one application is Tempo. Further tables have many releases in one file, the
time to refuse a file or kustomizations past a limit, `tenants` beside `check`, `tenants --base` as the installations grow, the HTML
report beside the text, and `--render` beside Helm alone.
"""
import concurrent.futures
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

SIZES = (1_332, 10_000, 100_000)
RELEASES = 1_000
MONITORED = (500, 5_000)
RENDERS = 20
TENANTS = 10_000
COMPARED_INSTALLATIONS = (100, 400, 1_600)
APPLICATIONS_PER_CLUSTER = 222
TOOLS = pathlib.Path(__file__).resolve().parents[1] / "tests" / "e2e" / ".cache" / "bin"
TEMPO_VALUES = "    tempo:\n      retention: 48h\n      per_tenant_overrides:\n        a:\n" \
               "          ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 2000000}\n"
CAPPED_RATE = "policy: {tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 5MB}]}]}\n"
COMPOSE_PROJECT = """\
services:
  tempo: {image: "grafana/tempo:2.10.8", command: [-config.file=/conf/tempo.yaml], volumes: ["./tempo.yaml:/conf/tempo.yaml"]}
"""
# As small as a chart can be, so that Helm's own time is at its shortest.
OWN_CHART = {
    "Chart.yaml": "{apiVersion: v2, name: own, version: 1.0.0}\n",
    "values.yaml": "storage: {trace: {backend: local, wal: {path: /var/tempo/wal}, local: {path: /var/tempo/blocks}}}\n",
    "templates/all.yaml": """\
apiVersion: v1
kind: ConfigMap
metadata: {name: tempo}
data:
  tempo.yaml: |
    {{- toYaml .Values | nindent 4 }}
---
apiVersion: v1
kind: Pod
metadata: {name: tempo}
spec:
  containers:
    - {name: tempo, image: "grafana/tempo:2.9.0", args: [-config.file=/conf/tempo.yaml], volumeMounts: [{name: a, mountPath: /conf}]}
  volumes: [{name: a, configMap: {name: tempo}}]
""",
}


def application(number: int) -> dict[str, str]:
    """Six files of about 1.2 KB on average."""
    is_tempo = number % APPLICATIONS_PER_CLUSTER == 0
    name = "tempo" if is_tempo else f"app-{number}"
    host = "tempo" if number % 20 == 1 else "backend"

    def head(version: str, kind: str) -> str:
        return f"apiVersion: {version}\nkind: {kind}\nmetadata:\n  name: {name}\n  namespace: team-{number}\n"

    settings = "".join(f"    part{part}:\n      enabled: true\n      url: http://{host}:{4000 + part}\n"
                       "      resources:\n        requests: {cpu: 10m, memory: 64Mi}\n" for part in range(25))
    rules = "".join(f"    - alert: Down{rule}\n      expr: up{{job='{name}'}} == 0\n      for: 5m\n      labels:\n"
                    "        severity: critical\n" for rule in range(25))
    return {
        "release.yaml": head("helm.toolkit.fluxcd.io/v2", "HelmRelease") + f"spec:\n  chartRef: {{kind: OCIRepository, name: {name}}}\n"
                        + "  values:\n" + (TEMPO_VALUES if is_tempo else settings),
        "source.yaml": head("source.toolkit.fluxcd.io/v1", "OCIRepository")
                       + f"spec:\n  url: oci://example.com/charts/{name}\n  ref: {{tag: 1.24.4}}\n",
        "kustomization.yaml": head("kustomize.config.k8s.io/v1beta1", "Kustomization")
                              + "resources: [release.yaml, source.yaml, rules.yaml, service.yaml, settings.yaml]\n",
        "rules.yaml": head("monitoring.coreos.com/v1", "PrometheusRule") + f"spec:\n  groups:\n  - name: {name}\n    rules:\n{rules}",
        "service.yaml": head("v1", "Service") + "spec:\n  ports:\n  - {name: http, port: 80}\n",
        "settings.yaml": head("v1", "ConfigMap") + "data:\n" + "".join(f"  KEY_{key}: value\n" for key in range(20)),
    }


def write(root: pathlib.Path, applications: range) -> None:
    for number in applications:
        directory = root / f"cluster-{number // APPLICATIONS_PER_CLUSTER}" / "apps" / f"{number}"
        directory.mkdir(parents=True)
        for name, text in application(number).items():
            (directory / name).write_text(text)


def measure(command: list[str], root: pathlib.Path, exit_code: int = 0) -> tuple[float, float]:
    """Seconds and MiB. A child of this process would start out with the peak memory of Python."""
    start = time.perf_counter()
    done = subprocess.run(["time", "--format", "%M", *command], cwd=root, stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE, check=False)
    if done.returncode != exit_code:
        sys.exit(f"{' '.join(command)}: exit code {done.returncode}, not {exit_code}\n{done.stderr.decode()}")
    return time.perf_counter() - start, int(done.stderr.split()[-1]) / 1024


def print_repositories(program: str, runs: int) -> None:
    """Without schemas, kubeconform only parses. The two programs take turns."""
    kubeconform = shutil.which("kubeconform") or shutil.which("kubeconform", path=TOOLS)
    print(f"\n{'check . in a repository':26}{'ms':>9}{'us/file':>10}{'MiB':>8}{'kubeconform ms':>17}{'ratio':>8}")
    with tempfile.TemporaryDirectory() as temporary:
        root, written = pathlib.Path(temporary), 0
        for size in SIZES:
            write(root, range(written, size // 6))
            written = size // 6
            ours, theirs = [], []
            for _ in range(runs):
                ours.append(measure([program, "check", "."], root))
                if kubeconform and size < SIZES[-1]:
                    theirs.append(measure([kubeconform, "-ignore-missing-schemas", "-schema-location",
                                           "none/{{.ResourceKind}}.json", "."], root)[0])
            seconds = statistics.median(took for took, _ in ours)
            line = f"  {f'{size:,} files':24}{seconds * 1e3:9,.0f}{seconds * 1e6 / size:10.1f}{max(mib for _, mib in ours):8.1f}"
            if theirs:
                ratio = statistics.median(own / other for (own, _), other in zip(ours, theirs, strict=True))
                line += f"{statistics.median(theirs) * 1e3:17,.0f}{ratio:8.2f}"
            print(line if kubeconform else line + "  kubeconform is missing: run tests/e2e/tools.sh", flush=True)


def print_releases(program: str, runs: int) -> None:
    """The same releases in a file each, and all in one."""
    texts = ["apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n"
             f"metadata: {{name: tempo, namespace: team-{number}}}\n"
             f"spec:\n  chart:\n    spec: {{chart: tempo, version: 1.24.4}}\n  values:\n{TEMPO_VALUES}"
             for number in range(RELEASES)]
    with tempfile.TemporaryDirectory() as apart, tempfile.TemporaryDirectory() as together:
        for number, text in enumerate(texts):
            pathlib.Path(apart, f"release-{number}.yaml").write_text(text)
        pathlib.Path(together, "releases.yaml").write_text("---\n".join(texts))
        pairs = [[measure([program, "check", "."], pathlib.Path(root))[0] for root in (apart, together)] for _ in range(runs)]
    print(f"\n{f'{RELEASES:,} releases':26}{'ms':>9}{'ratio':>10}")
    print(f"  {'in a file each':24}{statistics.median(many for many, _ in pairs) * 1e3:9,.0f}")
    print(f"  {'in one file':24}{statistics.median(one for _, one in pairs) * 1e3:9,.0f}"
          f"{statistics.median(one / many for many, one in pairs):10.2f}", flush=True)


def monitored_service(number: int, namespace: str) -> str:
    """A Service with its Deployment and its ServiceMonitor."""
    labels = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/instance": f"site-{number}"}
    container = {"name": "tempo", "image": "grafana/tempo:2.10.8", "ports": [{"name": "http-metrics", "containerPort": 3200}]}
    specs = {
        ("v1", "Service"): {"selector": labels, "ports": [{"name": "http-metrics", "port": 3200}]},
        ("apps/v1", "Deployment"): {"template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}}},
        ("monitoring.coreos.com/v1", "ServiceMonitor"): {"selector": {"matchLabels": labels}, "endpoints": [{"port": "http-metrics"}]},
    }
    metadata = {"name": f"site-{number}", "namespace": namespace, "labels": labels}
    return "".join(f"---\n{json.dumps({'apiVersion': version, 'kind': kind, 'metadata': metadata, 'spec': spec})}\n"
                   for (version, kind), spec in specs.items())


def print_monitors(program: str, runs: int) -> None:
    """Ten times the Services should take about ten times as long."""
    print(f"\n{'Services with monitors':26}{f'{MONITORED[0]:,}: ms':>9}{f'{MONITORED[1]:,}: ms':>11}{'ratio':>8}")
    with tempfile.TemporaryDirectory() as temporary:
        root = pathlib.Path(temporary)
        for name, together in (("ten in a namespace", 10), ("all in one", max(MONITORED))):
            for count in MONITORED:
                (root / f"{count}.yaml").write_text("".join(monitored_service(one, f"team-{one // together}") for one in range(count)))
            pairs = [[measure([program, "check", f"{count}.yaml"], root)[0] for count in MONITORED] for _ in range(runs)]
            print(f"  {name:24}{statistics.median(few for few, _ in pairs) * 1e3:9,.0f}"
                  f"{statistics.median(many for _, many in pairs) * 1e3:11,.0f}"
                  f"{statistics.median(many / few for few, many in pairs):8.1f}", flush=True)


def print_refusals(program: str, runs: int) -> None:
    """The time until exit code 2 for a file just past each limit of docs/limits.md."""
    head = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tempo}\n"
    shapes = {  # what is repeated, how often, and what follows
        "256 MiB": ("#", 256 << 20, ""),
        "16,000,000 nodes": (f"---\n{head}a: [{'1,' * 1000}]\n", 16_000, ""),
        "1,000,000 values": ("", 0, f"a: [{'1,' * 1_000_000}]\n"),
        "15,000,000 values": ("", 0, "a:\n" + "- 1\n" * 15_000_000),
        "100 levels": ("", 0, f"a: {'[' * 101}{']' * 101}\n"),
    }
    print(f"\n{'refusing a file past':26}{'ms':>9}{'MiB':>10}")
    with tempfile.TemporaryDirectory() as temporary:
        root = pathlib.Path(temporary)
        for name, (piece, count, tail) in shapes.items():
            (root / "tempo.yaml").write_text(head + piece * count + tail)
            taken = [measure([program, "check", "tempo.yaml"], root, exit_code=2) for _ in range(runs)]
            print(f"  {name:24}{statistics.median(took for took, _ in taken) * 1e3:9,.0f}"
                  f"{max(mib for _, mib in taken):10.1f}", flush=True)


def write_nested_kustomizations(root: pathlib.Path, levels: int) -> None:
    """Both folders of each level include both of the next, so each level doubles the inclusions."""
    (root / "base").mkdir(parents=True)
    for name, text in application(0).items():
        (root / "base" / name).write_text(text)
    for level in range(levels):
        included = [f"../{level + 1}-a", f"../{level + 1}-b"] if level + 1 < levels else ["../base"]
        for side in "ab":
            (root / f"{level}-{side}").mkdir()
            (root / f"{level}-{side}" / "kustomization.yaml").write_text(json.dumps({"resources": included}))


def print_inclusions(program: str, runs: int) -> None:
    """Reporting too many inclusions should cost about as much as following a few."""
    print(f"\n{'nested kustomizations':26}{'ms':>9}{'MiB':>8}{'/4 levels: time':>17}{'memory':>8}")
    with tempfile.TemporaryDirectory() as temporary:
        roots = {levels: pathlib.Path(temporary, str(levels)) for levels in (4, 18, 30)}
        costs = {}
        for levels, root in roots.items():
            write_nested_kustomizations(root, levels)
            costs[levels] = min(measure([program, "check", "."], root) for _ in range(runs))
    for levels, (seconds, mib) in costs.items():
        print(f"  {f'{levels} levels':24}{seconds * 1e3:9,.0f}{mib:8.1f}{seconds / costs[4][0]:17.1f}{mib / costs[4][1]:8.2f}", flush=True)


def print_renders(program: str, runs: int) -> None:
    """A chart of the user's own with a values file for each environment. Helm alone runs as many at a time as `check` does."""
    helm = shutil.which("helm") or shutil.which("helm", path=TOOLS)
    if not helm:
        print("\nHelm is missing: run tests/e2e/tools.sh")
        return
    with tempfile.TemporaryDirectory() as temporary, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        root = pathlib.Path(temporary)
        (root / "templates").mkdir()
        for name, text in OWN_CHART.items():
            (root / name).write_text(text)
        files = [f"values-{number}.yaml" for number in range(RENDERS)]
        for file in files:
            (root / file).write_text("server: {http_listen_port: 3100}\n")

        def output_of(*command: str) -> bytes:
            environment = os.environ | {"PATH": os.path.dirname(helm)}
            return subprocess.run(command, cwd=root, env=environment, capture_output=True, check=True).stdout

        pairs = []
        for _ in range(runs):
            start = time.perf_counter()
            report = json.loads(output_of(program, "check", ".", "--render", "--format", "json"))
            middle = time.perf_counter()
            list(pool.map(lambda file: output_of(helm, "template", ".", "--values", file), files))
            pairs.append((middle - start, time.perf_counter() - middle))
            if [one["complete"] for one in report["installations"]] != [True] * RENDERS:
                sys.exit(f"not all were rendered: {report['notJudged']}")
    print(f"\n{'check . --render':26}{'ms':>9}{'Helm ms':>10}{'ratio':>8}")
    print(f"  {f'{RENDERS} environments':24}{statistics.median(own for own, _ in pairs) * 1e3:9,.0f}"
          f"{statistics.median(alone for _, alone in pairs) * 1e3:10,.0f}"
          f"{statistics.median(own / alone for own, alone in pairs):8.2f}", flush=True)


def write_tenants(root: pathlib.Path, rates: list[int]) -> None:
    (root / "tempo.yaml").write_text(OWN_CHART["values.yaml"] + "overrides: {per_tenant_override_config: overrides.yaml}\n")
    (root / "overrides.yaml").write_text("overrides:\n" + "".join(
        f"  t{number}:\n    ingestion: {{rate_limit_bytes: {rate}, burst_size_bytes: {2 * rate}}}\n"
        "    compaction: {block_retention: 48h}\n" for number, rate in enumerate(rates)))


def print_pairs(title: str, pairs: list[list[float]]) -> None:
    print(f"  {title:24}{statistics.median(own for own, _ in pairs) * 1e3:9,.0f}"
          f"{statistics.median(other for _, other in pairs) * 1e3:10,.0f}"
          f"{statistics.median(own / other for own, other in pairs):8.2f}", flush=True)


def print_tenants(program: str, runs: int) -> None:
    """The ratio should be at most 2."""
    print(f"\n{f'{TENANTS:,} tenants':26}{'ms':>9}{'check ms':>10}{'ratio':>8}")
    with tempfile.TemporaryDirectory() as temporary:
        root = pathlib.Path(temporary)
        write_tenants(root, [1_000_000] * TENANTS)
        for form in ("text", "json"):
            pairs = [[measure([program, command, ".", "--tempo-version", "2.10", "--format", form], root)[0]
                      for command in ("tenants", "check")] for _ in range(runs)]
            print_pairs(f"tenants . as {form}", pairs)


def print_page(program: str, runs: int) -> None:
    """Every twentieth tenant is above the policy's cap."""
    print(f"\n{'check . --format html':26}{'ms':>9}{'text ms':>10}{'ratio':>8}")
    for tenants in (TENANTS // 10, TENANTS):
        with tempfile.TemporaryDirectory() as temporary:
            root = pathlib.Path(temporary)
            write_tenants(root, [9_000_000 if number % 20 == 0 else 1_000_000 for number in range(tenants)])
            (root / ".policy.yaml").write_text(CAPPED_RATE)
            command = [program, "check", ".", "--tempo-version", "2.10", "--policy", ".policy.yaml", "--format"]
            pairs = [[measure([*command, form], root, exit_code=1)[0] for form in ("html", "text")] for _ in range(runs)]
        print_pairs(f"{tenants:,} tenants", pairs)


def write_sites(root: pathlib.Path, sites: int, retention: str) -> None:
    """Compose projects of one name, so that only their paths tell them apart."""
    for number in range(sites):
        directory = root / f"site-{number}"
        directory.mkdir(parents=True)
        (directory / "compose.yaml").write_text(COMPOSE_PROJECT)
        (directory / "tempo.yaml").write_text(OWN_CHART["values.yaml"] + f"compactor: {{compaction: {{block_retention: {retention}}}}}\n")


def print_comparisons(program: str, runs: int) -> None:
    """Every installation loses traces. The time is linear if that for one installation, and the ratio to a listing, stay level."""
    print(f"\n{'tenants . --base':26}{'ms':>9}{'us/each':>10}{'tenants . ms':>15}{'ratio':>8}")
    for sites in COMPARED_INSTALLATIONS:
        with tempfile.TemporaryDirectory() as temporary:
            root = pathlib.Path(temporary)
            write_sites(root / "base", sites, "720h")
            write_sites(root / "head", sites, "48h")
            pairs = [(measure([program, "tenants", ".", "--base", "../base", "--fail-on", "loss"], root / "head", exit_code=1)[0],
                      measure([program, "tenants", "."], root / "head")[0]) for _ in range(runs)]
        seconds = statistics.median(both for both, _ in pairs)
        print(f"  {f'{sites:,} installations':24}{seconds * 1e3:9,.0f}{seconds * 1e6 / sites:10,.0f}"
              f"{statistics.median(one for _, one in pairs) * 1e3:15,.0f}"
              f"{statistics.median(both / one for both, one in pairs):8.2f}", flush=True)


def print_all(program: str, runs: int) -> None:
    print_repositories(program, runs)
    print_releases(program, runs)
    print_monitors(program, runs)
    print_refusals(program, runs)
    print_inclusions(program, runs)
    print_tenants(program, runs)
    print_page(program, runs)
    print_comparisons(program, runs)
    print_renders(program, runs)


if __name__ == "__main__":
    print_all(str(pathlib.Path(sys.argv[1]).resolve()), int(sys.argv[2]) if len(sys.argv) > 2 else 5)
