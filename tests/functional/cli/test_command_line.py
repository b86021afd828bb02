"""The command line: help, environment twins, and errors that say what to do."""

import json
import re

import pytest
from program import run
from reviews import TYPO

COMMANDS = [[], ["serve"], ["check"], ["review"], ["policy"], ["policy", "validate"], ["policy", "preset"]]


@pytest.mark.parametrize("command", COMMANDS, ids=" ".join)
def test_every_command_has_help(command):
    done = run(*command, "--help")
    assert done.returncode == 0
    assert b"Usage: " in done.stdout
    assert done.stderr == b""


@pytest.mark.parametrize("command", [*COMMANDS, ["help"], ["schema", "values"]], ids=" ".join)
def test_the_help_command_prints_what_the_flag_does(command):
    done = run("help", *command)
    assert (done.returncode, done.stdout, done.stderr) == (0, run(*command, "--help").stdout, b"")


@pytest.mark.parametrize("command", [[], ["policy"], ["schema"]], ids=" ".join)
def test_without_a_command_the_help_is_printed_and_the_exit_code_is_2(command):
    done = run(*command)
    assert (done.returncode, done.stdout) == (2, b"")
    assert done.stderr.startswith(run(*command, "--help").stdout)


def test_help_names_the_environment_twin_of_every_flag():
    text = run("serve", "--help").stdout.decode()
    for flag in ("--tls-cert", "--policy", "--mode", "--drain-delay", "--max-in-flight-bytes", "--idle-timeout"):
        assert flag in text
        assert "TEMPO_ADMISSION_" + flag[2:].upper().replace("-", "_") in text


@pytest.mark.parametrize("arguments, said", [
    ([], "subcommand"),
    (["chekc"], "chekc"),
    (["help", "chekc"], "unknown command 'chekc'; did you mean 'check'?"),
    (["help", "policy", "validat"], "did you mean 'validate'?"),
    (["help", "check", "serve"], "unknown command 'serve'"),
    (["policy", "validat"], "did you mean 'validate'?"),
    (["check", "--format", "xml", "-"], "xml"),
    (["check", "--tempo-version", "three", "-"], "three"),
    (["check", "--mode", "enforced", "-"], "enforced"),
    (["check", "--overrides", "--values", "-"], "--values"),
    (["check", "--policy", "preset:none", "-"], "scrape-gossip-ring"),
    (["serve"], "--tls-cert"),
    (["serve", "--drain-delay", "10"], "10s"),
    (["serve", "--max-body-bytes", "16MB"], "16MiB"),
    (["serve", "--tls-cert", "x", "--tls-key", "y", "--listen", "8443"], "0.0.0.0:8443"),
    (["policy", "preset", "none"], "scrape-gossip-ring"),
])
def test_a_wrong_command_line_exits_2_and_says_what_is_right(arguments, said):
    done = run(*arguments)
    assert done.returncode == 2
    assert said in done.stderr.decode()
    assert done.stdout == b""


def test_the_environment_says_it_too_and_the_flag_wins(tmp_path):
    file = tmp_path / "overrides.yaml"
    file.write_text(TYPO)
    environment = {"TEMPO_ADMISSION_FORMAT": "json", "TEMPO_ADMISSION_TEMPO_VERSION": "2.9"}

    def version(*flags):
        report = json.loads(run("check", "--overrides", *flags, file, env=environment).stdout)
        return report["results"][0]["tempoVersion"]

    assert version() == "2.9"
    assert version("--tempo-version", "2.10") == "2.10"


@pytest.mark.parametrize("command, flag", [
    ("check", "mode"), ("check", "format"), ("check", "fail-on"), ("check", "upgrade"), ("tenants", "base")])
def test_a_bad_twin_is_refused_as_its_flag_is(tmp_path, command, flag):
    by_flag = run(command, tmp_path, f"--{flag}=nonsense")
    by_twin = run(command, tmp_path, env={"TEMPO_ADMISSION_" + flag.upper().replace("-", "_"): "nonsense"})
    assert (by_twin.returncode, by_twin.stderr) == (2, by_flag.stderr)


def test_a_bad_twin_of_another_command_does_no_harm():
    done = run("version", env={"TEMPO_ADMISSION_FORMAT": "xml", "TEMPO_ADMISSION_DRAIN_DELAY": "soon"})
    assert done.returncode == 0 and done.stdout.startswith(b"tempo-admission ")


def test_the_version_is_told():
    done = run("version")
    assert done.returncode == 0
    assert done.stdout.startswith(b"tempo-admission ")


def test_the_version_keeps_its_lines_and_ends_with_the_commit_if_that_is_known():
    assert re.fullmatch(rb"tempo-admission [\d.]+\nsupports Tempo .+\n(commit [0-9a-f]{8}\n)?", run("version").stdout)


def test_the_version_flag_prints_what_the_command_does():
    done = run("--version")
    assert (done.returncode, done.stdout) == (0, run("version").stdout)


def test_no_variable_stands_for_the_version_flag():
    assert b"kind: Policy" in run("policy", "default", env={"TEMPO_ADMISSION_VERSION": "1"}).stdout
