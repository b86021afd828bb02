#!/usr/bin/env python3
"""Fails unless the instructions of `check --fix` grow linearly with the file: fix_ratio.py PROGRAM [SHAPE...]"""
import pathlib
import sys
import tempfile

from counting import instructions

SMALL, FACTOR = 500, 4  # the parts of the smaller file, and how many times as many the larger one has
MOST_GROWTH = FACTOR * 1.25

TENANT = """\
  tenant-{n}:
    # ticket {n}
    ingestion:
      rate_limit_bytes: {n}000000
      burst_size_bytes: 30000000
    compaction:
      block_retention: 48h
"""
FLAT = """\
  tenant-{n}:
    ingestion_rate_limit_bytes: {n}000000
    ingestion_burst_size_bytes: 30000000
"""
SERVICE = """\
---
apiVersion: v1
kind: Service
metadata:
  name: tempo-{n}-distributor
  labels: {{app.kubernetes.io/name: tempo, app.kubernetes.io/component: distributor}}
spec:
  ports: [{{name: http-metrics, port: 3200}}]
"""
FOR_TEMPO_3 = ("--tempo-version", "3.0", "--overrides")
# The file, with {} in place of its parts; one part; the flags.
SHAPES = {
    "typos": ("overrides:\n{}", TENANT.replace("retention", "retension"), ("--overrides",)),
    "units": ("overrides:\n{}", TENANT.replace("000000\n", "MB\n"), FOR_TEMPO_3),
    "misplaced": ("overrides:\n{}", TENANT.replace("    compaction:\n", ""), FOR_TEMPO_3),
    "flat": ("overrides:\n{}", FLAT, FOR_TEMPO_3),
    "one-line": ("overrides: {{{}}}\n", "t{n}: {{ingestion: {{rate_limit_bytes: {n}MB, burst_size_bytes: 30000000}}}}, ", FOR_TEMPO_3),
    "services": ("{}", SERVICE, ()),
}


def cost_of_fix(program, name, parts):
    whole, part, flags = SHAPES[name]
    text = whole.format("".join(part.format(n=n) for n in range(1, parts + 1)))
    with tempfile.TemporaryDirectory() as directory:
        file = pathlib.Path(directory) / "input.yaml"
        file.write_text(text)
        count = instructions(program, "check", "--fix", *flags, file)
        if file.read_text() == text:
            sys.exit(f"{name}: --fix changed nothing")
    return count


def is_linear(program, name):
    small, large = (cost_of_fix(program, name, parts) for parts in (SMALL, SMALL * FACTOR))
    print(f"{name:10} {small / 1e6:5.0f} million instructions; {FACTOR} times the file: {large / small:.2f} times as many", flush=True)
    return large <= small * MOST_GROWTH


def main():
    program, *names = sys.argv[1:]
    over = [name for name in names or SHAPES if not is_linear(program, name)]
    if over:
        sys.exit("grows faster than the file: " + ", ".join(over))


if __name__ == "__main__":
    main()
