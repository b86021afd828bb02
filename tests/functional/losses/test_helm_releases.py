"""The webhook refuses a Helm release as a whole if it would refuse one of its writes, and allows it if it cannot tell."""

import re
from dataclasses import replace

import pytest
from announced_releases import OWNERS, announce, confirmations_for, upgrade, with_metadata
from announced_releases import cluster as cluster
from announced_releases import start as start
from guarded_cluster import RECOMMENDED, edited
from stored_objects import as_secret
from support.helm_releases import release_secret
from support.program import wait_until
from support.sequences.releases import START, config_of, objects_of, runtime_of

CUT = replace(START, retention=3)
TO_3 = replace(START, major=3)
CAP = "tenants: [{name: overrides, ratchet: false, limits: [{path: ingestion.rate_limit_bytes, max: 1000, tenants: [billing]}]}]\n"


def test_a_refusal_lists_both_config_maps_and_one_round_of_confirmations_is_enough(start):
    cluster = start(OWNERS, stored=replace(START, tenants={"billing": 90, "mail": 60}))
    objects = objects_of(replace(CUT, tenants={"billing": 9}, bucket="elsewhere"))
    refusal = upgrade(cluster, objects).refusal
    assert refusal.startswith("nothing was applied") and "sh.helm.release" not in refusal and "Secret" not in refusal
    assert re.findall(r"in ConfigMap (\S+?):", refusal) == ["tempo/pier-runtime", "tempo/pier-config"]
    cluster.store(confirmations_for(refusal))
    assert upgrade(cluster, objects).is_allowed


def test_entries_for_the_policy_confirm_a_release_too(cluster):
    objects = objects_of(replace(CUT, tenants={}))
    cluster.confirm(upgrade(cluster, objects).confirmations)
    assert upgrade(cluster, objects).is_allowed


def test_confirmations_count_wherever_the_manifest_has_them(start):
    cluster = start(OWNERS)
    confirmations = confirmations_for(announce(cluster, objects_of(CUT)).refusal)
    assert announce(cluster, [*objects_of(CUT), confirmations]).is_allowed
    # Helm keeps an entry that kubectl has added to the ConfigMap of the manifest.
    cluster.store(confirmations)
    assert announce(cluster, [*objects_of(CUT), confirmations | {"data": {}}]).is_allowed


def test_a_refusal_is_counted_logged_and_recorded_once_for_its_config_map(start):
    cluster = start(flags=["--events"])
    cluster.store(with_metadata(runtime_of(START), uid="uid-of-runtime"))
    assert not announce(cluster, objects_of(replace(CUT, tenants={"billing": 9}))).is_allowed
    (event,) = wait_until(lambda: cluster.api.events, "the Event is written")
    assert event["involvedObject"].items() >= {"kind": "ConfigMap", "name": "pier-runtime", "uid": "uid-of-runtime"}.items()
    (line,) = wait_until(lambda: cluster.server.lines("admission decision"), "the line is written")
    assert (line["kind"], line["name"], line["requestKind"], line["outcome"]) == ("ConfigMap", "pier-runtime", "Secret", "denied")
    assert {finding["key"] for finding in line["findings"]} == {"overrides.yaml", "tempo.yaml"}
    assert cluster.server.metric("tempo_admission_losses_total") == cluster.server.metric("tempo_admission_refusals_total") == 1
    assert cluster.server.metric("tempo_admission_refused_writes_total", object="pier-runtime", tenant="billing") == 1


def test_an_allowed_release_leaves_its_warnings_to_the_objects(start):
    cluster = start(RECOMMENDED + "lossMode: warn\n", flags=["--events"])
    answer = announce(cluster, objects_of(CUT))
    assert answer.is_allowed and not answer.warnings and not answer.annotations
    assert cluster.server.metric("tempo_admission_losses_total") == cluster.server.metric("tempo_admission_refusals_total") == 0
    assert "change/loses-traces" in str(cluster.write(config_of(CUT)).warnings)


def test_an_install_is_checked_as_creations(cluster):
    cluster.stored.clear()
    assert announce(cluster, objects_of(CUT), status="pending-install").is_allowed
    assert "config/unknown-field" in announce(cluster, objects_of(replace(CUT, typo="config")), status="pending-install").refusal


