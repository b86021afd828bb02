"""Helm completes the upgrades and rollbacks that lose no trace, with only `mode=enforce`."""

from dataclasses import replace

import pytest
from harness.objects import unique
from harness.release import GUARDED, Release
from harness.tempo_release import Tempo
from support.sequences.hidden_losses import Install

STORE = {"secretRef": {"name": "store"}}
# Each row has a release, an edit that passes together with its rollback, and an edit that is refused.
UPGRADES = {
    "a raised retention": (Install(overrides_path="/quotas/overrides.yaml"), {"retention": "2000h"}, {"retention": "12h"}),
    "the first object store": (Install(path="/var/tempo/blocks", retention="24h"), {"path": ""}, {"path": "/var/tempo/other"}),
    "a renamed Secret": (Install(bucket="${BUCKET}", env_from=(STORE,)), {"env_from": ({"secretRef": {"name": "store-v2"}},)},
                         {"env_from": ()}),
    "a move into a Secret": (Install(), {"is_in_secret": True}, {"retention": "12h"}),
}


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    with Release(cluster, folder / unique("harmless"), *GUARDED, replicas=1) as release:
        yield release


@pytest.mark.parametrize("helm", ["helm", "helm4"])
@pytest.mark.parametrize("name", UPGRADES)
def test_only_the_harmful_upgrade_is_refused(cluster, webhook, tmp_path, name, helm):
    (before, harmless, harmful), tempo = UPGRADES[name], Tempo(cluster, tmp_path, release="pier-tempo")
    tempo.program = helm
    for done in (tempo.deploy_objects(before.objects()), tempo.deploy_objects(replace(before, **harmless).objects()),
                 tempo.helm("rollback", tempo.release, "1")):
        assert done.returncode == 0, done.stderr
    refused = tempo.deploy_objects(replace(before, **harmful).objects())
    assert refused.returncode != 0 and "[change/" in refused.stderr
