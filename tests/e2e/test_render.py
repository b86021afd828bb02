"""`check --render` with real Helm 3 and 4, kustomize and Compose, and charts from loopback."""

import json
import shutil
import subprocess

import pytest
import yaml
from harness.chart_server import ChartServer, archive
from harness.tools import binary, tool

CONFIG = """\
distributor:
  receivers: {otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}}
storage:
  trace: {backend: local, wal: {path: /var/tempo/wal}, local: {path: /var/tempo/blocks}}
"""
OLD = CONFIG + "compactor:\n  compaction:\n    block_retention: 48h\n"  # Tempo 3.0 refuses it
WORKLOAD = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: traces}
spec:
  template:
    spec:
      containers:
        - name: main
          image: grafana/tempo:2.9.0
          args: [-config.file=/conf/main.yaml]
          volumeMounts: [{name: v, mountPath: /conf}]
      volumes: [{name: v, configMap: {name: traces}}]
"""


def config_map(config):
    return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: traces}\ndata:\n  main.yaml: |\n" + "".join(
        f"    {line}\n" for line in config.splitlines())


def chart(name="tempo", version="99.0.0", image="2.9.0"):
    return {"Chart.yaml": yaml.safe_dump({"apiVersion": "v2", "name": name, "version": version}),
            "values.yaml": "port: 3200\nsettings: {usage_report: {reporting_enabled: false}}\n",
            "templates/workload.yaml": WORKLOAD.replace("2.9.0", image),
            "templates/config.yaml": config_map(CONFIG + "server:\n  http_listen_port: {{ .Values.port }}\n"
                                                "{{- toYaml .Values.settings | nindent 4 }}\n")}


def an_object(api, kind, name="tempo", **rest):
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name}} | rest


def argo(address, **helm):
    return an_object("argoproj.io/v1alpha1", "Application", spec={
        "source": {"repoURL": address, "chart": "tempo", "targetRevision": "99.0.0", "helm": helm}})


def flux(address, **spec):
    reference = {"chart": "tempo", "version": "99.0.x", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}
    return {"source.yaml": an_object("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", spec={"url": address}),
            "release.yaml": an_object("helm.toolkit.fluxcd.io/v2", "HelmRelease", spec={"chart": {"spec": reference}} | spec)}


@pytest.fixture(scope="module")
def charts():
    with ChartServer() as server:
        for files in (chart(), chart(version="99.1.0", image="2.10.0")):
            server.add(yaml.safe_load(files["Chart.yaml"]), archive("tempo", files))
        yield server


class Project:
    def __init__(self, root, helm):
        self.root = root / "repository"
        (root / "bin").mkdir()
        for name, program in {"helm": helm, "kubectl": "kubectl", "docker-compose": "docker-compose"}.items():
            (root / "bin" / name).symlink_to(tool(program))
        self.environment = {"PATH": str(root / "bin"), "HOME": str(root)}

    def run(self, *words):
        return subprocess.run(words, cwd=self.root, env=self.environment, capture_output=True, text=True, timeout=120, check=False)

    def write(self, files):
        for name, content in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(content if isinstance(content, str) else yaml.safe_dump(content, sort_keys=False))

    def contents(self):
        return {path: path.is_file() and path.read_bytes() for path in self.root.rglob("*")}

    def check(self, files):
        """Tempo's version in each installation, or None if it is partial, and the text at the place of each error."""
        self.write(files)
        before = self.contents()
        self.done = self.run(binary(), "check", ".", "--render", "--format", "json")
        assert self.contents() == before
        self.report = json.loads(self.done.stdout)
        print(self.done.stderr, self.report)
        self.errors = [found for result in self.report["results"] for found in result["findings"] if found["severity"] == "error"]
        return ([one["tempoVersion"] if one["complete"] else None for one in self.report["installations"]],
                [found["fileLine"] and self.text_at(found["file"], found["fileLine"]) for found in self.errors])

    def text_at(self, file, line):
        return f"{file}: {(self.root / file).read_text().splitlines()[line - 1].strip()}"


@pytest.fixture(params=["helm", "helm4"])
def project(request, tmp_path):
    return Project(tmp_path, request.param)


@pytest.fixture
def plain(tmp_path):
    return Project(tmp_path, "helm")


def test_an_own_chart_is_judged_for_each_environment(project):
    files = chart("own") | {"values-a.yaml": "port: 3100\n", "values-b.yaml": "port: high\n",
                            "values-c.yaml": "settings:\n  querier:\n    wrong: 1\n"}
    assert project.check(files) == (["2.9.0"] * 3, ["values-b.yaml: port: high", "values-c.yaml: wrong: 1"])
    assert project.report["notJudged"] == []


def test_an_error_in_a_template_is_reported_there(project):
    files = chart("own")
    files["templates/config.yaml"] = files["templates/config.yaml"].replace("http_listen_port", "http_port")
    assert project.check(files) == (["2.9.0"], ["templates/config.yaml: http_port: {{ .Values.port }}"])


