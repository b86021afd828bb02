"""`check .` in repositories as people have them: what it finds, what it follows, and what it leaves alone."""

import json
import subprocess

import pytest
import yaml
from support import objects
from support.objects import selecting, with_container, with_metadata, with_pod
from support.program import BINARY, check_json, clean_environment

TYPO = "per_tenant_overrides:\n  a:\n    ingestion: {rate_limit_byte: 1, burst_size_bytes: 2}\n"
GOOD = TYPO.replace("rate_limit_byte:", "rate_limit_bytes:")
TENANTS = TYPO.replace("per_tenant_overrides", "overrides")
CONFIG = """\
distributor:
  receivers: {otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}}
storage:
  trace: {backend: local, wal: {path: /var/tempo/wal}, local: {path: /var/tempo/blocks}}
compactor:
  compaction: {block_retention: 7d}
overrides: {per_tenant_override_config: /conf/limits.yaml}
"""
CHART = "chart: {spec: {chart: tempo-distributed, version: 1.61.3}}"
UMBRELLA = ("apiVersion: v2\nname: all\ndependencies:\n"
            "- {name: tempo-distributed, alias: spans, version: 1.61.3, repository: 'https://example.com'}\n")
DATA_SOURCE = "apiVersion: 1\ndatasources:\n- {name: Tempo, type: tempo, url: 'http://tempo:3200'}\n"


def indented(text, columns=4):
    return "".join(" " * columns + line for line in text.splitlines(keepends=True))


def an_object(kind, rest, name="traces", group="example.com"):
    return f"apiVersion: {group}/v1\nkind: {kind}\nmetadata: {{name: {name}}}\n{rest}\n"


def config_map(key, text, name="traces"):
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n  {key}: |\n{indented(text)}"


def flux(*lines):
    return an_object("HelmRelease", "spec:\n" + "".join(f"  {line}\n" for line in lines))


def argo(helm, chart="chart: tempo-distributed, targetRevision: 1.61.3"):
    return an_object("Application", f"spec:\n  sources:\n  - {{repoURL: 'https://example.com', {chart}, helm: {helm}}}")


def deployment(image="grafana/tempo:2.10.1", volume=(), mount=()):
    return yaml.safe_dump(objects.workload(
        with_metadata(name="traces", namespace=None, labels=None), selecting({"app": "traces"}),
        with_container(name="main", image=image, args=["-config.file=/conf/main.yaml"],
                       volumeMounts=[{"name": "v", "mountPath": "/conf"} | dict(mount)]),
        with_pod(volumes=[{"name": "v", "configMap": {"name": "traces"} | dict(volume)}])))


def compose(*volumes, image="grafana/tempo:2.10.1"):
    return (f"services:\n  traces:\n    image: {image}\n    command: -config.file=/conf/main.yaml\n"
            f"    volumes: {json.dumps(volumes)}\n")


class Repository:
    def __init__(self, root):
        self.root = root

    def write(self, files):
        for name, text in files.items():
            path = self.root / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(text if isinstance(text, bytes) else text.encode())
        return self

    def run(self, *arguments):
        return subprocess.run([BINARY, "check", *arguments], cwd=self.root, capture_output=True, text=True,
                              env=clean_environment(), check=False)

    def check(self, *arguments):
        """(exit code, the report, "FILE:LINE CODE" of each error)"""
        done = self.run("--format", "json", *(arguments or ["."]))
        report = json.loads(done.stdout)
        return done.returncode, report, [f"{found['file']}:{found['fileLine']} {found['code']}" for result in report["results"]
                                         for found in result["findings"] if found["severity"] == "error"]


@pytest.fixture
def repository(tmp_path):
    return Repository(tmp_path / "repository")