def test_a_retention_may_move_from_tempo_yaml_to_the_tenants(start):
    cluster = start(stored=replace(START, tenants={"*": None}))
    assert not announce(cluster, objects_of(replace(CUT, tenants={"*": None}))).is_allowed
    assert upgrade(cluster, objects_of(replace(CUT, tenants={"*": 30}))).is_allowed


def test_both_files_may_be_reverted_within_the_hour(cluster):
    assert upgrade(cluster, objects_of(replace(START, retention=60, tenants={"billing": 120}))).is_allowed
    assert not announce(cluster, objects_of(replace(START, retention=31))).is_allowed
    assert upgrade(cluster, objects_of(START)).is_allowed


def test_a_config_map_that_helm_will_not_write_is_skipped(start):
    cluster = start(RECOMMENDED + CAP)
    assert announce(cluster, objects_of(replace(START, retention=60))).is_allowed
    cluster.store(with_metadata(runtime_of(START), labels={"velero.io/backup-name": "nightly"}))
    assert announce(cluster, objects_of(START)).is_allowed
    assert "tenants/above-maximum" in announce(cluster, objects_of(replace(START, tenants={"billing": 91}))).refusal


def test_a_key_that_was_added_by_hand_exempts_only_its_config_map(cluster):
    runtime = runtime_of(START)
    cluster.store(runtime | {"data": runtime["data"] | {"notes.txt": "by hand"}})
    assert announce(cluster, objects_of(replace(START, tenants={"billing": 9}))).is_allowed
    refusal = announce(cluster, objects_of(replace(CUT, tenants={"billing": 9}))).refusal
    assert "pier-config" in refusal and "ConfigMap tempo/pier-runtime" not in refusal


@pytest.mark.parametrize("values", [START, TO_3], ids=["kept", "removed"])
def test_a_label_that_the_manifest_lacks_may_be_kept_or_removed(cluster, values):
    """The label makes the webhook read the file as Tempo 2. With `START`, that is right although the version label says 3."""
    cluster.store(with_metadata(config_of(START), labels={"tempo-admission.io/tempo-version": "2.10"}))

    def relabelled(changed):
        return [with_metadata(config_of(changed), labels={"app.kubernetes.io/version": "3.0.3"})]

    assert announce(cluster, relabelled(values)).is_allowed
    assert not announce(cluster, relabelled(replace(values, typo="config"))).is_allowed


def test_the_user_of_the_release_is_the_user_of_its_writes(start):
    cluster = start(RECOMMENDED + "exempt: {users: [responder]}\ntenants: [{name: overrides, allowedChangers: [alice]}]\n")
    raised, cut = (release_secret(objects_of(replace(START, tenants={"billing": days}))) for days in (91, 9))
    verdicts = [cluster.write(secret, ["validate"], user=user, store=False).is_allowed
                for secret, user in ((raised, "alice"), (raised, "bob"), (cut, "responder"))]
    assert verdicts == [True, False, True]


def test_objects_of_other_namespaces_are_neither_read_nor_checked(cluster):
    broken = objects_of(replace(CUT, typo="config"))
    assert announce(cluster, [with_metadata(one, namespace="other") for one in broken]).is_allowed
    assert announce(cluster, broken, namespace="other").is_allowed
    assert cluster.api.requests == []
    assert not announce(cluster, [with_metadata(one, namespace="tempo") for one in broken], namespace="other").is_allowed


def test_the_items_of_a_list_are_checked(cluster):
    assert not announce(cluster, [{"apiVersion": "v1", "kind": "List", "items": objects_of(CUT)}]).is_allowed


@pytest.mark.parametrize(("options", "is_checked"), [
    *(({"name": name}, True) for name in ("tempo", "tempo-eu", "my-tempo", "my-tempo-eu")),
    *(({"name": name}, False) for name in ("temporal", "my-temporal", "traces")),
    ({"status": "pending-rollback"}, False), ({"status": "deployed"}, False),
    ({"chart": "tempo-tenants"}, False), ({"chart": "tempo-admission"}, False)], ids=str)
def test_which_releases_are_checked(cluster, options, is_checked):
    assert announce(cluster, objects_of(CUT), **options).is_allowed != is_checked


@pytest.mark.parametrize("rules", [
    "tempo: {releases: []}", "tempo: {releases: [traces]}", "mode: warn", "configs: [{name: config, secrets: false}]",
    "namespaceModes: [{namespaces: [tempo], mode: audit}]", "exempt: {namespaces: [tempo]}"])
