"""Records in src/helm/charts/CHART.shapes.yaml the keys for which Helm fails unless they are a mapping, or a list.

Helm is asked about the newest release that has a key, and about those between it and the last known answer only while the answers differ.
"""

import json
import re
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from itertools import groupby
from os import cpu_count
from pathlib import Path
from typing import Any, NamedTuple

import yaml  # type: ignore[import-untyped]
from chart_data import KAFKA, Record, Release, at, helm_template, load, nested, numbers

HEADER = "# Written by scripts/chart_shapes.py. src/helm/chart_data.hpp explains the sections.\n"
# A key is recorded in a section if Helm fails for each of these values. A loop takes mappings from a list or from a mapping alike.
WRONG: dict[str, list[Any]] = {"blocks": [False], "mappings": [True, ["a"], "two words", [{"name": "a"}]],
                               "lists": [{"a": "b"}, "two words", {"a": {"name": "b"}}]}


class Shape(NamedTuple):
    section: str  # a key of WRONG
    switches: str  # those above the key that are off by default, with blanks between them
    path: str


def paths_in(record: Record) -> set[str]:
    return {f"{name}.{json.loads(key)}".lstrip(".") for section, name, key in record.facts if section == "keys"}


def shapes_in(defaults: Any, record: Record) -> set[Shape]:
    """At any depth: the blocks, which have fixed keys, and the keys whose default is a mapping or a list."""
    parents = {name for section, name, _ in record.facts if section == "keys"}
    # `global` is free-form, so the record lists none of its keys.
    paths = paths_in(record) | {f"global.{key}" for key in defaults.get("global") or {}}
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
    try:
        helm_template(chart, json.loads(values))
    except ValueError:
        return False
    return True


def as_values(settings: dict[str, Any]) -> str:
    return json.dumps(nested((tuple(path.split(".")), value) for path, value in settings.items()))


def is_needed(shape: Shape, chart: Path) -> bool:
    given: dict[str, Any] = {".".join(KAFKA): "kafka"} | dict.fromkeys(shape.switches.split(), True)
    beside = {path: value for path, value in given.items() if not path.startswith(shape.path + ".")}
    always_fails = not any(renders(chart, as_values(beside | {shape.path: wrong})) for wrong in WRONG[shape.section])
    return always_fails and renders(chart, as_values(given))


def charts_that_need(shape: Shape, charts: list[Path], *, before: bool | None) -> set[Path]:
    """`before` is the answer of the release before `charts`, if that has the key."""
    last = is_needed(shape, charts[-1])
    if len(charts) == 1 or last == (is_needed(shape, charts[0]) if before is None else before):
        return set(charts) if last else set()
    middle = len(charts) // 2
    earlier = charts_that_need(shape, charts[:middle], before=before)
    return earlier | charts_that_need(shape, charts[middle:], before=charts[middle - 1] in earlier)


def read_shapes(text: str, versions: list[str]) -> dict[Shape, set[str]]:
    """The reverse of shapes_text."""
    needed: dict[Shape, set[str]] = defaultdict(set)
    for words, sections in (load(text) or {}).items():
        first, last = map(numbers, re.findall(r"=([\d.]+)", words))
        for shape in (Shape(section, switches, path) for section, groups in sections.items() for switches, paths in groups.items()
                      for path in paths):
            needed[shape] |= {version for version in versions if first <= numbers(version) <= last}
    return needed


def shapes_text(name: str, versions: list[str], needed: dict[Shape, set[str]]) -> str:
    ranges: dict[str, Any] = {}
    for shape, needing in sorted(needed.items()):
        for holds, run in groupby(versions, needing.__contains__):
            within = list(run)
            if holds:
                sections = ranges.setdefault(f"{name} >={within[0]} <={within[-1]}", {})
                sections.setdefault(shape.section, {}).setdefault(shape.switches, []).append(shape.path)
    text: str = yaml.safe_dump(ranges, default_flow_style=None, width=120)
    return HEADER + text


def with_shapes(text: str, records: dict[str, Record], added: list[Release]) -> str:
    """The text of the file, extended by the `added` releases, oldest first. `records` has all releases of their chart."""
    versions = sorted(records, key=numbers)
    version_of = {release.directory: release.chart["version"] for release in added}
    previous = versions[max(versions.index(added[0].chart["version"]) - 1, 0)]
    needed = read_shapes(text, [version for version in versions if version not in version_of.values()])
    earlier_paths = paths_in(records[previous])
    having: dict[str, dict[Shape, list[Path]]] = defaultdict(lambda: defaultdict(list))
    for release in added:
        for shape in shapes_in(release.defaults, records[release.chart["version"]]):
            having[shape.path][shape].append(release.directory)

    def ask(path: str) -> dict[Shape, set[Path]]:
        answers: dict[Shape, set[Path]] = {}
        for shape, charts in sorted(having[path].items()):
            # A block is a mapping too, so Helm is not asked again.
            if left := [chart for chart in charts if not any(chart in needing for needing in answers.values())]:
                before = previous in needed.get(shape, ()) if path in earlier_paths else None
                answers[shape] = charts_that_need(shape, left, before=before)
        return answers

    with ThreadPoolExecutor(cpu_count()) as pool:
        for answers in list(pool.map(ask, having)):
            for shape, charts in answers.items():
                needed[shape] |= {version_of[chart] for chart in charts}
    return shapes_text(added[0].chart["name"], versions, needed)
