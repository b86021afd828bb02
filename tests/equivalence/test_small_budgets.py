"""Both builds run out of `textLimits.steps` at the same points, which shows that their rules spend the budget in the same order."""

import functools
import re
from dataclasses import replace

import pytest
from guarded_cluster import GuardedCluster
from support.draws import draws
from support.program import make_certificates
from support.sequences.releases import Values, config_of, runtime_of

TOO_COSTLY = "yaml/too-costly"
LIMITS = """ownersConfirm: true
retention: [{min: 10d, max: 100d}]
tenants:
- name: overrides
  limits: [{path: ingestion.rate_limit_bytes, max: 4MB}]
  changes: {maxChange: [{path: compaction.block_retention, percent: 50}]}
- {name: second, selector: {}, key: overrides.yaml, format: overrides, limits: [{path: ingestion.burst_size_bytes, max: 1MB, mode: warn}]}
"""
BEFORE = Values(defaults=40, tenants={"billing": 90, "shop": None, "search": 20, "maps": 200})
AFTER = replace(BEFORE, retention=5, defaults=None, tenants={"billing": 7, "shop": None, "maps": 300, "new": None})
FEWEST, MOST = 1, 2**20
PRECISION = draws(16, MOST)  # The bisection ends within a sixteenth of the budget, or at one step with DRAWS=all.


def both_files(values):
    config = config_of(values)
    return config | {"data": config["data"] | runtime_of(values)["data"]}


def codes_of_writes(cluster):
    """Yields the codes in the answers to an update of each file, and of a ConfigMap that has both."""
    for object_of in (runtime_of, config_of, both_files):
        cluster.store(runtime_of(BEFORE), config_of(BEFORE), object_of(BEFORE))
        written = cluster.write(object_of(AFTER), phases=["validate"])
        yield set(re.findall(r"\[(\w+/[\w-]+)\]", f"{written.refusal} {written.warnings}"))


@pytest.mark.parametrize("fetches", [False, True], ids=["alone", "fetching"])
@pytest.mark.parametrize("limits", ["", LIMITS], ids=["preset", "limits"])
def test_the_findings_change_at_the_same_budgets(tmp_path, limits, fetches):
    """Bisects to the budgets at which the codes change. The plugins compare each answer on the way."""
    certs = make_certificates(tmp_path / "certs")

    @functools.cache
    def codes_at(steps):
        (folder := tmp_path / str(steps)).mkdir()
        rules = f"extends: recommended\n{limits}textLimits: {{steps: {steps}}}\n"
        with GuardedCluster(certs, folder, rules, reads_config_maps=fetches) as cluster:
            return list(codes_of_writes(cluster))

    def changes(low, high):
        if codes_at(low) == codes_at(high):
            return []
        if high <= low + 1 + low // PRECISION:
            return [high]
        return changes(low, (low + high) // 2) + changes((low + high) // 2, high)

    assert all(TOO_COSTLY in codes for codes in codes_at(FEWEST))
    assert not any(TOO_COSTLY in codes for codes in codes_at(MOST))
    print("the codes change at", changes(FEWEST, MOST))
