"""What was recorded from real programs: the project's own, committed as gzip files, and more in an optional folder.

A source is "committed", or "beside" for the folder that TEMPO_ADMISSION_RECORDINGS names. Without that variable the
second source has no tests, so nothing is skipped.
"""

import gzip
import json
import os
import re
from pathlib import Path


def optional_folder() -> Path | None:
    """Raises NotADirectoryError for a wrong name, which would otherwise drop tests in silence."""
    name = os.environ.get("TEMPO_ADMISSION_RECORDINGS")
    if not name:
        return None
    if not (Path(name).is_absolute() and Path(name).is_dir()):
        raise NotADirectoryError(f"TEMPO_ADMISSION_RECORDINGS is not the absolute path of a folder: '{name}'; correct it or unset it")
    return Path(name)


TESTS = Path(__file__).resolve().parents[1]
BESIDE = optional_folder()
SOURCES = ["committed", "beside"] if BESIDE else ["committed"]
# The minor versions of Tempo, in the order of release. The last one is the default.
TEMPO_MINORS = [".".join(numbers) for numbers in re.findall(
    r"^MINOR\((\d+), (\d+)\)", (TESTS.parent / "include/tempo_admission/tempo/releases.inc").read_text(), re.MULTILINE)]
REVIEWS = TESTS / "kube" / "data" / "reviews.jsonl.gz"
CHARTS = TESTS / "charts" / "rendered.jsonl.gz"
OVERRIDES = TESTS / "tempo" / "data" / "cases.jsonl.gz"


def lines(file):
    """One JSON value a line."""
    with gzip.open(file, "rt") as text:
        return [json.loads(line) for line in text]


def write_lines(file, values):
    """The same values give the same bytes."""
    file.parent.mkdir(exist_ok=True)
    text = "".join(json.dumps(value) + "\n" for value in values)
    file.write_bytes(gzip.compress(text.encode(), 9, mtime=0))


def reviews(source):
    """AdmissionReviews of a real API server: name, phase, and body as it was sent."""
    if source == "committed":
        return lines(REVIEWS)
    return [{"name": file.name, "phase": "mutate" if ".mutate." in file.name else "validate", "body": file.read_text()}
            for file in sorted((BESIDE / "admission-reviews").glob("*.json"))]


def charts(source):
    """{name: YAML} of charts as Helm renders them: the project's own of tests/charts, or published ones."""
    if source == "committed":
        return {chart["name"]: chart["yaml"] for chart in lines(CHARTS)}
    return {file.stem: file.read_text() for file in sorted((BESIDE / "charts").glob("*.yaml"))}


def overrides(source):
    """Overrides files with the verdict of each Tempo."""
    if source == "committed":
        return lines(OVERRIDES)
    return [json.loads(line) for line in (BESIDE / "overrides" / "cases.jsonl").read_text().splitlines()]
