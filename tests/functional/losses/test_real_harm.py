"""The preset `recommended` refuses what does harm, passes what cannot, and warns of what the write causes."""

import json
from dataclasses import replace

import pytest
from guarded_cluster import GuardedCluster, edited
from reviews import review
from rollouts import STORAGE, workload
from support.program import run
from support.sequences.releases import START, config_map, objects_of

RUNTIME, CONFIG, *_ = objects_of(START)
RATE = {"ingestion": {"rate_limit_bytes": 4000000, "burst_size_bytes": 4000000}}
NO_RATE = {"compaction": {"block_retention": "9000h"}}
CLOSED = {"ingestion": {"rate_limit_bytes": 0, "burst_size_bytes": 0}}


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        guarded.store(CONFIG)
        yield guarded


def tenants(**blocks):
    return config_map("pier-runtime", "overrides.yaml", {"overrides": json.loads(json.dumps(blocks))}, START)


def on_s3(endpoint, bucket="spans", **more):
    return config_map("pier-config", "tempo.yaml",
                      {"storage": {"trace": {"backend": "s3", "s3": {"bucket": bucket, "endpoint": endpoint, **more}}}}, START)


def without_version(one):
    return edited(one, "app.kubernetes.io/version", "other")


def with_defaults(text):
    return edited(CONFIG, "defaults: {}", f"defaults: {text}")


def update(cluster, old, new):
    cluster.store(old)
    return cluster.write(new)


def test_only_a_rate_that_the_write_takes_away_is_refused(cluster):
    many = {f"t{i}": NO_RATE for i in range(300)}
    for old, new, passes in [({}, {"web": NO_RATE}, False), ({"web": RATE}, {"web": NO_RATE}, False), ({}, {"*": NO_RATE}, False),
                             (many, many | {"web": NO_RATE}, False), ({"web": RATE}, {"web": CLOSED}, True),
                             ({}, {"defaults": NO_RATE}, True),
                             ({"web": RATE}, {"web": RATE, "*": CLOSED}, True), ({"web": {}}, {"web": NO_RATE, "api": RATE}, True)]:
        answer = update(cluster, tenants(**old), tenants(**new))
        assert answer.is_allowed == passes and (passes or "rate_limit_bytes" in answer.refusal), (new, answer)


def test_a_restored_tenant_without_a_rate_gets_a_warning(cluster):
    answer = cluster.write(tenants(web=NO_RATE))
    assert answer.is_allowed and "no-rate-limit" in str(answer.warnings)


def test_a_rate_is_not_lost_through_a_hashed_config_map(cluster):
    cluster.store(tenants(web=RATE), edited(tenants(web=NO_RATE), "pier-runtime", "next"))
    answer = update(cluster, *(workload(mounts={"conf": "pier-config", "runtime-config": name}) for name in ("pier-runtime", "next")))
    assert "no-rate-limit" in answer.refusal and "web" not in answer.refusal


def test_check_fails_for_a_lost_rate_only_with_a_base(tmp_path):
    for name, block in (("base", RATE), ("head", NO_RATE)):
        (tmp_path / name).mkdir()
        (tmp_path / name / "tenants.yaml").write_text(json.dumps(tenants(web=block)))
    alone, compared = (run("check", "head", "--policy", "preset:recommended", *more, cwd=tmp_path) for more in ([], ["--base", "base"]))
    assert (alone.returncode, compared.returncode) == (0, 1)


def test_spellings_of_one_host_pass_and_other_hosts_do_not(cluster):
    hosts = [["blobs", "blobs.tempo:443", "Blobs.tempo.svc", "blobs.tempo.svc.cluster.local."], ["blobs.other.svc"], ["blobs:80"],
             ["s3.amazonaws.com", "s3.dualstack.eu-west-1.amazonaws.com"], ["s3.us-gov-west-1.amazonaws.com"]]
    for same in hosts:
        assert [new for some in hosts for new in some if update(cluster, on_s3(same[0]), on_s3(new)).is_allowed] == same


@pytest.mark.parametrize("broken", ["", "https://blobs.example"])
def test_a_repair_excuses_only_its_field_and_no_break(cluster, broken):
    assert update(cluster, on_s3(broken), on_s3("blobs.example")).is_allowed
    assert not update(cluster, on_s3(broken), on_s3("blobs.example", "other")).is_allowed
    assert not update(cluster, on_s3("blobs.example"), on_s3(broken)).is_allowed


