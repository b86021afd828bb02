"""ConfigMaps of one release that `check` sees in one run, in one file or in several."""

import json

import pytest
from program import check_json
from reviews import GOOD_TENANT, TEMPO

CONFIG = """multitenancy_enabled: true
metrics_generator: {storage: {path: /wal, remote_write: [{url: "http://prometheus/write"}]}}
overrides:
  defaults: {metrics_generator: {processors: [span-metrics]}}
  per_tenant_override_config: /runtime-config/overrides.yaml
"""


def config_map(name, instance="tempo", namespace="tempo", **data):
    """Keys with "_" for the dot."""
    return {"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": name, "namespace": namespace,
                         "labels": {**TEMPO, "app.kubernetes.io/version": "3.0.3",
                                    "app.kubernetes.io/instance": instance}},
            "data": {key.replace("_", "."): text for key, text in data.items()}}


@pytest.fixture
def found(tmp_path):
    """found(objects...) writes each into a file of its own: {name: codes} and the exit code."""

    def check(*objects):
        files = [tmp_path / f"{i}.yaml" for i in range(len(objects))]
        for file, obj in zip(files, objects, strict=True):
            file.write_text(json.dumps(obj, indent=2))
        code, report = check_json(*files)
        assert code == 0
        return {result["name"]: [finding["code"] for finding in result["findings"]] for result in report["results"]}

    return check


def test_tenants_are_compared_with_the_tempo_yaml_of_their_release(found):
    config = config_map("tempo-config", tempo_yaml=CONFIG)
    tenants = config_map("tempo-runtime", overrides_yaml=GOOD_TENANT)
    assert found(tenants, config) == {"tempo-config": [], "tempo-runtime": ["configmap/defaults-lost"]}


@pytest.mark.parametrize("other", [{"instance": "second"}, {"namespace": "second"}])
def test_not_with_that_of_another_release(found, other):
    config = config_map("tempo-config", **other, tempo_yaml=CONFIG)
    assert found(config_map("tempo-runtime", overrides_yaml=GOOD_TENANT), config)["tempo-runtime"] == []


def test_a_tenant_in_two_configmaps_of_a_release_is_named(found):
    first, second = (config_map(name, overrides_yaml=GOOD_TENANT) for name in ("old", "new"))
    assert found(first, second) == {"old": [], "new": ["manifest/tenant-twice"]}
    assert found(first, config_map("new", instance="second", overrides_yaml=GOOD_TENANT))["new"] == []
