"""Losses that one object does not show: behind an unread file, a missing label, a variable, a mount or a dropped subchart."""

import json
import random
from dataclasses import replace
from pathlib import PurePosixPath

import pytest
import yaml
from changed_installations import printed_suppressions
from guarded_cluster import RECORD
from small_release import Cluster, check
from support.sequences.hidden_losses import (
    CHANGES,
    DEFAULTS_LOST,
    LOSS,
    METRICS,
    MINIO,
    MOUNTED,
    NOT_KNOWN,
    QUOTAS,
    RETENTION_FLAG,
    SECRET,
    UNLABELLED,
    Install,
    entry,
    kept_for,
)

NO_VOLUME = "manifest/no-volume"


@pytest.fixture
def cluster(certs, tmp_path):
    with Cluster(certs, tmp_path, "extends: default\n") as guarded:
        yield guarded


@pytest.mark.parametrize("name", CHANGES)
def test_the_webhook_refuses_only_the_harmful_change(cluster, name):
    change = CHANGES[name]
    cluster.install(change.before)
    assert not cluster.upgrade(change.harmless)
    cluster.install(change.before)
    refusal = cluster.upgrade(change.harmful)
    assert change.code in refusal and change.advice in refusal
    cluster.confirm(printed_suppressions(refusal))
    assert not cluster.upgrade(change.corrected or change.harmful)


@pytest.mark.parametrize("name", CHANGES)
def test_check_fails_only_the_harmful_change(tmp_path, name):
    change = CHANGES[name]
    assert check(tmp_path, change.harmless, change.before)[0] == 0
    assert check(tmp_path, change.harmful, change.before)[0] == 1


@pytest.mark.parametrize("code", [403, 500])
@pytest.mark.parametrize("edit", [{"tenants": {"mail": entry("2000h")}}, {"flags": (f"{RETENTION_FLAG}=2000h",)}])
def test_after_a_failed_read_a_second_try_passes(cluster, code, edit):
    before = Install(tenants={"mail": entry()})
    cluster.install(before)
    cluster.fail_reads_of("pier-tempo-config", code)
    refusal = cluster.upgrade(replace(before, **edit))
    assert "so try again" in refusal and "Secret" not in refusal
    cluster.api.faults.clear()
    assert not cluster.upgrade(replace(before, **edit))


def test_a_config_map_with_another_name_is_found_by_following_the_refusal(certs, tmp_path_factory):
    def refusal(rules):
        with Cluster(certs, tmp_path_factory.mktemp("webhook"), f"extends: default\n{rules}") as cluster:
            config = Install().config()
            config["metadata"]["name"] = "settings"
            cluster.store(config, Install().runtime())
            return cluster.write(Install(tenants={"maps": entry()}).runtime()).refusal

    assert "is not 'pier-tempo-config', name it in the policy's tempo.neighbours" in refusal("")
    assert not refusal("tempo: {neighbours: [{config: settings, overrides: pier-tempo-runtime}]}\n")


def test_the_only_tenant_cannot_get_its_first_entry_unseen(cluster):
    cluster.install(SECRET)
    assert NOT_KNOWN in cluster.upgrade(replace(SECRET, tenants=SECRET.tenants | {"single-tenant": entry("12h")}))


@pytest.mark.parametrize("others", [{}, {"*": entry("12h")}])
def test_removing_an_entry_without_a_retention_beside_a_secret_only_warns(cluster, others):
    cluster.install(replace(SECRET, tenants={"mail": entry()} | others))
    removed = cluster.write(replace(SECRET, tenants=others).runtime())
    assert removed.is_allowed and NOT_KNOWN in str(removed.warnings)


@pytest.mark.parametrize(("before", "is_refused"), [
    (replace(MINIO, endpoint="pier-minio.tempo.svc:9000"), True), (replace(MINIO, endpoint="${STORE}"), True),
    (replace(MINIO, is_in_secret=True), True), (replace(MINIO, has_minio=False), False),
    (replace(MINIO, endpoint="pier-minio2:9000"), False), (replace(MINIO, major=3), False)])
def test_only_the_minio_that_holds_the_traces_needs_a_confirmation(cluster, before, is_refused):
    cluster.install(before)
    assert (LOSS in cluster.upgrade(replace(before, major=3, has_minio=False))) == is_refused


def test_a_minio_of_another_release_stays(cluster):
    cluster.install(MINIO)
    cluster.stored["pier-minio"]["metadata"]["labels"]["release"] = "pier-minio"
    assert not cluster.upgrade(replace(MINIO, major=3, has_minio=False))


