"""Whatever is evidently Tempo's is judged or listed, and what is unknown hides nothing else."""

import json
import subprocess

import pytest
from repositories import (
    CONFIG,
    GOOD,
    NO_BUCKET,
    TYPO,
    Report,
    an_object,
    compose,
    config_map,
    deployment,
    flux,
    rate,
    run,
    service,
    terraform,
    umbrella,
    write,
)
from support.program import BINARY, clean_environment

BROKEN = CONFIG + "querier:\n  no_such_field: 1\n"
OTHER = {"other.yaml": "replicas: 1\n"}
RETENTION, LIMIT, BURST = "compaction.block_retention", "ingestion.rate_limit_bytes", "ingestion.burst_size_bytes"


def application_set(elements, **source):
    template = {"spec": {"source": {"repoURL": "https://example.com"} | source}}
    generators = [{"matrix": {"generators": [{"clusters": {}}, {"list": {"elements": elements}}]}}]
    return an_object("argoproj.io/v1alpha1", "ApplicationSet", spec={"generators": generators, "template": template})


def tenants(root, files, *arguments):
    write(root, files)
    command = [BINARY, "tenants", ".", "--format", "json", *arguments]
    return json.loads(subprocess.run(command, cwd=root, capture_output=True, text=True, env=clean_environment(), check=False).stdout)


def limits(root, files, tenant="*"):
    [row] = [row for one in tenants(root, files)["installations"] for row in one["tenants"] if row["name"] == tenant]
    return {name: field.get("value") for name, field in row["fields"].items()}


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


def test_an_element_of_an_application_set_is_listed_once(tmp_path):
    element = {"chart": "tempo-distributed", "version": "1.61.3", "app": "spans", "team": "a", "wave": "3"}
    report = Report(tmp_path, {"set.yaml": application_set([element], chart="{{ .chart }}")})
    assert report.complete == [False]
    assert ["for this element" in gap["reason"] for gap in report.gaps] == [True]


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


@pytest.mark.parametrize("files, is_complete", [(["../../site/{{ .name }}.yaml"], False), (["values.yaml"], True)])
def test_a_chart_is_partial_if_a_set_may_add_values(tmp_path, files, is_complete):
    installer = application_set([{"name": "all"}], path="stack/{{ .name }}", helm={"valueFiles": files})
    report = Report(tmp_path, {"set.yaml": installer, "stack/all/Chart.yaml": umbrella(), "stack/all/values.yaml": {"spans": GOOD}})
    assert report.complete == [is_complete]


@pytest.mark.parametrize(
    "files",
    [
        {"compose.yaml": compose(a=service(volumes=["./.conf:/conf"])), ".conf/main.yaml": BROKEN},
        {
            "compose.yaml": compose(a={"build": ".image"}),
            ".image/.main.yaml": BROKEN,
            ".image/Dockerfile": 'FROM grafana/tempo:2.9.0\nCOPY .main.yaml /m.yaml\nCMD ["-config.file=/m.yaml"]\n',
        },
        {"up.sh": "helm install a grafana/tempo-distributed --version 1.61.3 -f .helm/v.yaml\n", ".helm/v.yaml": TYPO},
        {"up.sh": "helm install a ./.helm\n", ".helm/Chart.yaml": umbrella(), ".helm/values.yaml": {"spans": TYPO}},
        {
            "kustomization.yaml": {"resources": ["d.yaml", ".more"]},
            "d.yaml": deployment(),
            ".more/kustomization.yaml": {"resources": ["c.yaml"]},
            ".more/c.yaml": config_map({"main.yaml": BROKEN}),
        },
    ],
)
def test_a_hidden_file_that_is_named_is_judged(tmp_path, files):
    [error] = Report(tmp_path, files).errors
    assert error.startswith(".") and error.endswith("unknown-field")


@pytest.mark.parametrize(
    "source, flags", [(".git", []), (".a/.git", []), (".link", []), (".a/link", []), ("../.out", []), (".a", ["--exclude", ".a"])]
)
def test_a_reference_does_not_lead_everywhere(tmp_path, source, flags):
    root = tmp_path / "repo"
    write(root, {f"{directory}/main.yaml": BROKEN for directory in (".git", ".a", ".a/.git", "../.out")})
    for link in (".link", ".a/link"):
        (root / link).symlink_to(tmp_path / ".out")
    report = Report(root, {"compose.yaml": compose(a=service(volumes=[f"./{source}:/conf"]))}, ".", *flags)
    assert (report.errors, report.complete) == ([], [False])


def test_a_hidden_env_file_counts_for_losses(tmp_path):
    expanding = service(command=["-config.file=/conf/main.yaml", "-config.expand-env=true"], env_file=".env.prod")
    files = {"compose.yaml": compose(a=expanding), "main.yaml": CONFIG + "compactor: {compaction: {block_retention: '${KEEP}'}}\n"}
    write(tmp_path / "old", files | {".env.prod": "KEEP=100h\n"})
    codes = [
        run(tmp_path / "new", files | {".env.prod": f"KEEP={keep}\n"}, ".", "--base", "../old", "--fail-on", "loss").returncode
        for keep in ("100h", "1h")
    ]
    assert codes == [0, 1]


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


