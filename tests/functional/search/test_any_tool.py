"""A mistake gets the same true answer, whatever the tool, the chart and the depth of the key."""

import pytest
from generated_values import with_key
from repositories import CONFIG, Report, an_object, ansible, argo, compose, fleet, flux, helm_charts, helmfile, run, service, text, umbrella

SINGLE, PARTS = "tempo", "tempo-distributed"
KAFKA = {"ingest": {"kafka": {"address": "kafka:9092"}}}
TOOLS = {
    "Flux": lambda chart, version, values: {"a.yaml": flux(version, chart=chart, values=values)},
    "Argo CD": lambda chart, version, values: {"a.yaml": argo(chart, version, valuesObject=values)},
    "helmfile": lambda chart, version, values: {"helmfile.yaml": helmfile(chart=f"mirror/{chart}", version=version, values=[values])},
    "kustomize": lambda chart, version, values: {"kustomization.yaml": helm_charts(name=chart, version=version, valuesInline=values)},
    "umbrella": lambda chart, version, values: {"Chart.yaml": umbrella(version, name=chart), "values.yaml": {"spans": values}},
}


def found(root, files, code):
    return [one for one in Report(root, files).findings if one["code"].endswith(code)]


@pytest.mark.parametrize(("tool", "release", "path", "value", "beside"), [
    ("Flux", (PARTS, "1.18.0"), "traces.jaeger.thriftHttp", True, {}),
    ("Argo CD", (PARTS, "2.26.2"), "compactor.config.compaction", "48h", {}),
    ("helmfile", (PARTS, "3.3.0"), "backendScheduler.config.provider.retention", "1h", KAFKA),
    ("kustomize", (PARTS, "1.61.3"), "distributor.config.log_received_spans", False, {}),
    ("Flux", (PARTS, "2.26.2"), "distributor.service.labels", ["a"], {}),
    ("umbrella", (SINGLE, "2.2.4"), "tempo.metricsGenerator.storage", "/wal", {"tempo": {"metricsGenerator": {"enabled": True}}})])
def test_a_wrong_shape_is_an_error_at_any_depth(tmp_path, tool, release, path, value, beside):
    one, = found(tmp_path, TOOLS[tool](*release, with_key(beside, path, value)), "values/not-rendered")
    assert one["severity"] == "error" and one["path"].endswith(path)


def test_any_shape_passes_below_a_block_that_is_off(tmp_path):
    assert found(tmp_path, TOOLS["Flux"](SINGLE, "2.2.4", with_key({}, "tempo.metricsGenerator.storage", "/wal")), "not-rendered") == []


@pytest.mark.parametrize("mistake", ["\ta: b\n", "a: b: c\n"])
@pytest.mark.parametrize(("name", "content"), [
    ("helmfile.yaml", helmfile(chart="mirror/tempo")), ("helmfile.d/spans.yaml", helmfile(chart="oci://example.com/a/tempo-distributed")),
    ("a/b/kustomization.yaml", helm_charts()), ("all/Chart.yaml", umbrella()), ("fleet.yaml", fleet()), ("tasks/main.yml", ansible()),
    ("compose.yaml", compose(spans=service()))])
def test_a_syntax_error_fails_with_its_line_if_the_file_deploys_tempo(tmp_path, name, content, mistake):
    broken = text(content) + mistake
    done = run(tmp_path, {name: broken, "tempo.yaml": CONFIG}, ".")
    assert done.returncode == 2 and f"{name}:{len(broken.splitlines())}" in done.stderr
    for other in (broken.replace("tempo", "loki") + "# chart: grafana/tempo\n", "{{ if .on }}\n" + broken):
        assert run(tmp_path, {name: other}, ".").returncode == 0


@pytest.mark.parametrize(("tool", "release", "path", "value"), [
    ("Flux", (SINGLE, "3.0.7"), "tempo.queryFrontend.trace_by_id.blocks_per_shard", 9),
    ("Argo CD", (PARTS, "3.15.0"), "tempo.structuredConfig.ingest.kafka.tls_ca_path", "/ca"),
    ("helmfile", (PARTS, "3.20.2"), "tempo.structuredConfig.query_frontend.trace_by_id.blocks_per_shard", 9),
    ("kustomize", (PARTS, "3.9.0"), "config", "ingest: {kafka: {tls_enabled: true}}\n"),
    ("umbrella", (PARTS, "3.12.0"), "tempo.structuredConfig.ingest.kafka.tls_server_name", "kafka")])