RELEASES = {
    "values": ("Flux", "r.yaml:9", {"r.yaml": flux(CHART, "values:\n" + indented(TYPO))}),
    "valuesKey": ("Flux", "other/c.yaml:8", {
        "r.yaml": flux(CHART, "valuesFrom: [{kind: ConfigMap, name: traces, valuesKey: prod}]"),
        "other/c.yaml": config_map("prod", TYPO)}),
    "generated values": ("Flux", "v.yaml:3", {
        "r.yaml": flux(CHART, "valuesFrom: [{kind: ConfigMap, name: traces}]"), "v.yaml": TYPO,
        "kustomization.yaml": "configMapGenerator: [{name: traces, files: [values.yaml=v.yaml]}]\n"}),
    "chartRef": ("Flux", "v.yaml:3", {
        "r.yaml": flux("chartRef: {kind: OCIRepository, name: source}", "valuesFrom: [{kind: ConfigMap, name: traces}]"),
        "s.yaml": an_object("OCIRepository", "spec: {url: 'oci://a/tempo-distributed', ref: {tag: 1.61.3}}", "source",
                            "source.toolkit.fluxcd.io"),
        "kustomization.yaml": "configMapGenerator: [{name: traces, files: [values.yaml=v.yaml]}]\n", "v.yaml": TYPO}),
    "$ref": ("Argo CD", "env/v.yaml:3", {"apps/a.yaml": argo("{valueFiles: [$git/env/v.yaml]}"), "env/v.yaml": TYPO}),
    "parameters": ("Argo CD", "a.yaml:6", {
        "a.yaml": argo("{valueFiles: [$git/v.yaml], parameters: [{name: per_tenant_overrides.a.ingestion.typo, value: '1'}]}"),
        "v.yaml": GOOD}),
    "path": ("Argo CD", "env/v.yaml:4", {
        "apps/a.yaml": argo("{valueFiles: [../../env/v.yaml]}", "path: charts/all, targetRevision: main"),
        "charts/all/Chart.yaml": UMBRELLA, "env/v.yaml": "spans:\n" + indented(TYPO)}),
    "helmCharts": ("kustomize", "a/v.yaml:3", {
        "a/kustomization.yaml": "helmCharts: [{name: tempo-distributed, version: 1.61.3, valuesFile: v.yaml}]\n", "a/v.yaml": TYPO}),
    "helmfile": ("helmfile", "v.yaml:3", {
        "a/helmfile.yaml": "releases: [{name: a, chart: grafana/tempo-distributed, version: 1.61.3, values: [../v.yaml]}]\n",
        "v.yaml": TYPO}),
    "umbrella": ("umbrella chart", "values.yaml:4", {"Chart.yaml": UMBRELLA, "values.yaml": "spans:\n" + indented(TYPO)}),
    "Terraform": ("Terraform", "tf/v.yaml:3", {"tf/v.yaml": TYPO, "tf/main.tf": """\
resource "helm_release" "other" {
  chart   = "loki"
  version = "6.0.0"
}
resource "helm_release" "traces" {
  chart   = "tempo-distributed"
  version = "1.61.3"
  values  = [file("${path.module}/v.yaml")]
}
"""}),
    "script": ("script", "v.yaml:3", {
        "v.yaml": TYPO, "bin/up.sh": "helm upgrade --install t grafana/tempo-distributed \\\n  --version=1.61.3 -f v.yaml\n"}),
}


@pytest.mark.parametrize(("tool", "place", "files"), RELEASES.values(), ids=RELEASES)
def test_a_release_is_followed_to_its_chart_and_values(repository, tool, place, files):
    code, report, errors = repository.write(files).check()
    assert (code, errors, report["notJudged"]) == (1, [f"{place} overrides/unknown-field"], [])
    assert [(one["kind"], one["chart"], one["chartVersion"], one["tempoVersion"][:3]) for one in report["installations"]] == [
        (tool, "tempo-distributed", "1.61.3", "2.9")]


