"""The first response to a new tenant lists all that its entry lacks, so the second attempt passes without a warning."""

import copy
import random
import re

import pytest
import yaml
from guarded_cluster import RECOMMENDED, GuardedCluster, preflight_copy_of
from support.objects import config_map, named, with_labels

PROCESSORS = {"metrics_generator": {"processors": ["span-metrics"]}}
RATE, BURST = {"rate_limit_bytes": 3_000_000}, {"burst_size_bytes": 6_000_000}
CAPS = {"global.max_bytes_per_trace", "ingestion.max_traces_per_user"}
COMPLETE = {"ingestion": RATE | BURST | {"max_traces_per_user": 900}, "global": {"max_bytes_per_trace": 90_000}} | PROCESSORS
NEW = {"ingestion": RATE}


def tempo_yaml(defaults):
    return yaml.safe_dump({
        "multitenancy_enabled": True, "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}},
        "metrics_generator": {"storage": {"path": "/var/tempo/wal"}},
        "overrides": {"per_tenant_override_config": "/conf/overrides.yaml", "defaults": defaults}})


def release(chart, entries, defaults=PROCESSORS):
    """Returns the ConfigMaps that the chart makes. The last one has the tenants."""
    labels = with_labels({"app.kubernetes.io/instance": "dock", "app.kubernetes.io/version": "2.10.8", "helm.sh/chart": f"{chart}-2.2.4"})
    config, tenants = {"tempo.yaml": tempo_yaml(defaults)}, {"overrides.yaml": yaml.safe_dump({"overrides": entries})}
    if chart == "tempo":
        return [config_map(config | tenants, named("dock"), labels)]
    return [config_map(config, named("dock-config"), labels), config_map(tenants, named("dock-runtime"), labels)]


def advised_caps(text):
    return {path: int(value) for path, value in re.findall(r"'(\w+\.max_\w+)' to (\d+)", text)}


def following(refusal, entry):
    """Returns the entry with what the refusal says to write."""
    entry = copy.deepcopy(entry)
    settings = {f"ingestion.{name}": int(value) for name, value in re.findall(r"(\w+_bytes): (\d+)", refusal)} | advised_caps(refusal)
    for path, value in settings.items():
        section, name = path.split(".")
        entry.setdefault(section, {})[name] = value
    return entry


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        yield guarded


@pytest.mark.parametrize("as_sent", [lambda tenants: tenants, preflight_copy_of], ids=["itself", "preflight copy"])
@pytest.mark.parametrize("entry", [NEW, {}], ids=["only a rate", "empty"])
@pytest.mark.parametrize("chart", ["tempo", "tempo-distributed"])
def test_the_second_attempt_passes_without_a_warning(cluster, chart, entry, as_sent):
    cluster.store(*release(chart, {"mail": COMPLETE}))
    first = cluster.write(as_sent(release(chart, {"mail": COMPLETE, "wiki": entry})[-1]))
    lost_defaults, = (warning for warning in first.warnings if "configmap/defaults-lost" in warning)
    assert advised_caps(first.refusal).keys() == CAPS and "'wiki'" in lost_defaults and "processors" in lost_defaults
    assert "scan" not in first.refusal + str(first.warnings)
    second = cluster.write(release(chart, {"mail": COMPLETE, "wiki": following(first.refusal, entry) | PROCESSORS})[-1])
    assert (second.is_allowed, second.warnings) == (True, [])


def test_the_warning_is_the_same_whatever_the_other_config_map_sets(cluster):
    def warnings(defaults):
        cluster.store(*release("tempo-distributed", {}, defaults))
        written = cluster.write(release("tempo-distributed", {"wiki": NEW})[-1])
        return [warning for warning in written.warnings if "defaults-lost" in warning]

    assert warnings(PROCESSORS) == warnings({"read": {"max_search_duration": "3h"}}) != []


