"""Which Tempo a ConfigMap is judged for if its version label is missing or pinned, and what the writer is told."""

import json
from dataclasses import replace

import pytest
import yaml
from guarded_cluster import edited
from owned_cluster import GCS, RATE
from owned_cluster import owned as owned
from pier_release import PIER, RATES, runtime
from pier_release import pier as pier
from reviews import review
from support.objects import config_map, named
from support.program import run
from support.sequences.releases import START, objects_of


def without_version(one):
    return edited(one, "app.kubernetes.io/version", "other")


def test_an_unknown_version_gets_one_warning_unless_the_workloads_review_will_know(pier):
    pier.stored.clear()
    unversioned = without_version(edited(PIER, "compactor:", r"ingester: {}\ncompactor:"))
    assert not pier.write(unversioned).warnings
    (warning,) = json.loads(run("review", "--phase", "validate", "-", stdin=review(unversioned)).stdout)["response"]["warnings"]
    assert "backend_worker" not in warning and "Set the label" in warning
    assert "Tempo 2 may still read" in str(pier.write(without_version(objects_of(replace(START, major=3))[1])))


def test_tenants_have_the_version_of_their_neighbour_or_of_a_pinned_image(pier):
    of_3 = runtime(web=RATES | {"metrics_generator": {"max_cardinality_per_label": 5}})
    assert not pier.write(without_version(of_3)).is_allowed
    assert "tempo-admission.io/tempo-version" in pier.write(of_3).refusal
    of_3["metadata"]["labels"]["tempo-admission.io/tempo-version"] = "3.0.3"
    assert pier.write(of_3).is_allowed


@pytest.mark.parametrize("labels", [{}, {"tempo-admission.io/tempo-version": "2.10.8"}], ids=len)
def test_check_knows_the_label_of_a_pinned_image_in_values(labels):
    values = {"global": {"commonLabels": labels}, "tempo": {"image": {"tag": "2.10.8"}},
              "per_tenant_overrides": {"web": RATES | {"metrics_generator": {"max_active_entities": 5}}}}
    said = run("check", "--values", "-", "--chart", "tempo-distributed@1.61.3", stdin=json.dumps(values)).stdout.decode()
    assert "loads it" in said and [code in said for code in ("webhook-refuses", "version-differs")] == [not labels] * 2


def test_only_tenants_are_warned_of_other_versions(owned):
    newer = RATE | {"metrics_generator": {"max_cardinality_per_label": 5}}
    assert not owned.write(config_map({"tempo.yaml": GCS + "compactor: {compaction: {block_retention: 720h}}\n"})).warnings
    old = {f"team-{number}": {"ingestion": RATE["ingestion"] | {"retry_info_enabled": True}} for number in range(30)}
    owned.store(config_map({"overrides.yaml": yaml.safe_dump({"overrides": old})}, named("teams")))
    new = old | {"team-9": old["team-9"] | {"metrics_generator": newer["metrics_generator"]}}
    warning, = owned.write(config_map({"overrides.yaml": yaml.safe_dump({"overrides": new})}, named("teams"))).warnings
    assert "max_cardinality_per_label" in warning
