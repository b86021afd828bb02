"""One mistake gets one message, a write that causes nothing gets none, and a confirmation covers only what it names."""

import json
import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
import yaml
from fake_api_server import FakeApiServer
from guarded_cluster import GuardedCluster, edited
from stored_objects import report_of
from support.objects import config_map, modified, mounting, named, with_annotations, with_args, with_labels, with_metadata, workload
from support.sequences.releases import START, config_of, objects_of, runtime_of

CONFIRMATIONS = "tempo-admission-confirmations"
GCS = "storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}\n"
RATE = {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}
VERSION = with_labels({"app.kubernetes.io/version": "2.10.8"})


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path, "extends: recommended\nownersConfirm: true\n") as guarded:
        yield guarded


def entries_in(written):
    return re.findall(r"--from-literal=\S+?='(.*?)'", written.refusal)


def confirmations(*entries):
    return config_map({f"entry-{number:02}": entry for number, entry in enumerate(entries)}, named(CONFIRMATIONS), with_metadata(labels={}))


def in_days(days):
    return f"until={datetime.now(UTC) + timedelta(days=days):%F}"


def codes_in(*answers):
    return [code for written in answers for warning in written.warnings for code in re.findall(r"\[(\w+/[\w-]+)\]$", warning)]


def keeping(hours, release, *modifiers):
    labels = {"app.kubernetes.io/instance": release} if release else {}
    return workload(with_labels(labels), with_args(f"-compactor.compaction.compaction.block-retention={hours}h"), *modifiers)


@pytest.mark.parametrize("releases", [("trial", "live"), (None, None)])
def test_a_workloads_confirmation_covers_no_other_release(cluster, releases):
    def cut(place):
        return cluster.write(keeping(48, releases[place], named(f"tempo-{place}")))

    cluster.store(config_map({"tempo.yaml": GCS}, VERSION),
                  *(keeping(720, one, named(f"tempo-{place}")) for place, one in enumerate(releases)))
    entry, = entries_in(cut(0))
    cluster.store(confirmations(entry))
    assert (cut(0).is_allowed, cut(1).is_allowed) == (True, False)
    cluster.store(confirmations(re.sub(r"release=\S+ ", "", entry)))  # as an earlier release has printed it
    assert cut(1).is_allowed


@pytest.fixture
def cut(cluster):
    """Returns a write that needs a confirmation, and that confirmation."""
    cluster.store(*objects_of(START))
    shorter = runtime_of(replace(START, tenants={"billing": 7}))
    entry, = entries_in(cluster.write(shorter))
    return shorter, entry


def test_a_reason_is_accepted_and_never_repeated(cluster, cut):
    shorter, entry = cut
    cluster.store(confirmations(f'reason="the disk is full, see tickets?id=5" {entry}'))
    written = cluster.write(shorter)
    assert written.is_allowed and "disk" not in str(written.warnings) + json.dumps(cluster.server.lines())
    assert codes_in(written) == ["change/loses-traces"] and not written.says_to_restart


def test_the_refusal_counts_ignored_entries_and_quotes_none(cluster, cut):
    shorter, entry = cut
    expired = re.sub(r"until=\S+", in_days(-2), entry)
    cluster.store(confirmations(expired, expired.replace("billing", "other"), re.sub(r"until=\S+", in_days(40), entry),
                                f"{entry} marker=1", f"{entry} marker=2", entry.replace("7d", '"7d"'), entry.replace("7d", "1w")))
    refusal = cluster.write(shorter).refusal
    assert "marker" not in refusal
    assert (f"ignored entries of the ConfigMap {CONFIRMATIONS}: 1 expired, 1 with a date more than 31 days ahead, "
            "1 with a retention that is not like 14d or 336h, 2 with an unknown key, 1 with quotes\n") in refusal
    cluster.store(confirmations(*[entry.replace("billing", "other")] * 32, entry))
    assert "1 beyond the first 32" in cluster.write(shorter).refusal


def test_a_scan_names_the_malformed_entries(certs, tmp_path):
    good = "code=change/loses-traces newValue=7d until=2020-01-01"
    with FakeApiServer(certs, tmp_path) as api:
        api.store(modified(confirmations(good, good.replace("newValue", "newvalue")), with_metadata(uid="1")))
        result, = report_of(api)["results"]
    assert [one["message"] for one in result["findings"]] == ["'entry-01' is an entry with an unknown key, so it confirms nothing"]


@pytest.mark.parametrize("store", ["s3, s3: {bucket: b, endpoint: 'https://store.example.com'}", "gsc, gcs: {bucket_name: b}"])
def test_no_confirmation_is_printed_for_a_store_that_cannot_be_stored(cluster, store):
    cluster.store(config_map({"tempo.yaml": GCS}, VERSION))
    written = cluster.write(config_map({"tempo.yaml": f"storage: {{trace: {{backend: {store}}}}}"}, VERSION))
    assert not written.is_allowed and "change/" not in written.refusal + str(written.warnings)