def test_a_policy_can_leave_releases_unchecked(start, rules):
    cluster = start(f"{RECOMMENDED}{rules}\n")
    assert announce(cluster, objects_of(CUT)).is_allowed and cluster.api.requests == []


def test_a_parent_chart_can_always_revoke_a_token(cluster):
    def declaration(state):
        labels = {"tempo-admission.io/tenants": "true", "helm.sh/chart": "tempo-tenants-0.8.0", "app.kubernetes.io/managed-by": "Helm"}
        return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "declared", "labels": labels},
                "data": {"tenants.yaml": f"tenants: [{{name: shop, status: {state}}}]"}}

    cluster.store(declaration("active"))
    assert not announce(cluster, [declaration("active"), *objects_of(CUT)], chart="platform").is_allowed
    revoking = announce(cluster, [*objects_of(CUT), declaration("inactive")], chart="platform")
    assert revoking.is_allowed and "not checked as a whole, because it may revoke a token" in str(revoking.warnings)
    assert announce(cluster, [*objects_of(START), declaration("inactive")], chart="platform").warnings == []


def test_tempo_yaml_cannot_pose_as_a_release(cluster):
    secret, config = release_secret([]), as_secret(config_of(replace(START, typo="config")))
    posing = with_metadata(config | {"data": config["data"] | secret["data"]}, name="posing", labels=secret["metadata"]["labels"])
    assert not cluster.write(posing, ["validate"]).is_allowed


@pytest.mark.parametrize("steps", [round(20_000 * 1.6**power) for power in range(9)])
def test_a_small_budget_refuses_no_release_whose_writes_pass(start, steps):
    tenants = {f"team-{number}": 40 for number in range(100)}
    cluster = start(f"{RECOMMENDED}textLimits: {{steps: {steps}}}\n", stored=replace(START, tenants=tenants))
    objects = objects_of(replace(START, retention=31, tenants=tenants | {"team-0": 41}))
    is_release_allowed = announce(cluster, objects).is_allowed
    assert is_release_allowed or not all(cluster.write(one).is_allowed for one in objects[:2])


def test_only_the_manifests_config_maps_are_quoted(start):
    cluster = start(stored=replace(START, retention=4711, tenants={"unseen": 4712, "billing": 4713}))
    runtime, config, *workloads = objects_of(replace(TO_3, tenants={"billing": 9}))
    secret = as_secret(edited(config, "multitenancy_enabled: true", "multitenancy_enabled: s3cr3t\\ns3cr3t_key: 1"))
    answer = announce(cluster, [with_metadata(secret, name="pier-secret"), runtime, config, *workloads],
                      config={"password": "s3cr3t"}, info={"notes": "s3cr3t"}, hooks=[{"manifest": "s3cr3t"}])
    assert "billing" in answer.refusal and "in Secret tempo/pier-secret" in answer.refusal
    lines = wait_until(lambda: cluster.server.lines("admission decision"), "the line is written")
    shown = re.sub(r"write-\w+", "", str([answer, answer.annotations, [line["findings"] for line in lines]]))
    assert not re.findall(r"s3cr3t|unseen|471[123]|1130(?:64|88)|113112", shown) and "s3cr3t" not in str(lines)


def test_a_workload_is_checked_with_a_config_map_of_another_release(cluster):
    """Tempo 3 does not load these tenants, which are in the legacy format."""
    runtime, config, *workloads = objects_of(TO_3)
    cluster.store(with_metadata(runtime_of(START), name="teams") | {"data": {"overrides.yaml": "overrides: {a: {max_bytes_per_trace: 9}}"}})
    mounting = [edited(one, '"pier-runtime"', '"teams"') for one in workloads]
    assert "would not start with ConfigMap 'teams'" in announce(cluster, [runtime, config, *mounting]).refusal
    stopped = [one | {"spec": one["spec"] | {"replicas": 0}} for one in mounting]
    assert announce(cluster, [runtime, config, *stopped]).is_allowed


def test_a_secret_that_breaks_only_a_limit_is_left_to_its_own_review(start):
    cluster = start(RECOMMENDED + "retention: [{max: 10d}]\n", stored=replace(START, tenants={}))
    runtime, config, *_ = objects_of(replace(TO_3, tenants={}))
    assert not cluster.write(with_metadata(as_secret(config), name="new")).is_allowed
    assert announce(cluster, [as_secret(config), runtime]).is_allowed
