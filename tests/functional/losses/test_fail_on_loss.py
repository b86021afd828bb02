"""`--fail-on loss` fails on both codes, and is refused where nothing is compared."""

import pytest
from changed_installations import DEFAULT, LOSS, PullRequest, Tempo, compose_project, s3
from chart_releases import PARTS_2, SINGLE_2, by_flux, fails_gate
from repositories import write
from support.program import run

BEFORE = compose_project(Tempo())
AFTER = {
    "loss": compose_project(Tempo(retention="120h")),
    "not known": compose_project(Tempo(storage=s3(endpoint="other.example.org"))),
    "harmless": compose_project(Tempo(retention="2000h")),
    "error": BEFORE | {"overrides.yaml": "overrides: {maps: {ingestoin: {}}}\n"},
}


@pytest.mark.parametrize("command", ["check", "tenants"])
@pytest.mark.parametrize(
    ("change", "words", "exit_code"),
    [
        ("loss", "loss", 1),
        ("loss", "error,loss", 1),
        ("not known", "loss", 1),
        ("harmless", "loss", 0),
        ("error", "loss", 1),
    ],
)
def test_the_exit_code(tmp_path, command, change, words, exit_code):
    done = PullRequest(tmp_path, BEFORE, AFTER[change]).run(command, ".", *(["--fail-on", words] if words else []))
    assert done.returncode == exit_code, done.stdout.decode() + done.stderr.decode()


@pytest.mark.parametrize("change", ["loss", "not known"])
@pytest.mark.parametrize(("command", "exit_code"), [("check", 1), ("tenants", 0)])
def test_without_the_flag_only_check_fails(tmp_path, change, command, exit_code):
    assert PullRequest(tmp_path, BEFORE, AFTER[change]).run(command, ".").returncode == exit_code


@pytest.mark.parametrize("change", ["loss", "not known"])
def test_a_policy_can_make_a_loss_a_warning(tmp_path, policy, change):
    pull_request, flags = PullRequest(tmp_path, BEFORE, AFTER[change]), ["--policy", policy(f"{DEFAULT}severity: {{{LOSS}: warning}}\n")]
    assert [pull_request.run("check", ".", *flags, "--fail-on", level).returncode for level in ("error", "loss")] == [0, 1]


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        (["check", "."], "--base"),
        (["check", ".", "--fix"], "--base"),
        (["tenants", "."], "--base"),
        (["scan"], "scan compares nothing"),
    ],
)
@pytest.mark.parametrize("value", ["loss", "warning,loss"])
def test_without_two_sides_it_is_a_usage_error(tmp_path, arguments, words, value):
    write(tmp_path, BEFORE)
    done = run(*arguments, "--fail-on", value, cwd=tmp_path, env={"PATH": str(tmp_path), "KUBERNETES_SERVICE_HOST": ""})
    assert (done.returncode, done.stdout) == (2, b"") and words in done.stderr.decode()


@pytest.mark.parametrize(("chart", "version", "changes", "fails"), [
    (SINGLE_2, "2.2.40", {}, False), (PARTS_2, "2.26.40", {}, False), (("tempo", "3.40.0"), "3.40.1", {}, False),
    (SINGLE_2, "2.40.0", {}, True), (SINGLE_2, "2.2.40", {"tempo.retention": "2h"}, True),
    (SINGLE_2, "2.2.4", {"persistence.storageClassName": "fast"}, True), (SINGLE_2, "2.2.4", {"persistence.size": "90Gi"}, False)])
def test_the_gate_stops_only_what_may_lose_traces(tmp_path, chart, version, changes, fails):
    assert fails_gate(tmp_path, by_flux(chart), by_flux((chart[0], version), changes)) == fails