@pytest.mark.parametrize(
    "values, more, paths",
    [
        ({"retention": "336h", "persistence": {"enabled": True}}, {}, ["persistence", "retention"]),
        ({"tempo-distributed": {"ingester": {"replicas": 3}}}, {}, ["tempo-distributed"]),
        ({"spans": {"retention": "336h"}}, {}, ["spans.retention"]),
        ({"persistence": {"size": "1Gi"}}, {"templates/claim.yaml": "size: {{ .Values.persistence.size }}\n"}, []),
        ({"tempo": {"enabled": True}, "grafana": {"replicas": 1}}, {}, []),
    ],
)
def test_values_that_miss_the_subchart_are_reported(tmp_path, values, more, paths):
    report = Report(tmp_path, {"Chart.yaml": umbrella(), "values.yaml": values} | more)
    assert sorted(one["path"] for one in report.findings if one["code"] == "values/ignored-key") == paths


@pytest.mark.parametrize("flags, is_complete", [([], False), (["--chart", "tempo@1.24.4"], True)])
def test_values_for_a_guessed_chart_are_not_complete(tmp_path, flags, is_complete):
    assert Report(tmp_path, {"tempo-values.yaml": {"tempo": {"retention": "72h"}}}, ".", *flags).complete == [is_complete]


def test_one_stray_block_does_not_change_the_guess(tmp_path):
    values = {"tempo": {"retention": "72h", "distributor": {"a": 1}, "server": {"no_such_field": 1}}}
    assert Report(tmp_path, {"tempo-values.yaml": values}).errors == ["tempo-values.yaml config/unknown-field"]


@pytest.mark.parametrize(
    "file, declared, errors",
    [("terraform.tfvars", "", 1), ("a.auto.tfvars", "", 1), ("prod.tfvars", "", 0), ("terraform.tfvars", "sensitive = true", 0)],
)
def test_terraform_loads_some_variables_by_itself(tmp_path, file, declared, errors):
    body = 'set {\n name = "compactor.config.compaction.block_retention"\n value = var.keep\n}'
    report = Report(tmp_path, {"main.tf": f'variable "keep" {{\n{declared}\n}}\n' + terraform(body), file: 'keep = "2w"\n'})
    assert (len(report.errors), report.complete) == (errors, [errors == 1])


def with_unknown(path, values):
    return {"r.yaml": flux(values=values, valuesFrom=[{"kind": "Secret", "name": "more", "valuesKey": "a", "targetPath": path}])}


def kept(retention):
    return {"compactor": {"config": {"compaction": {"block_retention": retention}}}}


def test_nothing_is_said_about_an_unknown_value(tmp_path):
    assert Report(tmp_path, with_unknown("compactor.config.compaction.block_retention", kept("later"))).errors == []
    assert Report(tmp_path, with_unknown("storage.trace.s3.bucket", NO_BUCKET)).findings == []
    assert Report(tmp_path, with_unknown("ingester.replicas", NO_BUCKET)).findings != []


def test_one_unknown_value_does_not_hide_a_loss(tmp_path):
    write(tmp_path / "old", with_unknown("storage.trace.s3.secret_key", kept("100h")))
    changes = tenants(tmp_path / "new", with_unknown("storage.trace.s3.secret_key", kept("10h")), "--base", "../old")["changes"]
    assert any(one.get("deletes") for one in changes)


@pytest.mark.parametrize(
    "path, expected",
    [
        ("storage.trace.s3.secret_key", ["100h0m0s", 1000, 2000]),
        ("compactor.config.compaction.block_retention", [None, 1000, 2000]),
        ("per_tenant_overrides.a.ingestion.rate_limit_bytes", ["100h0m0s", None, 2000]),
        ("per_tenant_overrides.a", [None, None, None]),
    ],
)
def test_one_unknown_value_leaves_the_other_limits(tmp_path, path, expected):
    known = limits(tmp_path, with_unknown(path, kept("100h") | rate(1000)), "a")
    assert [known.get(field) for field in (RETENTION, LIMIT, BURST)] == expected


def stack(retention, **spec):
    spec |= {"storage": {"secret": {"name": "s", "type": "gcs"}}, "retention": retention}
    return {"s.yaml": an_object("tempo.grafana.com/v1alpha1", "TempoStack", spec=spec)}


@pytest.mark.parametrize(
    "retention, errors",
    [({"global": {"traces": "2w"}}, 1), ({"global": {"traces": "90m"}}, 0), ({"perTenant": {"a": {"traces": "3d"}}}, 1)],
)
def test_the_operator_knows_no_days(tmp_path, retention, errors):
    assert Report(tmp_path, stack(retention)).errors.count("s.yaml config/wrong-type") == errors


def test_a_stack_shows_the_limits_that_it_sets(tmp_path):
    extra = {"tempo": {"overrides": {"max_traces_per_user": 9}}}
    written = {"global": {"ingestion": {"ingestionRateLimitBytes": 7000, "maxTracesPerUser": 5}}}
    known = limits(tmp_path, stack({"global": {"traces": "100h"}}, limits=written, extraConfig=extra))
    assert [known.get(field) for field in (RETENTION, LIMIT, BURST, "ingestion.max_traces_per_user")] == ["100h0m0s", 7000, 20000000, 9]


def test_a_failed_render_keeps_the_findings_of_the_files(tmp_path):
    write(
        tmp_path,
        {
            "Chart.yaml": umbrella("3.3.0"),
            "values.yaml": {"spans": GOOD},
            "templates/a.yaml": "kind: ConfigMap\nimage: grafana/tempo:{{ .Values.tag }}\n",
        },
    )
    environment = clean_environment() | {"PATH": str(tmp_path / "no-tools")}
    done = subprocess.run([BINARY, "check", ".", "--render"], cwd=tmp_path, capture_output=True, text=True, env=environment, check=False)
    assert "not rendered" in done.stdout and "values/not-rendered" in done.stdout
