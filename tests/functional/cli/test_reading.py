"""What people read: the help, the text report, and the messages about files as they save them."""

import re

import pytest
from support.program import check_json, run

TYPO = "server:\n  http_listen_prot: 3200\n"
SERVICE = """apiVersion: v1
kind: Service
metadata:
  name: tempo
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: distributor}
spec:
  ports:
  - {name: http-metrics, port: "3200", targetPort: '3200'}
"""


def output(tmp_path, text, *arguments):
    (tmp_path / "mine.yaml").write_text(text)
    done = run(*arguments, "mine.yaml", cwd=tmp_path)
    return (done.stdout + done.stderr).decode()


def helps(*command):
    text = run(*command, "--help").stdout.decode()
    yield text
    for below in re.findall(r"(?m)^  ([a-z-]+)  ", text.partition("\nSubcommands:")[2].partition("\n\n")[0]):
        yield from helps(*command, below)


def test_every_help_fits_100_columns_and_has_each_variable_beside_its_flag():
    lines = [line for text in helps() for line in text.splitlines()]
    assert [line for line in lines if len(line) > 100] == []
    flags = [line for line in lines if line.startswith("  -") and not line.startswith(("  -h,", "  --version"))]
    assert len(flags) > 50
    # A variable that is set for `check` must not fail `tenants`.
    of_tenants = "  --fail-on error|warning|not-judged|loss|never (default never)"
    the_default = "  -A,--all-namespaces"
    assert [line for line in flags if "[TEMPO_ADMISSION_" not in line] == [the_default, of_tenants, the_default]


@pytest.mark.parametrize("written, meant", [("--tempo-verison=3.0", "--tempo-version"), ("--fial-on", "--fail-on"), ("-fix", "--fix")])
def test_a_misspelt_flag_gets_a_suggestion(written, meant):
    done = run("check", written, "a.yaml")
    assert done.returncode == 2
    assert f"did you mean '{meant}'?" in done.stderr.decode()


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


@pytest.mark.parametrize("flag, top", [("--config", "server"), ("--overrides", "overrides"), ("--values", "tempo"),
                                       ("--mode=enforce", "data")])
@pytest.mark.parametrize("rest, cause", [
    ("<<<<<<< HEAD\n  a: 1\n=======\n  a: 2\n>>>>>>> theirs\n", r"2:1: .*conflict marker"),
    ("  a:\u00a01\n  b: 2\n", r"2:5: .*no-break space"),
])
def test_a_syntax_error_is_at_its_cause(tmp_path, flag, top, rest, cause):
    assert re.search("mine.yaml:" + cause, output(tmp_path, f"{top}:\n{rest}", "check", flag))


def test_indentation_with_no_break_spaces_is_named(tmp_path):
    assert "no-break space" in output(tmp_path, "server:\n\u00a0\u00a0log_level: info\n", "check", "--config")


def test_a_no_break_space_within_a_text_is_not_blamed(tmp_path):
    assert "no-break space" not in output(tmp_path, "a: b\u00a0c\n  d: e\n", "check", "--config")


def test_quoted_ports_are_refused_and_fixed():
    code, report = check_json("-", stdin=SERVICE)
    assert (code, [found["code"] for found in report["results"][0]["findings"]]) == (1, ["manifest/quoted-port"] * 2)
    assert "port: 3200, targetPort: 3200}" in run("check", "--fix", "-", stdin=SERVICE).stdout.decode()


def test_a_quoted_number_in_a_policy_is_named(tmp_path):
    policy = 'apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\ntextLimits: {bytes: "100000"}\n'
    assert "write 100000 without quotes" in output(tmp_path, policy, "policy", "validate")
