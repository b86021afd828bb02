"""A workload does not roll for a tempo.yaml that was not stored, and every write that starts pods or drops a claim is checked."""

import hashlib
import json
from dataclasses import replace

import pytest
from changed_installations import PullRequest, codes, codes_in, update
from fake_api_server import FakeApiServer
from guarded_cluster import GuardedCluster, owning
from rollouts import workload
from stored_objects import report_of
from support.objects import modified, pod_of
from support.program import ROOT
from support.sequences.releases import CHARTS, START, config_of, objects_of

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


@pytest.fixture(params=CHARTS)
def start(cluster, request):
    values = replace(START, chart=request.param)
    assert is_quiet(apply(cluster, values)[1])
    return values


def test_the_workload_waits_for_its_file_and_rolls_with_the_retry(cluster, start):
    config, compactor = apply(cluster, replace(start, retention=2))
    assert HELD in compactor.refusal and "'pier-config'" in compactor.refusal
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


def test_a_new_workload_passes_with_the_command_for_its_restart(cluster, start):
    del cluster.stored["pier-compactor"]
    _, created = apply(cluster, replace(start, retention=2))
    assert created.is_allowed and created.restarts == ["pier-compactor"]


def test_the_printed_annotation_lifts_the_refusal_for_one_checksum(cluster, start):
    cut, other = (compactor_of(replace(start, retention=days)) for days in (2, 3))
    key, word = cluster.write(cut).refusal.split("the annotation ")[1].split(" [")[0].split(": ")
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


@pytest.mark.parametrize(("second", "restarts"), [(20, ["pier-compactor"]), (21, [])])
def test_a_checksum_of_another_chart_gets_a_warning_if_the_configmap_is_no_newer(cluster, second, restarts):
    apply(cluster, START)
    written_at(cluster.stored["pier-compactor"], 20)
    written_at(cluster.stored["pier-config"], second)
    written = cluster.write(compactor_of(replace(START, retention=2)))
    assert written.is_allowed and written.restarts == restarts


def test_without_reading_the_refusal_of_the_file_prints_the_restart():
    before, after = (config_of(replace(START, chart="tempo", retention=days)) for days in (30, 2))
    refusal = update(before, after, "--policy", "preset:recommended")["status"]["message"]
    assert "kubectl -n tempo rollout restart deployment,statefulset -l app.kubernetes.io/instance=pier\n" in refusal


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
    assert "the storage moves" in cluster.write(workload(args=["-storage.trace.gcs.bucket=two"])).refusal


def test_removing_the_key_needs_a_confirmation(cluster, start):
    emptied = modified(config_of(start), lambda one: one["data"].pop("tempo.yaml"))
    warned = update(config_of(start), emptied)
    assert warned["allowed"] and codes_in(warned) == ["change/not-known"]
    refused = cluster.write(emptied)
    assert "tempo.yaml is removed" in refused.refusal
    cluster.confirm(refused.confirmations)
    assert cluster.write(emptied).is_allowed
