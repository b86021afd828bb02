"""A change of storage is a loss only if it leaves stored traces behind."""

import pytest
import repositories
from changed_installations import NOT_KNOWN, PullRequest, codes
from chart_releases import fails_gate
from owned_cluster import GCS, VERSION
from owned_cluster import owned as owned
from pier_release import PIER, update
from pier_release import pier as pier
from repositories import CONFIG, an_object, container, deployment, flux, text
from rollouts import STORAGE, workload
from support import objects
from support.sequences.releases import START, config_map


def on_s3(endpoint, bucket="spans", **more):
    return config_map("pier-config", "tempo.yaml",
                      {"storage": {"trace": {"backend": "s3", "s3": {"bucket": bucket, "endpoint": endpoint, **more}}}}, START)


def test_spellings_of_one_host_pass_and_other_hosts_do_not(pier):
    hosts = [["blobs", "blobs.tempo:443", "Blobs.tempo.svc", "blobs.tempo.svc.cluster.local."], ["blobs.other.svc"], ["blobs:80"],
             ["s3.amazonaws.com", "s3.dualstack.eu-west-1.amazonaws.com"], ["s3.us-gov-west-1.amazonaws.com"]]
    for same in hosts:
        assert [new for some in hosts for new in some if update(pier, on_s3(same[0]), on_s3(new)).is_allowed] == same


@pytest.mark.parametrize("broken", ["", "https://blobs.example"])
def test_a_repair_excuses_only_its_field_and_no_break(pier, broken):
    assert update(pier, on_s3(broken), on_s3("blobs.example")).is_allowed
    assert not update(pier, on_s3(broken), on_s3("blobs.example", "other")).is_allowed
    assert not update(pier, on_s3("blobs.example"), on_s3(broken)).is_allowed


def test_traces_on_no_volume_may_move(pier):
    pier.store(on_s3("blobs.example"), PIER | {"metadata": {"name": "local"}, "data": {"tempo.yaml": STORAGE}})
    assert update(pier, *(workload(mounts={"conf": name}) for name in ("local", "pier-config"))).is_allowed


@pytest.mark.parametrize("store", ["s3, s3: {bucket: b, endpoint: 'https://store.example.com'}", "gsc, gcs: {bucket_name: b}"])
def test_no_confirmation_is_printed_for_a_store_that_cannot_be_stored(owned, store):
    owned.store(objects.config_map({"tempo.yaml": GCS}, VERSION))
    written = owned.write(objects.config_map({"tempo.yaml": f"storage: {{trace: {{backend: {store}}}}}"}, VERSION))
    assert not written.is_allowed and "change/" not in written.refusal + str(written.warnings)


@pytest.mark.parametrize(("before", "after", "expected"), [
    ("default", "observe", [NOT_KNOWN]), ("observe", "default", [NOT_KNOWN]), ("default", "default", []), ("", "observe", [])])
def test_a_claim_stays_behind_in_the_namespace_default_too(tmp_path, before, after, expected):
    def release(namespace):
        return {"release.yaml": flux("2.2.4", chart="tempo", namespace=namespace, values={"persistence": {"enabled": True}})}

    assert codes(PullRequest(tmp_path, release(before), release(after)).said()) == expected


@pytest.mark.parametrize(("path", "is_loss"), [
    ("tempo.storage.trace.s3.access_key", False), ("tempo.metricsGenerator.remoteWriteUrl", False), ("persistence.enabled", True),
    ("extraVolumes[0].name", True), ("tempo.extraVolumeMounts[0].mountPath", True), (None, True)])
def test_the_first_object_store_is_a_loss_only_if_an_unread_value_may_add_a_volume(tmp_path, path, is_loss):
    def release(trace):
        source = {"kind": "Secret", "name": "store"} | ({"targetPath": path} if path else {})
        return {"release.yaml": flux("3.2.2", chart="tempo", values={"tempo": {"storage": {"trace": trace}}}, valuesFrom=[source])}

    change = PullRequest(tmp_path, release({"backend": "local"}), release({"backend": "gcs", "gcs": {"bucket_name": "spans"}}))
    assert change.run("check", ".", "--fail-on", "loss").returncode == is_loss


def test_a_claim_of_its_own_cannot_change_its_class_unseen(tmp_path):
    workload = deployment(container())
    pod = workload["spec"]["template"]["spec"]
    pod["volumes"] = [*pod["volumes"], {"name": "blocks", "persistentVolumeClaim": {"claimName": "traces"}}]
    pod["containers"][0]["volumeMounts"] = [*pod["containers"][0]["volumeMounts"], {"name": "blocks", "mountPath": "/var/tempo/blocks"}]
    before, after = (text(workload, repositories.config_map({"main.yaml": CONFIG}),
                          an_object("v1", "PersistentVolumeClaim", spec={"storageClassName": name})) for name in "ab")
    assert (fails_gate(tmp_path, before, after), fails_gate(tmp_path, before, before)) == (1, 0)
