"""A program whose records end earlier finds no error in values for later charts that the whole program does not find."""

import json
import re
import subprocess
from pathlib import Path

import pytest
from chart_data import OUTPUT, chart_text, numbers, read_records
from support.program import BINARY, ROOT, clean_environment

# Values that Helm has rendered with the real charts.
RENDERED = [json.loads(line) for line in (ROOT / "tests/functional/rendered_findings.jsonl").read_text().splitlines()]
FOR_TEMPO_3 = [{"chart": "tempo@3.0.0", "values": {"tempo": tempo}} for tempo in (
    {"liveStore": {"max_block_duration": "45s"}, "backendWorker": {"compaction": {"block_retention": "96h"}}},
    {"queryFrontend": {"query_end_cutoff": "10s"}},
    {"overrides": {"defaults": {"metrics_generator": {"max_cardinality_per_label": 70}}}},
)]


def program_up_to(chart, last, directory):
    """A copy of the program in which the embedded records of the chart end at the release `last`."""
    recorded = (OUTPUT / f"{chart}.yaml").read_text()
    earlier = {version: record for version, record in read_records(recorded).items() if numbers(version) <= numbers(last)}
    program = Path(BINARY).read_bytes()
    assert recorded.encode() in program
    program = program.replace(recorded.encode(), chart_text(chart, earlier).encode().ljust(len(recorded.encode()), b"\n"))
    copy = directory / "tempo-admission"
    copy.write_bytes(program)
    copy.chmod(0o755)
    return copy


def judged(program, case):
    """The codes of the errors, and the Tempo that the chart is taken to run."""
    done = subprocess.run([program, "check", "--format", "json", "--values", "--chart", case["chart"], "-"], check=False,
                          input=json.dumps(case["values"]), capture_output=True, text=True, env=clean_environment())
    report = json.loads(done.stdout)
    codes = {found["code"] for result in report["results"] for found in result["findings"] if found["severity"] == "error"}
    return codes, report["installations"][0]["tempoVersion"]


@pytest.mark.parametrize(("chart", "last"), [("tempo", "1.23.3"), ("tempo-distributed", "1.48.1"), ("tempo-distributed", "2.26.2")])
def test_a_chart_after_the_records_gets_no_false_error(tmp_path, chart, last):
    earlier = program_up_to(chart, last, tmp_path)
    later = [case for case in RENDERED + FOR_TEMPO_3
             if (named := re.fullmatch(f"{chart}@(.*)", case["chart"])) and numbers(named[1]) > numbers(last)]
    assert later
    for case in later:
        errors, tempo = judged(earlier, case)
        assert tempo.endswith(" or later"), case
        assert not errors or judged(BINARY, case)[0], (errors, case)
