"""`tenants`: what each tenant gets, in each form of input, and what a change does to it."""

import json
import re
import textwrap

import pytest
import yaml
from fake_api_server import FakeApiServer
from stored_objects import manifest, workload
from support import recordings
from support.program import run

RATE, SIZE, RETENTION = "ingestion.rate_limit_bytes", "global.max_bytes_per_trace", "compaction.block_retention"
PROCESSORS = "metrics_generator.processors"
DEFAULTS = """\
defaults:
  compaction: {block_retention: 30d}
  global: {max_bytes_per_trace: 8000000}
  metrics_generator: {processors: [span-metrics]}
"""
CONFIG = ("storage: {trace: {backend: local}}\noverrides:\n  per_tenant_override_config: /conf/overrides.yaml\n"
          + textwrap.indent(DEFAULTS, "  "))
SHOP = "shop:\n  ingestion: {rate_limit_bytes: 50000000, burst_size_bytes: 60000000}\n"
TENANTS = "overrides:\n" + textwrap.indent(SHOP, "  ")
COMPOSE = """\
services:
  tempo:
    image: grafana/tempo:2.10.8
    command: [-config.file=/conf/tempo.yaml]
    volumes: [./tempo.yaml:/conf/tempo.yaml, ./overrides.yaml:/conf/overrides.yaml]
"""
BARE = {"tempo.yaml": CONFIG, "overrides.yaml": TENANTS}
COMPOSED = {**BARE, "compose.yaml": COMPOSE}
OBJECTS = [workload({"configMap": {"name": "tempo"}}, image="grafana/tempo:2.10.8"), manifest("ConfigMap", "tempo", data=BARE)]
VALUES = "tempo:\n  overrides:\n" + textwrap.indent(DEFAULTS, "    ") + "  per_tenant_overrides:\n" + textwrap.indent(SHOP, "    ")
RELEASE = ("apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: tempo}\nspec:\n"
           "  chart: {spec: {chart: tempo, version: 2.2.4}}\n  values:\n" + textwrap.indent(VALUES, "    "))


def write(root, files):
    root.mkdir(exist_ok=True)
    for name, text in files.items():
        (root / name).write_text(text)
    return root


def output(root, files, *arguments):
    done = run("tenants", *arguments, cwd=write(root, files))
    assert done.returncode == 0, done.stderr.decode()
    return done.stdout.decode()


def rows_in(text):
    installation, = json.loads(text)["installations"]
    return {tenant["name"]: tenant["fields"] for tenant in installation["tenants"]}


def rows(root, files, *arguments):
    return rows_in(output(root, files, "--format", "json", *arguments))


def pair(field):
    return field["value"], field["from"]


def nanoseconds(text):
    units = {"y": 365 * 86400, "w": 7 * 86400, "d": 86400, "h": 3600, "m": 60, "s": 1}
    return sum(float(number) * units[unit] * 1e9 for number, unit in re.findall(r"([\d.]+)(\w)", text))


def comparable(value):
    if isinstance(value, str) and re.fullmatch(r"([\d.]+[ywdhms])+", value):
        return nanoseconds(value)
    return sorted(value) if isinstance(value, list) else value


def expected_of(path, held, recording):
    """What Tempo's callers make of the value that it holds."""
    settings, is_2 = recording["settings"], recording["version"].startswith("2")
    if path == "ingestion.rate_strategy":
        return settings["overrides.defaults." + path]
    stand_ins = {
        RETENTION: ("compactor." if is_2 else "backend_worker.") + path,
        "compaction.compaction_window": ("compactor." if is_2 else "backend_scheduler.provider.compaction.") + path,
        "ingestion.max_attribute_bytes": "distributor.max_attribute_bytes",
        "read.max_search_duration": "query_frontend.search.max_duration",
        "metrics_generator.collection_interval": "metrics_generator.registry.collection_interval",
        "metrics_generator.native_histogram_bucket_factor": "overrides.defaults." + path,
    }
    return held.get(path) if comparable(held.get(path)) else settings.get(stand_ins.get(path, path))


