"""Drawn upgrades of both charts: an allowed release starts, keeps its traces and has no write refused. A harmless one is allowed."""

import random
from collections import Counter
from dataclasses import dataclass, replace

import pytest
from announced_releases import announce, install
from guarded_cluster import GuardedCluster
from support.draws import draws
from support.sequences.releases import START, Values, objects_of
from support.sequences.upgrades import EXPANDING, VARIABLE, listening_on, renamed, with_config_in_secret

EDITS = [{"retention": 7}, {"retention": 60}, {"bucket": "other"}, {"major": 3}, {"major": 3, "is_latest": True},
         {"tenants": {"billing": 120}}, {"tenants": {"billing": 9}}, {"typo": "config"}, {"typo": "flags"},
         {"settings": VARIABLE}, {"settings": listening_on(8080)}, {"arguments": EXPANDING}, {"arguments": ()}]


@dataclass(frozen=True)
class Release:
    values: Values
    is_in_secret: bool
    is_renamed: bool = False

    @property
    def objects(self):
        objects = with_config_in_secret(objects_of(self.values)) if self.is_in_secret else objects_of(self.values)
        return renamed(objects) if self.is_renamed else objects

    @property
    def works(self):
        values = self.values
        return not values.typo and values.settings != listening_on(8080) and (values.settings != VARIABLE or values.arguments == EXPANDING)

    def loses_traces_of(self, stored):
        old, new = stored.values, self.values
        return new.retention < old.retention or new.bucket != old.bucket or new.tenants["billing"] < old.tenants["billing"]


def drawn(draw):
    chart = draw.choice(["tempo", "tempo-distributed"])
    start = draw.choice([{}, {"major": 3}, {"major": 3, "is_latest": True}, {"settings": VARIABLE, "arguments": EXPANDING}])
    stored = Release(replace(START, chart=chart, probed_port=3200, **start), chart != "tempo" and draw.random() < 0.3)
    edits = {key: value for edit in draw.sample(EDITS, draw.randint(0, 2)) for key, value in edit.items()}
    moves = chart != "tempo" and draw.random() < 0.3
    return stored, Release(replace(stored.values, **edits), stored.is_in_secret != moves, draw.random() < 0.1)


def is_listed_exception(stored, planned):
    """docs/enforcing.md lists these."""
    old, new = stored.values, planned.values
    has_same_config = replace(new, tenants=old.tenants, typo="", arguments=old.arguments) == old and new.typo != "config"
    edits_only_tenants = new.chart != "tempo" and new.tenants != old.tenants and stored.is_in_secret == planned.is_in_secret
    return (edits_only_tenants and has_same_config and not planned.works) or (stored.is_in_secret and planned.loses_traces_of(stored))


def refusals_of_writes(cluster, stored, planned):
    """The pods are ready, so that a refusal protects them."""
    for one in stored.objects:
        if one["kind"] == "Deployment":
            cluster.stored[one["metadata"]["name"]]["status"] = {"replicas": 1, "readyReplicas": 1}
    answers = [cluster.write(one) for one in planned.objects if one["kind"] != "Secret"]
    return [answer.refusal for answer in answers if not answer.is_allowed]


@pytest.mark.parametrize("seed", range(draws(2, 20)))
def test_a_release_is_allowed_exactly_if_it_is_harmless(certs, tmp_path, seed):
    draw, outcomes = random.Random(seed), Counter()
    with GuardedCluster(certs, tmp_path) as cluster:
        for stored, planned in (drawn(draw) for _ in range(60)):
            install(cluster, stored.objects)
            answer = announce(cluster, planned.objects)
            is_uncompared = planned.is_renamed or (stored.is_in_secret and not planned.is_in_secret)
            is_harmless = planned.works and not planned.loses_traces_of(stored) and not is_uncompared
            if answer.is_allowed and is_listed_exception(stored, planned):
                continue
            assert answer.is_allowed == is_harmless, (stored, planned, answer)
            assert not answer.is_allowed or answer.warnings + refusals_of_writes(cluster, stored, planned) == [], (stored, planned)
            outcomes[answer.is_allowed] += 1
    assert min(outcomes[True], outcomes[False]) >= 10, outcomes
