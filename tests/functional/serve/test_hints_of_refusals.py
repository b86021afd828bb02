"""Whoever does what the webhook's hint says gets a write that passes, and a Tempo that works."""

import re
from dataclasses import replace

import pytest
import yaml
from components import STORAGE, found
from components import cluster as cluster
from guarded_cluster import RECOMMENDED, GuardedCluster, preflight_copy_of
from repositories import flux
from support import objects
from support.sequences.releases import Values, config_maps_of, config_of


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


@pytest.mark.parametrize(("field", "may_only_lower"), [("burst_sise_bytes", False), ("max_traces_per_user", True)])
def test_only_a_tenant_that_may_be_throttled_is_told_so(certs, tmp_path, field, may_only_lower):
    def with_rate(rate, **more):
        ingestion = {"rate_limit_bytes": rate, "burst_size_bytes": 9_000_000, "max_traces_per_user": 50} | {field: 5000}
        return objects.config_map({"overrides.yaml": yaml.safe_dump({"overrides": {"mail": {"ingestion": ingestion} | more}})})

    rules = RECOMMENDED + "tenants: [{name: overrides, limits: [{path: ingestion.max_traces_per_user, max: 100}]}]\n"
    with GuardedCluster(certs, tmp_path, rules) as guarded:
        guarded.store(with_rate(5_000_000))
        refusal = guarded.write(with_rate(5_000_000, read={"max_search_duration": "1h"})).refusal
        assert "already present" in refusal
        assert ("lower quotas" in refusal) == guarded.write(with_rate(4_000_000)).is_allowed == may_only_lower


@pytest.mark.parametrize("as_sent", [lambda config: config, preflight_copy_of], ids=["itself", "preflight copy"])
def test_a_lower_default_retention_is_explained_once_and_confirmed_once(certs, tmp_path, as_sent):
    before = Values(retention=20, tenants={"mail": None, "wiki": 40}, chart="tempo-distributed")
    shorter = as_sent(config_of(replace(before, retention=5)))
    with GuardedCluster(certs, tmp_path) as guarded:
        guarded.store(*config_maps_of(before))
        refused = guarded.write(shorter)
        assert refused.refusal.startswith("1 error") and refused.refusal.count("would fall") == 1
        assert "The default retention would fall" in refused.refusal
        guarded.confirm(refused.confirmations)
        assert guarded.write(shorter).is_allowed


def test_the_receiver_of_an_old_chart_is_cured_by_a_later_chart(tmp_path):
    def hints(version):
        release = flux(version, chart="tempo", values={"tempo": {"tag": "2.10.8"}})
        return found(tmp_path, "config/unknown-value", release)

    hint, = hints("1.23.3")
    assert "tempo.receivers" not in hint and hints(re.search(r"chart (\S+) or later", hint)[1]) == []
