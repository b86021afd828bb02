"""A change that loses no trace passes, and its harmful twin is still refused."""

import random
import re
from dataclasses import replace

import pytest
from changed_installations import printed_suppressions
from small_release import Cluster, check
from support.sequences.hidden_losses import LOSS, NOT_KNOWN, RETENTION_FLAG, Install, entry

SAME_STORAGE = "still the same storage"
LOCAL = Install(path="/var/tempo/blocks", retention="24h")


@pytest.fixture
def cluster(certs, tmp_path):
    with Cluster(certs, tmp_path, "extends: default\n") as guarded:
        yield guarded


def secret(name, **more):
    return {"secretRef": {"name": name}, **more}


def config_map(name):
    return {"configMapRef": {"name": name}}


def about_losses(written):
    return [warning for warning in written.warnings if "[change/" in warning]


def renamed(one, name):
    return one | {"metadata": one["metadata"] | {"name": name}}


@pytest.mark.parametrize(("name", "path"), [("settings", "/runtime-config/overrides.yaml"), ("pier-tempo-config", "/quotas/overrides.yaml"),
                                            ("pier-tempo-config", "/${QUOTAS}/overrides.yaml")])
def test_a_raised_retention_can_be_undone_although_the_overrides_are_not_found(cluster, name, path):
    def write(retention):
        return cluster.write(renamed(Install(retention=retention, overrides_path=path).config(), name))

    cluster.store(Install().runtime())
    assert write("1080h").is_allowed and write("2000h").is_allowed
    assert LOSS in write("1079h").refusal
    undone = write("1080h")
    assert undone.is_allowed and LOSS in str(undone.warnings)


def test_removing_a_retention_is_refused_although_tempo_yaml_is_not_found(cluster):
    cluster.store(renamed(Install(tenants={"mail": entry("2000h")}).runtime(), "quotas"))
    assert NOT_KNOWN in cluster.write(renamed(Install(tenants={"mail": entry()}).runtime(), "quotas")).refusal


@pytest.mark.parametrize("code", [403, 500])
def test_a_failed_read_does_not_let_an_undo_pass(cluster, code):
    def write(tenants):
        one = renamed(Install(tenants=tenants).runtime(), "quotas")
        one["metadata"]["annotations"] = {"tempo-admission.io/tempo-config": "pier-tempo-config"}
        return cluster.write(one)

    cluster.store(Install(overrides_path="/quotas/overrides.yaml").config())
    assert write({"mail": entry()}).is_allowed and write({"mail": entry("2000h")}).is_allowed
    cluster.fail_reads_of("pier-tempo-config", code)
    assert NOT_KNOWN in write({"mail": entry()}).refusal


VARIABLE = Install(bucket="${BUCKET}", env_from=(config_map("site"), secret("store")))


@pytest.mark.parametrize("before", [VARIABLE, replace(VARIABLE, bucket="spans", endpoint="${STORE}"),
                                    replace(VARIABLE, bucket="spans", flags=("-storage.trace.s3.bucket=$(BUCKET)",))])
@pytest.mark.parametrize("sources", [(*VARIABLE.env_from, secret("kafka")), (secret("kafka"), *VARIABLE.env_from),
                                     (config_map("site"), secret("store-v2"))])
def test_another_secret_in_env_from_only_warns(cluster, tmp_path, before, sources):
    after = replace(before, env_from=sources)
    cluster.install(before)
    written = cluster.write(after.workload())
    assert written.is_allowed and [SAME_STORAGE in warning for warning in about_losses(written)] == [True]
    status, report = check(tmp_path, after, before, fail_on="outage")
    assert status == 0 and SAME_STORAGE in report


@pytest.mark.parametrize("edit", [
    {"env_from": (config_map("site"),)}, {"env_from": (secret("store"), secret("kafka"))},
    {"env_from": (*VARIABLE.env_from, config_map("more"))}, {"env_from": (config_map("other"), secret("store"), secret("kafka"))},
    {"env_from": (secret("store"), config_map("site"))}, {"env_from": (config_map("site"), secret("store", prefix="OLD_"))},
    {"env_from": (*VARIABLE.env_from, secret("kafka")), "flags": ("-storage.trace.s3.prefix=new",)},
    {"env_from": (*VARIABLE.env_from, secret("kafka")), "flags": ("-storage.trace.s3.endpoint=other.example.org",)},
    {"env_from": (*VARIABLE.env_from, secret("kafka")), "env": ({"name": "BUCKET", "value": "other"},)}])
def test_any_other_change_of_the_variable_is_refused(cluster, tmp_path, edit):
    cluster.install(VARIABLE)
    assert "[change/" in cluster.upgrade(replace(VARIABLE, **edit))
    status, report = check(tmp_path, replace(VARIABLE, **edit), VARIABLE, fail_on="outage")
    assert status == 1 and re.search(r"error: .*\[change/", report)


def test_a_retention_from_another_secret_is_refused(cluster):
    cluster.install(replace(VARIABLE, retention="${KEEP}"))
    assert NOT_KNOWN in cluster.upgrade(replace(VARIABLE, retention="${KEEP}", env_from=(*VARIABLE.env_from, secret("kafka"))))


