#!/usr/bin/env python3
"""Records the limits that real Tempos hold for generated pairs of files: record_tenants.py VERSION=PROGRAM...

Run it in an empty network namespace. Tempo gets the local backend, and reports no usage.
"""
import contextlib
import gzip
import html
import json
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import time
import urllib.request
from typing import Any

import yaml  # type: ignore[import-untyped]

RECORDING = pathlib.Path(__file__).resolve().parents[1] / "tests" / "tempo" / "data" / "tenant_limits.jsonl.gz"
PAIRS, TENANTS = 6, 12
SIZES = [0, 1_500, 1 << 20, 8_000_000, 50_000_000]
GENERATOR = "metrics_generator."
# The path of a field, its name in the flat format, and its values.
FIELDS: list[tuple[str, str, list[Any]]] = [
    ("ingestion.rate_limit_bytes", "ingestion_rate_limit_bytes", SIZES),
    ("ingestion.burst_size_bytes", "ingestion_burst_size_bytes", SIZES),
    ("ingestion.rate_strategy", "ingestion_rate_strategy", ["local", "global"]),
    ("ingestion.max_traces_per_user", "max_traces_per_user", [0, 7, 20_000]),
    ("ingestion.max_global_traces_per_user", "max_global_traces_per_user", [0, 90_000]),
    ("ingestion.max_attribute_bytes", "ingestion_max_attribute_bytes", [0, 4096]),
    ("global.max_bytes_per_trace", "max_bytes_per_trace", SIZES),
    ("compaction.block_retention", "block_retention", ["0s", "36h", "30d", "1w", "90m"]),
    ("compaction.compaction_window", "compaction_window", ["0s", "2h"]),
    ("read.max_search_duration", "max_search_duration", ["0s", "12h"]),
    ("read.max_bytes_per_tag_values_query", "max_bytes_per_tag_values_query", SIZES),
    (GENERATOR + "processors", "metrics_generator_processors", [[], ["span-metrics"], ["span-metrics", "service-graphs"]]),
    (GENERATOR + "max_active_series", "metrics_generator_max_active_series", [0, 5_000]),
    (GENERATOR + "collection_interval", "metrics_generator_collection_interval", ["0s", "1m30s", "20.5s"]),
    (GENERATOR + "disable_collection", "metrics_generator_disable_collection", [False, True]),
    (GENERATOR + "native_histogram_bucket_factor", "metrics_generator_native_histogram_bucket_factor", [0, 1.5]),
    (GENERATOR + "processor.span_metrics.dimensions", "metrics_generator_processor_span_metrics_dimensions", [["a", "b"]]),
    (GENERATOR + "processor.span_metrics.histogram_buckets", "metrics_generator_processor_span_metrics_histogram_buckets",
     [[0.5, 2]]),
]


def block(dice: random.Random, is_flat: bool) -> dict[str, Any]:
    made: dict[str, Any] = {}
    for path, flat_name, values in dice.sample(FIELDS, dice.randrange(1, 10)):
        *sections, name = [flat_name] if is_flat else path.split(".")
        section = made
        for key in sections:
            section = section.setdefault(key, {})
        section[name] = json.loads(json.dumps(dice.choice(values)))  # a copy, so that no alias is written
    return made


def files(version: str, number: int) -> tuple[dict[str, Any], dict[str, Any]]:
    """tempo.yaml and the tenants. Every second pair has the wildcard, and every third one is flat."""
    dice, is_flat, is_3 = random.Random(f"{version} {number}"), number % 3 == 2, version.startswith("3")
    limits = block(dice, is_flat) if is_flat else {"defaults": block(dice, False)} if number else {}
    config: dict[str, Any] = {
        "multitenancy_enabled": True,
        "usage_report": {"reporting_enabled": False},
        "server": {"http_listen_port": 3200},
        "storage": {"trace": {"backend": "local", "wal": {"path": "wal"}, "local": {"path": "blocks"}}},
        "overrides": {**limits, "per_tenant_override_config": "overrides.yaml"},
    }
    if is_flat and is_3:
        config["overrides"]["enable_legacy_overrides"] = True
    if number % 4 == 1:
        config["backend_worker" if is_3 else "compactor"] = {"compaction": {"block_retention": "100h"}}
    names = [f"t{index}" for index in range(TENANTS)] + ["*"] * (number % 2)
    return config, {name: block(dice, is_flat) for name in names}


def get(path: str) -> str:
    with urllib.request.urlopen("http://127.0.0.1:3200" + path, timeout=5) as answer:
        return str(answer.read().decode())


def flattened(value: Any, path: str = "") -> dict[str, Any]:
    if not isinstance(value, dict) or path.endswith("processors."):
        return {path[:-1]: sorted(value) if isinstance(value, dict) else value}
    return {name: one for key, below in value.items() for name, one in flattened(below, f"{path}{key}.").items()}


def ask(names: list[str]) -> dict[str, Any]:
    pages = {name: get("/status/overrides/" + ("other" if name == "*" else name)) for name in {*names, "*"}}
    held = {name: flattened(yaml.safe_load(html.unescape(re.findall(r"<code>(.*?)</code>", page, re.S)[1])))
            for name, page in sorted(pages.items())}
    settings = flattened(yaml.safe_load(get("/status/config").split("---\n", 1)[1]))
    names_of_fields = (*(path.split(".")[-1] for path, _, _ in FIELDS), "max_duration")
    return {"held": held, "settings": {path: one for path, one in settings.items() if path.endswith(names_of_fields)},
            "metrics": sorted(re.findall(r"^tempo_limits_.*", get("/metrics"), re.M))}


def record(version: str, program: str, number: int) -> dict[str, Any]:
    config, tenants = files(version, number)
    texts = {"tempo.yaml": yaml.safe_dump(config), "overrides.yaml": yaml.safe_dump({"overrides": tenants})}
    with tempfile.TemporaryDirectory() as directory:
        for name, text in texts.items():
            pathlib.Path(directory, name).write_text(text)
        with subprocess.Popen([program, "-config.file=tempo.yaml", "-target=query-frontend", "-log.level=error"],
                              cwd=directory) as tempo:
            try:
                for _ in range(40):
                    time.sleep(0.25)
                    with contextlib.suppress(OSError):
                        if "<strong>t0</strong></p>\n<pre>" in get("/status/overrides/t0"):
                            return {"version": version, "files": texts, **ask(list(tenants))}
            finally:
                tempo.kill()
    sys.exit(f"Tempo {version} did not start with pair {number}")


if __name__ == "__main__":
    programs = dict(argument.split("=", 1) for argument in sys.argv[1:])
    lines = [json.dumps(record(version, program, number)) + "\n"
             for version, program in programs.items() for number in range(PAIRS)]
    RECORDING.write_bytes(gzip.compress("".join(lines).encode(), mtime=0))
