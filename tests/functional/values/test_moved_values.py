"""`check --fix` carries Helm values over to where the chart reads them, and comments on what needs a decision."""

import json
import textwrap

import pytest
import yaml
from chart_releases import PARTS_2, by_flux
from generated_values import findings_in
from repositories import write
from support.program import check_json, run

NEW, OLD = "tempo-distributed@3.3.0", "tempo-distributed@2.26.2"
START = """\
ingest: {kafka: {address: 'kafka:9092'}}
multitenancyEnabled: true
storage: {trace: {backend: s3, s3: {bucket: b, endpoint: s3.example.org}}}
"""
RETENTION = "compactor:\n  config:\n    compaction:\n      block_retention: 1000h\n"
MOVED = """\
backendScheduler:
  config:
    provider:
      compaction:
        compaction:
          block_retention: 1000h
"""
TENANT = {"ingestion": {"rate_limit_bytes": 1000, "burst_size_bytes": 2000}, "global": {"max_bytes_per_trace": 500}}
DEFAULTS = {"defaults": {"global": {"max_bytes_per_trace": 900}}}


def fixed(folder, text, chart=NEW):
    """The values after --fix, and what it printed."""
    file = folder / "values.yaml"
    file.write_bytes(text.encode())
    done = run("check", "--fix", "--values", "--chart", chart, file)
    assert done.returncode in (0, 1) and b"1 file: " in done.stdout, done.stderr.decode()
    return file.read_bytes().decode(), (done.stdout + done.stderr).decode()


def compaction_in(text):
    return yaml.safe_load(text)["backendScheduler"]["config"]["provider"]["compaction"]["compaction"]


def release(values, version="3.3.0", name="tempo", more=""):
    return (f"apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {{name: {name}}}\nspec:\n"
            f"  chart: {{spec: {{chart: tempo-distributed, version: {version}}}}}\n{more}"
            f"  values:\n{textwrap.indent(values, '    ')}")


def application(values):
    return ("apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: tempo}\nspec:\n  source:\n"
            "    repoURL: https://charts.example.org\n    chart: tempo-distributed\n    targetRevision: 3.3.0\n"
            f"    helm:\n      values: |\n{textwrap.indent(values, ' ' * 8)}  project: default\n")


def fixed_folder(folder, files):
    for name, text in files.items():
        (folder / name).write_text(text)
    done = run("check", "--fix", ".", cwd=folder)
    assert done.returncode in (0, 1), done.stderr.decode()
    return {name: (folder / name).read_text() for name in files}, done.stderr.decode()


@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_the_retention_moves_with_its_comments(tmp_path, line_end):
    def commented(text, indent):
        with_comments = text.replace("block_retention: 1000h", f"# by law\n{' ' * indent}block_retention: 1000h  # six weeks")
        return (START + "# storage\n" + with_comments + "querier: {replicas: 2}\n").replace("\n", line_end)

    assert fixed(tmp_path, commented(RETENTION, 6))[0] == commented(MOVED, 10)


@pytest.mark.parametrize("wrap", [release, application, lambda values: "a: 1\n---\n" + release(values) + "---\nb: 2\n"])
def test_values_move_inside_an_object(tmp_path, wrap):
    assert fixed_folder(tmp_path, {"tempo.yaml": wrap(START + RETENTION)})[0] == {"tempo.yaml": wrap(START + MOVED)}


@pytest.mark.parametrize("old", [
    "compactor: {config: {compaction: {block_retention: 1000h}}}\n",
    "compactor: {extraArgs: [-compactor.compaction.block-retention=1000h]}\n",
    "compactor:\n  extraArgs:\n  - --compactor.compaction.block-retention\n  - 1000h\n",
    RETENTION.replace("compactor:", "compactor: &unused"),
    RETENTION + "backendScheduler: {}\n",
    RETENTION + MOVED,
])
def test_each_way_to_write_the_retention_ends_in_the_new_place(tmp_path, old):
    assert fixed(tmp_path, START + old)[0] == START + MOVED


