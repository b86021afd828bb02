"""Flat tenants survive the upgrade to Tempo 3 with `enable_legacy_overrides`. Without it, Tempo 2 keeps its tempo.yaml."""

from dataclasses import replace

import pytest
from announced_releases import announce, install, upgrade
from announced_releases import start as start
from guarded_cluster import RECOMMENDED, edited, preflight_copy_of
from support.sequences.releases import START, objects_of
from support.sequences.upgrades import LATEST, LEGACY, with_config_in_secret, with_flat_tenants

ENABLED = replace(LATEST, settings=LEGACY)


@pytest.fixture
def cluster(start):
    cluster = start()
    install(cluster, with_flat_tenants(START))
    return cluster


@pytest.mark.parametrize("objects", [with_flat_tenants(ENABLED), objects_of(LATEST)], ids=["enabled", "converted"])
def test_the_upgrade_passes_at_once(cluster, objects):
    for one in objects[:2]:
        assert cluster.write(preflight_copy_of(one)).is_allowed
        assert cluster.write(one, dry_run=True).is_allowed
    assert upgrade(cluster, objects).is_allowed
    assert all(cluster.write(one).is_allowed for one in objects[2:])


@pytest.mark.parametrize("stored_as", [list, with_config_in_secret])
def test_without_the_setting_the_release_is_refused(cluster, stored_as):
    assert announce(cluster, stored_as(with_flat_tenants(ENABLED))).is_allowed
    refusal = announce(cluster, stored_as(with_flat_tenants(LATEST))).refusal
    assert refusal.count("would-not-start]") == 1 and "legacyOverrides" not in refusal


@pytest.mark.parametrize("order", [(0, 1), (1, 0)])
def test_the_old_compactor_never_gets_a_file_with_which_tempo_3_cannot_start(cluster, order):
    objects = with_flat_tenants(LATEST)
    answers = {index: cluster.write(objects[index]) for index in order}
    assert "compactor" in cluster.stored["pier-config"]["data"]["tempo.yaml"]
    assert "set overrides.enable_legacy_overrides to true" in answers[1].refusal.lower()
    assert not any(word in str(answers[1]) for word in ("billing", "6100000", "legacyOverrides"))


def test_a_tool_that_writes_tempo_yaml_before_the_converted_tenants_passes_on_its_retry(cluster):
    runtime, config, *_ = objects_of(LATEST)
    assert [cluster.write(one).is_allowed for one in (config, runtime, config)] == [False, True, True]


def test_tenants_that_this_tempo_does_not_read_do_not_count(cluster):
    config = objects_of(LATEST)[1]
    for one in (cluster.stored["pier-config"], config):
        one["data"] = edited(one["data"], "/runtime-config/", "/teams/")
    assert cluster.write(config).is_allowed


def test_a_pinned_tempo_3_does_not_count_as_tempo_2(start):
    cluster = start(RECOMMENDED + "tempo: {version: '3.0'}\n")
    assert "overrides/legacy-format" in cluster.write(with_flat_tenants(START)[0]).refusal


def test_the_setting_of_the_policy_is_advised_only_if_tempo_yaml_cannot_be_read(cluster):
    flat = with_flat_tenants(LATEST)[0]
    install(cluster, objects_of(LATEST))
    refusal = cluster.write(flat).refusal
    assert "first store a tempo.yaml with overrides.enable_legacy_overrides" in refusal and "legacyOverrides" not in refusal
    assert cluster.write(objects_of(ENABLED)[1]).is_allowed and cluster.write(flat).is_allowed
    install(cluster, with_config_in_secret(objects_of(ENABLED)))
    assert "tempo.legacyOverrides" in cluster.write(flat).refusal
