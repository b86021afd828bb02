"""Whoever follows a hint or an edit in Helm values loses its finding and gets no other, such as values/ignored-key.

generated_values.py also renders the values that result with the real charts.
"""

import json
import re

import pytest
import yaml
from generated_values import findings_in
from support.program import ROOT, check_json, run
from values_hints import DISTRIBUTED, HINTS, KAFKA, OLD_SINGLE, SINGLE, base_of, followed, values_of


def findings_of(chart, values):
    return findings_in(check_json("--values", "--chart", chart, "-", stdin=yaml.safe_dump(values))[1])


@pytest.mark.parametrize(("chart", "keys", "code", "key", "value"), HINTS, ids=[row[3] for row in HINTS])
def test_a_hint_names_the_key_that_cures_its_finding(chart, keys, code, key, value):
    [found] = findings_of(chart, values_of(chart, keys))
    assert found["code"] == code
    assert f"'{key}'" in found["hint"]
    assert findings_of(chart, followed(chart, keys, key, value)) == []


@pytest.mark.parametrize(("chart", "keys"), [
    (SINGLE, {"ingress": {"enabled": True, "hosts": ["spans.example.test"], "annotations": {"a": "b"}}}),
    (SINGLE, {"service.port": 3200}),
    (SINGLE, {"gateway.replicas": 2}),
    (DISTRIBUTED, {"service.type": "NodePort"}),
    (DISTRIBUTED, {"querier.containerPort": 3200}),
    (KAFKA, {"tempo.compactor.compaction.max_block_bytes": 1000}),
])
def test_where_no_key_has_the_same_meaning_none_is_named(chart, keys):
    assert [found["hint"] for found in findings_of(chart, values_of(chart, keys))] == ["remove it"]


@pytest.mark.parametrize(("chart", "keys"), [
    (SINGLE, {"tempo.receivers.otlp.protocols.grpc.endpoint": "localhost:4317"}),
    (SINGLE, {"tempo.server.log_leve": "info"}),
    (SINGLE, {"tempo.retention": "14d"}),
    (DISTRIBUTED, {"compactor.config.compaction.block_retention": "14d"}),
    (DISTRIBUTED, {"tempo.structuredConfig.memberlist.join_members": ["dns+gossip"]}),
    (DISTRIBUTED, {"overrides.defaults.ingestion.rate_limit_byte": 1000}),
])
def test_an_edit_cures_its_finding(tmp_path, chart, keys):
    file = tmp_path / "values.yaml"
    file.write_text(yaml.safe_dump(values_of(chart, keys)))
    assert findings_of(chart, values_of(chart, keys))
    run("check", "--fix", "--values", "--chart", chart, file)
    assert findings_of(chart, yaml.safe_load(file.read_text())) == []


def test_a_hint_says_that_the_chart_has_no_key():
    [found] = findings_of(OLD_SINGLE, {"tempo": {"metricsGenerator": {"enabled": True}}})
    assert found["code"] == "config/legacy-overrides"
    assert found["hint"].endswith("has no key for it, so write the whole tempo.yaml in 'config'")


def test_hints_quote_the_paths_of_tempo_yaml():
    """The quotes are the mark by which a path becomes a key of the values."""
    page = (ROOT / "docs/findings/config.md").read_text()
    blocks = "overrides|storage|server|distributor|ingester|compactor|quer[a-z_]+|metrics_generator|memberlist|live_store|backend_[a-z]+"
    hints = []
    for example in re.findall(r"^Bad[^\n]*\n\n```yaml\n(.*?)```", page, re.DOTALL | re.MULTILINE):
        for version in ("2.10", "3.0"):
            report = check_json("--config", "--tempo-version", version, "-", stdin=example)[1]
            hints += [found["hint"] or "" for found in findings_in(report)]
    assert len(hints) > 40
    assert [hint for hint in hints if re.search(rf" ({blocks})\.[a-z]", hint)] == []


@pytest.mark.parametrize("flags", [["--upgrade"], ["--tempo-version"], ["--fix", "--tempo-version"]])
def test_the_chart_tempo_is_sent_to_its_own_release_for_tempo_3(tmp_path, flags):
    file = tmp_path / "values.yaml"
    file.write_text("tempo: {retention: 72h, ingester: {max_block_duration: 5m}}\n")
    report = run("check", *flags, "3.0", "--format", "json", "--values", "--chart", SINGLE, file).stdout.decode()
    assert "the chart tempo-3.0.0" in report and "tempo-distributed" not in report


def test_an_image_that_refuses_what_the_chart_writes_is_sent_to_the_chart_for_it():
    values = values_of(DISTRIBUTED, {"tempo.image.tag": "3.0.3"})
    hints = [found["hint"] for found in findings_of(DISTRIBUTED, values) if found["tempoRejects"]]
    assert [hint for hint in hints if hint] == ["use the chart tempo-distributed-3.7.2, which installs Tempo 3.0.3"]


def test_an_upgrade_names_the_keys_that_keep_old_defaults():
    done = run("check", "--upgrade", "3.0", "--format", "json", "--values", "--chart", DISTRIBUTED, "-", stdin=json.dumps(base_of(KAFKA)))
    assert "'overrides.defaults.ingestion.rate_limit_bytes'" in done.stdout.decode()
    assert "'tempo.structuredConfig.distributor.retry_after_on_resource_exhausted'" in done.stdout.decode()
