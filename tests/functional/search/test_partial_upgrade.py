"""The plan of an upgrade says when it is not complete, and why."""

import json

import pytest
from repositories import BUCKET, CONFIG, NO_BUCKET, compose, flux, run, service

PARTIAL = {"prod/release.yaml": flux("2.26.2", valuesFrom=[{"kind": "ConfigMap", "name": "elsewhere"}], values=BUCKET | NO_BUCKET)}
COMPLETE = {"dev/compose.yaml": compose(tempo=service("grafana/tempo:2.10.1")), "dev/main.yaml": CONFIG}


@pytest.mark.parametrize("form", ["text", "markdown"])
@pytest.mark.parametrize("files, is_complete", [(PARTIAL, False), (PARTIAL | COMPLETE, False), (COMPLETE, True)])
def test_the_last_line_says_if_the_plan_is_not_complete(tmp_path, form, files, is_complete):
    last = run(tmp_path, files, ".", "--upgrade", "3.0", "--format", form).stdout.splitlines()[-1]
    assert last.startswith("The plan is not complete") != is_complete


def test_the_reasons_are_what_the_installation_lacks(tmp_path):
    plan = json.loads(run(tmp_path, PARTIAL, ".", "--upgrade", "3.0", "--format", "json").stdout)
    lack, consequence = (one["reason"] for one in plan["notJudged"])
    assert "ConfigMap/elsewhere" in lack and "its installation is partial" in consequence


def test_what_would_stop_tempo_is_not_among_the_harmless_changes(tmp_path):
    page = run(tmp_path, PARTIAL, ".", "--upgrade", "3.0").stdout
    may_break = page.split("May break:\n\n")[1].split("\n\n")[0]
    assert "Kafka" in may_break and "by default" not in may_break and "may break it." in page


def test_json_marks_the_changes_that_may_break(tmp_path):
    plan = json.loads(run(tmp_path, PARTIAL, ".", "--upgrade", "3.0", "--format", "json").stdout)
    marked = {one["code"] for part in plan["objects"] for one in part["changes"] if one.get("mayBreak")}
    assert marked and "config/changed-default" not in marked
