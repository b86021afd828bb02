"""The webhook's warnings that need both tempo.yaml and the tenants' file, such as `config/idle-generator`."""

import pytest
from components import OTLP, RELEASE, component, config, warnings_of
from components import cluster as cluster
from guarded_cluster import edited
from pier_release import PIER, RUNTIME, update
from pier_release import pier as pier
from support import objects
from support.objects import modified, mounting, named


def with_defaults(text):
    return edited(PIER, "defaults: {}", f"defaults: {text}")


@pytest.mark.parametrize(("config", "words"), [
    (edited(PIER, "multitenancy_enabled: true", "multitenancy_enabled: false"), "configmap/single-tenant"),
    (with_defaults("{metrics_generator: {processors: [span-metrics]}}"), "configmap/defaults-lost"),
    (with_defaults("{compaction: {compaction_disabled: true}}"), "Set 'compaction.compaction_disabled' to true"),
])
def test_the_second_of_two_config_maps_gets_the_warnings_about_both(pier, config, words):
    for first, second, unquoted in ((RUNTIME, config, "billing"), (config, RUNTIME, "span-metrics")):
        pier.stored.clear()
        said = str(update(pier, first, second).warnings)
        assert words in said and unquoted not in said
    assert words not in str(pier.write(edited(RUNTIME, "5000000", "6000000")).warnings)


def test_the_edit_that_adds_an_idle_generator_is_told_of_the_processors(pier):
    pier.store(RUNTIME, PIER)
    (warning,) = pier.write(edited(PIER, "compactor:", r"metrics_generator: {storage: {path: /var/tempo/m}}\ncompactor:")).warnings
    assert "config/idle-generator" in warning and "metrics_generator.processors" in warning


def test_a_first_install_is_told_once_why_its_generator_is_idle(cluster):
    generator = {"metrics_generator": {"storage": {"path": "/var/tempo/g", "remote_write": [{"url": "http://db/write"}]}},
                 "overrides": {"per_tenant_override_config": "/runtime-config/overrides.yaml"}}
    files = [modified(config(OTLP | generator), named("quay-config")),
             objects.config_map({"overrides.yaml": "overrides: {}"}, RELEASE, named("quay-runtime"))]
    mounts = mounting({"conf": "quay-config", "runtime-config": "quay-runtime"})
    workloads = [component(target, mounts) for target in ("distributor", "metrics-generator")]
    (warning,) = warnings_of(cluster, "config/idle-generator", *files, *workloads)
    assert "metrics_generator.processors" in warning