def test_traces_on_no_volume_may_move(cluster):
    cluster.store(on_s3("blobs.example"), CONFIG | {"metadata": {"name": "local"}, "data": {"tempo.yaml": STORAGE}})
    assert update(cluster, *(workload(mounts={"conf": name}) for name in ("local", "pier-config"))).is_allowed


def test_an_unreadable_retention_is_no_loss_and_zero_is_named(cluster):
    answer = cluster.write(edited(CONFIG, "720h", "9w"))
    assert not answer.is_allowed and "change/" not in str(answer)
    cluster.stored.clear()
    assert "deletes every trace" in str(cluster.write(edited(CONFIG, "720h", "0s")).warnings)


@pytest.mark.parametrize("count", [3, 15, 400])
def test_old_warnings_are_left_out_beside_the_new_one(cluster, count):
    old = {f"t{i}": RATE | {"read": {"unsafe_query_hints": True}} for i in range(count)}
    new, *rest = update(cluster, tenants(**old, web=RATE), tenants(**old, web=CLOSED)).warnings
    assert "web" in new and "no-rate-limit" in new
    assert not rest


def test_an_unknown_version_gets_one_warning_unless_the_workloads_review_will_know(cluster):
    cluster.stored.clear()
    unversioned = without_version(edited(CONFIG, "compactor:", r"ingester: {}\ncompactor:"))
    assert not cluster.write(unversioned).warnings
    (warning,) = json.loads(run("review", "--phase", "validate", "-", stdin=review(unversioned)).stdout)["response"]["warnings"]
    assert "backend_worker" not in warning and "set the label" in warning
    assert "Tempo 2 may still read" in str(cluster.write(without_version(objects_of(replace(START, major=3))[1])))


def test_tenants_have_the_version_of_their_neighbour_or_of_a_pinned_image(cluster):
    of_3 = tenants(web=RATE | {"metrics_generator": {"max_cardinality_per_label": 5}})
    assert not cluster.write(without_version(of_3)).is_allowed
    assert "tempo-admission.io/tempo-version" in cluster.write(of_3).refusal
    of_3["metadata"]["labels"]["tempo-admission.io/tempo-version"] = "3.0.3"
    assert cluster.write(of_3).is_allowed


@pytest.mark.parametrize(("config", "words"), [
    (edited(CONFIG, "multitenancy_enabled: true", "multitenancy_enabled: false"), "configmap/single-tenant"),
    (with_defaults("{metrics_generator: {processors: [span-metrics]}}"), "configmap/defaults-lost"),
    (with_defaults("{compaction: {compaction_disabled: true}}"), "set compaction.compaction_disabled: true"),
])
def test_the_second_of_two_config_maps_gets_the_warnings_about_both(cluster, config, words):
    for first, second, unquoted in ((RUNTIME, config, "billing"), (config, RUNTIME, "span-metrics")):
        cluster.stored.clear()
        said = str(update(cluster, first, second).warnings)
        assert words in said and unquoted not in said
    assert words not in str(cluster.write(edited(RUNTIME, "5000000", "6000000")).warnings)


def test_the_edit_that_adds_an_idle_generator_is_told_of_the_processors(cluster):
    cluster.store(RUNTIME, CONFIG)
    (warning,) = cluster.write(edited(CONFIG, "compactor:", r"metrics_generator: {storage: {path: /var/tempo/m}}\ncompactor:")).warnings
    assert "config/idle-generator" in warning and "metrics_generator.processors" in warning


@pytest.mark.parametrize("labels", [{}, {"tempo-admission.io/tempo-version": "2.10.8"}], ids=len)
def test_check_knows_the_label_of_a_pinned_image_in_values(labels):
    values = {"global": {"commonLabels": labels}, "tempo": {"image": {"tag": "2.10.8"}},
              "per_tenant_overrides": {"web": RATE | {"metrics_generator": {"max_active_entities": 5}}}}
    said = run("check", "--values", "-", "--chart", "tempo-distributed@1.61.3", stdin=json.dumps(values)).stdout.decode()
    assert "loads it" in said and [code in said for code in ("webhook-refuses", "version-differs")] == [not labels] * 2