def test_the_command_in_a_hint_prints_the_line_that_it_names(project):
    files = chart("own") | {"values x.yaml": "a: 1\n"}
    files["templates/config.yaml"] += '    {{ print "wro" "ng" }}: 1\n'
    assert project.check({f"-it's/{name}": text for name, text in files.items()}) == (["2.9.0"], [None])
    place, command, _ = project.errors[0]["hint"].split("`", 2)
    assert project.run(shutil.which("sh"), "-c", command).stdout.splitlines()[int(place.split()[-2]) - 1].strip() == "wrong: 1"


@pytest.mark.parametrize("source", ["url", "registry"])
def test_a_release_of_argo_cd_gets_its_parameters_last_and_as_integers(project, charts, source):
    parameters = [{"name": "settings.overrides.defaults.ingestion.rate_limit_bytes", "value": "20000000"},
                  {"name": "port", "value": "a,b\\c"}]
    application = argo(getattr(charts, source).removeprefix("oci://"), valuesObject={"port": 1}, parameters=parameters)
    assert project.check({"app.yaml": application})[0] == ["2.9.0"]
    assert [found["path"] for found in project.errors] == ["server.http_listen_port"]
    place = f"app.yaml:{project.report['installations'][0]['line']}"
    shown = project.run(binary(), "check", ".", "--render", "--show-render", place).stdout
    assert "rate_limit_bytes: 20000000\n" in shown and "http_listen_port: a,b\\c\n" in shown


@pytest.mark.parametrize("source", ["url", "registry"])
def test_a_release_of_helmfile_comes_from_the_address_of_its_alias(project, charts, source):
    repository = {"name": "own", "url": getattr(charts, source).removeprefix("oci://"), "oci": source == "registry"}
    release = {"name": "tempo", "chart": "own/tempo", "version": "99.1.0", "values": ["a.yaml"]}
    files = {"helmfile.yaml": {"repositories": [repository], "releases": [release]}, "a.yaml": "port: high\n"}
    assert project.check(files) == (["2.10.0"], ["a.yaml: port: high"])


@pytest.mark.parametrize("source", ["url", "registry"])
@pytest.mark.parametrize("order, errors", [("ab", []), ("ba", ["a.yaml: port: high"])])
def test_a_release_of_flux_gets_its_values_in_their_order(project, charts, source, order, errors):
    files = flux(getattr(charts, source), valuesFrom=[{"kind": "ConfigMap", "name": name} for name in order])
    for name, port in {"a": "high", "b": 3100}.items():
        files[f"{name}.yaml"] = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n  values.yaml: |\n    port: {port}\n"
    assert project.check(files) == (["2.9.0"], errors)


def test_a_private_repository_gets_the_credentials_that_helm_has_stored(project, charts):
    assert project.check({"app.yaml": argo(f"{charts.url}/private")})[0] == [None] and "401" in project.done.stderr
    assert project.run("helm", "repo", "add", "ours", f"{charts.url}/private", "--username", "me", "--password", "word").returncode == 0
    assert project.check({})[0] == ["2.9.0"]


@pytest.mark.parametrize("source", ["url", "registry"])
def test_an_umbrella_gets_its_dependencies_without_a_write_into_the_repository(project, charts, source):
    dependencies = [{"name": "tempo", "alias": "spans", "version": "^99.0.0", "repository": getattr(charts, source)},
                    {"name": "common", "version": "1.0.0", "repository": "file://../common"}]
    files = {"all/Chart.yaml": {"apiVersion": "v2", "name": "all", "version": "1.0.0", "dependencies": dependencies},
             "all/values.yaml": "spans:\n  port: high\n", "common/Chart.yaml": {"apiVersion": "v2", "name": "common", "version": "1.0.0"}}
    assert project.check(files) == (["2.10.0"], ["all/values.yaml: port: high"])
    assert project.check({"all/Chart.lock": {"dependencies": [{"name": "tempo", "version": "99.0.0"}]}})[0] == ["2.9.0"]


def test_no_plugin_of_helm_runs(project, charts):
    """A downloader would be asked for a chart whose address in the index has its scheme."""
    plugin, mark = project.root.parent / "plugins" / "get", project.root.parent / "ran"
    plugin.mkdir(parents=True)
    (plugin / "plugin.yaml").write_text("{name: get, version: 1.0.0, downloaders: [{command: get, protocols: [own]}]}")
    (plugin / "get").write_text(f"#!/bin/sh\n: >{mark}\n")
    (plugin / "get").chmod(0o755)
    project.environment["HELM_PLUGINS"] = str(plugin.parent)
    charts.files["/own/index.yaml"] = json.dumps({"apiVersion": "v1", "entries": {"tempo": [
        {"apiVersion": "v2", "name": "tempo", "version": "99.0.0", "urls": ["own://a/tempo.tgz"]}]}}).encode()
    assert project.check({"app.yaml": argo(f"{charts.url}/own")})[0] == [None] and not mark.exists()
    project.run("helm", "template", "tempo", "--repo", f"{charts.url}/own")
    assert mark.exists()


