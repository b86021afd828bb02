"""The text report of `check`: `--quiet`, `--color`, file names, previews and excerpts."""

import re

import pytest
from single_inputs import output

TYPO = "server:\n  http_listen_prot: 3200\n"


def test_quiet_prints_findings_and_nothing_else(tmp_path):
    assert output(tmp_path, "server: {}\n", "check", "-q", "--config", "--fail-on=error").count("file") == 0
    assert output(tmp_path, "overrides: {}\n", "check", "-q", "--overrides") == ""
    assert "[config/unknown-field]" in output(tmp_path, TYPO, "check", "--quiet", "--config")


@pytest.mark.parametrize("when, is_colored", [("always", True), ("never", False), ("auto", False)])
def test_color_in_a_pipe(tmp_path, when, is_colored):
    assert ("\x1b[" in output(tmp_path, TYPO, "check", "--config", "--color", when)) == is_colored


@pytest.mark.parametrize("flag, text", [("--config", TYPO), ("--overrides", "overrides:\n  a: 5\n"),
                                        ("--values", "per_tenant_overrides:\n  a: 5\n")])
@pytest.mark.parametrize("form", ["text", "junit"])
def test_a_bare_file_is_reported_by_its_name_and_only_at_its_own_lines(tmp_path, flag, text, form):
    report = output(tmp_path, text, "check", flag, "--format", form)
    assert "ConfigMap" not in report and "(unknown)" not in report
    assert set(re.findall(r"[\w.]+(?=:\d+:\d+)", report)) == {"mine.yaml"}


def test_a_preview_does_not_call_the_broken_file_allowed(tmp_path):
    report = output(tmp_path, TYPO, "check", "--config", "--fix", "--diff")
    assert "would pass with these changes" in report
    assert "allowed" not in report and "loads it" not in report


@pytest.mark.parametrize("value, shown", [("${A/a}", "${A/a}"), ("${A}", "${A}"), ("${A:-hunter2}", "<redacted>"),
                                          ("${A/a/hunter2}", "<redacted>"), ("${A}hunter2${B}", "<redacted>")])
def test_an_excerpt_has_a_reference_whole_or_not_at_all(tmp_path, value, shown):
    report = output(tmp_path, f"server:\n  log_levle: {value}\n", "check", "--config")
    assert f"|   log_levle: {shown}\n" in report