RECORDED = recordings.lines(recordings.TESTS / "tempo" / "data" / "tenant_limits.jsonl.gz")
METRICS = {"ingestion_rate_limit_bytes": RATE, "ingestion_burst_size_bytes": "ingestion.burst_size_bytes",
           "max_local_traces_per_user": "ingestion.max_traces_per_user", "max_bytes_per_trace": SIZE,
           "max_global_traces_per_user": "ingestion.max_global_traces_per_user", "block_retention": RETENTION,
           "metrics_generator_max_active_series": "metrics_generator.max_active_series"}


@pytest.mark.parametrize("recording", RECORDED, ids=[f"{one['version']}-{n}" for n, one in enumerate(RECORDED)])
def test_each_limit_is_what_a_real_tempo_holds(tmp_path, recording):
    found = rows(tmp_path, recording["files"], "--tempo-version", recording["version"])
    assert found.keys() == recording["held"].keys()
    paths = {path for one in RECORDED for name, held in one["held"].items() if name != "*"
             for path in held if comparable(held[path])}
    for name, held in recording["held"].items():
        for path in paths | {path for path in held if comparable(held[path])}:
            value = found[name][path]["value"]
            if value is None:  # the program does not have Tempo's own buckets
                assert path.endswith("histogram_buckets") and path not in held, (name, path)
                continue
            assert (comparable(value) or 0) == (comparable(expected_of(path, held, recording)) or 0), (name, path)
    samples = re.findall(r'overrides\{limit_name="(\w+)",user="(.*)"\} (.*)', "\n".join(recording["metrics"]))
    assert samples
    for limit, name, value in samples:
        if limit in METRICS and (limit != "block_retention" or float(value)):
            assert comparable(found[name][METRICS[limit]]["value"]) == float(value), (name, limit)


FORMS = {
    "bare": (BARE, "--tempo-version", "2.10"),
    "compose": (COMPOSED,),
    "manifests": ({"all.yaml": yaml.safe_dump_all(OBJECTS)},),
    "config-maps": ({"all.yaml": yaml.safe_dump_all(manifest("ConfigMap", key[:4], data={key: BARE[key]}) for key in BARE)},
                    "--tempo-version", "2.10"),
    "release": ({"release.yaml": RELEASE},),
    "values": ({"values.yaml": VALUES}, "--values", "values.yaml", "--chart", "tempo@2.2.4"),
}


@pytest.mark.parametrize("form", FORMS)
def test_a_block_replaces_the_defaults_in_each_form(tmp_path, form):
    found = rows(tmp_path, *FORMS[form])
    assert list(found) == ["shop", "*"]
    retention = "24h0m0s" if form in ("release", "values") else "336h0m0s"
    assert [pair(found["shop"][path]) for path in (RATE, SIZE, RETENTION, PROCESSORS)] == [
        (50000000, "tenant"), (0, "unset"), (retention, "unset"), ([], "unset")]
    assert [pair(found["*"][path]) for path in (RATE, SIZE, RETENTION, PROCESSORS)] == [
        (15000000, "builtin"), (8000000, "defaults"), ("720h0m0s", "defaults"), (["span-metrics"], "defaults")]
    if form not in ("manifests", "config-maps"):
        place = found["shop"][RATE]
        assert "rate_limit_bytes" in (tmp_path / place["file"]).read_text().splitlines()[place["line"] - 1]


