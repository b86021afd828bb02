"""The default policy under Flux, which tries every object in a dry run before it stores any."""

from dataclasses import replace

import pytest
from drift import as_list, difference
from harness.objects import unique
from harness.release import Release
from support.sequences.releases import HASHED, START, objects_of


@pytest.fixture
def namespace(whole_cluster, folder):
    webhook = Release(whole_cluster, folder / unique("chart"), "--set", "mode=enforce")
    try:
        webhook.start()
        yield whole_cluster.create_namespace("tempo")
    finally:
        webhook.stop()


@pytest.mark.parametrize("start", [START, HASHED], ids=["plain", "hashed"])
def test_flux_converges_on_an_upgrade_and_the_record_is_no_drift(whole_cluster, namespace, start):
    for values in (start, replace(start, major=3, retention=90, tenants={})):
        made = [one | {"metadata": one["metadata"] | {"namespace": namespace}} for one in objects_of(values)]
        assert "unchanged" not in whole_cluster.flux(as_list(made)).values()
        assert set(whole_cluster.flux(as_list(made)).values()) == {"unchanged"}
        assert difference(whole_cluster, made) == ""
