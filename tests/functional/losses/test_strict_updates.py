"""What the preset `recommended` makes of single writes that the drawn series do not have."""

from dataclasses import replace

import pytest
from guarded_cluster import GuardedCluster, edited
from rollouts import STORAGE, workload
from support.objects import modified, pod_of
from support.sequences.releases import RETENTION_FLAGS, START, Values, config_of, objects_of, runtime_of

RUNTIME, CONFIG, COMPACTOR, _ = objects_of(START)


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        yield guarded


def assert_needs_confirmation(cluster, one):
    refused = cluster.write(one)
    assert not refused.is_allowed and refused.confirmations, refused
    cluster.confirm(refused.confirmations)
    assert cluster.write(one).is_allowed


def test_a_correct_install_and_upgrade_are_quiet_and_their_dry_runs_brief(cluster):
    for values in (START, replace(START, retention=60), replace(START, retention=60, major=3)):
        for answer in [cluster.write(one, dry_run=True) for one in objects_of(values)]:
            assert answer.is_allowed and len(answer.warnings) <= 1, answer
        for answer in [cluster.write(one) for one in objects_of(values)]:
            assert answer.is_allowed and not answer.warnings, answer


@pytest.mark.parametrize(("old", "new"), [("/runtime-config/", "/elsewhere/"), ("720h", "${KEEP}")])
def test_what_no_review_can_verify_needs_a_confirmation(cluster, old, new):
    cluster.store(RUNTIME, CONFIG)
    assert_needs_confirmation(cluster, edited(CONFIG, old, new))


def test_a_fall_to_the_stored_retention_only_warns_in_a_dry_run_and_quotes_nothing(cluster):
    cluster.store(RUNTIME, config_of(Values(retention=17)))
    tried = cluster.write(runtime_of(Values()), dry_run=True)
    assert tried.is_allowed and tried.warnings
    said = str([tried, cluster.write(runtime_of(Values()))])
    assert "17d" not in said and "408h" not in said
    assert_needs_confirmation(cluster, runtime_of(Values()))


@pytest.mark.parametrize(("folder", "is_allowed"), [("/runtime-config/", True), ("/elsewhere/", False)])
def test_only_tenants_that_tempo_reads_excuse_a_shorter_retention(cluster, folder, is_allowed):
    before, after = (edited(config_of(Values(retention=days)), "/runtime-config/", folder) for days in (30, 2))
    cluster.store(runtime_of(Values(tenants={"*": 30})), before)
    assert cluster.write(after).is_allowed == is_allowed


@pytest.mark.parametrize(("days", "is_allowed"), [(90, True), (30, False)])
def test_the_annotation_of_tempo_tenants_names_the_neighbour(cluster, days, is_allowed):
    named = {"name": "limits", "annotations": {"tempo-admission.io/tempo-config": "pier-config"}}
    before, after = (modified(runtime_of(values), lambda one: one["metadata"].update(named)) for values in (START, Values()))
    cluster.store(before, edited(config_of(Values(retention=days)), "/runtime-config/", "/limits/"))
    assert cluster.write(after).is_allowed == is_allowed


def test_a_literal_variable_is_compared(cluster):
    def keeping(hours):
        one = edited(COMPACTOR, '"-target', '"-config.expand-env=true", "-target')
        pod_of(one)["containers"][0]["env"] = [{"name": "KEEP", "value": f"{hours}h"}]
        return one

    cluster.store(RUNTIME, edited(CONFIG, "720h", "${KEEP}"), keeping(720))
    assert cluster.write(keeping(744)).is_allowed
    assert_needs_confirmation(cluster, keeping(24))


def test_a_claim_does_not_become_an_empty_directory(cluster):
    def on(volume):
        one = workload(mounts={"conf": "pier-config"})
        pod_of(one)["volumes"].append({"name": "data"} | volume)
        pod_of(one)["containers"][0]["volumeMounts"].append({"name": "data", "mountPath": "/var/tempo"})
        return one

    cluster.store(CONFIG | {"data": {"tempo.yaml": STORAGE}}, on({"persistentVolumeClaim": {"claimName": "traces"}}))
    assert_needs_confirmation(cluster, on({"emptyDir": {}}))


