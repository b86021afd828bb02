"""The chart tempo 3.x, and releases of both charts whose files are not among the records."""

import json

import pytest
from changed_installations import KAFKA, LOSS, NOT_KNOWN, PullRequest, about_losses, codes, report_of, s3
from chart_data import OUTPUT, Record, chart_text, read_records
from repositories import flux, write
from support.program import run

SINGLE, DISTRIBUTED = "tempo", "tempo-distributed"
STORE = {"storage": {"trace": s3()}} | KAFKA
OLD_TEMPLATE = "compactor:\n  compaction: {block_retention: {{ .Values.tempo.retention }}}\n"
RATES = {"rate_limit_bytes": 1000000, "burst_size_bytes": 2000000}


def single(version, **tempo):
    return {"release.yaml": flux(version, chart=SINGLE, values={"tempo": tempo})}


def release(chart, version, values=None):
    return {"release.yaml": flux(version, chart=chart, values=(STORE if chart == DISTRIBUTED else {}) | (values or {}))}


def checked(root, files, *flags):
    write(root, files)
    return run("check", ".", "--format", "json", *flags, cwd=root)


def findings(root, files):
    return [found for result in report_of(checked(root, files))["results"] for found in result["findings"]]


def errors(root, files):
    return [found["code"] for found in findings(root, files) if found["severity"] == "error"]


def workers(retention):
    return {"backendWorker": {"compaction": {"block_retention": retention}}}


@pytest.mark.parametrize(("chart", "version", "tempo"), [
    (SINGLE, "2.9.0", "2.10.8"), (SINGLE, "2.x", "2.10.8"), (SINGLE, "3.0.0", "3.0.3"), (SINGLE, "3.0.4", "3.0.3"),
    (SINGLE, "3.1.5", "3.1.0"), (SINGLE, "3.2.1", "3.1.1"), (SINGLE, "^3", "3.1.2 or later"), (SINGLE, "41.0.0", "3.1.2 or later"),
    (DISTRIBUTED, "3.4.0", "3.0.3"), (DISTRIBUTED, "3.12.0", "3.1.0"), (DISTRIBUTED, "3.27.0", "3.1.1"), (DISTRIBUTED, "4.7.0", "3.1.2"),
])
def test_a_chart_runs_the_tempo_of_the_release_before_it_or_a_later_one(tmp_path, chart, version, tempo):
    [listed] = report_of(checked(tmp_path, release(chart, version)))["installations"]
    assert listed["tempoVersion"] == tempo


def test_an_image_wins_over_a_chart_that_is_not_known(tmp_path):
    tenant = {"a": {"ingestion": RATES, "metrics_generator": {"max_cardinality_per_label": 9}}}
    assert errors(tmp_path / "own", single("41.0.0", per_tenant_overrides=tenant)) == []
    assert errors(tmp_path / "old", single("41.0.0", per_tenant_overrides=tenant, tag="2.8.2")) != []


@pytest.mark.parametrize("version", ["3.0.0", "3.2.1", "3.x", "41.0.0"])
def test_the_guard_stays_on(tmp_path, version):
    typo = {"a": {"ingestion": RATES | {"max_traces_per_usr": 5}}}
    assert errors(tmp_path / "typo", single(version, per_tenant_overrides=typo)) == ["overrides/unknown-field"]
    assert "config/unknown-field" in errors(tmp_path / "gone", release(SINGLE, version, {"config": "ingester: {}\n"}))


@pytest.mark.parametrize("version", ["3.0.0", "3.2.1", "41.0.0"])
@pytest.mark.parametrize("key", ["ingester", "memBallastSizeMbs", "retension"])
def test_a_key_that_went_or_is_a_slip_is_a_warning(tmp_path, version, key):
    said = [(found["severity"], found["path"]) for found in findings(tmp_path, single(version, **{key: {"a": 1}}))
            if found["code"] == "values/ignored-key"]
    assert said == [("warning", f"spec.values.tempo.{key}")]


@pytest.mark.parametrize("version", ["2.2.77", "3.x", "41.0.0"])
def test_a_key_that_a_later_chart_may_read_is_left_alone_and_that_is_said(tmp_path, version):
    done = checked(tmp_path, release(SINGLE, version, {"nextYear": {"main": {"enabled": True}}}))
    assert done.returncode == 0 and b"values/ignored-key" not in done.stdout
    assert b"new keys are not checked" in done.stdout + done.stderr


@pytest.mark.parametrize(("version", "tempo", "count"), [
    ("2.2.4", {}, 0), ("3.0.0", {}, 1), ("41.0.0", {}, 1), ("3.0.0", {"tag": "2.10.8"}, 0),
])
def test_a_template_for_tempo_2_is_named(tmp_path, version, tempo, count):
    found = findings(tmp_path, release(SINGLE, version, {"config": OLD_TEMPLATE, "tempo": tempo}))
    assert sum("has no 'compactor', which this template writes" in one["message"] for one in found) == count