RULES = ["", "tenants: [{name: overrides, limits: [{path: global.max_bytes_per_trace, forbidden: true}]}]\n",
         "tenants: [{name: overrides, allowedFields: [ingestion, metrics_generator]}]\n",
         "tenants: [{name: overrides, limits: [{path: ingestion.max_traces_per_user, max: 50000, tenants: [wiki]}]}]\n",
         "severity: {configmap/cap-lifted: error}\n"]


@pytest.mark.parametrize("rules", RULES)
def test_a_refusal_names_exactly_the_caps_that_the_next_attempt_would_be_warned_of(certs, tmp_path, rules):
    draw, compared = random.Random(rules), 0
    suppressions = [{"code": "configmap/cap-lifted", "tenants": ["quiet"], "reason": "agreed"}]
    with GuardedCluster(certs, tmp_path, RECOMMENDED + rules, suppressions=suppressions) as cluster:
        for _ in range(25):
            chart, name = draw.choice(["tempo", "tempo-distributed"]), draw.choice(["wiki", "blog", "quiet"])
            defaults = draw.choice([{}, {"global": {"max_bytes_per_trace": 70_000}}])
            stored = draw.choice([{}, {"*": {"ingestion": RATE | BURST}}, {name: COMPLETE}])
            ingestion = RATE | draw.choice([{}, {"max_traces_per_user": 0}, {"max_traces_per_user": 70}])
            cluster.stored.clear()
            cluster.store(*release(chart, stored, defaults))
            first, second = (cluster.write(release(chart, stored | {name: {"ingestion": ingestion | burst}}, defaults)[-1], dry_run=True)
                             for burst in ({}, BURST))
            refusal, = (line for line in first.refusal.splitlines() if "no-rate-limit" in line)
            later_advice = [line for line in second.refusal.splitlines() + second.warnings if "cap-lifted" in line]
            assert advised_caps(refusal) == advised_caps(str(later_advice))
            compared += len(advised_caps(refusal))
    assert compared > 0


def test_only_a_stored_config_map_is_told_to_scan(cluster):
    def warnings(entry):
        cluster.store(*release("tempo-distributed", {"mail": COMPLETE}))
        return str(cluster.write(release("tempo-distributed", {"mail": entry | {"forwarders": ["absent"]}})[-1]).warnings)

    assert "tempo-admission scan" in warnings(COMPLETE)
    assert "tempo-admission check" in warnings(NEW) and "scan" not in warnings(NEW)


def test_a_new_tenant_is_not_blamed_for_an_old_fault_of_the_file(certs, tmp_path):
    flat = {"ingestion_rate_limit_bytes": 5000, "ingestion_burst_size_bytes": 5000, "max_traces_per_user": 9, "max_bytes_per_trace": 9000}
    with GuardedCluster(certs, tmp_path, RECOMMENDED + "severity: {overrides/legacy-deprecated: error}\n") as cluster:
        cluster.store(*release("tempo", {"mail": flat}, {}))
        written = cluster.write(release("tempo", {"blog": flat, "mail": flat}, {})[-1])
    old_fault, = (warning for warning in written.warnings if "already" in warning)
    assert written.is_allowed and "overrides.yaml" in old_fault and "blog" not in old_fault


@pytest.mark.parametrize("chart", ["tempo", "tempo-distributed"])
@pytest.mark.parametrize(("suppressed", "named_tenant"), [([], "wiki"), (["wiki"], "mail")])
def test_a_trace_size_above_the_message_size_names_its_tenant(certs, tmp_path, chart, suppressed, named_tenant):
    entries = {name: COMPLETE | {"global": {"max_bytes_per_trace": size}} for name, size in (("mail", 20_000_000), ("wiki", 30_000_000))}
    suppressions = [{"code": "config/message-size", "tenants": [name], "reason": "agreed"} for name in suppressed]
    with GuardedCluster(certs, tmp_path, suppressions=suppressions) as cluster:
        cluster.store(*release(chart, {}))
        warning, = (line for line in cluster.write(release(chart, entries)[-1]).warnings if "config/message-size" in line)
    assert f"Tenant '{named_tenant}'" in warning
