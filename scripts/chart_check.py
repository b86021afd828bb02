"""Lets Helm judge the record of a chart's release: the record must predict what `helm template` renders.

The prediction reads nothing but the record, in the way that src/helm/chart_data.hpp describes.
"""

import json
import re
from collections.abc import Iterator
from typing import Any

import yaml  # type: ignore[import-untyped]
from chart_data import FIXED, KAFKA, Record, Release, at, helm_template, leaves, load, nested, tempo_containers
from chart_templates import Keys

Values = dict[str, Any]
RETENTION_FIELDS = ("compactor.compaction.block_retention", "backend_worker.compaction.block_retention",
                    "backend_scheduler.provider.compaction.compaction.block_retention")
CACHES = ("tempo.yaml", "cache", "caches")
TENANTS = {"planted": {"compaction": {"block_retention": "77h"}}}
# The clone has no subcharts. These are the defaults of one that tempo-distributed itself reads.
SUBCHART_DEFAULTS = {"rollout_operator": {"webhooks": {"enabled": True}, "crds": {"enabled": True}}}


def split(path: str) -> Keys:
    return tuple(path.split("."))


def merged(lower: Any, upper: Any, *, removes_nulls: bool = False) -> Any:
    if not (isinstance(lower, dict) and isinstance(upper, dict)):
        return upper
    both = lower | {key: merged(lower.get(key), value, removes_nulls=removes_nulls) for key, value in upper.items()}
    return {key: value for key, value in both.items() if not (removes_nulls and key in upper and value is None)}


def section(record: Record, name: str) -> list[tuple[str, Any]]:
    return [(key, json.loads(value)) for kind, key, value in sorted(record.facts) if kind == name]


class Prediction:
    """What the record makes of one set of values."""

    def __init__(self, record: Record, values: Values) -> None:
        self.record = record
        self.values = merged(nested((split(path), value) for path, value in section(record, "defaults")), values, removes_nulls=True)

    def holds(self, condition: str) -> bool:
        path, _, word = condition.lstrip("!").partition("=")
        value = at(self.values, split(path.removesuffix("?")))
        is_true = value is not None if path.endswith("?") else bool(value)
        return (value == word if word else is_true) != condition.startswith("!")

    def filled(self, field: Any) -> Any:
        if isinstance(field, list):
            return [self.filled(item) for item in field]
        if isinstance(field, dict):
            return {key: self.filled(member) for key, member in field.items()}
        if not (isinstance(field, str) and field.startswith("=")):
            return field
        value = at(self.values, split(field.lstrip("=")))
        return load(value) if isinstance(value, str) and not field.startswith("==") and "{{" not in value else value

    def config(self) -> Any:
        config: Any = {}
        for conditions, (path, field) in sorted(section(self.record, "fields"), key=lambda row: -row[1][0].count(".")):
            if all(map(self.holds, conditions.split())):
                config = merged(config, nested([(split(path), self.filled(field))]))
        return merged(config, at(self.values, ("tempo", "structuredConfig")) or {})

    def containers(self) -> Values:
        """The image's tag and the planted flags of each container."""
        found = {}
        for name, sources in section(self.record, "containers"):
            if all(map(self.holds, sources.get("if", []))):
                tag = next(filter(None, (at(self.values, split(path)) for path in sources["tag"])), self.record.tempo)
                found[name] = {"tag": tag, "flags": planted_flags([at(self.values, split(path)) for path in sources["args"]])}
        return found


def planted_flags(arguments: Any) -> list[str]:
    return re.findall(r"planted\.\w+", json.dumps(arguments))


def rendered_files(rendered: str) -> Values:
    """Tempo's two files and its containers, in the form of a prediction."""
    files = {name: load(text) for manifest in yaml.load_all(rendered, yaml.CSafeLoader) for holder in ("data", "stringData")
             for name, text in (at(manifest, (holder,)) or {}).items() if name in ("tempo.yaml", "overrides.yaml")}
    containers = {container["name"]: {"tag": container["image"].rpartition(":")[2], "flags": planted_flags(container["args"])}
                  for container in tempo_containers(rendered)}
    return files | {"containers": containers}


def comparable(tree: Any) -> dict[Keys, str]:
    """Leaves out what is empty. Helm reads every number as a float."""
    def text(value: Any) -> str:
        return json.dumps(int(value) if isinstance(value, float) and value.is_integer() else value, sort_keys=True)

    return {keys: text(value) for keys, value in leaves(tree) if value not in (None, {})}


