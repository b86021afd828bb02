"""A report that is longer than a screen ends by naming what it has denied."""

import json

import pytest
from reviews import TYPO, overrides, service
from support.program import run


def lines_of(folder, target, objects):
    (folder / "all.yaml").write_text("\n---\n".join(map(json.dumps, objects)))
    return run("check", target, cwd=folder).stdout.decode().splitlines()


def test_a_denial_above_many_services_is_named_before_the_counts(tmp_path):
    lines = lines_of(tmp_path, "all.yaml", [overrides(TYPO), *(service(f"part-{number}", port=("http-metrics", 3200 + number))
                                                              for number in range(8))])
    assert lines[-2].startswith("refused: ConfigMap tempo/tempo-runtime at all.yaml:1") and lines[-2].endswith("[overrides/unknown-field]")


@pytest.mark.parametrize(("target", "label"), [("all.yaml", "refused: "), (".", "failed: ")])
def test_many_denials_fit_on_the_last_screen(tmp_path, target, label):
    lines = lines_of(tmp_path, target, [overrides(TYPO, f"runtime-{number}") for number in range(30)])
    assert sum(line.startswith(label) for line in lines[-13:]) == 11 and label + "20 more" in lines


def test_a_short_report_repeats_nothing(tmp_path):
    assert sum("overrides/unknown-field" in line for line in lines_of(tmp_path, "all.yaml", [overrides(TYPO)])) == 1