GENERATOR = "configMapGenerator: [{name: traces, files: [main.yaml=c.yaml]}]\n"
CONTAINERS = {
    "mounted": ("c.yaml:11", {"d.yaml": deployment(), "c.yaml": config_map("main.yaml", CONFIG)}),
    "items": ("c.yaml:11", {"d.yaml": deployment(volume={"items": [{"key": "k", "path": "main.yaml"}]}),
                            "c.yaml": config_map("k", CONFIG)}),
    "subPath": ("c.yaml:11", {"d.yaml": deployment(mount={"mountPath": "/conf/main.yaml", "subPath": "k"}),
                              "c.yaml": config_map("k", CONFIG)}),
    "generated": ("c.yaml:6", {"d.yaml": deployment("grafana/tempo"), "c.yaml": CONFIG,
                               "kustomization.yaml": GENERATOR + "resources: [d.yaml]\nimages: [{name: grafana/tempo, newTag: 2.10.1}]\n"}),
    "Compose file": ("c.yaml:6", {"a/compose.yaml": compose("../c.yaml:/conf/main.yaml:ro"), "c.yaml": CONFIG}),
    "Compose directory": ("a/main.yaml:6", {"compose.yaml": compose("./a:/conf", image="grafana/tempo:${TAG:-2.10.1}"),
                                            "a/main.yaml": CONFIG}),
}


@pytest.mark.parametrize(("place", "files"), CONTAINERS.values(), ids=CONTAINERS)
def test_a_container_is_followed_to_its_configuration(repository, place, files):
    code, report, errors = repository.write(files).check()
    mounts_one_file = "subPath" in str(files) or "main.yaml:ro" in str(files)
    assert (code, errors[0].split()[0]) == (1, place)
    assert [error.split()[1] for error in errors[1:]] == ["manifest/unmounted-overrides"] * mounts_one_file
    assert [one["reason"] for one in report["notJudged"]] == ["Tempo reads '/conf/limits.yaml', which is not among the checked files"]
    assert [one["tempoVersion"] for one in report["installations"]] == ["2.10.1"]
    assert [result["tempoVersionFrom"] for result in report["results"]] == ["image"]


def test_the_configuration_names_the_overrides_file(repository):
    repository.write({"compose.yaml": compose("./a:/conf"), "a/main.yaml": CONFIG.replace("7d", "1h"),
                      "a/limits.yaml": "overrides:\n  a:\n"})
    assert repository.check()[2] == ["a/limits.yaml:2 overrides/null-tenant"]


@pytest.mark.parametrize("arguments", [["."], ["a.yaml", "b.yaml", "c.yaml"]])
def test_kinds_come_from_the_content_and_can_be_mixed(repository, arguments):
    _, report, errors = repository.write({"a.yaml": CONFIG, "b.yaml": TENANTS, "c.yaml": TYPO.encode("utf-16")}).check(
        "--tempo-version", "2.10", *arguments)
    assert [error.split()[0] for error in errors] == ["a.yaml:6", "b.yaml:3", "c.yaml:3"]
    assert [one["kind"] for one in report["installations"]] == ["tempo.yaml", "overrides", "values"]


OVERLAYS = {
    "patch": {"base/r.yaml": flux(CHART), "prod/v.yaml": flux("values:\n" + indented(TYPO))},
    "ConfigMap": {"base/r.yaml": flux(CHART, "valuesFrom: [{kind: ConfigMap, name: traces}]"),
                  "dev/v.yaml": config_map("values.yaml", GOOD), "prod/v.yaml": config_map("values.yaml", TYPO)},
    "umbrella": {"Chart.yaml": UMBRELLA, "values.yaml": "spans: {}\n", "prod/v.yaml": "spans:\n" + indented(TYPO)},
}


@pytest.mark.parametrize("files", OVERLAYS.values(), ids=OVERLAYS)
def test_an_overlay_is_an_installation_of_the_same_chart(repository, files):
    _, report, errors = repository.write(files).check()
    assert [error.split(":")[0] for error in errors] == ["prod/v.yaml"]
    assert [one["chartVersion"] for one in report["installations"]] == ["1.61.3"] * (1 if "Chart.yaml" in files else 2)


def test_a_name_means_the_object_of_the_own_cluster(repository):
    release = flux(CHART, "valuesFrom: [{kind: ConfigMap, name: traces}]")
    for cluster in "abc":
        repository.write({f"{cluster}/r.yaml": release, f"{cluster}/more/v.yaml": config_map("values.yaml", GOOD)})
    assert [one["file"] for one in repository.check()[1]["installations"]] == ["a/r.yaml", "b/r.yaml", "c/r.yaml"]


