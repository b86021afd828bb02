"""What is said when Tempo 2 meets a file for Tempo 3."""

from dataclasses import replace

import pytest
import yaml
from guarded_cluster import GuardedCluster, edited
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
