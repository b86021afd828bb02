"""For seeded pairs of installations, each door reports a loss if a retention gets shorter, and only then.

The oracle follows Tempo's source: getOverridesForUser in modules/overrides/runtime_config_overrides.go, and tempodb/retention.go.
"""

import math
import random
from collections import defaultdict
from dataclasses import replace

import pytest
from changed_installations import (
    DELETERS,
    LOSS,
    PullRequest,
    Tempo,
    bare_files,
    below,
    codes_in,
    compose_project,
    config_map_of,
    helm_release,
    manifests,
    s3,
    values_of,
)
from reviews import review
from support.draws import draws

SEED, PAIRS = 51, draws(50, 100)
NAMES = ["billing", "maps", "*"]
HOURS = {"0s": 0, "90m": 1.5, "36h": 36, "48h": 48, "2880m": 48, "200h": 200, "336h": 336, "1000h": 1000}
TEMPO_DEFAULT, CHART_DEFAULT = "336h", "48h"


def hours_kept(tempo, tenant, default):
    block = tempo.tenants.get(tenant, tempo.tenants.get("*", tempo.defaults))
    if block.get("compaction_disabled"):
        return math.inf
    return HOURS[block.get("block_retention", "0s")] or HOURS[tempo.flag or tempo.retention or default]


def losers(before, after, default=TEMPO_DEFAULT):
    """No block has the name "another"."""
    return {name for name in ("billing", "maps", "another") if hours_kept(after, name, default) < hours_kept(before, name, default)}


def losers_at_any_time(before, after, default):
    """Until they restart, the pods run the new tenants beside the old tempo.yaml."""
    return losers(before, after, default) | losers(before, replace(before, tenants=after.tenants), default)


def a_retention(dice):
    return dice.choice([None, None, *HOURS])


def a_block(dice):
    block = {"block_retention": a_retention(dice), "compaction_disabled": dice.choice([None, None, None, True, False])}
    return {key: value for key, value in block.items() if value is not None}


def an_installation(dice, number):
    return Tempo(
        retention=a_retention(dice),
        flag=a_retention(dice) if dice.random() < 0.25 else None,
        tenants={name: a_block(dice) for name in NAMES if dice.random() < 0.5},
        defaults=a_block(dice),
        version=dice.choice(list(DELETERS)),
        storage=s3(f"spans-{number}"),
        namespace=f"site-{number}",
    )


def edited(dice, tempo):
    name = dice.choice(NAMES)
    return replace(
        tempo,
        **dice.choice(
            [
                {"tenants": tempo.tenants | {name: a_block(dice)}},
                {"tenants": tempo.tenants | {name: a_block(dice)}},
                {"tenants": {other: block for other, block in tempo.tenants.items() if other != name}},
                {"defaults": a_block(dice)},
                {"retention": a_retention(dice)},
                {"flag": a_retention(dice)},
                {"version": "3.0"},
            ]
        ),
    )


def a_pair(dice, number):
    """Every pair differs in what decides no loss, and each fourth in nothing else."""
    before = an_installation(dice, number)
    after = replace(before, search_bytes=700000, tenants=dict(reversed(before.tenants.items())))
    for _ in range(number % 4):
        after = edited(dice, after)
    return before, after


def generated():
    dice = random.Random(SEED)
    return [a_pair(dice, number) for number in range(PAIRS)]


def without_flags(pairs):
    return [(replace(before, flag=None), replace(after, flag=None)) for before, after in pairs]


def decides_the_same(before, after):
    return before == replace(after, search_bytes=before.search_bytes)


def assert_property(pairs, reported, default=TEMPO_DEFAULT, sees="all", losers=losers):
    """`reported` has the codes of each pair. A door that sees all is held to more: it is sure of a loss, and quiet without one."""
    losing = [bool(losers(before, after, default)) for before, after in pairs]
    assert any(losing) and any(decides_the_same(*pair) for pair in pairs)
    for (before, after), loses, found in zip(pairs, losing, reported, strict=True):
        if sees == "all":
            assert found == ({LOSS} if loses else set()), f"\n{before}\n{after}"
        elif loses or decides_the_same(before, after):
            assert bool(found) == loses, f"\n{before}\n{after}"


def repository_of(root, pairs, form):
    """Each pair has a directory, so that one run judges all."""
    sides = [{name: content for pair in pairs for name, content in below(pair[0].namespace, form(pair[side])).items()} for side in (0, 1)]
    return PullRequest(root, *sides)


def codes_at(door, request, pairs, *arguments):
    report, found = request.report(door, ".", *arguments), defaultdict(set)
    losses = report["losses"] if door == "tenants" else [one for result in report["results"] for one in result["findings"]]
    for loss in losses:
        if loss["code"].startswith("change/"):
            found[loss["installation" if door == "tenants" else "file"].removeprefix("../base/").split("/")[0]].add(loss["code"])
    assert set(found) <= {before.namespace for before, _ in pairs}
    return [found[before.namespace] for before, _ in pairs]


@pytest.mark.parametrize(("form", "default"), [(compose_project, TEMPO_DEFAULT), (manifests, TEMPO_DEFAULT), (helm_release, CHART_DEFAULT)])
def test_a_repository(tmp_path, form, default):
    pairs = generated()
    request = repository_of(tmp_path, pairs, form)
    for door in ("check", "tenants"):
        assert_property(pairs, codes_at(door, request, pairs), default)


@pytest.mark.parametrize("version", DELETERS)
def test_bare_files(tmp_path, version):
    pairs = [(before, after) for before, after in without_flags(generated()) if before.version == after.version == version]
    request = repository_of(tmp_path, pairs, bare_files)
    for door in ("check", "tenants"):
        assert_property(pairs, codes_at(door, request, pairs, "--tempo-version", version), sees="part")


@pytest.mark.parametrize(("version", "chart"), [("2.10", "tempo-distributed@2.26.2"), ("3.0", "tempo-distributed@3.3.0")])
def test_values_without_a_release(tmp_path, version, chart):
    pairs = [(before, after) for before, after in generated() if before.version == after.version == version]
    request = repository_of(tmp_path, pairs, lambda tempo: {"values.yaml": values_of(tempo)})
    for door in ("check", "tenants"):
        assert_property(pairs, codes_at(door, request, pairs, "--chart", chart), CHART_DEFAULT, sees="part")


@pytest.mark.parametrize(
    ("objects", "sees"),
    [([("tempo.yaml", "overrides.yaml")], "all"), ([("tempo.yaml",), ("overrides.yaml",)], "part")],
    ids=["one ConfigMap", "two ConfigMaps"],
)
def test_the_webhook(serve, objects, sees):
    """A flag is in the workload, which the webhook does not see."""
    server, pairs = serve(), without_flags(generated())
    connection = server.connect()

    def reported(before, after):
        bodies = [review(config_map_of(after, *keys), "UPDATE", config_map_of(before, *keys)) for keys in objects]
        return {code for body in bodies for code in codes_in(server.post("validate", body, connection).review)}

    assert_property(pairs, [reported(*pair) for pair in pairs], sees=sees, losers=losers_at_any_time)
