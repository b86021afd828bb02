"""A workload does not roll for a tempo.yaml that was not stored, and every write that starts pods or drops a claim is checked."""

import hashlib
import json
from dataclasses import replace

import pytest
from changed_installations import PullRequest, codes
from fake_api_server import FakeApiServer
from guarded_cluster import GuardedCluster, owning
from rollouts import workload
from stored_objects import report_of
from support.objects import modified, pod_of
from support.program import ROOT
from support.sequences.releases import CHARTS, START, checksum_of, config_of, objects_of

HELD = "[manifest/config-not-stored]"
RECORDED = json.loads((ROOT / "tests/admission/checksums.json").read_text())


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        yield guarded


def apply(cluster, values, **options):
    """Returns the answers for the ConfigMap with tempo.yaml, and for the compactor."""
    *_, config, compactor, _ = [cluster.write(one, **options) for one in objects_of(values)]
    return config, compactor


def compactor_of(values):
    return objects_of(values)[-2]


def annotated(one, annotations):
    return modified(one, lambda copy: copy["spec"]["template"]["metadata"].update(annotations=annotations))


def is_quiet(written):
    return written.is_allowed and not written.warnings


@pytest.fixture(params=[*({"chart": chart} for chart in CHARTS), {"chart": "tempo-distributed", "hashes_data": True}], ids=str)
def start(cluster, request):
    values = replace(START, **request.param)
    assert is_quiet(apply(cluster, values)[1])
    return values


def test_the_workload_waits_for_its_file_and_rolls_with_the_retry(cluster, start):
    config, compactor = apply(cluster, replace(start, retention=2))
    assert compactor.refusal == f"Waits for ConfigMap 'pier-config', whose update was refused or is not applied yet. {HELD}"
    assert not compactor.warnings
    cluster.confirm(config.confirmations)
    assert is_quiet(apply(cluster, replace(start, retention=2))[1])


def test_a_dry_run_an_undo_and_the_sync_after_it_pass(cluster, start):
    raised = replace(start, retention=60)
    assert is_quiet(apply(cluster, raised, dry_run=True)[1]) and is_quiet(apply(cluster, raised)[1])
    assert cluster.write(compactor_of(start), manager="kubectl").is_allowed
    assert is_quiet(apply(cluster, raised)[1])


def test_a_release_that_is_split_already_rolls_back(cluster, start):
    cluster.write(compactor_of(replace(start, retention=2)), phases=())
    assert is_quiet(apply(cluster, start)[1])


def test_a_new_workload_is_never_held(cluster, start):
    del cluster.stored["pier-compactor"]
    assert is_quiet(apply(cluster, replace(start, retention=2))[1])


@pytest.mark.parametrize("chart", CHARTS)
def test_a_tools_label_locks_no_release_out_and_causes_no_warning(cluster, chart):
    restored = replace(START, chart=chart, label_of_tool="restore")
    for values in (restored, replace(restored, label_of_values="blue"), replace(restored, label_of_values="blue", retention=60)):
        assert is_quiet(apply(cluster, values)[1])


def test_a_compactor_that_comes_before_its_file_gets_no_confirmation(cluster):
    apply(cluster, replace(START, chart="tempo-distributed", major=3, retention=90))
    config, compactor = apply(cluster, replace(START, chart="tempo-distributed"))
    assert config.confirmations and "To keep them" in config.warnings[0] and "To confirm it" in config.warnings[1]
    assert "'pier-config' was probably refused. An earlier warning or the Event Refused says why." in compactor.refusal
    assert "[change/loses-traces]" in compactor.refusal
    assert not compactor.confirmations and not compactor.warnings


def test_the_annotation_lifts_the_refusal_for_one_checksum(cluster, start):
    cut, other = (compactor_of(replace(start, retention=days)) for days in (2, 3))
    key, word = "tempo-admission.io/allow-checksum", f"sha-{checksum_of(replace(start, retention=2))[:12]}"
    for one in (cut, other):
        one["spec"]["template"]["metadata"]["annotations"][key] = word
    assert not cluster.write(other).is_allowed and is_quiet(cluster.write(cut))


@pytest.mark.parametrize("case", RECORDED)
def test_the_checksums_of_the_real_charts_are_known(cluster, case):
    config_map, checksum = RECORDED[case]
    cluster.write(config_map, phases=())
    tempo = workload(mounts={"conf": config_map["metadata"]["name"]})
    assert is_quiet(cluster.write(annotated(tempo, {"checksum/config": checksum})))
    assert is_quiet(cluster.write(annotated(tempo, {"checksum/config": checksum, "checksum/secret": "1"})))
    assert HELD in cluster.write(annotated(tempo, {"checksum/config": "0" * 64})).refusal


def test_the_operators_workload_waits_too(cluster):
    def of_operator(values):
        text = config_of(values)["data"]["tempo.yaml"]
        return annotated(compactor_of(values), {"tempo.grafana.com/config.hash": hashlib.sha256(text.encode()).hexdigest()})

    apply(cluster, START)
    assert is_quiet(cluster.write(of_operator(START)))
    assert HELD in cluster.write(of_operator(replace(START, bucket="other"))).refusal


def written_at(one, second):
    one["metadata"]["managedFields"] = [owning("helm", time=f"2026-01-01T00:00:{second}Z")]
    return one