@pytest.mark.parametrize(("version", "is_ignored"), [("2.2.4", False), ("3.0.0", True), ("3.1.0", True), ("3.2.0", False)])
def test_an_ignored_retention_has_a_hint_that_works(tmp_path, version, is_ignored):
    def hints(name, **tempo):
        return [one["hint"] for one in findings(tmp_path / name, single(version, **tempo)) if one["code"] == "config/scheduler-retention"]

    assert hints("bad", retention="1000h") == ["set 'spec.values.tempo.backendWorker.compaction.block_retention' to 1000h"] * is_ignored
    assert hints("good", retention="1000h", **workers("1000h")) == []


@pytest.mark.parametrize(("old", "new", "tempo", "words"), [
    ("2.2.4", "3.0.0", {"retention": "1200h"}, "50d to 14d"), ("1.24.4", "3.1.0", {"retention": "1200h"}, "50d to 14d"),
    ("3.0.0", "3.2.0", {"retention": "72h"}, "14d to 3d"), ("3.1.0", "3.2.1", {}, "14d to 1d"),
])
def test_a_chart_that_shortens_the_retention_is_a_loss(tmp_path, old, new, tempo, words):
    [(code, message)] = PullRequest(tmp_path, single(old, **tempo), single(new, **tempo)).said()
    assert code == LOSS and words in message


@pytest.mark.parametrize("tempo", [{"retention": "72h"}, {"retention": "1200h"} | workers("1200h")])
def test_the_way_to_a_recorded_chart_may_be_safe(tmp_path, tempo):
    assert PullRequest(tmp_path, single("2.2.4", **tempo), single("3.0.0", **tempo)).said() == []


@pytest.mark.parametrize(("chart", "old", "new"), [
    (SINGLE, "3.2.1", "3.9.0"), (SINGLE, "40.0.0", "41.0.0"), (SINGLE, "3.2.1", "3.x"),
    (SINGLE, "3.2.1", "4.0.0-rc.1"), (DISTRIBUTED, "3.3.0", "4.99.0"), (DISTRIBUTED, "3.30.0", "3.31.0"),
])
def test_raising_a_chart_to_one_that_was_not_read_is_not_known(tmp_path, chart, old, new):
    assert set(codes(PullRequest(tmp_path / "raised", release(chart, old), release(chart, new)).said())) == {NOT_KNOWN}
    assert PullRequest(tmp_path / "kept", release(chart, new), release(chart, new, {"podLabels": {"a": "b"}})).said() == []


@pytest.mark.parametrize("tempo", [{}, {"tag": "2.9.0"}])
def test_a_shorter_retention_is_seen_in_a_chart_without_a_version(tmp_path, tempo):
    before, after = (single("", retention=retention, **tempo) for retention in ("1200h", "72h"))
    [(code, message)] = PullRequest(tmp_path, before, after).said()
    assert code == LOSS and "50d to 3d" in message


@pytest.mark.parametrize(("files", "goal", "expected"), [
    (single("2.2.4", retention="1200h"), "3.0", [LOSS]), (single("2.2.4", retention="72h"), "3.0", []),
    (single("3.0.0", retention="72h"), "3.1", [LOSS]), (single("2.2.4", retention="1200h"), "3.1", []),
    (release(DISTRIBUTED, "3.3.0"), "3.1", []), (single("", retention="1200h"), "3.0", [LOSS]),
])
def test_an_upgrade_reads_the_values_as_the_chart_for_that_tempo_does(tmp_path, files, goal, expected):
    assert codes(about_losses(report_of(checked(tmp_path, files, "--upgrade", goal))["losses"])) == expected


@pytest.mark.parametrize(("version", "retention"), [("2.2.4", "50d"), ("3.0.0", "14d"), ("3.1.0", "14d"), ("3.2.1", "50d")])
def test_tenants_shows_the_retention_that_takes_effect(tmp_path, version, retention):
    write(tmp_path, single(version, retention="1200h"))
    assert f" {retention} " in run("tenants", ".", cwd=tmp_path).stdout.decode()


@pytest.mark.parametrize("chart", [SINGLE, DISTRIBUTED])
def test_the_script_adds_a_release_and_keeps_the_others(chart):
    written = (OUTPUT / f"{chart}.yaml").read_text()
    records = read_records(written)
    assert chart_text(chart, records) == written
    records["2.2.77"] = Record("2.10.1", {("keys", "", json.dumps("colour"))})
    assert read_records(chart_text(chart, records)) == records