def test_the_flag_wins_over_the_key(tmp_path):
    text, _ = fixed(tmp_path, START + RETENTION + "  extraArgs: [-compactor.compaction.block-retention=2000h]\n")
    assert compaction_in(text) == {"block_retention": "2000h"}


@pytest.mark.parametrize("there", ["backendScheduler:\n  enabled: true\n", "backendScheduler: {enabled: true}\n"])
def test_all_settings_of_compaction_join_the_block_that_is_there(tmp_path, there):
    text, _ = fixed(tmp_path, START + there + RETENTION + "      compaction_window: 2h\n      max_block_bytes: 5000\n")
    assert compaction_in(text) == {"block_retention": "1000h", "compaction_window": "2h", "max_block_bytes": 5000}
    assert yaml.safe_load(text)["backendScheduler"]["enabled"] is True
    assert "compactor" not in text


@pytest.mark.parametrize("indent", [None, 2])
def test_json_stays_json(tmp_path, indent):
    text, _ = fixed(tmp_path, json.dumps(yaml.safe_load(START + RETENTION), indent=indent))
    assert json.loads(text) == yaml.safe_load(START + MOVED)


def test_what_has_no_new_place_becomes_a_comment_that_check_reports(tmp_path):
    text, said = fixed(tmp_path, START + RETENTION + "  replicas: 2\ningester:\n  replicas: 5\n")
    assert yaml.safe_load(text) == yaml.safe_load(START + MOVED)
    assert "to 'backendWorker'\n# compactor:\n#   replicas: 2\n" in text
    assert "(2 comments)" in said
    code, report = check_json("--values", "--fail-on=error", "--chart", NEW, tmp_path / "values.yaml")
    lines = [found["fileLine"] for found in findings_in(report) if found["code"] == "manifest/unfinished-fix"]
    assert code == 0
    assert [text.splitlines()[line - 1][:18] for line in lines] == ["# tempo-admission:"] * 2


@pytest.mark.parametrize("chart, values", [
    (OLD, RETENTION),
    (NEW, "ingester: {enabled: false}\n"),
    ("tempo-distributed@1.32.0", yaml.dump({"global_overrides": DEFAULTS, "overrides": {"a": TENANT}})),
])
def test_values_that_the_chart_reads_or_that_are_switched_off_stay(tmp_path, chart, values):
    text = START.split("\n", 1)[1] + values if chart != NEW else START + values
    assert fixed(tmp_path, text, chart)[0] == text


@pytest.mark.parametrize("values, why", [
    (RETENTION + MOVED.replace("1000h", "2000h"), "has another value already"),
    (RETENTION.replace("compactor:", "compactor: &c") + "copy: &d {of: *c}\n", "an alias repeats it"),
    ("compactor: {extraArgs: ['-compactor.compaction.block-retention=$(DAYS)']}\n", "the value of the flag is a variable"),
    ("global_overrides: {max_bytes_per_trace: 900}\n", "its limits are in the legacy format"),
])
def test_a_value_that_cannot_move_stays_and_the_reason_is_given(tmp_path, values, why):
    text, said = fixed(tmp_path, START + values)
    assert text == START + values
    assert why in said


@pytest.mark.parametrize("values", [
    RETENTION.replace("1000h", "&days 1000h"),
    "x: &c {config: {compaction: {block_retention: 1000h}}}\ncompactor: *c\n",
    "x: &v {compactor: {config: {compaction: {block_retention: 1000h}}}}\n<<: *v\n",
])
def test_a_retention_below_an_anchor_is_reported(values):
    report = check_json("--values", "--chart", NEW, "-", stdin=START + values)[1]
    assert ["the retention is lost" in found["message"] for found in findings_in(report)].count(True) == 1