@pytest.mark.parametrize(("second", "is_held"), [(20, True), (21, False)])
def test_a_workload_is_not_held_if_its_manager_has_written_the_configmap_since(cluster, start, second, is_held):
    written_at(cluster.stored["pier-compactor"], 20)
    written_at(cluster.stored["pier-config"], second)
    written = cluster.write(compactor_of(replace(start, retention=2)))
    assert (written.is_allowed, written.warnings) == (not is_held, [])


def test_without_proof_the_confirmed_write_says_what_it_loses_and_to_restart(cluster):
    apply(cluster, START)
    config, compactor = apply(cluster, replace(START, retention=2))
    assert is_quiet(compactor) and config.refusal.endswith("restart each pod of Tempo that has not restarted by itself.")
    cluster.confirm(config.confirmations)
    loss, restart = apply(cluster, replace(START, retention=2))[0].warnings
    assert "As confirmed, " in loss and "30d to 2d" in loss
    selector = "app.kubernetes.io/instance=pier,app.kubernetes.io/name=tempo,"
    assert f"kubectl -n tempo rollout restart deployment,statefulset -l '{selector}" in restart


@pytest.mark.parametrize("chart", CHARTS)
def test_a_scan_names_the_workload_that_has_not_rolled(certs, tmp_path, chart):
    *files, compactor, frontend = objects_of(replace(START, chart=chart))
    with FakeApiServer(certs, tmp_path) as api:
        api.store(*(written_at(one, 20) for one in [*files, frontend]), written_at(compactor, 19))
        hints = [one["hint"] for result in report_of(api)["results"] for one in result["findings"] if one["code"] == "scan/not-restarted"]
    assert len(hints) == 1 and hints[0].endswith("-n tempo rollout restart deployment/pier-compactor")


def scaled(one, replicas):
    return modified(one, lambda copy: copy["spec"].update(replicas=replicas))


@pytest.mark.parametrize("edit", [{"typo": "config"}, {"major": 3}], ids=str)
def test_the_first_replicas_meet_the_check_of_a_restart(cluster, edit):
    apply(cluster, START)
    cluster.write(config_of(replace(START, **edit)), phases=())
    assert [cluster.write(scaled(compactor_of(START), count)).is_allowed for count in (3, 0, 1)] == [True, True, False]


@pytest.mark.parametrize(("when_scaled", "path", "is_lost"), [("Delete", "/var/tempo", True), ("Retain", "/var/tempo", False),
                                                              ("Delete", "/wal", False)])
def test_fewer_replicas_are_a_loss_if_the_claim_with_the_traces_is_deleted(cluster, tmp_path, when_scaled, path, is_lost):
    config = config_of(START) | {"data": {"tempo.yaml": "storage: {trace: {backend: local, local: {path: /var/tempo/blocks}}}"}}
    tempo = workload(kind="StatefulSet", mounts={"conf": "pier-config"})
    tempo["spec"] |= {"volumeClaimTemplates": [{"metadata": {"name": "data"}}],
                      "persistentVolumeClaimRetentionPolicy": {"whenScaled": when_scaled}}
    pod_of(tempo)["containers"][0]["volumeMounts"].append({"name": "data", "mountPath": path})
    assert cluster.write(config).is_allowed and cluster.write(tempo).is_allowed
    written = cluster.write(scaled(tempo, 0))
    assert written.is_allowed != is_lost
    sides = ({"all.yaml": f"{json.dumps(config)}\n---\n{json.dumps(scaled(tempo, count))}"} for count in (1, 0))
    assert codes(PullRequest(tmp_path, *sides).said(".", "--namespace", "tempo")) == ["change/loses-traces"] * is_lost
    cluster.confirm(written.confirmations)
    assert cluster.write(scaled(tempo, 0)).is_allowed


def test_the_charts_default_of_one_replica_counts(tmp_path):
    persistence = {"persistence": {"enabled": True, "enableStatefulSetAutoDeletePVC": True}}
    sides = ({"helmfile.yaml": json.dumps({"releases": [{"name": "t", "chart": "grafana/tempo", "version": "2.2.4", "values": [values]}]})}
             for values in (persistence | {"replicas": 2}, persistence))
    assert codes(PullRequest(tmp_path, *sides).said()) == ["change/loses-traces"]


def test_new_tenants_are_compared_with_the_stored_file_of_the_same_configmap(cluster):
    start = replace(START, chart="tempo")
    apply(cluster, start)
    assert "first roll out the new tempo.yaml" in apply(cluster, replace(start, retention=90, tenants={}))[0].refusal
    assert all(apply(cluster, replace(start, retention=90, tenants=tenants))[0].is_allowed for tenants in (start.tenants, {}))


def test_a_bucket_in_a_flag_needs_no_configmap(cluster):
    assert cluster.write(workload(args=["-storage.trace.gcs.bucket=one"])).is_allowed
    assert "storage would move" in cluster.write(workload(args=["-storage.trace.gcs.bucket=two"])).refusal


def test_removing_the_key_needs_a_confirmation(cluster, start):
    emptied = modified(config_of(start), lambda one: one["data"].pop("tempo.yaml"))
    refused = cluster.write(emptied)
    assert "tempo.yaml would be removed" in refused.refusal
    cluster.confirm(refused.confirmations)
    assert cluster.write(emptied).is_allowed
