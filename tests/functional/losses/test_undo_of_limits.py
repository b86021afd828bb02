"""A prompt undo may restore what breaks a limit, and nothing else that the policy refuses."""

import re
from dataclasses import replace

import pytest
import yaml
from guarded_cluster import RECORD, GuardedCluster, edited
from support.sequences.releases import START, Values, config_of, runtime_of
from support.writes import tenants

RATE = "ingestion.rate_limit_bytes"


def capped(**rule):
    return {"severity": {"configmap/defaults-above-limit": "error"},
            "tenants": [{"name": "overrides", "limits": [{"path": RATE, "max": "9MB"}], **rule}]}


LOW_DEFAULT = edited(config_of(START), "defaults: {}", "defaults: {ingestion: {rate_limit_bytes: 9000000}}")
ENTRY = tenants({"mail": 12}), tenants({"mail": 9})
# A policy, what is stored, and the change that is undone.
REPAIRS = {
    "an entry": (capped(), *ENTRY),
    "a large step": (capped(changes={"maxChange": [{"path": RATE, "percent": 10}]}), *ENTRY),
    "more entries than a report lists": (capped(), *(tenants({f"t{n}": rate for n in range(120)}) for rate in (12, 9))),
    "a default": (capped(), config_of(START), LOW_DEFAULT),
    "tempo.yaml": ({"configs": [{"name": "config", "limits": [{"path": f"overrides.defaults.{RATE}", "max": "9MB"}]}]},
                   config_of(START), LOW_DEFAULT),
    "a retention": ({"retention": [{"min": "60d"}]}, config_of(START), config_of(replace(START, retention=60))),
}


@pytest.fixture
def changed(certs, tmp_path):
    clusters = []

    def start(rules, stored, change):
        clusters.append(GuardedCluster(certs, tmp_path, yaml.safe_dump({"extends": "recommended"} | rules)))
        clusters[0].store(runtime_of(START), stored)
        assert clusters[0].write(change).refusal == ""
        return clusters[0]

    yield start
    clusters[0].__exit__()


@pytest.mark.parametrize("name", REPAIRS)
def test_it_passes_with_a_warning_for_an_hour(changed, name):
    cluster, stored = changed(*REPAIRS[name]), REPAIRS[name][1]
    undone = cluster.write(stored, dry_run=True)
    assert undone.is_allowed and "because it undoes the last change" in str(undone.warnings), undone
    annotations = cluster.stored[stored["metadata"]["name"]]["metadata"]["annotations"]
    seconds, rest = annotations[RECORD].split("-", 1)
    annotations[RECORD] = f"{int(seconds) - 3700}-{rest}"
    assert not cluster.write(stored).is_allowed


@pytest.mark.parametrize(("rules", "stored", "change"), [(capped(ratchet=False), *ENTRY),
                                                         (capped(ratchet=False), config_of(START), LOW_DEFAULT)])
def test_it_needs_the_ratchet(changed, rules, stored, change):
    assert "9MB" in changed(rules, stored, change).write(stored).refusal


@pytest.mark.parametrize(("rules", "code"), [
    (capped(allowedChangers=["somebody-else"]), "tenants/changer-not-allowed"),
    (capped() | {"lossMode": "warn"}, "tenants/above-maximum")])
def test_it_excuses_no_writer_and_rests_on_no_unverified_record(changed, certs, tmp_path_factory, rules, code):
    recorded = changed(capped(), *ENTRY).stored["tempo"]
    with GuardedCluster(certs, tmp_path_factory.mktemp("other"), yaml.safe_dump({"extends": "recommended"} | rules)) as cluster:
        cluster.store(recorded)
        assert code in cluster.write(ENTRY[0]).refusal


def test_a_minimum_holds_for_a_tenant_that_has_come_to_rely_on_the_change(changed):
    cluster = changed({"retention": [{"min": "90d"}]}, config_of(START), config_of(Values(retention=90)))
    assert cluster.write(runtime_of(Values())).is_allowed
    assert "tenants/below-minimum" in cluster.write(config_of(START)).refusal


@pytest.mark.parametrize("name", REPAIRS)
def test_another_user_is_told_to_change_it_in_git(changed, name):
    assert "just corrected in the cluster, so change it in Git too" in changed(*REPAIRS[name]).write(REPAIRS[name][1], user="sync").refusal


def with_writer(part):
    def rewrite(one):
        annotations = one["metadata"]["annotations"]
        assert len(annotations[RECORD]) <= 200 and annotations[RECORD].count(".") == 5
        annotations[RECORD] = re.sub(r"-\w+", part, annotations[RECORD], count=1)

    return rewrite


def test_nobody_can_record_a_change_under_another_name(changed):
    cluster = changed(capped(), *ENTRY)
    alice = re.search(r"-\w+", cluster.stored["tempo"]["metadata"]["annotations"][RECORD])[0]
    assert "configmap/bad-record" in cluster.write(tenants({"mail": 8}), user="sync", between=with_writer(alice)).refusal
    assert cluster.write(tenants({"mail": 8}), between=with_writer(alice)).is_allowed


@pytest.mark.parametrize(("user", "between"), [("sync", None), ("alice", with_writer(""))], ids=["another writer", "no writer"])
@pytest.mark.parametrize(("rules", "passes"), [({}, True), ({"retention": [{"min": "60d"}]}, False)])
def test_any_other_record_excuses_a_loss_and_no_limit(changed, user, between, rules, passes):
    cluster = changed(rules, config_of(START), config_of(START))
    assert cluster.write(config_of(replace(START, retention=60)), user=user, between=between).is_allowed
    assert cluster.write(config_of(START)).is_allowed == passes
