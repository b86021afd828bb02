"""One change, written as a ConfigMap, as a workload's flag and as a TempoStack, under drawn modes, limits and ratchets.

The oracle is the model of test_promise.py. POLICIES=1000 draws more.
"""

import json
import os
import random
from collections import Counter
from copy import deepcopy
from itertools import product

import pytest
import yaml
from guarded_cluster import GuardedCluster
from support import policy_model as model
from support.draws import draws
from support.objects import TEMPO, config_map, modified, named, tempo_stack, with_args, with_container, with_labels, with_spec, workload
from support.policy_model import CONFIG_MAP, TEMPO_STACK, WORKLOAD

POLICIES = int(os.environ.get("POLICIES", draws(12, 30)))
RATE = "ingestion.rate_limit_bytes"
VERSION = with_labels({"app.kubernetes.io/version": "2.10.8"})
STORAGE = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}}}
DEFAULTS = {"ingestion": {"ingestionRateLimitBytes": 1}}  # Tempo's own would break every cap.
OTHER_EDIT = {CONFIG_MAP: with_labels({"team": "b"}), WORKLOAD: with_container(env=[{"name": "GOGC", "value": "80"}]),
              TEMPO_STACK: with_spec(storageSize="20Gi")}


def with_retention(kind, days):
    hours = f"{days * 24}h"
    if kind == CONFIG_MAP:
        settings = {"compactor": {"compaction": {"block_retention": hours}},
                    "overrides": {"defaults": {"ingestion": {"rate_limit_bytes": 1}}}}
        return config_map({"tempo.yaml": json.dumps(STORAGE | settings)}, VERSION)
    if kind == WORKLOAD:
        return workload(with_args("-target=compactor", f"-compactor.compaction.compaction.block-retention={hours}"))
    return tempo_stack(with_spec(retention={"global": {"traces": hours}}, limits={"global": DEFAULTS}))


def with_rate(kind, rate):
    if kind == CONFIG_MAP:
        entry = {"ingestion": {"rate_limit_bytes": rate, "burst_size_bytes": 100}}
        return config_map({"overrides.yaml": json.dumps({"overrides": {"shop": entry}})}, VERSION)
    limits = {"global": DEFAULTS, "perTenant": {"shop": {"ingestion": {"ingestionRateLimitBytes": rate, "ingestionBurstSizeBytes": 100}}}}
    tenants = {"mode": "static", "authentication": [{"tenantName": "shop", "tenantId": "shop"}]}
    return modified(with_retention(kind, 20), with_spec(limits=limits, tenants=tenants))


# Each setting has its builder, its oracle, the kinds that can hold it, and its values.
SETTINGS = {"retention": (with_retention, model.refuses_retention, (CONFIG_MAP, WORKLOAD, TEMPO_STACK), (3, 20, 90)),
            "rate": (with_rate, model.refuses_rate, (CONFIG_MAP, TEMPO_STACK), (10, 30, 50))}
WRITES = [(setting, kind, stored, written) for setting, (_, _, kinds, values) in SETTINGS.items()
          for kind, stored, written in product(kinds, (None, *values), values)]


def draw_retention(draw, mode):
    return draw.choice([{"min": "7d"}, {"max": "30d"}, {"min": "7d", "max": "30d"}]) | {"mode": mode}


def draw_cap(draw, mode):
    return {"path": RATE, "max": draw.choice([20, 40]), "mode": mode}


def draw_policy(draw):
    def mode(*more):
        return draw.choice(["enforce"] * 4 + ["warn", "audit", *more])

    def rule(name):
        return {"name": name, "mode": mode(), "ratchet": draw.random() < 0.6}

    return {"extends": "recommended", "workloadMode": mode("off"), "operatorMode": mode("off"), "lossMode": mode("off", "off"),
            "retention": [draw_retention(draw, mode()) for _ in range(draw.randint(0, 2))], "configs": [rule("config")],
            "tenants": [rule("overrides") | {"limits": [draw_cap(draw, mode()) for _ in range(draw.randint(0, 2))]}]}


def with_trials(draw, policy):
    """Returns the policy with more limits and rules, none of which enforces."""
    tried, mode = deepcopy(policy), draw.choice(["audit", "warn"])
    rule = {"selector": {"matchLabels": TEMPO}, "mode": mode, "ratchet": draw.random() < 0.5}
    additions = [
        (tried["retention"], draw_retention(draw, mode)),
        (tried["tenants"][0]["limits"], draw_cap(draw, mode)),
        (tried["tenants"], rule | {"name": "tried-tenants", "key": "overrides.yaml", "format": "overrides",
                                   "limits": [draw_cap(draw, "enforce")], "tenantIds": {"allow": ["team-*"]},
                                   "changes": {"maxChange": [{"path": RATE, "percent": 10}]}}),
        (tried["configs"], rule | {"name": "tried-config", "key": "tempo.yaml",
                                   "limits": [{"path": "storage.trace.backend", "allowed": ["azure"]}]})]
    for parts, addition in draw.sample(additions, draw.randint(1, 3)):
        parts.append(addition)
    return tried


@pytest.fixture
def refusals_under(certs, tmp_path_factory):
    """refusals_under(policy, writes) returns the refusal of each write that gets one."""
    def refusal_of(cluster, setting, kind, stored, written):
        build = SETTINGS[setting][0]
        cluster.stored.clear()
        cluster.store(with_retention(CONFIG_MAP, 400))  # The workload mounts it, and its breach must not count.
        if stored is not None:
            cluster.store(modified(build(kind, stored), named("lake")))
        return cluster.write(modified(build(kind, written), named("lake"), OTHER_EDIT[kind])).refusal

    def refusals(policy, writes):
        with GuardedCluster(certs, tmp_path_factory.mktemp("cluster"), yaml.safe_dump(policy)) as cluster:
            return {write: refusal for write in writes if (refusal := refusal_of(cluster, *write))}
    return refusals


def test_every_kind_gets_the_verdict_of_the_model(refusals_under):
    seen = Counter()
    for draw in map(random.Random, range(POLICIES)):
        policy, writes = draw_policy(draw), draw.sample(WRITES, 24)
        refused = refusals_under(policy, writes)
        for write in writes:
            setting, kind, stored, written = write
            is_refused = SETTINGS[setting][1](policy, kind, stored, written)
            assert (write in refused) == is_refused, json.dumps([write, refused.get(write), policy])
            seen[setting, kind, write in refused] += 1
    assert len(seen) == 10, seen


def test_a_limit_or_rule_that_is_only_tried_refuses_nothing(refusals_under):
    for draw in map(random.Random, range(POLICIES // 2)):
        policy, writes = draw_policy(draw), draw.sample(WRITES, 24)
        tried = with_trials(draw, policy)
        assert refusals_under(tried, writes).keys() == refusals_under(policy, writes).keys(), json.dumps(tried)
