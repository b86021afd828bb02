"""What is said when Tempo 2 meets a file for Tempo 3."""

import re
from dataclasses import replace

import pytest
import yaml
from fake_api_server import FakeApiServer
from guarded_cluster import RECOMMENDED, GuardedCluster, edited, owning
from stored_objects import as_secret
from support.program import check_json
from support.sequences.releases import START, config_of, objects_of, runtime_of

UPGRADE = replace(START, major=3)


@pytest.mark.parametrize(("field", "count"), [("max_cardinality_per_label", 1), ("max_active_series", 0)])
def test_a_refused_config_warns_of_tenants_that_stop_the_running_tempo(certs, tmp_path, field, count):
    with GuardedCluster(certs, tmp_path) as cluster:
        cluster.store(*objects_of(START))
        assert cluster.write(edited(runtime_of(UPGRADE), "billing:", f"billing:\\n    metrics_generator: {{{field}: 4711}}")).is_allowed
        refused = cluster.write(config_of(replace(UPGRADE, typo="config")))
    assert str(refused.warnings).count("Tempo 2 would not start again with the tenants in 'pier-runtime'") == count
    assert not refused.is_allowed and not any(word in str(refused) for word in (field, "4711", "billing"))


@pytest.mark.parametrize(("section", "severities"), [("backend_worker", ["warning"]), ("compactor", [])])
def test_check_warns_of_a_retention_that_the_compactor_does_not_read(section, severities):
    runtime, config, *workloads = objects_of(START)
    _, report = check_json("-", stdin=yaml.safe_dump_all([runtime, edited(config, "compactor:", f"{section}:"), *workloads]))
    assert [finding["severity"] for result in report["results"] for finding in result["findings"]
            if finding["code"] == "scan/unread-retention"] == severities


@pytest.mark.parametrize("rules", [RECOMMENDED, RECOMMENDED + "ownersConfirm: true\n"])
def test_the_warnings_that_repeat_a_refusal_have_the_fix_before_the_confirmation(certs, tmp_path, rules):
    old, new = (config_of(replace(values, chart="tempo-distributed")) for values in (START, replace(UPGRADE, retention=2)))
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        cluster.store(runtime_of(START), old)
        warnings = "\n".join(cluster.write(new).warnings)
    assert re.search(r"(?s)so move its block_retention to 'backendScheduler\S+'.*To confirm it", warnings), warnings


@pytest.mark.parametrize(("values", "dry_run", "says_so"), [(UPGRADE, False, True), (UPGRADE, True, False), (START, False, False)])
def test_the_refusal_of_a_secret_for_another_version_says_to_roll_back(certs, tmp_path, values, dry_run, says_so):
    with GuardedCluster(certs, tmp_path) as cluster:
        cluster.store(as_secret(config_of(START)))
        refused = cluster.write(as_secret(config_of(replace(values, retention=2))), dry_run=dry_run)
    assert not refused.is_allowed
    assert ("Roll back" in refused.refusal) == ("Roll back" in str(refused.warnings)) == says_so


@pytest.mark.parametrize(("section", "restarted"), [("compactor", {"compactor", "query-frontend"}), ("backend_worker", {"query-frontend"})])
def test_scan_advises_no_restart_that_would_delete_traces(certs, tmp_path, section, restarted):
    def stored(one, time):
        return one | {"metadata": one["metadata"] | {"namespace": "tempo", "managedFields": [owning("helm", time=time)]}}

    runtime, config, *workloads = objects_of(START)
    files = [runtime, edited(config, "compactor:", f"{section}:")]
    with FakeApiServer(certs, tmp_path) as api:
        api.store(*(stored(one, "2026-02-02T00:00:00Z") for one in files), *(stored(one, "2026-01-01T00:00:00Z") for one in workloads))
        report = api.scan().stdout.decode()
    assert set(re.findall(r"rollout restart deployment/pier-(\S+)", report)) == restarted, report
