"""A printed confirmation covers its own change and no other, in the policy and in the namespace's ConfigMap."""

import datetime
import itertools
import json
import re
from dataclasses import replace

import pytest
import yaml
from changed_installations import printed_suppressions
from guarded_cluster import RECOMMENDED, GuardedCluster, edited
from reviews import review
from rollouts import STORAGE, workload
from support.objects import modified, pod_of
from support.program import run
from support.sequences.releases import START, Values, config_of, objects_of

OWNERS = RECOMMENDED + "ownersConfirm: true\n"
NAME = "tempo-admission-confirmations"
BASE = Values(retention=200, defaults=40, tenants={"billing": 90, "shop": 90, "ads": None})
RUNTIME, CONFIG, *_ = objects_of(BASE)
CUT = config_of(replace(BASE, retention=10))
LOSSES = {
    "process": CUT,
    "defaults": config_of(replace(BASE, defaults=10)),
    "one tenant": objects_of(replace(BASE, tenants=BASE.tenants | {"shop": 10}))[0],
    "another tenant": objects_of(replace(BASE, tenants=BASE.tenants | {"billing": 10}))[0],
    "bucket": edited(CONFIG, "spans", "north"),
    "another bucket": edited(CONFIG, "spans", "south"),
    "bucket and prefix": edited(CONFIG, "spans", r"north\n      prefix: old"),
    "variable bucket": edited(CONFIG, "spans", "${WHERE}"),
    "variable retention": edited(CONFIG, "4800h", "${KEEP}"),
    "another release": edited(CUT, "pier-", "dock-"),
}


def in_days(days):
    return datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days)


def store_entries(cluster, entries):
    cluster.store({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": NAME}, "data": dict(entries)})


def confirm(cluster, refused):
    assert not refused.is_allowed
    if entries := re.findall(r"--from-literal=(\S+)='(.*?)'", refused.refusal):
        store_entries(cluster, entries)
    else:
        cluster.confirm(refused.confirmations)


def attempt(cluster, one):
    cluster.store(RUNTIME, CONFIG, *edited([RUNTIME, CONFIG], "pier-", "dock-"))
    return cluster.write(one, phases=["validate"])


@pytest.fixture(params=[RECOMMENDED, OWNERS], ids=["policy", "owners"])
def cluster(certs, tmp_path, request):
    with GuardedCluster(certs, tmp_path, request.param) as guarded:
        yield guarded


@pytest.fixture
def owned(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, OWNERS + "retention: [{min: 5d}]\n") as guarded:
        yield guarded


def test_each_confirmation_admits_only_its_own_loss(cluster):
    for name, one in LOSSES.items():
        confirm(cluster, attempt(cluster, one))
        assert [other for other in LOSSES if attempt(cluster, LOSSES[other]).is_allowed] == [name]


def test_a_cut_is_confirmed_with_the_steps_on_its_way(cluster):
    confirm(cluster, attempt(cluster, CUT))
    for before, after in itertools.combinations((300, 200, 50, 10, 9), 2):
        cluster.store(config_of(replace(BASE, retention=before)))
        assert cluster.write(config_of(replace(BASE, retention=after))).is_allowed == (before <= 200 and after >= 10)


def test_a_confirmed_rollout_may_not_drop_its_volume(cluster):
    def on(file, volume):
        def mount(one):
            pod_of(one)["volumes"].append({"name": "data", **volume})
            pod_of(one)["containers"][0]["volumeMounts"].append({"name": "data", "mountPath": "/var/tempo"})
        return modified(workload(mounts={"conf": file}), mount)

    claim = {"persistentVolumeClaim": {"claimName": "blocks"}}
    for name, keep in (("long", "900h"), ("short", "90h")):
        text = STORAGE + f"compactor: {{compaction: {{block_retention: {keep}}}}}"
        cluster.store(CONFIG | {"metadata": {"name": name}, "data": {"tempo.yaml": text}})
    cluster.store(on("long", claim))
    confirm(cluster, cluster.write(on("short", claim)))
    assert cluster.write(on("short", claim)).is_allowed
    assert not cluster.write(on("short", {"emptyDir": {}})).is_allowed


def test_the_entries_of_a_pull_request_hold_for_each_write(cluster, tmp_path):
    after = Values(retention=4, tenants={"billing": None})
    for name, values in (("base", START), ("head", after)):
        (tmp_path / name).mkdir()
        (tmp_path / name / "all.yaml").write_text(yaml.safe_dump_all(objects_of(values)))
    cluster.store(*objects_of(START))
    cluster.confirm(printed_suppressions(run("check", "head", "--base", "base", cwd=tmp_path).stdout.decode()))
    assert all(cluster.write(one).is_allowed for one in objects_of(after))


def test_a_refusal_has_the_safe_edit_and_then_one_confirmation(cluster):
    values = Values(retention=2, defaults=77)
    cluster.store(*objects_of(values))
    refused = cluster.write(objects_of(replace(values, tenants={"noisy": None}))[0])
    said = refused.refusal + str(refused.warnings)
    assert said.index("set compaction.block_retention") < said.index("tenants --cluster -n tempo") < said.index("newValue")
    assert said.count("newValue") == 1 and not re.search(r"\b(77d|1848h)", said)


def test_an_owners_entry_names_one_change_and_a_near_day(owned):
    valid = f"code=change/loses-traces newValue=10d until={in_days(3)}"
    for entry in (valid, valid.replace(" newValue=10d", ""), valid.split(" until")[0], f"{valid} tenant=shop", "", "{",
                  *(valid.replace(str(in_days(3)), str(in_days(days))) for days in (-2, 40))):
        store_entries(owned, {"a": entry})
        assert attempt(owned, CUT).is_allowed == (entry == valid), entry


def test_an_owner_cannot_lift_a_limit_of_the_policy(owned):
    short = objects_of(replace(BASE, tenants=BASE.tenants | {"shop": 1}))[0]
    codes = set(re.findall(r"\[(\w+/[\w-]+)\]", attempt(owned, short).refusal))
    store_entries(owned, {f"e{i}": f"code={code} tenants=shop newValue=1d until={in_days(3)}" for i, code in enumerate(codes)})
    answer = attempt(owned, short)
    assert not answer.is_allowed and "change/" not in answer.refusal


def test_a_confirmed_loss_is_in_the_audit_log(owned):
    confirm(owned, attempt(owned, CUT))
    assert NAME in owned.server.post("validate", review(CUT, "UPDATE", CONFIG)).review["auditAnnotations"]["confirmed"]


def test_a_failed_read_confirms_nothing(owned):
    confirm(owned, attempt(owned, CUT))
    owned.api.faults[NAME] = [lambda handler: handler.answer(500, {"kind": "Status"})] * 2
    assert not attempt(owned, CUT).is_allowed


def test_the_config_map_counts_only_if_the_policy_says_so(cluster):
    store_entries(cluster, {"a": f"code=change/loses-traces newValue=10d until={in_days(3)}"})
    answer = attempt(cluster, CUT)
    assert answer.is_allowed == (cluster.rules == OWNERS)
    assert answer.is_allowed or "policy.suppressions" in answer.refusal


def test_an_old_value_must_be_a_retention(policy):
    entry = {"code": "change/loses-traces", "oldValue": "a month", "newValue": "1d", "reason": "test"}
    done = run("policy", "validate", policy(f"{RECOMMENDED}suppressions: [{json.dumps(entry)}]"))
    assert done.returncode != 0 and b"must both be retentions" in done.stdout + done.stderr
