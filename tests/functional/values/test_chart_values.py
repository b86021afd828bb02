"""Helm values are judged as their chart reads them: its keys, its tempo.yaml, its Tempo, and the chart after an upgrade."""

import json

import pytest
from chart_templates import Reads, definitions_in
from support.program import check_json, run

SINGLE = "tempo@2.2.3"
DISTRIBUTED = "tempo-distributed@2.26.2"


def judged(values, chart=None, *flags):
    code, report = check_json("--values", "--fail-on=error", *(["--chart", chart] if chart else []), *flags, "-", stdin=values)
    # Few of these values choose a backend or a receiver, and the defaults of tempo-distributed for both get a warning.
    of_defaults = ("config/local-backend", "config/unreachable-receiver")
    return code, [found for result in report["results"] for found in result["findings"] if found["code"] not in of_defaults]


def errors(values, chart=None, *flags):
    return [(found["code"], found["fileLine"]) for found in judged(values, chart, *flags)[1] if found["severity"] == "error"]


@pytest.mark.parametrize(("chart", "values", "hint"), [
    (SINGLE, "resources: {limits: {memory: 1Gi}}", "did you mean 'tempo.resources'?"),
    (SINGLE, "tempo: {persistence: {enabled: true}}", "did you mean 'persistence'?"),
    (SINGLE, "tempo: {retension: 24h}", "did you mean 'tempo.retention'?"),
    (SINGLE, "tempo: {metrics_generator: {enabled: true}}", "did you mean 'tempo.metricsGenerator'?"),
    (SINGLE, "tempo: {image: {tag: 2.9.0}}", "for 'tempo.image.tag', did you mean 'tempo.tag'?"),
    ("tempo-distributed@1.61.3", "resources: {limits: {memory: 1Gi}}", "did you mean 'ingester.resources'?"),
    (SINGLE, "colour: red", "remove it"),
    (DISTRIBUTED, "compactor: {compaction: {block_retention: 1h}, replicas: 1}", "did you mean 'compactor.config.compaction'?"),
    (DISTRIBUTED, "server: {http_listen_port: 3200, logLevel: info}", "did you mean 'server.httpListenPort'?"),
    (DISTRIBUTED, "server: {http_listen_port: 9095, logLevel: info}", "remove it, because the chart's Services keep their own ports"),
    ("tempo@1.10.0", "tempo: {streamOverHttpEnabled: true}", "only chart versions since"),
])
def test_a_key_that_the_chart_does_not_read_is_a_warning_with_the_key_that_was_meant(chart, values, hint):
    code, [found] = judged(values, chart)
    assert (code, found["code"], found["severity"]) == (0, "values/ignored-key", "warning")
    assert found["hint"].startswith(hint)


# The charts, values in which they ignore a port, and values in which they read it. The older of each pair expects 3100.
IGNORED_PORTS = [
    (["tempo-distributed@1.30.0", DISTRIBUTED], "server: {http_listen_port: %d, logLevel: info}", "server: {httpListenPort: %d}"),
    (["tempo@1.10.0", SINGLE], "server: {http_listen_port: %d}", "tempo: {server: {http_listen_port: %d}}"),
    (["tempo@1.10.0", SINGLE], "server: {log_level: info, http_listen_port: %d}", "tempo: {server: {http_listen_port: %d}}")]


@pytest.mark.parametrize("port", [3100, 3200, 8080])
@pytest.mark.parametrize(("chart", "ignored", "read"), [(chart, *values) for charts, *values in IGNORED_PORTS for chart in charts])
def test_a_hint_advises_against_an_ignored_port_exactly_if_it_would_do_harm(chart, ignored, read, port):
    mark_of_values = "\nfullnameOverride: lake"
    _, [found] = judged(ignored % port + mark_of_values, chart)
    _, harm = judged(read % port + mark_of_values, chart)
    assert ("keep their own ports" in found["hint"]) == bool(harm), found["hint"]


def test_the_rest_of_a_block_with_such_a_port_is_still_moved():
    _, [found] = judged("server: {log_level: info, http_listen_port: 8080}\nfullnameOverride: lake", SINGLE)
    assert found["hint"].startswith("remove 'http_listen_port', because") and found["hint"].endswith("did you mean 'tempo.server'?")


@pytest.mark.parametrize(("chart", "values"), [
    (DISTRIBUTED, "per_tenant_override: {a: {}}"),
    (DISTRIBUTED, "perTenantOverrides: {a: {}}"),
    (DISTRIBUTED, "tempo: {per_tenant_overrides: {a: {}}}"),
    (SINGLE, "per_tenant_overrides: {a: {}}"),
    ("tempo-distributed@1.20.0", "overides: {a: {}}"),
])
def test_a_near_miss_of_the_key_for_tenants_is_an_error(chart, values):
    assert errors(values, chart) == [("values/ignored-key", 1)]


