"""A larger input gets no weaker verdict, and a large file that stays as it is blocks nothing."""

import base64
import gzip
from dataclasses import replace

import pytest
from guarded_cluster import RECOMMENDED, GuardedCluster
from rollouts import resource
from support.objects import modified, pod_of
from support.sequences.releases import START, config_of, objects_of, runtime_of

SMALL = "  t{n}:\n    ingestion:\n      rate_limit_bytes: 5000000\n      burst_size_bytes: 5000000\n"
IN_BRACES = "  t{n}: {ingestion: {rate_limit_bytes: 5000000, burst_size_bytes: 5000000}, compaction: {block_retention: 900h}}\n"
WITH_METRICS = SMALL + "    metrics_generator:\n      processor:\n        span_metrics:\n          dimensions: [a.b, c, d]\n"
LAST = SMALL.replace("t{n}", "last") + "    compaction:\n      block_retention: "
_, CONFIG, COMPACTOR, _ = objects_of(START)


def tenants(entry, retention="2160h", name="pier-runtime", size=1_040_000):
    entries = (entry.replace("{n}", f"{n:05}") for n in range(size // (len(entry) + 2)))
    one = runtime_of(START) | {"data": {"overrides.yaml": f"overrides:\n{''.join(entries)}{LAST}{retention}\n"}}
    one["metadata"]["name"] = name
    return one


def compactor(runtime="pier-runtime", tag="2.10.8"):
    def edit(one):
        pod_of(one)["volumes"][1]["configMap"]["name"] = runtime
        pod_of(one)["containers"][0]["image"] = f"grafana/tempo:{tag}"

    return modified(COMPACTOR, edit)


def store(cluster, *objects):
    cluster.stored.update({one["metadata"]["name"]: one for one in objects})


@pytest.fixture
def cluster(certs, tmp_path, request):
    # Under a sanitizer, the largest reviews can outlast the usual timeout of a call.
    with GuardedCluster(certs, tmp_path, RECOMMENDED + getattr(request, "param", ""), timeout_seconds=120) as guarded:
        store(guarded, CONFIG, COMPACTOR)
        yield guarded


@pytest.mark.parametrize("entry", [SMALL, IN_BRACES, WITH_METRICS], ids=["small", "in braces", "with metrics"])
def test_a_full_configmap_is_checked_and_compared_through_a_workload(cluster, entry):
    store(cluster, tenants(entry), *(tenants(entry, retention, f"for-{retention}") for retention in ("48h", "3000h", "typo")))
    assert "[change/loses-traces]" in cluster.write(compactor("for-48h")).refusal
    assert "[manifest/would-not-start]" in cluster.write(compactor("for-typo")).refusal
    for harmless in (compactor(tag="2.10.7"), compactor("for-3000h")):
        written = cluster.write(harmless)
        assert written.is_allowed and "not-" not in str(written.warnings)


def test_a_full_neighbour_is_compared(cluster):
    store(cluster, tenants(SMALL), config_of(replace(START, defaults=90)))
    assert "[change/loses-traces]" in cluster.write(config_of(replace(START, defaults=90, retention=2))).refusal


def test_gzipped_tenants_are_compared(cluster):
    def packed(one):
        return one | {"data": {}, "binaryData": {"o.gz": base64.b64encode(gzip.compress(one["data"]["overrides.yaml"].encode())).decode()}}

    config = CONFIG | {"data": {"tempo.yaml": CONFIG["data"]["tempo.yaml"].replace("overrides.yaml", "o.gz")}}
    store(cluster, config, packed(tenants(SMALL, size=1_300_000)), packed(tenants(SMALL, "48h", "cut", 1_300_000)))
    assert "[change/loses-traces]" in cluster.write(compactor("cut")).refusal


@pytest.mark.parametrize(
    "cluster", [f"textLimits: {{{limit}}}\n" for limit in ("steps: 300000", "nodes: 999", "bytes: 9999")], indirect=True
)
def test_beyond_the_limits_only_a_changed_file_needs_a_confirmation(cluster):
    store(cluster, tenants(SMALL, size=200_000), tenants(SMALL, "48h", "cut", 200_000))
    assert cluster.write(compactor(tag="2.10.7")).is_allowed
    assert not cluster.write(objects_of(replace(START, flag=1))[2]).is_allowed
    refused = cluster.write(compactor("cut"))
    assert "too large to compare" in refused.refusal
    cluster.confirm(refused.confirmations)
    assert cluster.write(compactor("cut")).is_allowed


def test_a_pod_that_is_too_large_restarts_freely_and_changes_with_a_confirmation(cluster):
    padded = modified(COMPACTOR, lambda one: pod_of(one)["containers"][0].update(env=[{"name": "PAD", "value": "x" * 70_000}]))
    assert "too large to compare" in cluster.write(padded).refusal
    store(cluster, padded)
    assert cluster.write(modified(padded, lambda one: one["spec"]["template"]["metadata"]["annotations"].update(at="now"))).is_allowed


def stack(retention, rate, rules=0, teams=0):
    relabelings = [{"source_labels": ["job"], "regex": f"job-{n}-.+", "action": "drop"} for n in range(rules)]
    storage = {"path": "/var/tempo/metrics", "remote_write": [{"url": "http://mimir/push", "write_relabel_configs": relabelings}]}
    return resource(retention={"global": {"traces": retention}, "perTenant": {f"t{n}": {"traces": "90h"} for n in range(teams)}},
                    limits={"global": {"ingestion": {"ingestionRateLimitBytes": rate}}},
                    extraConfig={"tempo": {"metrics_generator": {"storage": storage}}})


@pytest.mark.parametrize(
    ("size", "code"), [({"rules": 600}, "loses-traces"), ({"rules": 1900}, ""), ({"teams": 6000}, "not-known")], ids=str
)
def test_a_large_stack_takes_a_new_rate_and_no_shorter_retention(cluster, size, code):
    store(cluster, stack("720h", 9_000_000, **size))
    assert f"[change/{code}" in cluster.write(stack("2h", 9_000_000, **size)).refusal
    assert cluster.write(stack("720h", 8_000_000, **size)).is_allowed


EXCEPTIONS = "".join(f"- {{max: 100d, until: 2099-01-01, tenants: [t{n:05}]}}\n" for n in range(300))


@pytest.mark.parametrize("cluster", [f"retention:\n- {{max: 90d}}\n{EXCEPTIONS}"], indirect=True, ids=["300"])
def test_many_tenants_may_have_a_retention_limit_of_their_own(cluster):
    assert "[tenants/above-maximum]" in cluster.write(tenants(IN_BRACES, "2400h", size=200_000)).refusal
    assert cluster.write(tenants(IN_BRACES, size=200_000)).is_allowed