def test_a_file_that_installations_share_is_reported_once(repository):
    release = argo("{valueFiles: [$git/v.yaml]}")
    _, report, errors = repository.write({"a.yaml": release, "b.yaml": release, "v.yaml": TYPO}).check()
    assert (len(errors), len(report["installations"])) == (1, 2)


OTHERS = {
    "Grafana's release": flux("chart: {spec: {chart: grafana}}", "values: {datasources: {url: 'http://tempo:3200'}}"),
    "data source": DATA_SOURCE,
    "data source in a ConfigMap": config_map("tempo.yaml", DATA_SOURCE),
    "Loki": "auth_enabled: false\nserver: {http_listen_port: 3100}\nlimits_config: {}  # beside tempo\n",
    "Loki's container": deployment("grafana/loki:3.0.0") + "---\n" + config_map("main.yaml", "typo: tempo\n"),
    "notes between objects": "tempo: [1]\n---\n" + config_map("a", "b\n"),
    "syntax error": "exporters: [tempo\n",
    "a wrong object": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: grafana}\ndata: {tempo: 1}\n",
    "template": "url: {{ tempo_url }}\n",
    "binary": b"tempo\xff\x00",
}


@pytest.mark.parametrize("flags", [[], ["--all-configmaps"]])
@pytest.mark.parametrize("text", OTHERS.values(), ids=OTHERS)
def test_others_are_left_alone(repository, text, flags):
    done = repository.write({"tempo.yaml": text}).run("--fail-on", "not-judged", *flags, ".")
    assert (done.returncode, done.stderr) == (0, ""), done.stdout
    assert "no Tempo installation found" in done.stdout


TEMPLATES = {
    "helmfile": {"helmfile.yaml": "releases: [{name: a, chart: grafana/tempo, values: [v.yaml.gotmpl]}]\n",
                 "v.yaml.gotmpl": "tempo:\n  retention: '{{ .Values.retention }}'\n"},
    "Ansible": {"c.yaml.j2": CONFIG.replace("7d", "'{{ retention }}'")},
    "Terraform": {"c.tftpl": CONFIG.replace("7d", "${retention}")},
    "chart": {"Chart.yaml": "name: a\n", "templates/c.yaml": config_map("tempo.yaml", CONFIG, "{{ .Release.Name }}")},
    "ApplicationSet": {"a.yaml": argo("{valuesObject: {tempo: {retention: '{{age}}'}}}").replace("Application", "ApplicationSet")},
}


@pytest.mark.parametrize("files", TEMPLATES.values(), ids=TEMPLATES)
def test_a_template_is_listed_as_not_judged(repository, files):
    code, report, _ = repository.write(files).check()
    assert (code, [one["reason"] for one in report["notJudged"]]) == (0, ["is a template; render it first"])


def test_a_template_that_is_given_as_values_is_listed_too(repository):
    code, report, _ = repository.write({"v.yaml": "tempo:\n  {{- toYaml .Values | nindent 2 }}\n"}).check("--values", "v.yaml")
    assert (code, [one["reason"] for one in report["notJudged"]]) == (0, ["is a template; render it first"])


@pytest.mark.parametrize("path", ["../outside.yaml", "link.yaml", "linked/outside.yaml", "ABSOLUTE"])
def test_no_reference_leads_out_of_the_directory(repository, tmp_path, path):
    outside = tmp_path / "outside.yaml"
    outside.write_text(TYPO)
    path = path.replace("ABSOLUTE", str(outside))
    repository.write({"kustomization.yaml": f"helmCharts: [{{name: tempo-distributed, valuesFile: {path}}}]\n"})
    (repository.root / "link.yaml").symlink_to(outside)
    (repository.root / "linked").symlink_to(tmp_path)
    code, report, _ = repository.check()
    assert (code, report["results"]) == (0, [])
    assert f"'{path}' are not among the files" in report["notJudged"][0]["reason"]