def test_the_layer_that_wins_gives_the_new_value(tmp_path):
    base, own = tmp_path / "base.yaml", tmp_path / "own.yaml"
    base.write_text(START + RETENTION.replace("1000h", "100h"))
    own.write_text(RETENTION)
    run("check", "--fix", "--values", "--chart", NEW, base, own)
    assert (base.read_text(), own.read_text()) == (START + RETENTION.replace("1000h", "100h"), MOVED)


def test_values_that_an_old_chart_reads_too_stay(tmp_path):
    shared = "  valuesFrom: [{kind: ConfigMap, name: shared}]\n"
    store = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shared}\ndata:\n  values.yaml: |\n" + textwrap.indent(RETENTION, "    ")
    files = {"shared.yaml": store, "new.yaml": release(START, more=shared), "old.yaml": release(START, "2.26.2", "old", shared)}
    assert fixed_folder(tmp_path, files)[0] == files
    (tmp_path / "old.yaml").unlink()
    assert "backendScheduler" in fixed_folder(tmp_path, {"shared.yaml": store})[0]["shared.yaml"]


@pytest.mark.parametrize("target, result", [(", targetPath: storage.trace.s3.secret_key", MOVED), ("", RETENTION)])
def test_values_move_only_if_no_unknown_value_can_be_at_the_new_place(tmp_path, target, result):
    more = f"  valuesFrom: [{{kind: Secret, name: keys{target}}}]\n"
    files, _ = fixed_folder(tmp_path, {"tempo.yaml": release(START + RETENTION, more=more)})
    assert files["tempo.yaml"] == release(START + result, more=more)


OVERRIDES = [
    ({"global_overrides": DEFAULTS}, {"overrides": DEFAULTS}),
    ({"overrides": {"a.b": TENANT}}, {"per_tenant_overrides": {"a.b": TENANT}}),
    ({"global_overrides": DEFAULTS, "overrides": {"*": TENANT}}, {"overrides": DEFAULTS, "per_tenant_overrides": {"*": TENANT}}),
    ({"overrides": DEFAULTS | {"a": TENANT}, "per_tenant_overrides": {"b": TENANT}},
     {"overrides": DEFAULTS, "per_tenant_overrides": {"a": TENANT, "b": TENANT}}),
    ({"global_overrides": DEFAULTS, "overrides": {"defaults": {"read": {"max_search_duration": "1h"}}}},
     {"overrides": {"defaults": DEFAULTS["defaults"] | {"read": {"max_search_duration": "1h"}}}}),
]


@pytest.mark.parametrize("flow", [False, True])
@pytest.mark.parametrize("old, new", OVERRIDES)
def test_defaults_and_tenants_move_in_both_charts(tmp_path, old, new, flow):
    def written(values):
        return yaml.safe_dump(json.loads(json.dumps(values)), default_flow_style=flow, width=1000)

    start = yaml.safe_load(START)
    assert yaml.safe_load(fixed(tmp_path, written(start | old))[0]) == start | new
    single = {"multitenancyEnabled": True}
    assert yaml.safe_load(fixed(tmp_path, written({"tempo": single | old}), "tempo@2.2.4")[0]) == {"tempo": single | new}


def test_flat_tenants_in_values_are_converted_with_the_same_limits(tmp_path):
    flat = {"ingestion_rate_limit_bytes": 7_000_000, "ingestion_burst_size_bytes": 8_000_000}
    written = by_flux(PARTS_2, {"multitenancyEnabled": True, "per_tenant_overrides": {"b": flat, "a": flat | {"block_retention": "99h"}}})
    write(tmp_path, {"a/a.yaml": written, "b/a.yaml": written})
    run("check", tmp_path / "b", "--fix")
    tenants = yaml.safe_load((tmp_path / "b/a.yaml").read_text())["spec"]["values"]["per_tenant_overrides"]
    assert {name: sorted(block) for name, block in tenants.items()} == {"a": ["compaction", "ingestion"], "b": ["ingestion"]}
    assert json.loads(run("tenants", ".", "--base", "../a", "--format=json", cwd=tmp_path / "b").stdout)["changes"] == []
