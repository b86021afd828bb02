#!/usr/bin/env python3
"""Holds the instructions of a new image beside 1,000 tenants against those of creating their ConfigMap: rollout_ratio.py PURE_PATH"""

import json
import sys
import tempfile
from pathlib import Path

from counting import instructions
from rollout_shapes import POLICY, Update

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "bench"))
import rollouts  # noqa: E402

MAX_RATIO = 3


def instructions_of(review, folder):
    """Of one more review, so that the start of the program cancels out."""
    (folder / "review.json").write_text(json.dumps(review))
    once, twice = (instructions(sys.argv[1], "reading", folder / "review.json", count, folder / "policy.yaml") for count in (1, 2))
    return twice - once


def main(folder):
    rollouts.write(folder)
    (folder / "policy.yaml").write_text(POLICY)
    tenants = json.loads((folder / "tempo-runtime-1000.json").read_text()) | {"kind": "ConfigMap"}
    creation = instructions_of(Update(tenants).review(), folder)
    for old in ("2.10.7", "2.9.0"):
        update = instructions_of(rollouts.update(rollouts.deployment(old, 1000), rollouts.deployment("2.10.8", 1000)), folder)
        print(f"from {old} to 2.10.8: {update:,} instructions, {update / creation:.2f} times the creation")
        if update > MAX_RATIO * creation:
            sys.exit(f"more than {MAX_RATIO} times")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        main(Path(directory))