def test_a_first_install_is_told_once_what_only_its_pods_reveal(cluster):
    config = ("multitenancy_enabled: true\nstorage: {trace: {backend: local, local: {path: /var/tempo/blocks}}}\n"
              "overrides: {per_tenant_override_config: /runtime-config/overrides.yaml,"
              " defaults: {compaction: {compaction_disabled: true}}}\n")
    files = [config_map({"overrides.yaml": yaml.safe_dump({"overrides": {"shop": RATE}})}, named("lake-runtime"), VERSION),
             config_map({"tempo.yaml": config}, named("lake-config"), VERSION)]
    pods = [workload(named(target), with_args(f"-target={target}"), mounting({"conf": "lake-config", "runtime-config": "lake-runtime"}))
            for target in ("compactor", "distributor", "query-frontend")]
    answers = [cluster.write(one, dry_run=True) for one in files]  # Helm creates both at once, so neither review sees the other.
    cluster.store(*files)
    answers += [cluster.write(one) for one in pods]
    assert sorted(codes_in(*answers)) == ["config/local-backend", "config/unreachable-receiver", "configmap/defaults-lost"]
    assert "compaction_disabled" in str(answers)
    assert codes_in(*(cluster.write(modified(one, with_labels({"team": "a"}))) for one in (*files, *pods))) == []


def test_a_new_workload_does_not_repeat_what_its_config_map_was_told(cluster):
    logging = config_map({"tempo.yaml": GCS + "distributor: {log_received_spans: {enabled: true}}\n"}, named("lake-config"), VERSION)
    pods = workload(named("distributor"), with_args("-target=distributor"), mounting({"conf": "lake-config"}))
    assert codes_in(cluster.write(logging), cluster.write(pods)).count("config/span-logging") == 1


@pytest.mark.parametrize("labels", [{"app.kubernetes.io/name": "tempo"}, {}], ids=["labelled", "unlabelled"])
def test_a_credential_is_warned_of_when_its_file_is_stored(cluster, labels):
    text = "storage: {trace: {backend: s3, s3: {bucket: b, endpoint: s3.example.com, access_key: a, secret_key: hunter2hunter2}}}\n"
    plain = config_map({"tempo.yaml": text}, with_metadata(labels=labels))
    assert "configmap/plaintext-credential" in codes_in(cluster.write(plain))
    assert not cluster.write(modified(plain, with_annotations({"a": "b"}))).warnings


def test_only_tenants_are_warned_of_other_versions(cluster):
    newer = RATE | {"metrics_generator": {"max_cardinality_per_label": 5}}
    assert not cluster.write(config_map({"tempo.yaml": GCS + "compactor: {compaction: {block_retention: 720h}}\n"})).warnings
    old = {f"team-{number}": {"ingestion": RATE["ingestion"] | {"retry_info_enabled": True}} for number in range(30)}
    cluster.store(config_map({"overrides.yaml": yaml.safe_dump({"overrides": old})}, named("teams")))
    new = old | {"team-9": old["team-9"] | {"metrics_generator": newer["metrics_generator"]}}
    warning, = cluster.write(config_map({"overrides.yaml": yaml.safe_dump({"overrides": new})}, named("teams"))).warnings
    assert "max_cardinality_per_label" in warning


def test_errors_that_the_ratchet_tolerates_keep_one_line(cluster):
    broken = config_map({"overrides.yaml": "overrides: {a: {typo: 1}, b: {typo: 2}}"}, VERSION)
    cluster.store(broken)
    assert codes_in(cluster.write(modified(broken, with_labels({"team": "a"})))) == ["overrides/unknown-field"]


def test_a_missing_neighbour_may_be_a_secret(cluster):
    cluster.store(runtime_of(START))
    warnings = cluster.write(runtime_of(replace(START, tenants=START.tenants | {"shop": 60}))).warnings
    assert "may be in a Secret" in str(warnings) and "does not exist" not in str(warnings)


@pytest.mark.parametrize("text", ["", "# all of it is a comment\n"])
def test_an_empty_file_is_judged_like_one_without_a_backend(cluster, text):
    def verdicts(content):
        cluster.stored.clear()
        answer = cluster.write(config_map({"tempo.yaml": content}, VERSION))
        cluster.store(config_map({"tempo.yaml": content}, VERSION))
        return answer.is_allowed, cluster.write(workload()).is_allowed

    assert verdicts(text) == verdicts("{}") and not verdicts(text)[1]


@pytest.mark.parametrize(("ready", "is_allowed"), [(1, False), (0, True)])
def test_a_restart_without_the_configmap_is_refused_while_pods_are_ready(cluster, ready, is_allowed):
    cluster.store(workload() | {"status": {"replicas": 1, "readyReplicas": ready}})
    restarted = modified(workload(), lambda one: one["spec"]["template"]["metadata"].update(annotations={"restartedAt": "now"}))
    assert cluster.write(restarted).is_allowed == is_allowed


@pytest.mark.parametrize("chart", ["tempo", ""])
def test_removing_the_key_that_the_config_names_gets_a_warning(cluster, chart):
    values = replace(START, tenants={}, chart=chart)
    cluster.store(*objects_of(values))
    written = cluster.write(edited(config_of(values) if chart else runtime_of(values), '"overrides.yaml":', '"overides.yaml":'))
    assert written.is_allowed and "configmap/overrides-not-read" in codes_in(written)
