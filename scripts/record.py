#!/usr/bin/env python3
"""Writes the records of a release of Tempo or of its charts, and lists what differs from the records before.

    scripts/record.py tempo BINARY MINOR [--fields CONFIG TENANT] [--every N] [--dry-run]
    scripts/record.py chart CLONE

Tempo runs in a network namespace of its own, with local storage and without usage reports. Nothing is fetched or built.
`tempo` writes the tables of fields and flags, and records whether Tempo accepts each input of tests/tempo/data, and with which
warnings. It does not run a complete installation, so it does not update the recordings config_starts, config_running,
receiver_fields and tenant_limits. Of these, only config_starts has entries for 3.1.
`chart` records every release that the clone of the charts' repository has a tag for, and the records lack. It needs `helm`.
The tests hold the program to the records, so each line that is printed is a difference from the program too.
Exit codes: 0 done, 1 --dry-run found differences, 2 could not run. docs/new-tempo-version.md has the steps around it.
"""

import argparse
import base64
import gzip
import json
import os
import re
import subprocess
import sys
import tempfile
import threading
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

import yaml  # type: ignore[import-untyped]
from chart_data import OUTPUT
from record_charts import record_missing

ROOT = Path(__file__).resolve().parents[1]
DATA = ROOT / "tests/tempo/data"
# By the word that `tempo -help` prints after a flag's name.
FLAG_TYPES = {"": "boolean", "int": "integer", "uint": "unsigned_integer", "float": "real", "duration": "duration"}
FLAGS = ROOT / "include/tempo_admission/base/tempo_flags.inc"
FIELD_TABLES = ROOT / "src/tempo/schema/tempo_fields.inc"
LIMIT_SECONDS = 60
ATTEMPTS = 10
MAX_WORDS = 160  # characters of a refusal
STARTED = "Tempo started"
OUTCOME = re.compile(f"{STARTED}|level=error|^panic: ")
CONFIG = """\
target: overrides
server: {http_listen_address: 127.0.0.1, http_listen_port: 3200, grpc_listen_address: 127.0.0.1}
storage: {trace: {backend: local, wal: {path: wal}, local: {path: blocks}}}
usage_report: {reporting_enabled: false}
overrides: {per_tenant_override_config: overrides.yaml}
"""


class Answer(NamedTuple):
    refusal: str | None  # Tempo's own words; None means that it accepts the text
    warnings: tuple[str, ...] = ()

    def verdict(self) -> str:
        return "accept" if self.refusal is None else "reject: " + " ".join(self.refusal.split())[:MAX_WORDS]


def logged(key: str, line: str) -> str:
    """The value of a key in a line of Tempo's log, which is logfmt or JSON; or else the line."""
    found = re.search(rf'\b{key}(?:=|":)("(?:[^"\\]|\\.)*")', line)
    return str(json.loads(found[1])) if found else line