def test_a_field_that_the_charts_tempo_may_have_is_kept(tmp_path, tool, release, path, value):
    one, = found(tmp_path, TOOLS[tool](*release, with_key(KAFKA, path, value)), "newer-field")
    assert one["hint"].startswith("keep it")


@pytest.mark.parametrize(("version", "path", "advice"), [
    ("", "ingest.kafka.tls_enabled", "keep it"), ("~3.7", "queryFrontend.config.trace_by_id.blocks_per_shard", "keep it"),
    ("", "ingest.kafka.colour", "remove it")])
def test_a_key_that_an_unpinned_chart_may_pass_on_is_kept(tmp_path, version, path, advice):
    one, = found(tmp_path, TOOLS["Flux"](PARTS, version, with_key(KAFKA, path, 1)), "values/ignored-key")
    assert one["hint"].startswith(advice)


@pytest.mark.parametrize(("tool", "release", "path"), [
    ("Flux", (SINGLE, "1.10.3"), "tempo.config"), ("Argo CD", (SINGLE, "3.0.0"), "tempo.config"),
    ("helmfile", (SINGLE, "1.24.4"), "tempoQuery.config"), ("kustomize", (PARTS, "1.61.3"), "tempo.config"),
    ("umbrella", (SINGLE, "2.2.4"), "tempo.config")])
def test_a_config_below_the_top_is_reported_as_ignored(tmp_path, tool, release, path):
    one, = found(tmp_path, TOOLS[tool](*release, with_key({}, path, "server: {log_level: warn}\n")), "values/ignored-key")
    assert one["path"].endswith(path)


@pytest.mark.parametrize(("beside", "has_components"), [
    ({"persistence": {"enabled": True}}, False), ({"tempo": {"retention": "9h"}}, False), ({"replicas": 2}, False),
    ({"podLabels": {"a": "b"}, "compactor": {"replicas": 1}}, False), ({"distributor": {"replicas": 2}}, True)])
def test_a_guessed_chart_has_components_only_if_it_reads_all_values(tmp_path, beside, has_components):
    files = {"tempo/values.yaml": with_key(beside, "storage.trace.backend", "local")}
    assert bool(found(tmp_path, files, "config/local-backend")) == has_components


@pytest.mark.parametrize("spans", ["received", "discarded"])
def test_a_finding_about_a_secret_says_no_more_than_is_true(tmp_path, spans):
    values = with_key({}, f"distributor.config.log_{spans}_spans.enabled", True)
    secret = an_object("v1", "Secret", stringData={"values.yaml": text(values)})
    one, = found(tmp_path, {"a.yaml": text(flux(valuesFrom=[{"kind": "Secret", "name": "traces"}]), secret)}, "config/span-logging")
    assert spans in one["message"] and "every span" not in one["message"]


@pytest.mark.parametrize(("files", "goal", "field"), [
    (TOOLS["Flux"](SINGLE, "1.10.3", {}), "2.7", "max_span_attr_byte"),
    (TOOLS["helmfile"](PARTS, "1.18.0", {}), "2.10", "max_attribute_bytes"),
    ({"compose.yaml": compose(a=service("grafana/tempo:2.4.2")), "main.yaml": CONFIG}, "3.0", "max_attribute_bytes"),
    (TOOLS["Argo CD"](SINGLE, "1.20.0", {}), "2.8", None),
    (TOOLS["Flux"](PARTS, "1.18.0", with_key({}, "tempo.structuredConfig.distributor.max_attribute_bytes", 0)), "2.9", None)])
def test_a_plan_names_a_new_limit_unless_it_applies_already_or_is_set(tmp_path, files, goal, field):
    plan = run(tmp_path, files, ".", "--upgrade", goal).stdout
    assert [field in line for line in plan.splitlines() if "attributes are cut" in line] == ([True] if field else [])
