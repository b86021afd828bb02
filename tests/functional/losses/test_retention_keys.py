"""The refusal of a shorter retention names a key of the chart that restores it, and that does not override the user's own."""

import itertools
import re

import pytest
import yaml
from changed_installations import KAFKA, kept, s3, update
from support.objects import config_map, with_labels

SCHEDULER = "backendScheduler.config.provider.compaction.compaction.block_retention"
KEYS = {"tempo-distributed": (SCHEDULER, "backendWorker.config.compaction.block_retention"),
        "tempo": ("tempo.retention", "tempo.backendWorker.compaction.block_retention")}
CHARTS = {"tempo-distributed-3.3.0": "3.0.3", "tempo-distributed-4.7.0": "3.1.2", "tempo-3.2.2": "3.1.2", "tempo-3.1.0": "3.1.0",
          "tempo-3.0.0_5f1c": "3.0.3"}


def reaches_workers(chart):
    return not chart.startswith(("tempo-3.0.0", "tempo-3.1.0"))


def labelled(chart, version, settings):
    text = yaml.safe_dump({"multitenancy_enabled": True, "storage": {"trace": s3()}} | settings)
    return config_map({"tempo.yaml": text}, with_labels({"helm.sh/chart": chart, "app.kubernetes.io/version": version}))


def rendered(chart, values):
    """The chart's ConfigMap, with the two retentions as `helm template` renders them."""
    usual, own = KEYS[chart.rsplit("-", 1)[0]]
    workers = values.get(own) or (values[usual] if reaches_workers(chart) else None)
    settings = KAFKA | {"backend_scheduler": {"provider": {"compaction": {"compaction": kept(values[usual])}}}}
    return labelled(chart, CHARTS[chart], settings | ({"backend_worker": {"compaction": kept(workers)}} if workers else {}))


def advice(before, after):
    """The key and the value that the refusal names, or None if the update passes."""
    response = update(before, after)
    return None if response["allowed"] else re.search(r"set '(\S+)' to (\w+) in the chart's values", response["status"]["message"]).groups()


@pytest.mark.parametrize("chart", CHARTS)
def test_the_advice_ends_the_refusal_and_adds_no_key_that_overrides_the_usual_one(chart):
    usual, own = KEYS[chart.rsplit("-", 1)[0]]
    all_values = [{usual: first} | ({own: second} if second else {})
                  for first, second in itertools.product(["96h", "960h"], [None, "96h", "960h"])]
    refusals = 0
    for old, new in itertools.permutations(all_values, 2):
        values, advised = dict(new), []
        while (step := advice(rendered(chart, old), rendered(chart, values))) and len(advised) < 3:
            advised.append(step[0])
            values[step[0]] = step[1]
        refusals += bool(advised)
        # Equal values for both keys look like the usual key alone, so only they can need a second round.
        assert len(advised) <= (2 if new.get(own) == new[usual] and reaches_workers(chart) else 1), (old, new, advised)
        assert own not in advised or own in old | new or not reaches_workers(chart), (old, new)
    assert refusals >= 8


def test_the_workers_key_is_named_if_only_their_retention_falls():
    usual, own = KEYS["tempo-distributed"]
    before, after = (rendered("tempo-distributed-4.7.0", {usual: "96h", own: workers}) for workers in ("960h", "96h"))
    assert advice(before, after) == (own, "960h")


def test_a_chart_that_starts_to_apply_its_default_is_told_the_usual_key():
    before, after = (rendered(chart, {"tempo.retention": "24h"}) for chart in ("tempo-3.1.0", "tempo-3.2.2"))
    assert advice(before, after) == ("tempo.retention", "336h")


def test_a_retention_is_told_to_leave_the_compactor_only_if_the_charts_default_replaces_it():
    before = labelled("tempo-distributed-2.26.2", "2.10.7", {"compactor": {"compaction": kept("960h")}})
    message = update(before, rendered("tempo-distributed-4.7.0", {SCHEDULER: "48h"}))["status"]["message"]
    assert "The default retention would fall from 40d to 2d" in message
    assert f"Chart 3 and later ignore 'compactor', so move its block_retention to '{SCHEDULER}'." in message
    assert advice(before, rendered("tempo-distributed-4.7.0", {SCHEDULER: "96h"})) == (SCHEDULER, "960h")