def planted_values(release: Release, record: Record) -> Iterator[tuple[str, Values]]:
    """A changed retention under each key that may set one, each beside a changed bucket, a tenant, flags and a tag."""
    top: Keys = ("tempo",) if release.chart["name"] == "tempo" else ()
    documented = dict(leaves(release.defaults))
    common: list[tuple[Keys, Any]] = [((*top, "storage", "trace"), {"backend": "s3", "s3": {"bucket": "planted"}}),
                                      ((*top, "per_tenant_overrides"), TENANTS), ((*(top or ("tempo", "image")), "tag"), "planted")]
    common += [(KAFKA, "kafka")] * (KAFKA in documented)
    common += [(keys, {f"planted.{keys[0]}": ""} if isinstance(default, dict) else [f"-planted.{keys[0]}"])
               for keys, default in documented.items() if keys[1:] == ("extraArgs",)]
    retentions = {keys for keys in documented if keys[-1] in ("retention", "block_retention")}
    retentions |= {split(field.lstrip("=") + wanted[len(path):]) for _, (path, field) in section(record, "fields")
                   for wanted in RETENTION_FIELDS if f"{wanted}.".startswith(f"{path}.") and str(field).startswith("=")}
    if not retentions:
        raise ValueError(f"{release.directory.name}: no key sets a retention")
    for keys in sorted(retentions):
        yield "a changed " + ".".join(keys), nested([*common, (keys, "999h")])


def read_part(values: Any, known: set[tuple[str, str]], parent: str = "") -> Any:
    """The values without the keys that the record calls ignored."""
    if not isinstance(values, dict) or all(name != parent for name, _ in known):
        return values
    return {key: read_part(value, known, f"{parent}.{key}".lstrip(".")) for key, value in values.items() if (parent, key) in known}


def differences(release: Release, record: Record, values: Values) -> Iterator[str]:
    rendered = helm_template(release.directory, values)
    prediction = Prediction(record, values)
    read = read_part(values, set(section(record, "keys")))
    if read != values and helm_template(release.directory, read) != rendered:
        yield "the chart reads a key that the record lacks"
    tenants = at(values, ("per_tenant_overrides",)) or at(values, ("tempo", "per_tenant_overrides"))
    real = comparable(rendered_files(rendered))
    predicted = comparable({"tempo.yaml": prediction.config(), "overrides.yaml": {"overrides": tenants},
                            "containers": prediction.containers()})
    # The record has the list of caches only for the defaults of their sizes and of the caches for single roles.
    has_own_caches = any(keys[0].startswith("memcached") and FIXED.match(".".join(keys)) for keys, _ in leaves(values) if keys)
    for keys in sorted((real.keys() | predicted.keys()) - ({CACHES} if has_own_caches else set())):
        # The record does not say what a template within a value becomes.
        if real.get(keys) != predicted.get(keys) and "{{" not in predicted.get(keys, ""):
            yield f"{keys[0]}: {'.'.join(keys[1:])} is {real.get(keys, 'not set')}, but the record says {predicted.get(keys, 'not set')}"


def unrecorded_values(release: Release, record: Record) -> list[str]:
    """The values that the template of tempo.yaml uses, and that no field or condition of the record names."""
    named = {split(path) for path in re.findall(r"[\w.]+", str(section(record, "fields")))}
    return sorted(".".join(keys) for keys in release.reads([release.defaults["config"]]).whole
                  if not FIXED.match(".".join(keys)) and not any(keys[:end + 1] in named for end in range(len(keys))))


def check_record(release: Release, record: Record) -> None:
    """Raises ValueError unless the record is right for the chart's own CI values, and for the planted changes."""
    own = [(f"ci/{file.name}", load(file.read_text()) or {}) for file in sorted(release.directory.glob("ci/*.yaml"))]
    for name, values in [*own, *planted_values(release, record)]:
        below = {key: defaults for key, defaults in SUBCHART_DEFAULTS.items() if key in values}
        if wrong := list(differences(release, record, merged(below, values))):
            raise ValueError("\n  ".join([f"{release.directory.name}: the record does not predict what Helm renders for {name}", *wrong]))
    if lacking := unrecorded_values(release, record):
        raise ValueError(f"{release.directory.name}: the record does not say what becomes of " + ", ".join(lacking))
