"""For generated policies, defaults and entries, the entry in the first response is admitted, and loses nothing without a reason."""

import json
import random
import re

import pytest
import yaml
from guarded_cluster import RECOMMENDED, GuardedCluster
from new_tenants import printed_entry, release, text_of
from support.program import run

RATE, BURST, RETENTION = "ingestion.rate_limit_bytes", "ingestion.burst_size_bytes", "compaction.block_retention"
PROCESSORS, TRACES = "metrics_generator.processors", "ingestion.max_traces_per_user"
VALUES = {RATE: [2_000_000, 40_000_000], BURST: [9_000_000, 45_000_000], TRACES: [700, 90_000], RETENTION: ["48h", "600h"],
          "global.max_bytes_per_trace": [800_000, 3_000_000], "read.max_search_duration": ["6h"],
          "metrics_generator.max_active_series": [500], PROCESSORS: [["span-metrics"], ["service-graphs", "span-metrics"]]}
FLAT_NAMES = {RATE: "ingestion_rate_limit_bytes", BURST: "ingestion_burst_size_bytes", PROCESSORS: "metrics_generator_processors",
              "metrics_generator.max_active_series": "metrics_generator_max_active_series"}
LIMITS = [{"path": BURST, "max": "10MB"}, {"path": RATE, "max": "5MB"}, {"path": TRACES, "min": 1000, "max": 8000},
          {"path": "global.max_bytes_per_trace", "allowed": [1_000_000, 2_000_000]}, {"path": "read", "forbidden": True},
          {"path": PROCESSORS, "allowed": ["service-graphs"]}, {"path": "metrics_generator.max_active_series", "max": 100}]


def drawn_settings(draw, paths):
    return {path: draw.choice(VALUES[path]) for path in paths}


def as_entry(settings, is_flat=False):
    if is_flat:
        return {FLAT_NAMES.get(path, path.split(".")[1]): value for path, value in settings.items()}
    entry = {}
    for path, value in settings.items():
        section, name = path.split(".")
        entry.setdefault(section, {})[name] = value
    return entry


def hours(duration):
    return int(duration.split("h")[0])


def limits_of(config_map, tenant):
    """Returns what the command `tenants` says of each of the tenant's settings."""
    report = json.loads(run("tenants", "-", "--format", "json", stdin=yaml.safe_dump(config_map)).stdout)
    installation, = report["installations"]
    return next(row["fields"] for row in installation["tenants"] if row["name"] == tenant)


@pytest.mark.parametrize("seed", range(8))
def test_the_printed_entry_is_admitted_and_keeps_what_the_policy_allows(certs, tmp_path, seed):
    draw = random.Random(seed)
    limits = draw.sample(LIMITS, seed % 5)
    rules = RECOMMENDED + f"tenants: [{json.dumps({'name': 'overrides', 'limits': limits})}]\n"
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        for _ in range(12):
            version = draw.choice(["2.8.2", "2.10.8", "3.0.3"])
            is_flat = version < "3" and draw.random() < 0.3
            defaults = as_entry(drawn_settings(draw, [PROCESSORS, *draw.sample(list(VALUES), 3)]))
            other = as_entry(drawn_settings(draw, [RATE, BURST, *draw.sample(list(VALUES), 3)]), is_flat)
            stored = {draw.choice(["*", "mail"]): other}
            own = drawn_settings(draw, draw.choice([[], [RATE], [BURST], [RATE, TRACES]]))

            def with_wiki(entry):
                return release("tempo", stored | {"wiki": entry}, defaults, version)[0]  # noqa: B023

            before, = release("tempo", stored, defaults, version)
            cluster.store(before)
            first = cluster.write(with_wiki(as_entry(own, is_flat)))
            entry = printed_entry(first.refusal)
            assert entry, text_of(first)
            second = cluster.write(with_wiki(entry))
            assert second.is_allowed, text_of(first) + text_of(second)

            left_out = re.findall(r"eave out '([\w.]+)'", first.refusal)
            new_warnings = [warning for warning in second.warnings if "'wiki'" in warning and "legacy" not in warning]
            assert left_out or not new_warnings, text_of(first)
            today, afterwards = limits_of(before, "*"), limits_of(with_wiki(entry), "wiki")
            for path in (path for path in today if today[path]["value"] != afterwards[path]["value"] and path not in own):
                if path == RETENTION:
                    assert hours(afterwards[path]["value"]) > hours(today[path]["value"])
                else:
                    assert any(path.startswith(limit["path"]) for limit in limits), (path, text_of(first))
