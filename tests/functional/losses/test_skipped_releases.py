"""A Helm release that is not checked as a whole is allowed, and the user and the log are told."""

import json
from dataclasses import replace

import pytest
from announced_releases import CONFIRMATIONS, OWNERS, announce, last_decision, with_metadata
from announced_releases import cluster as cluster
from announced_releases import start as start
from fake_api_server import status
from guarded_cluster import edited
from reviews import review
from support.helm_releases import manifest_of, packed, release_secret
from support.objects import pod_of
from support.sequences.releases import START, objects_of, runtime_of

CUT = replace(START, retention=3)
NOT_CHECKED = "the release was not checked as a whole, because "
BROKEN = manifest_of(objects_of(replace(START, typo="config")))
UNKNOWN_FORMATS = {
    "no Base64": "!", "no gzip": "ZTMwPQ==", "no JSON": packed("{"), "no manifest": packed("[]"),
    "no YAML": packed(json.dumps({"manifest": BROKEN + "---\n{"})),
    "a large release": lambda: packed(json.dumps({"manifest": BROKEN, "config": "x" * (8 << 20)})),
    "a large manifest": lambda: packed(json.dumps({"manifest": BROKEN + "#" * (4 << 20)})),
    "a repeated ConfigMap": packed(json.dumps({"manifest": BROKEN * 2})),
    "too many ConfigMaps": packed(json.dumps({"manifest": "".join(BROKEN.replace("pier-", f"pier{number}-") for number in range(5))})),
    "an alias bomb": packed(json.dumps({"manifest": BROKEN + "---\na0: &a0 x\n" + "".join(
        f"a{level + 1}: &a{level + 1} [{', '.join([f'*a{level}'] * 9)}]\n" for level in range(12))})),
}


def config_map(name, labels, data):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "labels": labels}, "data": data}


def test_a_checked_release_is_logged_as_allowed(cluster):
    assert announce(cluster, objects_of(replace(START, retention=60))).warnings == []
    line = last_decision(cluster)
    assert line["outcome"] == "allowed" and "releaseSkipped" not in line


@pytest.mark.parametrize("name", ["pier-runtime", "pier-config", CONFIRMATIONS])
def test_a_failed_read_skips_the_release(start, name):
    cluster = start(OWNERS)
    cluster.api.faults[name] = [status(500)]
    answer, reason = announce(cluster, objects_of(CUT)), f"ConfigMap '{name}' could not be read"
    assert answer.is_allowed and answer.warnings == [NOT_CHECKED + reason]
    assert last_decision(cluster).items() >= {"outcome": "unselected", "releaseSkipped": reason}.items()
    assert not announce(cluster, objects_of(CUT)).is_allowed


def test_a_failed_read_for_only_the_workloads_is_reported_too(cluster):
    cluster.api.faults["pier-config"] = [status(500)]
    assert announce(cluster, objects_of(START)[2:]).warnings == [NOT_CHECKED + "ConfigMap 'pier-config' could not be read"]


@pytest.mark.parametrize("volume", [{"configMap": {"name": "extra"}}, {"projected": {"sources": [{"configMap": {"name": "extra"}}]}}],
                         ids=["plain", "projected"])
def test_a_config_map_that_only_the_last_workload_mounts_is_read(cluster, volume):
    objects = objects_of(START)
    cluster.store(with_metadata(objects_of(replace(START, typo="config"))[1], name="extra"))
    pod_of(objects[-1])["volumes"][0] = {"name": "conf"} | volume
    assert "would not start with ConfigMap 'extra'" in announce(cluster, objects).refusal


def test_a_refusal_that_a_key_added_by_hand_makes_uncertain_is_reported(cluster):
    runtime = runtime_of(START)
    cluster.store(runtime | {"data": runtime["data"] | {"notes.txt": "by hand"}})
    answer = announce(cluster, objects_of(replace(START, tenants={"billing": 9})))
    assert answer.is_allowed and answer.warnings == [NOT_CHECKED + "ConfigMap 'pier-runtime' has a key that the chart lacks"]


@pytest.mark.parametrize("content", UNKNOWN_FORMATS.values(), ids=UNKNOWN_FORMATS)
def test_a_release_that_cannot_be_decoded_is_skipped(cluster, content):
    def answer_to(text):
        return cluster.server.post("validate", review(release_secret([]) | {"data": {"release": text}})).review

    assert not answer_to(packed(json.dumps({"manifest": BROKEN})))["allowed"]
    answer = answer_to(content() if callable(content) else content)
    assert answer["allowed"] and answer["warnings"] == [NOT_CHECKED + last_decision(cluster, 2)["releaseSkipped"]]


TENANTS_CHART = edited(runtime_of(START), '"labels": {', '"labels": {"helm.sh/chart": "tempo-tenants-0.8.0", ')


@pytest.mark.parametrize(("chart", "objects"), [
    ("tempo-tenants", objects_of(CUT)), ("tempo-admission", objects_of(CUT)), ("wrapper", [TENANTS_CHART]),
    ("shop", [config_map("tempo-shop", {}, {"currency": "EUR"})] * 2)], ids=lambda one: one if isinstance(one, str) else "")
def test_a_release_that_is_not_tempos_is_skipped_quietly(cluster, chart, objects):
    answer = announce(cluster, objects, chart=chart)
    assert answer.is_allowed and answer.warnings == [] and cluster.api.requests == []
    assert last_decision(cluster)["releaseSkipped"]


@pytest.mark.parametrize(("labels", "data"), [
    ({"app.kubernetes.io/name": "mimir"}, {"overrides.yaml": "overrides: {billing: {max_global_series_per_user: 90000}}"}),
    ({}, {"overrides.yaml": "overrides: {billing: {ingestion_rate_mb: 8}}"}),
    ({"grafana_datasource": "1"}, {"tempo.yaml": "apiVersion: 1\ndatasources: [{name: Tempo, type: tempo}]"})], ids=str)
def test_the_config_maps_of_other_programs_use_up_no_reads(cluster, labels, data):
    others = [config_map(f"tempo-mimir-{number}", labels, data) for number in (*range(12), 0)]
    assert "change/loses-traces" in announce(cluster, [*others, *objects_of(CUT)]).refusal
    assert announce(cluster, [*others, *objects_of(START)]).warnings == []
