"""An atomic upgrade that throttles a tenant with an old burst can roll back, with a real API server and Helm."""

import json

import pytest
import yaml
from harness.release import GUARDED, Release
from harness.tempo_release import Tempo
from support.sequences.releases import START, objects_of

CAP = [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": "4MB"},
                                        {"path": "ingestion.burst_size_bytes", "max": "4MB"}]}]
POLICY = ("--set-json", f"policy.tenants={json.dumps(CAP)}")
EDITS = {"rate_limit_bytes: 5000000": "rate_limit_bytes: 4000000", "defaults: {}": "defaults: {ingestion: {rate_limit_bytes: 4000000}}",
         "grafana/tempo:": "grafanna/tempo:"}


def contents(tempo):
    return [(stored.get("data"), stored.get("spec")) for kind in ("ConfigMap", "Deployment")
            for stored in tempo.cluster.api.list(kind, tempo.namespace)]


@pytest.mark.parametrize("helm", ["helm", "helm4"])
def test_the_old_rates_and_the_old_image_come_back(cluster, folder, tmp_path, helm):
    tempo = Tempo(cluster, tmp_path)
    tempo.program = helm
    assert tempo.deploy(START).returncode == 0
    first, manifests = contents(tempo), json.dumps(objects_of(START))
    for old, new in EDITS.items():
        assert old in manifests
        manifests = manifests.replace(old, new)
    (tmp_path / "templates" / "all.yaml").write_text(yaml.safe_dump_all(json.loads(manifests)))
    with Release(cluster, folder / f"rollback-{helm}", *GUARDED, *POLICY, replicas=1):
        # This cluster runs no pods, so the upgrade times out.
        done = tempo.helm("upgrade", "pier", tmp_path, "--atomic", "--timeout", "5s")
    assert done.stderr.count("because it undoes the last change") >= 2 and "denied" not in done.stderr, done.stderr
    assert "improves the tenant" in done.stderr
    assert contents(tempo) == first
