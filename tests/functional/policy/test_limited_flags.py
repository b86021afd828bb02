"""A workload's flag wins over tempo.yaml, so the policy's limits hold for it too."""

from contextlib import ExitStack
from datetime import date, timedelta

import pytest
from guarded_cluster import RECOMMENDED, GuardedCluster
from support.objects import config_map, modified, mounting, named, tempo_version, with_args, with_container, workload

CONFIG = "storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}\n"
RETENTION_FLAG = "-compactor.compaction.compaction.block-retention"
RANGE = "lossMode: 'off'\nretention: [{min: 20d, max: 60d, reason: ask legal}]\n"


def compactor(retention=None, *modifiers):
    flags = [f"{RETENTION_FLAG}={retention}"] if retention else []
    return workload(named("compactor"), with_args("-target=compactor", *flags), *modifiers)


@pytest.fixture
def cluster_with(certs, tmp_path):
    with ExitStack() as clusters:
        def start(rules, *stored):
            cluster = clusters.enter_context(GuardedCluster(certs, tmp_path, RECOMMENDED + rules))
            cluster.store(config_map({"tempo.yaml": CONFIG}), *stored)
            return cluster
        yield start


def test_no_confirmation_lifts_a_minimum(cluster_with):
    cluster = cluster_with("ownersConfirm: true\nretention: [{min: 20d, reason: ask legal}]\n", compactor("720h"))
    refusal = cluster.write(compactor("72h")).refusal
    assert f"The flag {RETENTION_FLAG} breaks a limit of the policy: the retention must be at least 20d. Change the flag." in refusal
    assert refusal.endswith("The policy says: ask legal")
    assert "confirm" not in refusal
    entry = f"code=change/loses-traces newValue=3d until={date.today() + timedelta(days=2)}"
    cluster.store(config_map({"cut": entry}, named("tempo-admission-confirmations")))
    refusal = cluster.write(compactor("72h")).refusal
    assert "tenants/below-minimum" in refusal and "change/loses-traces" not in refusal


def test_a_flag_can_go_once_the_file_meets_the_limit(cluster_with):
    cluster = cluster_with(RANGE, compactor("720h"))
    assert "first set compactor.compaction.block_retention in tempo.yaml" in cluster.write(compactor()).refusal
    assert cluster.write(config_map({"tempo.yaml": CONFIG + "compactor: {compaction: {block_retention: 720h}}"})).is_allowed
    assert cluster.write(compactor()).is_allowed


def test_a_flag_may_not_stop_the_compactor(cluster_with):
    cluster = cluster_with(RANGE, compactor("720h"))
    assert "tenants/unlimited" in cluster.write(compactor("720h", with_args("-compactor.disabled"))).refusal


def test_a_variable_in_the_flag_counts(cluster_with):
    def keeping(retention):
        return compactor("$(KEEP)", with_container(env=[{"name": "KEEP", "value": retention}]))

    assert "tenants/above-maximum" in cluster_with(RANGE, keeping("720h")).write(keeping("7200h")).refusal


def test_a_flag_counts_beside_a_file_that_was_not_read(cluster_with):
    cluster = cluster_with(RANGE, compactor("720h"))
    cluster.api.faults["tempo"] = [lambda handler: handler.answer(403, {})] * 2
    assert "tenants/above-maximum" in cluster.write(compactor("7200h")).refusal
    assert cluster.write(compactor("800h")).is_allowed


def test_a_new_workload_and_a_dry_run_are_warned_once(cluster_with):
    cluster = cluster_with(RANGE)
    for written in (cluster.write(compactor("72h")), cluster.write(compactor("48h"), dry_run=True)):
        (warning,) = written.warnings
        assert written.is_allowed and RETENTION_FLAG in warning


def test_a_limit_in_audit_says_nothing(cluster_with):
    written = cluster_with("retention: [{max: 60d, mode: audit}]\n", compactor("720h")).write(compactor("7200h"))
    assert written.is_allowed and not written.warnings


@pytest.mark.parametrize("retention", [None, "72h"])
@pytest.mark.parametrize("edit", [tempo_version("2.10.7"), with_args("-log.level=warn"), mounting({"conf": "other"})])
def test_an_old_breach_blocks_no_other_edit(cluster_with, retention, edit):
    other = config_map({"tempo.yaml": CONFIG + "compactor: {compaction: {block_retention: 1h}}"}, named("other"))
    assert cluster_with(RANGE, compactor(retention), other).write(modified(compactor(retention), edit)).is_allowed


def test_a_refusal_shows_nothing_of_the_tenants(cluster_with):
    files = {"tempo.yaml": CONFIG + "multitenancy_enabled: true\noverrides: {per_tenant_override_config: /conf/overrides.yaml}",
             "overrides.yaml": "overrides: {bank-marked: {}, bank-other: {}}"}
    cluster = cluster_with("lossMode: 'off'\nretention: [{min: 20d, tenants: [bank-*]}]\n", config_map(files), compactor("720h"))
    written = cluster.write(compactor("72h"))
    assert written.refusal.startswith("1 error") and "marked" not in str(written)
