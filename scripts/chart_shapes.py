#!/usr/bin/env python3
"""Writes src/helm/charts/CHART.shapes.yaml: the keys for which Helm fails unless they are a mapping, or a list.

    scripts/chart_shapes.py DIRECTORY [HELM]

DIRECTORY has every recorded release, unpacked as CHART-VERSION. Helm is asked about the first and the last release that has a key,
and about those between them only while the answers differ.
"""

import json
import subprocess
import sys
from collections import defaultdict
from functools import cache
from itertools import groupby
from pathlib import Path
from typing import Any, NamedTuple

import yaml  # type: ignore[import-untyped]
from chart_data import HELM, OUTPUT, Record, at, load, nested, numbers, read_records

# A key is recorded in a section if Helm fails for each of these values. A loop takes mappings from a list or from a mapping alike.
WRONG: dict[str, list[Any]] = {"blocks": [False], "mappings": [True, ["a"], "two words", [{"name": "a"}]],
                               "lists": [{"a": "b"}, "two words", {"a": {"name": "b"}}]}


class Shape(NamedTuple):
    section: str  # a key of WRONG
    switches: str  # those above the key that are off by default, with blanks between them
    path: str


def shapes_in(chart: Path, record: Record) -> set[Shape]:
    """At any depth: the blocks, which have fixed keys, and the keys whose default is a mapping or a list."""
    defaults = load((chart / "values.yaml").read_text())
    parents = {name for section, name, _ in record.facts if section == "keys"}
    paths = {f"{name}.{json.loads(key)}".lstrip(".") for section, name, key in record.facts if section == "keys"}
    paths |= {f"global.{key}" for key in defaults.get("global") or {}}  # It is free-form, so the record lists none of its keys.
    shapes = set()
    for path in paths:
        keys = tuple(path.split("."))
        above = [(*keys[:depth], "enabled") for depth in range(1, len(keys))]
        switches = " ".join(".".join(switch) for switch in above if at(defaults, switch) is False)
        if path in parents:
            shapes.add(Shape("blocks", switches, path))
        if isinstance(default := at(defaults, keys), dict | list):
            shapes.add(Shape("lists" if isinstance(default, list) else "mappings", switches, path))
    return shapes


@cache
def renders(chart: Path, values: str) -> bool:
    command = [HELM, "template", "release", str(chart), "--values", "-"]
    return subprocess.run(command, input=values, capture_output=True, text=True, check=False).returncode == 0


def as_values(settings: dict[str, Any]) -> str:
    return json.dumps(nested((tuple(path.split(".")), value) for path, value in settings.items()))


def is_needed(shape: Shape, chart: Path) -> bool:
    given: dict[str, Any] = {"ingest.kafka.address": "kafka"} | dict.fromkeys(shape.switches.split(), True)
    beside = {path: value for path, value in given.items() if not path.startswith(shape.path + ".")}
    always_fails = not any(renders(chart, as_values(beside | {shape.path: wrong})) for wrong in WRONG[shape.section])
    return always_fails and renders(chart, as_values(given))


def charts_that_need(shape: Shape, charts: list[Path]) -> set[Path]:
    first, last = is_needed(shape, charts[0]), is_needed(shape, charts[-1])
    if first == last:
        return set(charts) if first else set()
    if len(charts) == 2:
        return {charts[0] if first else charts[-1]}
    middle = len(charts) // 2
    return charts_that_need(shape, charts[:middle + 1]) | charts_that_need(shape, charts[middle:])


def record_shapes(name: str, directory: Path) -> None:
    records = read_records((OUTPUT / f"{name}.yaml").read_text())
    versions = {directory / f"{name}-{version}": version for version in sorted(records, key=numbers)}
    having = defaultdict(list)
    for chart in filter(Path.is_dir, versions):
        for shape in shapes_in(chart, records[versions[chart]]):
            having[shape].append(chart)
    ranges: dict[str, Any] = {}
    recorded: dict[str, set[Path]] = defaultdict(set)  # a block is a mapping too, so Helm is not asked again
    for shape, charts in sorted(having.items()):
        left = [chart for chart in charts if chart not in recorded[shape.path]]
        needing = charts_that_need(shape, left) if left else set()
        recorded[shape.path] |= needing
        for holds, run in groupby(filter(Path.is_dir, versions), needing.__contains__):
            within = [versions[chart] for chart in run]
            if holds:
                sections = ranges.setdefault(f"{name} >={within[0]} <={within[-1]}", {})
                sections.setdefault(shape.section, {}).setdefault(shape.switches, []).append(shape.path)
    head = "# Written by scripts/chart_shapes.py. src/helm/chart_data.hpp explains the sections.\n"
    (OUTPUT / f"{name}.shapes.yaml").write_text(head + yaml.safe_dump(ranges, default_flow_style=None, width=120))


if __name__ == "__main__":
    for chart_name in ("tempo", "tempo-distributed"):
        record_shapes(chart_name, Path(sys.argv[1]))
