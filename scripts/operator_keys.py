#!/usr/bin/env python3
"""Records the keys of tempo-operator's resources in src/helm/charts/tempo-operator.keys.yaml.

Usage: scripts/operator_keys.py CRD...
"""

import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]

RECORDS = Path(__file__).resolve().parent.parent / "src/helm/charts/tempo-operator.keys.yaml"
# Their keys are Kubernetes' own, which grow with it.
OF_KUBERNETES = {"affinity", "claims", "env", "envFrom", "podAntiAffinity", "podSecurityContext", "tolerations"}


def mappings(schema: dict[str, Any], path: str) -> Iterator[tuple[str, list[str]]]:
    if "properties" in schema:
        yield path, sorted(schema["properties"])
    for key, inner in schema.get("properties", {}).items():
        if key not in OF_KUBERNETES:
            yield from mappings(inner, f"{path}.{key}")
    for holder in ("additionalProperties", "items"):
        if isinstance(schema.get(holder), dict):
            yield from mappings(schema[holder], f"{path}.*")


def main(files: list[str]) -> None:
    if not files:
        sys.exit(__doc__)
    records = {}
    for file in files:
        definition = yaml.safe_load(Path(file).read_text())["spec"]
        schema = definition["versions"][0]["schema"]["openAPIV3Schema"]
        records[definition["names"]["kind"]] = {"keys": dict(mappings(schema["properties"]["spec"], "spec"))}
    head = "# Written by scripts/operator_keys.py, for the version in tempo-operator.yaml. A * stands for any key or item.\n"
    RECORDS.write_text(head + yaml.safe_dump(records, default_flow_style=None, width=140))


if __name__ == "__main__":
    main(sys.argv[1:])