@pytest.mark.parametrize(("pattern", "left"), [
    ("old", "a"), ("old/", "a"), ("*.yml", "a"), ("x/old", "a"), ("./x/old/*.yml", "a"), ("**/old/**", "a"), ("**/a.yaml", "x"),
    ("ol", "ax"), ("old/b.yml", "ax")])
def test_exclude_leaves_out_files_and_directories(repository, pattern, left):
    errors = repository.write({"a.yaml": TENANTS, "x/old/b.yml": TENANTS}).check("--exclude", pattern, ".")[2]
    assert "".join(error[0] for error in errors) == left


def test_fix_corrects_what_was_found_and_nothing_else(repository):
    loki = flux("chart: {spec: {chart: loki}}", "values:\n" + indented(TENANTS))
    repository.write({"a.yaml": argo("{valueFiles: [$git/v.yaml]}"), "v.yaml": TYPO, "o.yaml": TENANTS, "loki.yaml": loki})
    assert repository.run("--fix", "--fail-on=error", ".").returncode == 0
    assert [(repository.root / name).read_text() for name in ("v.yaml", "o.yaml", "loki.yaml")] == [
        GOOD, GOOD.replace("per_tenant_", ""), loki]


def test_the_summary_names_each_installation(repository):
    assert "Tempo 2.9.0 at r.yaml:5 (Flux, chart tempo-distributed 1.61.3)" in repository.write(
        {"r.yaml": flux(CHART, "values:\n" + indented(GOOD))}).run(".").stdout


@pytest.mark.parametrize("name", ["valuesKey", "chartRef", "parameters"])
def test_the_values_flag_follows_references_among_the_named_files(repository, name):
    _, place, files = RELEASES[name]
    assert repository.write(files).check("--values", *files)[2] == [f"{place} overrides/unknown-field"]


@pytest.mark.parametrize("ports, has_edit", [('["14317:4317"]', True), ("[4317]", True), ("[{target: 4317}]", True), ("[3200]", False)])
def test_a_published_port_of_compose_gives_the_receiver_an_edit(tmp_path, ports, has_edit):
    (tmp_path / "compose.yaml").write_text(
        "services:\n  tempo:\n    image: grafana/tempo:2.10.8\n    command: [-config.file=/etc/tempo.yaml]\n"
        f"    volumes: ['./tempo.yaml:/etc/tempo.yaml']\n    ports: {ports}\n")
    (tmp_path / "tempo.yaml").write_text(
        "distributor:\n  receivers:\n    otlp:\n      protocols:\n        grpc:\n"
        "storage:\n  trace:\n    backend: local\n    local: {path: /var/tempo}\n")
    result, = check_json(tmp_path)[1]["results"]
    found, = [one for one in result["findings"] if one["code"] == "config/unreachable-receiver"]
    assert bool(found["edits"]) == has_edit


def test_a_value_that_flux_takes_from_the_cluster_is_not_called_missing(tmp_path):
    (tmp_path / "release.yaml").write_text("""apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: tempo}
spec:
  chart: {spec: {chart: tempo, version: 1.24.4}}
  valuesFrom: [{kind: ConfigMap, name: bucket, valuesKey: NAME, targetPath: tempo.storage.trace.s3.bucket}]
  values: {tempo: {storage: {trace: {backend: s3, s3: {endpoint: s3.example}}}}}
""")
    code, report = check_json(tmp_path)
    assert (code, len(report["installations"])) == (0, 1)


@pytest.mark.parametrize("text", [
    compose(),
    "releases:\n- name: traces\n  chart: grafana/tempo\n",
    "helmCharts:\n- name: tempo\n",
    "kind: Kustomization\nhelmCharts:\n- name: tempo-distributed\n",
    an_object("OCIRepository", "spec:\n  url: oci://example.com/helm-charts/tempo"),
    an_object("OCIRepository", "spec:\n  url: oci://example.com/helm-charts/tempo-distributed"),
])
def test_an_installation_in_invalid_yaml_does_not_pass_in_silence(tmp_path, text):
    done = Repository(tmp_path).write({"a.yaml": text + "a:\n\tb: c\n"}).run(".")
    assert "a.yaml" in done.stdout + done.stderr