def test_without_labels_other_errors_and_old_empty_tenants_only_warn(cluster):
    before = replace(UNLABELLED, tenants={"mail": entry("1080h"), "maps": None})
    for tenants in ({"mail": entry("1080h") | {"typo": 1}}, {"mail": entry()}, {"mail": entry("2000h"), "maps": None}):
        cluster.install(before)
        written = cluster.write(replace(before, tenants=tenants).runtime())
        assert written.is_allowed and written.warnings
    cluster.stored.clear()
    assert cluster.write(before.runtime()).is_allowed, "a backup can be restored"


def test_many_other_findings_hide_no_empty_tenant(cluster):
    noise = {f"team-{number}": {"global": {"max_bytes_per_trace": 1}} for number in range(300)}
    cluster.install(UNLABELLED)
    assert "overrides/null-tenant" in cluster.upgrade(replace(UNLABELLED, tenants=UNLABELLED.tenants | noise | {"zoo": None}))


@pytest.mark.parametrize("name", ["tempo-neighbours", "tempo-loki-runtime"])
@pytest.mark.parametrize("field", ["retention_period", "compactor_blocks_retention_period"])
def test_the_files_of_loki_and_mimir_pass_untouched(cluster, name, field):
    def runtime(period, **others):
        text = yaml.safe_dump({"overrides": {"mail": {field: period, "max_query_parallelism": 8}, **others}})
        return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"overrides.yaml": text}}

    cluster.store(runtime("744h"))
    written = cluster.write(runtime("24h", maps=None))
    assert written.is_allowed and not written.warnings and RECORD not in str(cluster.stored)


@pytest.mark.parametrize("seed", range(4))
def test_exactly_the_entries_that_stop_metrics_are_refused(cluster, seed):
    draw = random.Random(seed)

    def processors_of(tenant, install):
        applied = install.tenants.get(tenant, install.tenants.get("*", install.defaults))
        is_used = install.has_generator and (install.is_multitenant or tenant != "maps")
        return applied.get("metrics_generator", {}).get("processors") if is_used else None

    for _ in range(25):
        tenants = {name: entry(processors=draw.choice([None, [], ["service-graphs"]]))
                   for name in draw.sample(["*", "maps"], draw.randint(0, 2))}
        before = replace(draw.choice([METRICS, Install()]), tenants=tenants, has_generator=draw.random() < 0.8,
                         is_multitenant=draw.random() < 0.8)
        name, processors = draw.choice(["*", "maps", "single-tenant"]), draw.choice([None, None, []])
        cluster.install(before)
        written = cluster.write(replace(before, tenants=tenants | {name: entry(processors=processors)}).runtime())
        stops_metrics = name not in tenants and processors is None and bool(processors_of(name, before))
        assert (DEFAULTS_LOST in written.refusal) == stops_metrics == (not written.is_allowed), (before, name, processors)


def test_a_stopped_tenant_and_an_undo_need_no_processors(cluster):
    cluster.install(METRICS)
    assert not cluster.upgrade(replace(METRICS, tenants={"maps": {"ingestion": {"rate_limit_bytes": 0, "burst_size_bytes": 0}}}))
    old = replace(METRICS, tenants={"maps": entry()})
    cluster.install(old)
    assert not cluster.upgrade(METRICS) and not cluster.upgrade(old)


def test_the_first_response_names_the_processors_and_all_else(cluster):
    before = replace(METRICS, defaults=METRICS.defaults | {"read": {"max_search_duration": "2h"}})
    cluster.install(before)
    refusal = cluster.upgrade(replace(before, tenants={"maps": {"ingestion": QUOTAS["ingestion"]}}))
    assert all(name in refusal for name in ("processors", "read.max_search_duration", "global.max_bytes_per_trace"))


@pytest.mark.parametrize(("rules", "labels"), [
    ("tenants: [{name: overrides, limits: [{path: metrics_generator.processors, forbidden: true}]}]\n", {}),
    ("severity: {configmap/defaults-lost: warning}\n", {}), ("", {"app.kubernetes.io/managed-by": "tempo-operator"})])
def test_lost_processors_only_warn_where_the_writer_cannot_or_need_not_set_them(certs, tmp_path, rules, labels):
    with Cluster(certs, tmp_path, f"extends: default\n{rules}") as cluster:
        cluster.install(METRICS)
        runtime = replace(METRICS, tenants={"maps": entry()}).runtime()
        runtime["metadata"]["labels"] |= labels
        written = cluster.write(runtime)
        assert written.is_allowed and DEFAULTS_LOST in str(written.warnings)


FROM_SECRET = ({"name": "KEEP", "valueFrom": {"secretKeyRef": {"name": "settings", "key": "long"}}},)


