#!/usr/bin/env python3
"""What `check --fix` costs, in checks of the same file: fix_ratio.py PROGRAM [SHAPE...]

Prints the figures of docs/fixing.md for files of 1 MiB, and fails if instructions or peak memory are over budget.
"""
import itertools
import pathlib
import re
import subprocess
import sys
import tempfile
import textwrap
from typing import NamedTuple

from counting import COUNT, COUNTER

MOST = 2.0
FILE_BYTES = 1 << 20
FOR_TEMPO_3 = ("--tempo-version", "3.0", "--overrides")

SCOPED = """\
  tenant-{n}:
    # ticket {n}
    ingestion:
      rate_limit_bytes: {n}000000
      burst_size_bytes: 30000000
    compaction:
      block_retention: 48h
"""
WITH_UNITS = SCOPED.replace("000000\n", "MB\n")
IN_BRACES = ("tenant-{n}: {{ingestion: {{rate_limit_bytes: {n}MB, burst_size_bytes: 30000000}}, "
             "compaction: {{block_retention: 48h}}}}, ")
FLAT = """\
  tenant-{n}:
    ingestion_rate_limit_bytes: {n}000000
    ingestion_burst_size_bytes: 30000000
    block_retention: 48h
"""
LOCAL_BLOCKS = """\
    metrics_generator:
      processors: [span-metrics, local-blocks]
"""
CONFIG_MAP = """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: tempo-runtime
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}
data:
  overrides.yaml: |
"""
SERVICE = """\
---
apiVersion: v1
kind: Service
metadata:
  name: tempo-{n}-distributor
  namespace: tempo-{n}
  labels:
    app.kubernetes.io/name: tempo
    app.kubernetes.io/component: distributor
spec:
  ports:
    - name: http-metrics
      port: 3200
"""


class Shape(NamedTuple):
    text: str
    flags: tuple = ()
    changes: bool = True


class Cost(NamedTuple):
    instructions: int
    memory_kib: int


def repeated(part, most_bytes=FILE_BYTES):
    parts, size = [], 0
    for n in itertools.count(1):
        parts.append(part.format(n=n))
        size += len(parts[-1])
        if size > most_bytes:
            return "".join(parts[:-1])


def tenants(part, most_bytes=FILE_BYTES):
    return "overrides:\n" + repeated(part, most_bytes)


def shapes():
    files = {
        "clean": tenants(SCOPED),
        "one-typo": tenants(SCOPED).replace("retention", "retension", 1),
        "typos": tenants(SCOPED.replace("retention", "retension")),
        "units": tenants(WITH_UNITS),
        "flat": tenants(FLAT),
    }
    found = {}
    for name, text in files.items():
        found[name] = Shape(text, FOR_TEMPO_3, name != "clean")
        found[name + "-in-configmap"] = Shape(CONFIG_MAP + textwrap.indent(text, "    "), (), name != "clean")
    # With "typos", three versions are too much work for one review, with or without --fix.
    for name in ("one-typo", "units", "flat"):
        found[name + "-any-version"] = Shape(files[name], ("--overrides",), name != "flat")
    return found | {
        "units-512-kib": Shape(tenants(WITH_UNITS, FILE_BYTES // 2), FOR_TEMPO_3),
        "units-on-one-line": Shape("overrides: {" + repeated(IN_BRACES) + "}\n", FOR_TEMPO_3),
        "services": Shape(repeated(SERVICE)),
        "misplaced": Shape(tenants(SCOPED.replace("    compaction:\n", "")), FOR_TEMPO_3),
        "removed-processor": Shape(tenants(SCOPED + LOCAL_BLOCKS), FOR_TEMPO_3),
        "one-typo-many-warnings": Shape(files["one-typo"].replace("30000000\n    comp", "0\n    comp"), FOR_TEMPO_3),
    }


def measure(tool, figure, command, shape):
    """Runs the command on a new copy of the file. Returns the figure that the tool prints."""
    with tempfile.TemporaryDirectory() as directory:
        file = pathlib.Path(directory) / "input.yaml"
        file.write_text(shape.text)
        run = subprocess.run([*tool, *command, *shape.flags, file], capture_output=True, text=True)
        if "--fix" in command and (run.returncode != 0 or (file.read_text() != shape.text) != shape.changes):
            sys.exit(f"--fix did not do what was expected:\n{run.stderr}{run.stdout[-1000:]}")
    printed = re.search(figure, run.stderr)
    if not printed:
        sys.exit(f"{tool[0]} could not measure:\n{run.stderr}")
    return int(printed.group(1).replace(",", ""))


def cost_of(command, shape):
    return Cost(measure(COUNTER, COUNT, command, shape),
                measure(["time", "--format=peak: %M"], r"peak: (\d+)", command, shape))


def is_within_budget(program, name, shape):
    check = cost_of([program, "check"], shape)
    fix = cost_of([program, "check", "--fix"], shape)
    work, memory = fix.instructions / check.instructions, fix.memory_kib / check.memory_kib
    print(f"{name:24} check {check.instructions / 1e6:5.0f}, --fix {fix.instructions / 1e6:5.0f} million instructions: "
          f"{work:.2f}; peak memory: {memory:.2f}", flush=True)
    return work <= MOST and memory <= MOST


def main():
    program, *names = sys.argv[1:]
    known = shapes()
    over = [name for name in names or known if not is_within_budget(program, name, known[name])]
    if over:
        sys.exit("over budget: " + ", ".join(over))


if __name__ == "__main__":
    main()