class Tempo:
    """Asks a Tempo binary. An answer that is not understood is an OSError, and never a verdict."""

    def __init__(self, binary: Path, folder: Path) -> None:
        self.command = [str(binary), "-config.file=tempo.yaml"]
        self.folder = folder

    def run(self, config: bytes, *flags: str) -> subprocess.CompletedProcess[str]:
        (self.folder / "tempo.yaml").write_bytes(config)
        return subprocess.run([*self.command, *flags], cwd=self.folder, capture_output=True,
                              text=True, errors="replace", timeout=LIMIT_SECONDS, check=False)

    def flags(self) -> dict[str, str]:
        """Each flag with its FlagType, if its values are checked. Go's flag package takes -h and -help without listing them."""
        listed = re.findall(r"^  -(\S+)(?: (\S+))?", self.run(b"", "-help").stderr, re.MULTILINE)
        if not listed:
            raise OSError("Tempo lists no flags")
        return {"h": "boolean", "help": "boolean"} | {name: FLAG_TYPES.get(value, "") for name, value in listed}

    def on_config(self, text: bytes) -> Answer:
        # With the first flag Tempo starts nothing. It also exits with 1 for warnings, so the exit code says too little.
        ended = self.run(text, "-config.verify=true", "-log.level=warn")
        if refusal := re.search(r"failed parsing config: (?:failed to parse configFile \S+ )?((?s:.*))|(panic: .*)", ended.stderr):
            return Answer(refusal[1] or refusal[2])
        warnings = ended.stderr.partition("CONFIGURATION WARNINGS")[2].splitlines()[1:]
        if ended.returncode != 0 and not warnings:
            raise OSError(f"Tempo neither takes nor refuses a tempo.yaml: {ended.stderr[:MAX_WORDS]}")
        return Answer(None, tuple(logged("msg", line) for line in warnings))

    def on_overrides(self, text: bytes) -> Answer:
        # Tempo logs the failure of a module from another goroutine, so it sometimes ends before it has said why.
        for _ in range(ATTEMPTS):
            with self.started(text) as outcome:
                if outcome:
                    return Answer(None if STARTED in outcome else re.split("runtime config: (?:load file: )?", logged("err", outcome))[-1])
        raise OSError("Tempo neither starts nor says why")

    def defaults(self) -> Any:
        with self.started(b"overrides: {}\n") as outcome:
            if STARTED not in outcome:
                raise OSError(f"Tempo does not start: {outcome}")
            with urllib.request.urlopen("http://127.0.0.1:3200/status/config?mode=defaults", timeout=LIMIT_SECONDS) as page:
                # The page begins with the request's own line.
                return yaml.load(page.read().decode().partition("---\n")[2], yaml.BaseLoader)

    @contextmanager
    def started(self, overrides: bytes) -> Iterator[str]:
        """Runs Tempo, and gives the line of its log that tells the outcome; empty if there is none."""
        (self.folder / "tempo.yaml").write_text(CONFIG)
        (self.folder / "overrides.yaml").write_bytes(overrides)
        with subprocess.Popen(self.command, cwd=self.folder, stderr=subprocess.PIPE, text=True, errors="replace") as process:
            watchdog = threading.Timer(LIMIT_SECONDS, process.kill)
            watchdog.start()
            try:
                yield next(filter(OUTCOME.search, process.stderr or ()), "")
            finally:
                watchdog.cancel()
                process.kill()


def read_lines(name: str) -> list[Any]:
    return [json.loads(line) for line in gzip.decompress((DATA / name).read_bytes()).splitlines()]


def write_lines(name: str, values: list[Any]) -> None:
    text = "".join(json.dumps(value, separators=(",", ":")) + "\n" for value in values)
    (DATA / name).write_bytes(gzip.compress(text.encode(), mtime=0))


def record_fields(version: str, config: Path, tenant: Path) -> None:
    """Stores both lists, and writes the tables from all versions' lists."""
    for name, listed in (("config_fields.json.gz", config), ("fields.json.gz", tenant)):
        write_lines(name, [read_lines(name)[0] | {version: json.loads(listed.read_bytes())}])
    lists = [DATA / name for name in ("config_fields.json.gz", "config_patches.json", "fields.json.gz")]
    subprocess.run([sys.executable, ROOT / "scripts/config_schema.py", *lists, FIELD_TABLES], check=True)


def update_verdicts(cases: list[Any], version: str, before: str, ask: Callable[[bytes], Answer]) -> Iterator[str]:
    """Gives each case the verdict of `version`, and lists those where it had another one, or else `before` has."""
    for case in cases:
        answer = ask(case["yaml"].encode() if "yaml" in case else base64.b64decode(case["yaml_base64"]))
        known = version if version in case["tempo"] else before
        verdict, warnings = case["tempo"].get(known, "nothing"), case.get("warnings", {}).get(known, [])
        is_same = (verdict == "accept") == (answer.refusal is None) and sorted(warnings) == sorted(answer.warnings)
        if not is_same:
            yield f"{case['name']}: {known} has {[verdict[:MAX_WORDS], *warnings]}; now {[answer.verdict(), *answer.warnings]}"
        elif known == version:
            continue
        case["tempo"][version] = answer.verdict()
        case.get("warnings", {}).pop(version, None)
        if answer.warnings:
            case.setdefault("warnings", {})[version] = list(answer.warnings)