@pytest.mark.parametrize(("chart", "values"), [
    (SINGLE, "podAnnotations: {any: thing}\ntempo: {resources: {limits: {gpu: 1}}}"),
    (DISTRIBUTED, "minio: {any: thing}\nglobal: {any: thing}\nenabled: true"),
    (SINGLE, "shared: {labels: &labels {a: b}}\npodLabels: *labels"),
    (DISTRIBUTED, "team: {name: a}\nextraObjects: ['{{ .Values.team.name }}']"),
    (SINGLE, "config: 'overrides: {{ toJson .Values.tempo.global_overrides }}'\ntempo: {global_overrides: {defaults: {}}}"),
    ("tempo@2.99.0", "resources: {limits: {memory: 1Gi}}"),
    ("tempo@1.0.0", "resources: {limits: {memory: 1Gi}}"),
    (None, "resources: {limits: {memory: 1Gi}}\ntempo: {retention: 24h}"),
    (DISTRIBUTED, "loki: {a: b}\ntempo: {distributor: {replicas: 2}}"),
    (SINGLE, "loki: {a: b}\ntempo: {tempo: {retention: 24h}}"),
])
def test_keys_that_somebody_may_read_are_not_reported(chart, values):
    code, findings = judged(values, chart)
    assert (code, [found for found in findings if found["code"] != "tempo/version-older"]) == (0, [])


@pytest.mark.parametrize("is_named", [True, False])
@pytest.mark.parametrize(("chart", "values", "code"), [
    (SINGLE, "tempo:\n  retention: 14d", "config/wrong-type"),
    (SINGLE, "tempo:\n  storage: {trace: {s3: {buckett: a}}}", "config/unknown-field"),
    (DISTRIBUTED, "compactor:\n  config: {compaction: {block_retention: 14d}}", "config/wrong-type"),
    (DISTRIBUTED, "storage:\n  trace: {backend: s4}", "config/unknown-value"),
    (DISTRIBUTED, "metricsGenerator: {enabled: true,\n  config: {registry: {stale_duration: 1d}}}", "config/wrong-type"),
])
def test_a_value_is_judged_as_its_field_at_its_own_line(chart, values, code, is_named):
    assert errors(values, chart if is_named else None) == [(code, 2)]


@pytest.mark.parametrize("values", [
    "metricsGenerator: {enabled: false, config: {registry: {stale_duration: 1d}}}",
    "storage: {trace: {backend: local, s3: {buckett: a}}}",
    "server: {httpListenPort: '3200'}",
    "server: {http_server_read_timeout: 1d}\ntempo: {structuredConfig: {server: {http_server_read_timeout: 1m}}}",
    "useExternalConfig: true\nserver: {http_server_read_timeout: 1d}",
    "compactor: {config: {compaction: {block_retention: '{{ .Values.global.retention }}'}}}",
])
def test_a_value_that_does_not_arrive_as_it_is_written_is_not_refused(values):
    assert errors(values, DISTRIBUTED) == []


def test_a_backend_needs_its_settings_only_where_all_values_are_known(tmp_path):
    backend = "storage: {trace: {backend: s3}}"
    assert errors(backend, DISTRIBUTED) == [("config/dies-on-null", 1)]
    assert errors(backend) == []
    base = tmp_path / "base.yaml"
    base.write_text(backend)
    assert judged("storage: {trace: {s3: {bucket: a, endpoint: s3.example.com}}}", DISTRIBUTED, base) == (0, [])


def test_a_template_of_the_user_is_not_judged_but_the_values_in_it_are():
    values = ("config: |\n  compactor: {compaction: {block_retention: {{ .Values.tempo.retention }} }}\n"
              "tempo:\n  retention: 14d\n  server: {a: 1}")
    assert errors(values, SINGLE) == [("config/wrong-type", 4)]
    assert [one["name"] for one in check_json("--values", "--chart", SINGLE, "-", stdin=values)[1]["notJudged"]] == ["config"]


@pytest.mark.parametrize(("chart", "values", "version"), [
    ("tempo-distributed@1.61.3", "{}", ("2.9", "label")),
    ("tempo-distributed@1.63.0", "{}", ("2.10", "label")),
    ("tempo@1.24.4", "tempo: {tag: 2.10.1}", ("2.10", "image")),
    ("tempo-distributed@1.61.3", "tempo: {image: {tag: 2.10.1}}", ("2.10", "image")),
])
def test_the_chart_names_the_version_unless_a_tag_does(chart, values, version):
    [result] = check_json("--values", "--chart", chart, "-", stdin=values)[1]["results"]
    assert (result["tempoVersion"], result["tempoVersionFrom"], result["tempoAccepts"]) == (*version, True)