def test_the_old_compactor_is_not_restarted_on_the_file_of_tempo_3_but_may_be_scaled_down(cluster):
    cluster.store(RUNTIME, config_of(replace(START, major=3)), COMPACTOR)
    assert "compactor keeps 14 days" in cluster.write(edited(COMPACTOR, "checksum/config", "restartedAt")).refusal
    assert cluster.write(modified(COMPACTOR, lambda one: one["spec"].update(replicas=0))).is_allowed


def test_a_workload_follows_its_file_and_never_holds_it_up(cluster):
    cluster.store(RUNTIME, CONFIG, COMPACTOR)
    moved = edited(COMPACTOR, "pier-config", "pier-next")
    assert "pier-next" in cluster.write(moved).refusal
    assert cluster.write(edited(CONFIG, "pier-config", "pier-next")).is_allowed
    assert cluster.write(moved).is_allowed


def test_the_refusal_of_a_flag_names_it(cluster):
    cluster.store(RUNTIME, CONFIG, COMPACTOR)
    assert "log.levl" in cluster.write(edited(COMPACTOR, '"-target', '"-log.levl=debug", "-target')).refusal


IN_A_SECRET = edited(COMPACTOR, '"configMap": {"name": "pier-config"}', '"secret": {"secretName": "pier-config"}')


def test_a_file_in_a_secret_is_reported_if_no_rule_checks_secrets(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, "extends: default\nconfigs: [{name: config, secrets: false}]\n") as cluster:
        cluster.store(RUNTIME)
        answer = cluster.write(IN_A_SECRET)
    assert answer.is_allowed and "Secret 'pier-config' is not checked" in str(answer.warnings)


def test_only_the_move_into_a_secret_is_reported(cluster):
    cluster.store(RUNTIME, CONFIG, COMPACTOR)
    moved = cluster.write(IN_A_SECRET)
    assert moved.is_allowed and "moves into a Secret" in str(moved.warnings)
    later = cluster.write(with_flag(IN_A_SECRET, "-log.level=debug"))
    assert later.is_allowed and not later.warnings


def test_the_workload_decides_on_flat_tenants_that_come_before_their_file(cluster):
    runtime, config, worker, _ = objects_of(Values(major=3))
    flat = "overrides: {shop: {ingestion_rate_limit_bytes: 5000000, ingestion_burst_size_bytes: 5000000}}"
    assert cluster.write(runtime | {"data": {"overrides.yaml": flat}}).is_allowed
    cluster.store(config)
    assert "manifest/would-not-start" in cluster.write(worker).refusal
    cluster.store(edited(config, "defaults: {}", "enable_legacy_overrides: true"))
    assert cluster.write(worker).is_allowed


def with_flag(one, flag):
    return edited(one, '"-target', f'"{flag}", "-target')


def test_tenants_that_are_too_many_to_compare_hide_no_loss_in_a_workload(cluster):
    many = runtime_of(Values(tenants={f"team-{number}": 90 for number in range(4000)}))
    cluster.store(many, edited(edited(many, "pier-runtime", "other"), "2160h", "24h"), CONFIG, COMPACTOR)
    assert cluster.write(with_flag(COMPACTOR, "-log.level=debug")).is_allowed
    assert not cluster.write(with_flag(COMPACTOR, f"{RETENTION_FLAGS[2]}=1h")).is_allowed
    assert_needs_confirmation(cluster, edited(COMPACTOR, "pier-runtime", "other"))


def test_the_one_warning_of_a_dry_run_is_the_loss(cluster):
    cluster.store(CONFIG, COMPACTOR)
    (warning,) = cluster.write(with_flag(COMPACTOR, "-storage.trace.gcs.bucket=new"), dry_run=True).warnings
    assert "change/loses-traces" in warning
