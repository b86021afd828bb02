"""Monitors are looked up by one label, and each is still found by every Service that it selects. bench/repository.py has the time."""

import json
import random

from support.objects import in_namespace, manifest, named, service, with_metadata
from support.program import run

NAMESPACES, KEYS, VALUES = ["north", "south", "west"], ["app", "tier", "zone"], ["a", "b", ""]


def draw_labels(draw, most):
    return {key: draw.choice(VALUES) for key in draw.sample(KEYS, draw.randint(0, most))}


def draw_monitor(draw, name):
    expression = {"key": draw.choice(KEYS), "operator": draw.choice(["In", "NotIn"]), "values": draw.sample(VALUES, 2)}
    spec = {"selector": {"matchLabels": draw_labels(draw, 2), "matchExpressions": [expression] * draw.randint(0, 1)},
            "namespaceSelector": draw.choice([{}, {"any": True}, {"matchNames": draw.choices(NAMESPACES, k=2)}]),
            "endpoints": [{"port": "http-metrics"}]}
    return manifest("monitoring.coreos.com/v1", "ServiceMonitor", named(name), in_namespace(draw.choice(NAMESPACES)), spec=spec)


def selects(monitor, metadata):
    selector, spaces, labels = monitor["spec"]["selector"], monitor["spec"]["namespaceSelector"], metadata["labels"]
    return (("any" in spaces or metadata["namespace"] in spaces.get("matchNames", [monitor["metadata"]["namespace"]]))
            and selector["matchLabels"].items() <= labels.items()
            and all((labels.get(one["key"]) in one["values"]) == (one["operator"] == "In") for one in selector["matchExpressions"]))


def test_each_service_has_exactly_the_monitors_that_select_it():
    draw = random.Random(1)
    monitors = [draw_monitor(draw, f"m{number}") for number in range(80)]
    services = [service(with_metadata(name=f"s{number}", namespace=draw.choice(NAMESPACES), labels=draw_labels(draw, 3)))
                for number in range(80)]
    done = run("check", "-", "--endpoints", "--format", "json", stdin="\n---\n".join(map(json.dumps, monitors + services)))
    expected = [[f"ServiceMonitor {monitor['metadata']['name']}" for monitor in monitors if selects(monitor, one["metadata"])]
                for one in services]
    assert [one["scrapedBy"] for one in json.loads(done.stdout)["endpoints"]] == expected and any(expected)