def with_flags(table: str, version: str, flags: dict[str, str]) -> str:
    """The table of flags, in which the newest version has exactly these. Go lists them in the same order."""
    edge = "v" + version.replace(".", "_")
    rows = {name: (sets, takes) for name, sets, takes in re.findall(r'^FLAG\("(.+?)", (.+?)(?:, (\w+))?\)$', table, re.MULTILINE)}
    lines = [line for line in table.splitlines() if line.startswith("//")]
    for name in sorted({*rows, *flags}):
        sets, takes = rows.get(name, ("", ""))
        if name not in flags:
            sets = re.sub(r"since\((\w+)\)", rf"between(\1, {edge})", sets)
        elif "since(" not in sets:
            sets = (sets and sets + " | ") + f"VersionSet::since({edge})"
        takes = flags.get(name, takes)
        lines.append(f'FLAG("{name}", {sets}{takes and ", " + takes})')
    return "".join(line + "\n" for line in lines)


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
        if "not found in type" in (tempo.on_config(text.encode()).refusal or ""):
            yield f"field {path}: gone"


def differences(tempo: Tempo, given: argparse.Namespace) -> Iterator[str]:
    """Lists what differs from the records, and corrects flags and verdicts unless it is a dry run."""
    fields = read_lines("config_fields.json.gz")[0]
    if given.version not in fields:
        raise OSError(f"Tempo {given.version} has no recorded fields: give --fields, or one of {', '.join(fields)}")
    yield from field_differences(tempo, {field["path"]: field for field in fields[given.version]})
    versions = list(fields)
    if given.version == versions[-1]:
        old = FLAGS.read_text()
        new = with_flags(old, given.version, tempo.flags())
        yield from (f"flag {line}" for line in sorted({*new.splitlines()} - {*old.splitlines()}))
        if not given.dry_run:
            FLAGS.write_text(new)
    before = versions[max(versions.index(given.version) - 1, 0)]
    for name, ask in (("config_cases", tempo.on_config), ("cases", tempo.on_overrides), ("generated", tempo.on_overrides)):
        cases = read_lines(f"{name}.jsonl.gz")
        print(f"{name}: {len(cases[::given.every])} inputs", file=sys.stderr)
        yield from (f"{name} {line}" for line in update_verdicts(cases[::given.every], given.version, before, ask))
        if not given.dry_run and cases != read_lines(f"{name}.jsonl.gz"):
            write_lines(f"{name}.jsonl.gz", cases)


def leave_network() -> None:
    """Starts this script again in a new network namespace, which has only its own loopback."""
    if os.environ.get("RECORD_TEMPO_ISOLATED") != str(os.getpid()):
        os.execvpe("unshare", ["unshare", "--map-root-user", "--net", sys.executable, *sys.argv],
                   {"PATH": os.environ["PATH"] + ":/usr/sbin", "RECORD_TEMPO_ISOLATED": str(os.getpid())})
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


def record_tempo(given: argparse.Namespace) -> int:
    leave_network()
    if given.fields:
        record_fields(given.version, *given.fields)
    count = 0
    with tempfile.TemporaryDirectory() as folder:
        for line in differences(Tempo(given.binary.resolve(), Path(folder)), given):
            print(line, flush=True)
            count += 1
    print(f"{count} differences", file=sys.stderr)
    return 1 if count and given.dry_run else 0


def record_charts(given: argparse.Namespace) -> int:
    for name in ("tempo", "tempo-distributed"):
        record_missing(given.clone, OUTPUT / f"{name}.yaml")
    return 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(required=True)
    tempo = commands.add_parser("tempo", help="record the fields, flags and verdicts of a Tempo")
    tempo.set_defaults(run=record_tempo)
    tempo.add_argument("binary", type=Path)
    tempo.add_argument("version", metavar="MINOR", help="such as 3.1; its records are those of its newest patch")
    tempo.add_argument("--every", type=int, default=1, metavar="N", help="take only every Nth input")
    either = tempo.add_mutually_exclusive_group()
    either.add_argument("--fields", type=Path, nargs=2, metavar=("CONFIG", "TENANT"),
                        help="its entries for FIELDS and TENANT of scripts/config_schema.py, as JSON")
    either.add_argument("--dry-run", action="store_true", help="only list the differences")
    chart = commands.add_parser("chart", help="record what the missing releases of the charts do with their values")
    chart.set_defaults(run=record_charts)
    chart.add_argument("clone", type=Path, help="a clone of the charts' repository, with its tags")
    given = parser.parse_args()
    if "every" in given and (given.every < 1 or not re.fullmatch(r"\d+\.\d+", given.version)):
        parser.error("--every must be 1 or more, and MINOR like 3.1")
    return int(given.run(given))


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, ValueError, subprocess.SubprocessError) as error:
        print(f"record.py: {error}", file=sys.stderr)
        sys.exit(2)