def test_a_cluster_is_read_as_its_manifests_are(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as api:
        api.store(*OBJECTS)
        found = rows(tmp_path / "empty", {}, "--cluster", *api.flags)
    assert [pair(found["shop"][RATE]), pair(found["*"][SIZE])] == [(50000000, "tenant"), (8000000, "defaults")]
    assert found["shop"][RATE]["line"] == 3


def test_the_operator_has_tenants_and_leaves_tempos_defaults(tmp_path):
    stack = ("apiVersion: tempo.grafana.com/v1alpha1\nkind: TempoStack\nmetadata: {name: a}\n"
             "spec:\n  limits: {perTenant: {shop: {ingestion: {ingestionRateLimitBytes: 7}}}}\n")
    found = rows(tmp_path, {"stack.yaml": stack})
    assert [pair(found["shop"][RATE]), pair(found["*"][RATE])] == [(7, "tenant"), (15000000, "builtin")]


def test_the_wildcard_is_for_all_others(tmp_path):
    found = rows(tmp_path, {**COMPOSED, "overrides.yaml": TENANTS.replace("shop", '"*"')}, "--tenant", "new")
    assert [pair(found["new"][RATE]), pair(found["new"][SIZE])] == [(50000000, "wildcard"), (0, "unset")]


def flagged(flag):
    return {**COMPOSED, "compose.yaml": COMPOSE.replace("command: [", f"command: [{flag}, ")}


UNKNOWN = {
    "variable": ({**flagged("-config.expand-env=true"),
                  "overrides.yaml": "overrides:\n  shop:\n    ingestion:\n      rate_limit_bytes: ${RATE}\n"}, "shop", RATE),
    "flag": (flagged("-distributor.ingestion-rate-limit-bytes=1"), "*", RATE),
    "version": (BARE, "*", RATE),
    "users": ({**COMPOSED, "tempo.yaml": CONFIG + "  user_configurable_overrides: {enabled: true}\n"}, "shop", PROCESSORS),
    "no tempo.yaml": ({"overrides.yaml": TENANTS}, "shop", RETENTION),
    "no overrides": ({"tempo.yaml": CONFIG, "compose.yaml": COMPOSE}, "*", SIZE),
    "refused tempo.yaml": ({**COMPOSED, "tempo.yaml": CONFIG + "typo: 1\n"}, "shop", RATE),
    "refused overrides": ({**COMPOSED, "overrides.yaml": TENANTS + "    typo: 1\n"}, "shop", RATE),
    "partial": ({"release.yaml": RELEASE + "  valuesFrom: [{kind: Secret, name: more}]\n"}, "shop", SIZE),
}


@pytest.mark.parametrize("case", UNKNOWN)
def test_what_cannot_be_known_is_not_guessed(tmp_path, case):
    files, tenant, path = UNKNOWN[case]
    assert pair(rows(tmp_path, files)[tenant][path]) == (None, "unknown")


def test_the_table_marks_what_is_lost(tmp_path):
    line, = (line for line in output(tmp_path, COMPOSED).splitlines() if "shop" in line)
    assert re.split(r"  +", line.strip()) == ["shop", "50 MB/s", "60 MB", "unlimited (not inherited: 10000)",
                                              "unlimited (not inherited: 8 MB)",
                                              "14d (not inherited: 30d)", "none (not inherited: span-metrics)"]


@pytest.mark.parametrize("form", ["text", "json", "markdown"])
def test_credentials_stay_hidden_and_names_stay_text(tmp_path, form):
    name = "a\x1b[2J|<b>"
    block = {"metrics_generator": {"remote_write_headers": {"X-Key": "hunter2"}}}
    text = output(tmp_path, {**COMPOSED, "overrides.yaml": yaml.safe_dump({"overrides": {name: block}})},
                  "--tenant", name, "--format", form)
    assert "X-Key" in text and "hunter2" not in text and "\x1b" not in text
    assert form != "markdown" or "|<b>" not in text


def test_declared_tenants_have_their_tokens(tmp_path):
    declaration = {"tenants": [{"name": "new"}],
                   "access_policies": [{"name": "write", "realms": [{"tenant": "new"}], "scopes": ["traces:write"]}],
                   "tokens": [{"name": "agent", "access_policy": "write", "expiration": "2030-01-01T00:00:00Z"}]}
    declared = manifest("ConfigMap", "tenants", {"tempo-admission.io/tenants": "true"}, data={"tenants.yaml": yaml.safe_dump(declaration)})
    text = output(tmp_path, {**COMPOSED, "declared.yaml": yaml.safe_dump(declared)})
    assert re.search(r"shop .* not declared\n +new .* 30d .* agent \(traces:write; expires 2030-01-01T00:00:00Z\)\n", text), text


def test_an_inactive_tenant_has_no_token(tmp_path):
    declaration = {"tenants": [{"name": "old", "status": "inactive"}, {"name": "new"}],
                   "access_policies": [{"name": "read", "realms": [{"tenant": "old"}, {"tenant": "new"}], "scopes": ["traces:read"]}],
                   "tokens": [{"name": "grafana", "access_policy": "read"}]}
    declared = manifest("ConfigMap", "tenants", {"tempo-admission.io/tenants": "true"}, data={"tenants.yaml": yaml.safe_dump(declaration)})
    text = output(tmp_path, {**COMPOSED, "declared.yaml": yaml.safe_dump(declared)})
    assert re.findall(r"^ *(\w+) .* grafana \(", text, re.MULTILINE) == ["new"], text


def test_a_change_lists_a_shorter_retention_first(tmp_path):
    files = {**COMPOSED, "tempo.yaml": "multitenancy_enabled: true\n" + CONFIG}
    write(tmp_path / "main", {**files, "overrides.yaml": "overrides: {}\n"})
    lines = output(tmp_path / "new", files, ".", "--base", "../main").splitlines()
    assert lines[0] == "tenant 'shop' would keep traces for 14d, less than the default of 30d [change/loses-traces]"
    assert "shop: trace size 8 MB → unlimited" in lines and all(line.startswith("shop: ") for line in lines[1:])


def test_moved_lines_and_other_units_change_nothing(tmp_path):
    write(tmp_path / "main", {**COMPOSED, "tempo.yaml": "\n" + CONFIG.replace("30d", "720h")})
    printed = output(tmp_path / "new", COMPOSED, "--base", "../main", "--format", "json")
    assert json.loads(printed) == {"losses": [], "changes": [], "accessChanges": [], "restarts": []}


def test_an_installation_that_comes_or_goes_is_a_change(tmp_path):
    write(tmp_path / "main", {**COMPOSED, "old.yaml": RELEASE})
    assert "the installation is gone (../main/old.yaml" in output(tmp_path / "new", COMPOSED, ".", "--base", "../main")
    assert output(tmp_path / "main", COMPOSED, ".", "--base", "../new").startswith("the installation is new (old.yaml")


@pytest.mark.parametrize(("broken", "message"), [("main", "the limits of the base are not known"), ("new", "the limits are not known")])
def test_a_side_that_tempo_refuses_is_one_change_with_its_reason(tmp_path, broken, message):
    for side in ("main", "new"):
        write(tmp_path / side, {**COMPOSED, **({"overrides.yaml": "overrides: {shop: {nope: 1}}\n"} if side == broken else {})})
    done = run("tenants", ".", "--base", "../main", cwd=tmp_path / "new")
    assert done.stdout.decode().endswith(f"{message} (compose.yaml:2)\n")
    assert (b"[change/not-known]" in done.stdout) == (broken == "new")
    assert "Tempo does not run with these files" in done.stderr.decode()


LOCAL = {**BARE, "tempo.yaml": CONFIG.replace("backend: local", "backend: local, local: {path: /var/tempo/blocks}")}


@pytest.mark.parametrize(("files", "has_note"), [
    ({"release.yaml": RELEASE}, True),
    ({"release.yaml": RELEASE + "    persistence: {enabled: true}\n"}, False),
    ({"release.yaml": RELEASE + "      storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}\n"}, False),
    ({"release.yaml": RELEASE + "  valuesFrom: [{kind: ConfigMap, name: elsewhere}]\n"}, False),
    ({"values.yaml": "# tempo-admission/chart: tempo@2.2.4\n" + VALUES}, False),
    ({**LOCAL, "compose.yaml": COMPOSE}, True),
    ({**LOCAL, "compose.yaml": COMPOSE.replace("volumes: [", "volumes: [./data:/var/tempo/, ")}, False),
    ({**LOCAL, "compose.yaml": COMPOSE.replace("volumes: [", "volumes: [./shop:/var/tempo/blocks/shop, ")}, False),
    (LOCAL, False)])
def test_traces_that_are_certainly_on_no_persistent_volume_get_a_note(tmp_path, files, has_note):
    for form in ("text", "json"):
        assert output(tmp_path, files, "--format", form).count("no persistent volume") == has_note
    assert b"persistent volume" not in run("check", ".", cwd=tmp_path).stdout
    assert b"persistent volume" not in run("tenants", ".", "--base", ".", cwd=tmp_path).stderr