def test_drawn_lists_pass_only_if_no_source_is_lost_or_moved(cluster):
    draw = random.Random(176)
    sources = [secret("a"), secret("b"), secret("c"), config_map("a"), config_map("d")]
    outcomes = set()
    for _ in range(80):
        old, new = (tuple(draw.sample(sources, draw.randrange(4))) for _ in range(2))
        gone, added = ([one for one in ours if one not in theirs] for ours, theirs in ((old, new), (new, old)))
        keeps_order = [one for one in old if one in new] == [one for one in new if one in old]
        is_harmless = keeps_order and len(added) >= len(gone) and all("secretRef" in one for one in gone + added)
        cluster.install(replace(VARIABLE, env_from=old))
        assert cluster.write(replace(VARIABLE, env_from=new).workload()).is_allowed == is_harmless, (old, new)
        outcomes.add(is_harmless)
    assert outcomes == {True, False}


@pytest.mark.parametrize("is_in_secret", [False, True])
def test_tempo_distributed_may_leave_the_local_backend(cluster, tmp_path, is_in_secret):
    before = replace(LOCAL, is_in_secret=is_in_secret)
    cluster.install(before)
    assert LOSS in cluster.write(replace(before, path="/var/tempo/other").config()).refusal
    moved = cluster.write(replace(before, path="").config())
    assert moved.is_allowed and len(about_losses(moved)) == 1
    assert LOSS in cluster.write(replace(before, path="", bucket="other").config()).refusal
    assert "change/" not in check(tmp_path, replace(before, path=""), before)[1]


def test_a_new_label_does_not_let_the_tempo_chart_leave_it(cluster):
    cluster.install(replace(LOCAL, chart="tempo"))
    assert LOSS in cluster.write(replace(LOCAL, path="").config()).refusal


def test_check_announces_the_confirmation_that_the_tempo_chart_needs(cluster, tmp_path):
    before = replace(LOCAL, chart="tempo")
    after = replace(before, path="")
    status, report = check(tmp_path, after, before)
    assert status == 0 and "webhook will ask you to confirm" in report
    assert "webhook will ask" not in check(tmp_path, after, before, printed_suppressions(report))[1]
    cluster.install(before)
    assert LOSS in cluster.upgrade(after)
    cluster.confirm(printed_suppressions(report))
    assert not cluster.upgrade(after)


@pytest.mark.parametrize("chart", ["tempo", "tempo-distributed"])
def test_check_fails_the_same_move_off_a_volume(tmp_path, chart):
    before = replace(LOCAL, chart=chart, mount={"mountPath": "/var/tempo"})
    status, report = check(tmp_path, replace(before, path=""), before, fail_on="outage")
    assert status == 1 and re.search(r"error: .*\[change/loses-traces", report)


@pytest.mark.parametrize(("bucket", "has_traces"), [
    ("minio:9000", False), ("s3://spans", False), ("https://store.example.org/spans", False), ("arn:aws:s3:::spans", False),
    ("ceph_tenant:spans", True), ("old-spans", True), ("${BUCKET:-spans}", True)])
def test_only_a_bucket_that_cannot_exist_is_replaced_without_a_confirmation(cluster, tmp_path, bucket, has_traces):
    before, after = Install(bucket=bucket), Install(endpoint="minio:9000")
    cluster.install(before)
    assert ("[change/" in cluster.upgrade(after)) == has_traces
    assert check(tmp_path, after, before)[0] == has_traces


def test_a_move_to_an_impossible_bucket_is_a_loss(cluster):
    cluster.install(Install())
    assert LOSS in cluster.upgrade(Install(bucket="s3://spans"))


@pytest.mark.parametrize(("was_in_secret", "direction"), [(False, "into"), (True, "out of")])
@pytest.mark.parametrize("major", [2, 3])
def test_a_move_into_or_out_of_a_secret_has_one_warning(cluster, was_in_secret, direction, major):
    cluster.install(Install(major=major, tenants={"mail": entry("2000h")}))
    cluster.store(Install(major=major, is_in_secret=was_in_secret).workload())
    moved = cluster.write(Install(major=major, is_in_secret=not was_in_secret).workload())
    assert moved.is_allowed and [f"moves {direction} a Secret" in warning for warning in about_losses(moved)] == [True]


@pytest.mark.parametrize("was_in_secret", [False, True])
@pytest.mark.parametrize(("old", "new", "is_allowed"), [
    ((f"{RETENTION_FLAG}=1080h",), (f"{RETENTION_FLAG}=12h",), False), ((), (f"{RETENTION_FLAG}=12h",), False),
    (("-storage.trace.s3.bucket=spans",), ("-storage.trace.s3.bucket=other",), False),
    ((f"{RETENTION_FLAG}=1080h",), (f"{RETENTION_FLAG}=2000h",), True)])
def test_a_flag_is_compared_during_that_move(cluster, was_in_secret, old, new, is_allowed):
    cluster.install(Install())
    cluster.store(Install(is_in_secret=was_in_secret, flags=old).workload())
    moved = cluster.write(Install(is_in_secret=not was_in_secret, flags=new).workload())
    assert moved.is_allowed == is_allowed and (is_allowed or LOSS in moved.refusal)
