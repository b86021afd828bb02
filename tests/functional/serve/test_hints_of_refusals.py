"""Whoever does what the webhook's hint says gets a write that passes, and a Tempo that works."""

import re

import pytest
import yaml
from components import STORAGE, found
from components import cluster as cluster
from repositories import flux
from support import objects


@pytest.mark.parametrize(("text", "words"), [("apiVersion: 1\ndatasources: [{name: traces}]", "data source"), ("groups: []", "alert")])
def test_another_programs_file_is_named_and_passes_under_the_suggested_key(cluster, text, words):
    refusal = cluster.write(objects.config_map({"tempo.yaml": text})).refusal
    key, = re.findall(r"rename its key, for example to (\S+\.yaml)", refusal)
    assert words in refusal and cluster.write(objects.config_map({key: text})).is_allowed


def test_the_example_of_an_overrides_file_lets_its_tenant_send_spans(cluster):
    refusal = cluster.write(objects.config_map({"overrides.yaml": "overrides: [pier]"})).refusal
    written = cluster.write(objects.config_map({"overrides.yaml": re.search(r"For example (.*})", refusal)[1]}))
    assert written.is_allowed and "no-rate-limit" not in str(written.warnings)


def test_a_retention_that_has_moved_to_tempo_3_is_not_told_to_move_back(cluster):
    def keeping(section, **labels):
        config_map = objects.config_map({"tempo.yaml": yaml.safe_dump(STORAGE | {section: {"compaction": {"block_retention": "1000h"}}})})
        config_map["metadata"]["labels"] = objects.TEMPO | labels
        return config_map

    assert cluster.write(keeping("compactor")).is_allowed
    warnings = str(cluster.write(keeping("backend_worker"), dry_run=True).warnings)
    assert "set app.kubernetes.io/version" in warnings and "compactor." not in warnings
    labelled = cluster.write(keeping("backend_worker", **{"app.kubernetes.io/version": "3.0.3"}))
    assert labelled.is_allowed and "change/" not in str(labelled.warnings)


@pytest.mark.parametrize(("chart", "version"), [("tempo", "2.2.4"), ("tempo-distributed", "3.3.0")])
def test_only_a_string_is_told_to_move_to_the_charts_template(tmp_path, chart, version):
    def advice(value):
        return str(found(tmp_path, "values/ignored-key", flux(version, chart=chart, values={"tempo": {"config": value}})))

    assert "did you mean" in advice("server: {log_level: warn}") and "move " in advice({"server": {"log_level": "warn"}})