def test_an_image_that_refuses_the_charts_own_fields_is_an_error_at_its_tag():
    assert set(errors("ingester: {replicas: 3}\ntempo:\n  image: {tag: 3.0.3}", DISTRIBUTED)) == {("config/unknown-field", 3)}


def test_the_policy_says_whether_variables_are_expanded(policy):
    values = "tempo: {structuredConfig: {server: {http_listen_port: '${PORT}'}}}"
    rules = "configs: [{name: config, selector: {}, key: tempo.yaml}]\n"
    assert errors(values, DISTRIBUTED, "--policy", policy("mode: enforce\ntempo: {expandEnv: true}\n" + rules)) == []
    assert errors(values, DISTRIBUTED) != []


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be"])
def test_values_in_utf_16_are_read(tmp_path, encoding):
    file = tmp_path / "values.yaml"
    file.write_bytes("\ufefftempo:\r\n  retention: 14d\r\n".encode(encoding))
    [result] = check_json("--values", "--chart", SINGLE, file)[1]["results"]
    assert [(found["code"], found["fileLine"]) for found in result["findings"]] == [("config/wrong-type", 2)]


def upgraded(values, chart):
    done = run("check", "--upgrade", "3.0", "--format", "json", "--values", *(["--chart", chart] if chart else []), "-", stdin=values)
    objects = json.loads(done.stdout)["objects"]
    return done.returncode, " ".join(item["message"] for one in objects for item in one["breaks"] + one["changes"])


@pytest.mark.parametrize("chart", [DISTRIBUTED, "tempo-distributed@1.61.3", None])
def test_an_upgrade_says_what_the_new_chart_needs_and_drops(chart):
    code, text = upgraded("ingester: {replicas: 3}\ncompactor: {config: {compaction: {block_retention: 720h}}}", chart)
    assert code == 1
    for words in ("needs Kafka", "not read 'ingester'", "not read 'compactor'", "the retention is lost"):
        assert words in text


def test_values_that_follow_the_advice_of_an_upgrade_pass():
    code, text = upgraded("ingest: {kafka: {address: 'kafka:9092'}}\n"
                          "backendScheduler: {config: {provider: {compaction: {compaction: {block_retention: 720h}}}}}", DISTRIBUTED)
    assert code == 0
    assert "the chart" not in text


def test_the_chart_tempo_has_a_release_for_tempo_3():
    code, text = upgraded("tempo: {retention: 720h}", SINGLE)
    assert code == 1  # for the shorter retention
    assert "traces are deleted after 336h" in text


def test_the_script_follows_values_through_variables_and_named_templates():
    named = '{{ define "pod" }}{{ $c := .component }}{{ with $c.image | default dict }}{{ .tag }}{{ end }}{{ end }}'
    reads = Reads(definitions_in([named]))
    reads.add('{{/* .Values.no */}}{{ if .Values.on }}{{ include "pod" (dict "component" .Values.a) }}'
              '{{ else if dig "x" "y" "" .Values.b }}{{ toYaml (index $.Values "c") }}{{ end }}')
    assert reads.whole == {("a", "image", "tag"), ("c",)}
    assert reads.tested == {("on",), ("a", "image"), ("b", "x", "y")}


KAFKA = "ingest: {kafka: {address: 'kafka:9092'}}"


@pytest.mark.parametrize(("version", "values", "more", "is_refused"), [
    ("3.3.0", "tempo: {}", "", True),
    ("3.0.0", KAFKA + ", minio: {enabled: true}", "", True),
    ("3.3.0", KAFKA, "", False),
    ("3.3.0", "tempo: {}", "  valuesFrom: [{kind: Secret, name: in-the-cluster}]\n", False),
    ("2.26.2", "minio: {enabled: true}", "", False),
    ("4.0.0", "tempo: {}", "", True),
    ("99.0.0", "tempo: {}", "", True),
])
def test_a_complete_release_that_its_chart_refuses_is_an_error(tmp_path, version, values, more, is_refused):
    (tmp_path / "release.yaml").write_text(
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: traces}\nspec:\n"
        f"  chart: {{spec: {{chart: tempo-distributed, version: {version}}}}}\n  values: {{{values}}}\n{more}")
    code, report = check_json("--fail-on=error", str(tmp_path))
    found = [one["code"] for result in report["results"] for one in result["findings"] if one["severity"] == "error"]
    assert (code, found) == (int(is_refused), ["values/not-rendered"] * is_refused)
