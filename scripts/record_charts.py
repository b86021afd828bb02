"""Records the releases of Tempo's charts that a clone of their repository has, and the records lack. scripts/record.py is the command."""

import subprocess
import sys
import tempfile
from pathlib import Path

from chart_check import check_record
from chart_data import Record, Recorder, Release, chart_text, read_records
from chart_shapes import with_shapes
from missing_releases import missing_of_chart


def unpacked(clone: Path, name: str, version: str, folder: Path) -> Release:
    """The chart at its tag, in a new directory below `folder` that is named like the tag."""
    directory = folder / f"{name}-{version}"
    directory.mkdir()
    archive = subprocess.run(["git", "-C", clone, "archive", f"{directory.name}:charts/{name}"], stdout=subprocess.PIPE, check=True)
    subprocess.run(["tar", "-x", "-C", directory], input=archive.stdout, check=True)
    return Release(directory)


def record_missing(clone: Path, output: Path) -> None:
    """Extends `output`, which is the CHART.yaml of one chart, and the shapes beside it. Writes nothing if Helm contradicts a record."""
    records = read_records(output.read_text())
    recorder = Recorder()
    with tempfile.TemporaryDirectory() as folder:
        added = [unpacked(clone, output.stem, ".".join(map(str, numbers)), Path(folder))
                 for numbers in sorted(missing_of_chart(str(clone), output))]
        if not added:
            return
        for release in added:
            print(release.directory.name, file=sys.stderr)
            record = records[release.chart["version"]] = Record(str(release.chart["appVersion"]), recorder.facts(release))
            check_record(release, record)
        shapes = output.with_suffix(".shapes.yaml")
        shapes.write_text(with_shapes(shapes.read_text(), records, added))
    output.write_text(chart_text(output.stem, records))
