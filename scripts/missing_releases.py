#!/usr/bin/env python3
"""Lists the releases of Tempo and of its charts that the records lack. It reads only the tags of their repositories.

Exit codes: 0 none, 1 some, 2 could not run. docs/new-tempo-version.md says how to add one.
"""

import argparse
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
VERSIONS = ROOT / "include/tempo_admission/tempo/releases.inc"
CHARTS = ROOT / "src/helm/charts"
LIMIT_SECONDS = 120

Release = tuple[int, ...]


def releases_in(text: str, pattern: str) -> set[Release]:
    """The numbers that the groups of the pattern find. To find none is an error, or a new format would hide every release."""
    found = {tuple(map(int, match.groups())) for match in re.finditer(pattern, text, re.MULTILINE)}
    if not found:
        raise ValueError(f"nothing matches {pattern}")
    return found


def tagged(repository: str, prefix: str) -> set[Release]:
    """The releases whose tags have this prefix, without candidates such as v3.1.0-rc.1."""
    tags = subprocess.run(["git", "ls-remote", "--tags", "--refs", "--", repository], stdout=subprocess.PIPE, text=True,
                          timeout=LIMIT_SECONDS, check=True).stdout
    return releases_in(tags, rf"refs/tags/{prefix}(\d+)\.(\d+)\.(\d+)$")


def lines_for(name: str, releases: set[Release]) -> Iterator[str]:
    if releases:
        yield f"{name}: not recorded: " + ", ".join(".".join(map(str, release)) for release in sorted(releases))


def missing_of_tempo(repository: str) -> Iterator[str]:
    known = releases_in(VERSIONS.read_text(), r"^PATCH\((\d+), (\d+), (\d+)\)")
    yield from lines_for("Tempo", {release for release in tagged(repository, "v") - known if release > min(known)})


def missing_of_chart(repository: str, records: Path) -> set[Release]:
    # The section maps each version of Tempo to a list of the chart's versions.
    section = re.split(r"\n(?=\S)", records.read_text().partition("\nreleases:\n")[2])[0]
    known = releases_in(section, r"(\d+)\.(\d+)\.(\d+)(?=[],])")
    return {release for release in tagged(repository, records.stem + "-") - known if release > min(known)}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tempo", help="Tempo's git repository: an address or a directory")
    parser.add_argument("charts", help="that of its charts")
    given = parser.parse_args()
    lines = list(missing_of_tempo(given.tempo))
    for chart in ("tempo", "tempo-distributed"):
        lines += lines_for(f"chart {chart}", missing_of_chart(given.charts, CHARTS / f"{chart}.yaml"))
    print("\n".join(lines) or "Every release is recorded.")
    return 1 if lines else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, ValueError, subprocess.SubprocessError) as error:
        print(f"missing_releases.py: {error}", file=sys.stderr)
        sys.exit(2)