# Only the real kustomize follows `transformers`.
UPGRADE = {"apiVersion": "builtin", "kind": "ImageTagTransformer", "metadata": {"name": "a"},
           "imageTag": {"name": "grafana/tempo", "newTag": "3.0.0"}, "fieldSpecs": [{"path": "spec/template/spec/containers[]/image"}]}
BASE = {"base/kustomization.yaml": {"resources": ["workload.yaml", "config.yaml"]}, "base/workload.yaml": WORKLOAD,
        "base/config.yaml": config_map(OLD)}


def test_an_overlay_is_judged_with_its_components(plain):
    files = BASE | {"next/kustomization.yaml": {"resources": ["../base"], "components": ["../upgrade"]},
                    "now/kustomization.yaml": {"resources": ["../base"]}, "upgrade/image.yaml": UPGRADE,
                    "upgrade/kustomization.yaml": {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component",
                                                   "transformers": ["image.yaml"]}}
    versions, errors = plain.check(files)
    assert (sorted(versions), errors) == (["2.9.0", "3.0.0"], ["base/config.yaml: compactor:"])


def test_what_flux_adds_to_a_directory_is_applied(plain):
    spec = {"path": "./base", "sourceRef": {"name": "flux-system"}, "images": [{"name": "grafana/tempo", "newTag": "2.10.0"}],
            "postBuild": {"substitute": {"PORT": "high"}}}
    files = BASE | {"base/config.yaml": config_map(CONFIG + "server:\n  http_listen_port: ${PORT}\n"),
                    "apps.yaml": an_object("kustomize.toolkit.fluxcd.io/v1", "Kustomization", spec=spec)}
    assert plain.check(files)[0] == ["2.10.0"]
    assert [found["path"] for found in plain.errors] == ["server.http_listen_port"]


def test_no_plugin_of_kustomize_runs(plain):
    function = an_object("example.com/v1", "Own")
    function["metadata"]["annotations"] = {"config.kubernetes.io/function": "exec: {path: ./run}"}
    plain.write(BASE | {"prod/kustomization.yaml": {"resources": ["../base"], "transformers": ["own.yaml"]}, "prod/own.yaml": function,
                        "prod/run": "#!/bin/sh\n: >ran\n"})
    (plain.root / "prod" / "run").chmod(0o755)
    assert plain.check({})[0] == [None] and "plugin" in plain.done.stderr


def test_helm_charts_are_patched_by_their_overlay(project, charts):
    entry = {"name": "tempo", "repo": charts.url, "version": "99.0.0", "releaseName": "--post-renderer=./run", "valuesFile": "values.yaml"}
    files = {"base/kustomization.yaml": {"helmCharts": [entry]}, "base/values.yaml": "settings:\n  compactor:\n    compaction: {}\n",
             "prod/kustomization.yaml": {"resources": ["../base"], "transformers": ["image.yaml"]}, "prod/image.yaml": UPGRADE}
    assert project.check(files) == (["3.0.0"], ["base/values.yaml: compactor:"])


def test_a_release_that_kustomize_prints_is_rendered_in_turn(project, charts):
    patch = an_object("builtin", "PatchTransformer", target={"kind": "HelmRelease"},
                      patch="- {op: replace, path: /spec/chart/spec/version, value: 99.1.0}")
    files = flux(charts.url, values={"port": "high"}) | {"patch.yaml": patch, "kustomization.yaml": {
        "resources": ["release.yaml"], "transformers": ["patch.yaml"]}}
    assert project.check(files) == (["2.10.0"], ["release.yaml: port: high"])


COMPOSE = """\
services:
  tempo:
    image: grafana/tempo:2.9.0
    profiles: [traces]
    command: [-config.file=/conf/main.yaml]
    volumes: [./good.yaml:/conf/main.yaml]
"""


def test_compose_merges_its_files(plain):
    files = {"a b/compose.yaml": COMPOSE, "a b/good.yaml": CONFIG, "old.yaml": OLD, "a b/.env": "TAG=3.0.0\n", "a b/compose.override.yaml":
             "services:\n  tempo:\n    image: grafana/tempo:${TAG}\n    volumes: !override [../old.yaml:/conf/main.yaml]\n"}
    versions, errors = plain.check(files)  # good.yaml is left over, and judged on its own
    assert (versions[0], errors, plain.report["notJudged"]) == ("3.0.0", ["old.yaml: compactor:"], [])


def test_a_variable_of_the_caller_stays_missing_for_compose(plain):
    plain.environment["FLAG"] = "-target=all"
    assert plain.check({"compose.yaml": COMPOSE.replace("main.yaml]", "main.yaml, '${FLAG}']", 1), "good.yaml": CONFIG})[0] == [None]
    assert "variable" in plain.report["notJudged"][0]["reason"]