@pytest.mark.parametrize(("moved", "later"), [
    ({"env": kept_for("1080h")}, {"env": kept_for("12h")}),
    ({"env": kept_for("1080h")}, {"env": FROM_SECRET}),
    ({"env": FROM_SECRET}, {"env": kept_for("12h")}),
    ({"env": FROM_SECRET}, {"env": json.loads(json.dumps(FROM_SECRET).replace("long", "short"))}),
    ({"retention": "${KEEP:-1080h}"}, {"retention": "${KEEP:-12h}"}),
    ({"env": kept_for("1080h")}, {"retention": "${SHORT}", "env": ({"name": "SHORT", "value": "12h"},)})])
def test_unknown_confirms_the_move_into_a_variable_and_no_later_cut(cluster, tmp_path, moved, later):
    variable = replace(Install(retention="${KEEP}"), **moved)
    cut = replace(variable, **later)
    cluster.install(Install())
    of_move = printed_suppressions(cluster.write(variable.config()).refusal)
    assert [one["newValue"] for one in of_move] == ["unknown"]
    cluster.confirm(of_move)
    assert not cluster.upgrade(variable)
    assert check(tmp_path, variable, Install(), of_move)[0] == 0 and check(tmp_path, cut, variable, of_move)[0] == 1

    refusal = cluster.write(cut.config()).refusal or cluster.write(cut.workload()).refusal
    assert refusal
    cluster.confirm(of_move + printed_suppressions(refusal))
    assert not cluster.upgrade(cut), "one confirmation covers both objects"


@pytest.mark.parametrize("seed", range(3))
def test_a_mount_is_refused_exactly_if_tempo_gets_another_directory(cluster, seed):
    draw = random.Random(seed)

    def drawn():
        mount = {"mountPath": draw.choice(["/var", "/var/tempo/", "/var/tempo/store", "/var/tempo//store/blocks"]),
                 "subPath": draw.choice(["", "store", "store/blocks/", "tempo"])}
        return replace(MOUNTED, mount=mount), mount["subPath"] / PurePosixPath(MOUNTED.path).relative_to(mount["mountPath"])

    for _ in range(25):
        (before, old_directory), (after, new_directory) = drawn(), drawn()
        cluster.install(before)
        assert cluster.write(after.workload()).is_allowed == (old_directory == new_directory), (before.mount, after.mount)


@pytest.mark.parametrize("root", ["/data", "/var/tempo/kept"])
def test_moving_the_mount_with_the_path_is_no_certain_loss_and_needs_one_confirmation(cluster, tmp_path, root):
    after = replace(MOUNTED, path=f"{root}/store/blocks", mount={"mountPath": root})
    exit_code, report = check(tmp_path, after, MOUNTED)
    assert exit_code == 1 and NOT_KNOWN in report and LOSS not in report
    cluster.install(MOUNTED)
    of_webhook = printed_suppressions(cluster.write(after.config()).refusal)
    assert of_webhook and NOT_KNOWN not in check(tmp_path, after, MOUNTED, of_webhook)[1]
    cluster.confirm(printed_suppressions(report))
    assert not cluster.upgrade(after)


IN_POD = Install(path="/var/tempo/blocks", retention="25h")


@pytest.mark.parametrize(("install", "is_reported"), [
    (IN_POD, True), (replace(IN_POD, retention="24h", tenants={"mail": entry("48h")}), True),
    (replace(IN_POD, retention="1h", flags=(f"{RETENTION_FLAG}=48h",)), True),
    (replace(IN_POD, retention="24h"), False), (replace(IN_POD, retention=None), False), (replace(IN_POD, path=""), False),
    (replace(IN_POD, mount={"mountPath": "/var/tempo"}), False),
    (replace(IN_POD, mount={"mountPath": "/var/tempo"}, volume={"emptyDir": {}}), False)])
def test_a_long_retention_without_a_volume_warns_once_and_fails_nothing(cluster, tmp_path, install, is_reported):
    created = [cluster.write(one) for one in install.objects()]
    warnings = str([one.warnings for one in created])
    assert all(one.is_allowed for one in created)
    assert warnings.count("lost with the pod") == warnings.count("mount an emptyDir") == (NO_VOLUME in warnings) == is_reported
    assert NO_VOLUME not in str(cluster.write(replace(install, flags=(*install.flags, "-log.level=warn")).workload()))
    exit_code, report = check(tmp_path, install)
    assert exit_code == 0 and (NO_VOLUME in report) == is_reported


def test_no_policy_refuses_a_workload_for_its_missing_volume(certs, tmp_path):
    with Cluster(certs, tmp_path, f"extends: default\nseverity: {{{NO_VOLUME}: error}}\n") as cluster:
        created = [cluster.write(one) for one in IN_POD.objects()]
        assert all(one.is_allowed for one in created) and NO_VOLUME in str(created[-1].warnings)
