"""An entry of `limits` follows its setting from one version of Tempo to the next."""

import pytest
from changed_installations import Tempo, config_map_of
from policy_cases import RATE, validated, verdict
from support.objects import modified, with_labels
from support.writes import Policy, rate, tenants

OLD_PATH = "compactor.compaction.block_retention"
NEW_PATH = "backend_worker.compaction.block_retention"
ON_CONFIG = "extends: default\nconfigs: [{name: config, mode: enforce, limits: [{path: %s, max: 10d}]}]\n"


@pytest.mark.parametrize("version", ["2.10", "3.0"])
def test_a_limit_follows_its_setting(policy, version):
    file = policy(ON_CONFIG.replace("10d", "20d") % OLD_PATH)
    assert verdict(file, config_map_of(Tempo("480h", version=version), "tempo.yaml"))["allowed"]
    assert "at most 20d" in verdict(file, config_map_of(Tempo("481h", version=version), "tempo.yaml"))["status"]["message"]
    assert "warning" not in validated(file)


@pytest.mark.parametrize(
    ("path", "versions", "words"),
    [
        ("ingester.max_block_duration", "", "does not apply to Tempo 3.0, 3.1"),
        ("ingester.max_block_duration", "tempo: {version: '2.9'}", "valid"),
        (NEW_PATH, "tempo: {versions: ['2.10', '3.0']}", f"does not apply to Tempo 2.10, where the setting is '{OLD_PATH}'"),
        (NEW_PATH, "tempo: {version: '3.0'}", "valid"),
    ],
)
def test_validate_says_where_a_limit_lapses(policy, path, versions, words):
    assert words in validated(policy(ON_CONFIG % path + versions)).splitlines()[0]


def test_only_the_limits_that_start_with_a_version_are_new_in_its_upgrade(tmp_path):
    limits = [{"path": "metrics_generator.max_cardinality_per_label", "max": 70}, {"path": RATE, "max": 5}]
    policy = Policy(tmp_path, {"tenants": [{"name": "overrides", "limits": limits}]})
    stored = tenants({"maps": rate(1, metrics_generator={"processors": ["span-metrics"]})})
    assert policy.refusals(modified(stored, with_labels({"app.kubernetes.io/version": "3.0.3"})), stored) == {"tenants/unlimited"}


def test_no_tenant_must_set_a_field_that_its_tempo_ignores(tmp_path):
    policy = Policy(tmp_path, {"tenants": [{"name": "overrides", "limits": [{"path": "ingestion.max_global_traces_per_user", "max": 70}]}]})
    assert policy.refusals(tenants({"maps": 1})) == {"tenants/unlimited"}
    assert policy.refusals(modified(tenants({"maps": 1}), with_labels({"app.kubernetes.io/version": "3.0.3"}))) == set()
    assert "does not apply to Tempo 3.0" in policy.warnings()[0]
