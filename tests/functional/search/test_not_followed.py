"""A search lists as not judged what deploys Tempo in a way that it cannot follow, and nothing else."""

import pytest
from chart_releases import application_set
from repositories import CONFIG, GOOD, Report, compose, run, service, umbrella

OTHER = {"other.yaml": "replicas: 1\n"}


@pytest.mark.parametrize(
    "file, content",
    {
        "set.yaml": application_set([{"name": "tempo-distributed"}], chart="{{ .name }}"),
        "main.tf": 'module "spans" {\n  source = "./any"\n  chart_name = "tempo"\n}\n',
        "each.tf": 'resource "helm_release" "all" {\n  for_each = toset(["loki", "tempo"])\n  chart = each.key\n}\n',
        "main.jsonnet": "local tempo = import 'microservices/tempo.libsonnet';\n",
        "index.ts": 'new Release("spans", { chart: "tempo-distributed" });\n',
        "__main__.py": 'Chart("spans", ChartOpts(chart="tempo"))\n',
        "main.go": 'var props = HelmProps{Chart: jsii.String("grafana/tempo")}\n',
        "spans.nomad": 'config {\n  image = "grafana/tempo:2.9.0"\n}\n',
        "spans.container": "[Container]\nImage=docker.io/grafana/tempo:2.9.0\n",
        "play.yml": [{"community.docker.docker_container": {"name": "spans", "image": "grafana/tempo:2.9.0"}}],
        "run.sh": "docker run -d grafana/tempo:2.9.0\n",
        "Dockerfile": "FROM grafana/tempo:2.9.0\n",
        ".github/workflows/deploy.yml": {"jobs": {"a": {"steps": [{"run": "helm upgrade spans charts/tempo"}]}}},
        ".gitlab-ci.yml": {"deploy": {"script": ["helm install spans oci://example.com/all/tempo"]}},
        "prod/spans.yaml": {"tempo": {"tempo": {"retention": "48h"}}},
    }.items(),
)
def test_what_is_not_followed_is_listed(tmp_path, file, content):
    report = Report(tmp_path, OTHER | {file: content})
    assert [gap["file"] for gap in report.gaps] == [file]
    assert run(tmp_path, {}, ".").returncode == 0


@pytest.mark.parametrize(
    "file, content",
    {
        "README.md": "helm install spans grafana/tempo\n",
        "README.md.gotmpl": "helm install spans grafana/tempo\n",
        "main.tf": 'resource "helm_release" "a" {\n  chart = "${path.module}/a"\n  name = "tempo"\n}\n',
        "docs/example.sh": "docker run grafana/tempo:2.9.0\n",
        "renovate.json": '{"matchPackageNames": ["grafana/tempo"]}\n',
        "board.json": '{"panels": [{"title": "grafana/tempo"}]}\n',
        "source.yaml": {"datasources": [{"type": "tempo", "url": "http://tempo:3200"}]},
        "run.sh": "# docker run grafana/tempo\ndocker run -v ./grafana/tempo:/x grafana/tempo-query\n",
        "main.go": 'import "github.com/grafana/tempo/pkg/tempopb"\n',
        "node_modules/a/index.js": 'run("grafana/tempo")\n',
        "set.yaml": application_set([{"name": "loki", "namespace": "tempo"}], chart="{{ .name }}"),
        ".archive/run.sh": "docker run grafana/tempo\n",
    }.items(),
)
def test_what_deploys_no_tempo_is_not_listed(tmp_path, file, content):
    assert Report(tmp_path, OTHER | {file: content}).gaps == []


@pytest.mark.parametrize(
    "entrypoint, count", [("chmod 777 /data", 1), (["sh", "-c", "mkdir /data/a && chown 1 /data/a"], 1), ("/start.sh", 2)]
)
def test_a_service_that_only_prepares_a_volume_is_no_tempo(tmp_path, entrypoint, count):
    services = compose(a=service(), b={"image": "grafana/tempo:2.9.0", "entrypoint": entrypoint})
    assert len(Report(tmp_path, {"compose.yaml": services, "main.yaml": CONFIG}).installations) == count


def test_a_vendored_chart_is_no_installation(tmp_path):
    copy = {"apiVersion": "v2", "name": "tempo-distributed", "version": "1.61.3", "description": "Grafana Tempo in MicroService mode"}
    report = Report(
        tmp_path,
        {
            "Chart.yaml": umbrella(),
            "values.yaml": {"spans": GOOD},
            "charts/tempo-distributed/Chart.yaml": copy,
            "charts/tempo-distributed/values.yaml": GOOD | {"image": "grafana/tempo"},
            "charts/tempo-distributed/templates/a.yaml": "kind: ConfigMap\nimage: grafana/tempo:{{ .Values.tag }}\n",
        },
    )
    assert (report.complete, report.gaps) == ([True], [])
