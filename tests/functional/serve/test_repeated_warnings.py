"""A warning goes to the write that causes it, and later writes do not repeat it."""

import pytest
import yaml
from owned_cluster import GCS, RATE, VERSION, codes_in
from owned_cluster import owned as owned
from pier_release import CLOSED, RATES, runtime, update
from pier_release import pier as pier
from support.objects import config_map, modified, mounting, named, with_annotations, with_args, with_labels, with_metadata, workload


@pytest.mark.parametrize("count", [3, 15, 400])
def test_old_warnings_are_left_out_beside_the_new_one(pier, count):
    old = {f"t{i}": RATES | {"read": {"unsafe_query_hints": True}} for i in range(count)}
    new, *rest = update(pier, runtime(**old, web=RATES), runtime(**old, web=CLOSED)).warnings
    assert "web" in new and "no-rate-limit" in new
    assert not rest


def test_a_first_install_is_told_once_what_only_its_pods_reveal(owned):
    config = ("multitenancy_enabled: true\nstorage: {trace: {backend: local, local: {path: /var/tempo/blocks}}}\n"
              "overrides: {per_tenant_override_config: /runtime-config/overrides.yaml,"
              " defaults: {compaction: {compaction_disabled: true}}}\n")
    files = [config_map({"overrides.yaml": yaml.safe_dump({"overrides": {"shop": RATE}})}, named("lake-runtime"), VERSION),
             config_map({"tempo.yaml": config}, named("lake-config"), VERSION)]
    pods = [workload(named(target), with_args(f"-target={target}"), mounting({"conf": "lake-config", "runtime-config": "lake-runtime"}))
            for target in ("compactor", "distributor", "query-frontend")]
    answers = [owned.write(one, dry_run=True) for one in files]  # Helm creates both at once, so neither review sees the other.
    owned.store(*files)
    answers += [owned.write(one) for one in pods]
    assert sorted(codes_in(*answers)) == ["config/local-backend", "config/unreachable-receiver", "configmap/defaults-lost",
                                          "overrides/dangerous-switch"]
    assert "compaction_disabled" in str(answers)
    assert codes_in(*(owned.write(modified(one, with_labels({"team": "a"}))) for one in (*files, *pods))) == []


def test_a_new_workload_does_not_repeat_what_its_config_map_was_told(owned):
    logging = config_map({"tempo.yaml": GCS + "distributor: {log_received_spans: {enabled: true}}\n"}, named("lake-config"), VERSION)
    pods = workload(named("distributor"), with_args("-target=distributor"), mounting({"conf": "lake-config"}))
    assert codes_in(owned.write(logging), owned.write(pods)).count("config/span-logging") == 1


@pytest.mark.parametrize("labels", [{"app.kubernetes.io/name": "tempo"}, {}], ids=["labelled", "unlabelled"])
def test_a_credential_is_warned_of_when_its_file_is_stored(owned, labels):
    text = "storage: {trace: {backend: s3, s3: {bucket: b, endpoint: s3.example.com, access_key: a, secret_key: hunter2hunter2}}}\n"
    plain = config_map({"tempo.yaml": text}, with_metadata(labels=labels))
    assert "configmap/plaintext-credential" in codes_in(owned.write(plain))
    assert not owned.write(modified(plain, with_annotations({"a": "b"}))).warnings


def test_errors_that_the_ratchet_tolerates_keep_one_line(owned):
    broken = config_map({"overrides.yaml": "overrides: {a: {typo: 1}, b: {typo: 2}}"}, VERSION)
    owned.store(broken)
    assert codes_in(owned.write(modified(broken, with_labels({"team": "a"})))) == ["overrides/unknown-field"]


def scraped(target, release="lake", **metadata):
    pods = workload(named(f"{release}-{target}"), with_labels({"app.kubernetes.io/instance": release}), with_metadata(**metadata),
                    with_args(f"-target={target}"), mounting({"conf": "lake-config"}))
    pods["spec"]["template"].setdefault("metadata", {})["annotations"] = {"prometheus.io/scrape": "true"}
    return pods


def is_warned(cluster, pods, **options):
    return "manifest/scraped-twice" in codes_in(cluster.write(pods, store=False, **options))


def test_only_the_first_workload_of_an_upgrade_gets_a_warning_that_all_share(owned):
    owned.store(config_map({"tempo.yaml": GCS}, named("lake-config"), VERSION))
    upgrade = [scraped(target) for target in ("querier", "distributor", "compactor")]
    assert is_warned(owned, scraped("distributor"), dry_run=True)
    for _attempt in range(2):
        assert [is_warned(owned, pods) for pods in upgrade] == [True, False, False]
    assert is_warned(owned, scraped("distributor", release="pond"))
    assert is_warned(owned, scraped("distributor", namespace="other"))
    assert "manifest/scraped-twice" in owned.write(upgrade[1]).annotations["findings"], "the audit log has it for every workload"
