#!/usr/bin/env python3
"""Lists where a Tempo binary differs from what this repository has recorded of a version.

    scripts/compare_tempo.py TEMPO VERSION [--every N]

The tests hold the program to the recorded verdicts and fields, so each line is a difference from the program too.
Tempo runs in a network namespace of its own, with local storage and without usage reports. Nothing is fetched or built.
Exit codes: 0 no difference, 1 differences, 2 could not run.
"""

import argparse
import gzip
import json
import os
import subprocess
import sys
import tempfile
import threading
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]

DATA = Path(__file__).resolve().parents[1] / "tests/tempo/data"
LIMIT_SECONDS = 60
CONFIG = """\
target: overrides
server: {http_listen_address: 127.0.0.1, http_listen_port: 3200, grpc_listen_address: 127.0.0.1}
storage: {trace: {backend: local, wal: {path: wal}, local: {path: blocks}}}
usage_report: {reporting_enabled: false}
overrides: {per_tenant_override_config: overrides.yaml}
"""


class Tempo:
    """Asks a Tempo binary about texts. A refusal is Tempo's own words; None means that it accepts the text."""

    def __init__(self, binary: Path, folder: Path) -> None:
        self.command = [str(binary), "-config.file=tempo.yaml"]
        self.folder = folder

    def config_refusal(self, text: str) -> str | None:
        (self.folder / "tempo.yaml").write_text(text)
        # With this flag Tempo starts nothing. It also exits with 1 for warnings, so the exit code says too little.
        ended = subprocess.run([*self.command, "-config.verify=true"], cwd=self.folder, capture_output=True,
                               text=True, errors="replace", timeout=LIMIT_SECONDS, check=False)
        return ended.stderr if "failed parsing config" in ended.stderr or "panic:" in ended.stderr else None

    def overrides_refusal(self, text: str) -> str | None:
        with self.started(text) as refusal:
            return refusal

    def defaults(self) -> Any:
        with self.started("overrides: {}\n") as refusal:
            if refusal is not None:
                raise OSError(f"Tempo does not start: {refusal}")
            with urllib.request.urlopen("http://127.0.0.1:3200/status/config?mode=defaults", timeout=LIMIT_SECONDS) as page:
                # The page begins with the request's own line.
                return yaml.load(page.read().decode().partition("---\n")[2], yaml.BaseLoader)

    @contextmanager
    def started(self, overrides: str) -> Iterator[str | None]:
        (self.folder / "tempo.yaml").write_text(CONFIG)
        (self.folder / "overrides.yaml").write_text(overrides)
        with subprocess.Popen(self.command, cwd=self.folder, stderr=subprocess.PIPE, text=True, errors="replace") as process:
            watchdog = threading.Timer(LIMIT_SECONDS, process.kill)
            watchdog.start()
            try:
                last = "no output"
                for last in process.stderr or ():
                    if "Tempo started" in last:
                        break
                yield None if "Tempo started" in last else last
            finally:
                watchdog.cancel()
                process.kill()


def verdict_differences(name: str, version: str, every: int, ask: Callable[[str], str | None]) -> Iterator[str]:
    with gzip.open(DATA / f"{name}.jsonl.gz", "rt") as lines:
        cases = [case for case in map(json.loads, lines) if version in case["tempo"]][::every]
    print(f"{name}: {len(cases)} inputs", file=sys.stderr)
    for case in cases:
        refusal = ask(case["yaml"])
        if (refusal is None) != (case["tempo"][version] == "accept"):
            now = "accept" if refusal is None else "reject: " + " ".join(refusal.split())[-200:]
            yield f"{name} {case['name']}: recorded {case['tempo'][version][:200]}; now {now}"


def leaves(block: dict[str, Any], above: str, fields: dict[str, Any]) -> Iterator[tuple[str, Any]]:
    """The paths and values of a configuration, down to what is no recorded block."""
    for key, value in block.items():
        if isinstance(value, dict) and fields.get(above + key, {}).get("kind") == "block":
            yield from leaves(value, f"{above}{key}.", fields)
        else:
            yield above + key, value


def field_differences(tempo: Tempo, fields: dict[str, Any]) -> Iterator[str]:
    shown = dict(leaves(tempo.defaults(), "", fields))
    for path, value in shown.items():
        if path not in fields:
            yield f"field {path}: not recorded"
        elif path.endswith("interface_names"):
            continue  # Its default depends on the machine.
        elif "default" in fields[path] and yaml.load(fields[path]["default"], yaml.BaseLoader) != value:
            yield f"field {path}: recorded default {fields[path]['default']!r}; now {value!r}"
    # Tempo does not show an empty field, so its loader is asked whether the field is gone.
    for path in (path for path in fields if path not in shown and not set(path) & set("[{<")):
        text = "".join("  " * depth + f"{key}:\n" for depth, key in enumerate(path.split(".")))
        if "not found in type" in (tempo.config_refusal(text) or ""):
            yield f"field {path}: gone"


def leave_network() -> None:
    """Starts this script again in a new network namespace, which has only its own loopback."""
    if os.environ.get("COMPARE_TEMPO_ISOLATED") != str(os.getpid()):
        os.execvpe("unshare", ["unshare", "--map-root-user", "--net", sys.executable, *sys.argv],
                   {"PATH": os.environ["PATH"] + ":/usr/sbin", "COMPARE_TEMPO_ISOLATED": str(os.getpid())})
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


def main() -> int:
    recorded = json.loads(gzip.decompress((DATA / "config_fields.json.gz").read_bytes()))
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tempo", type=Path, help="the binary")
    parser.add_argument("version", choices=recorded, help="the recorded version to compare it with")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="take only every Nth input")
    given = parser.parse_args()
    if given.every < 1:
        parser.error("--every must be 1 or more")
    leave_network()
    count = 0
    with tempfile.TemporaryDirectory() as folder:
        tempo = Tempo(given.tempo.resolve(), Path(folder))
        for differences in (field_differences(tempo, {field["path"]: field for field in recorded[given.version]}),
                            verdict_differences("config_cases", given.version, given.every, tempo.config_refusal),
                            verdict_differences("cases", given.version, given.every, tempo.overrides_refusal),
                            verdict_differences("generated", given.version, given.every, tempo.overrides_refusal)):
            for line in differences:
                print(line, flush=True)
                count += 1
    print(f"{count} differences", file=sys.stderr)
    return 1 if count else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, subprocess.SubprocessError) as error:
        print(f"compare_tempo: {error}", file=sys.stderr)
        sys.exit(2)
