"""`--fail-on` takes a list, and each of its words adds a cause of exit code 1."""

import subprocess
import xml.etree.ElementTree as ET

import pytest
from generated_values import RECEIVER
from repositories import BUCKET, flux, run, write
from support.program import BINARY, clean_environment

GOOD = {"storage": {"trace": {"backend": "s3"} | BUCKET["storage"]["trace"]}} | RECEIVER
CLEAN = {"release.yaml": flux(values=GOOD)}
WARNED = {"release.yaml": flux(values=GOOD | {"ingestor": {"replicas": 3}})}
PARTIAL = {"release.yaml": flux(values=GOOD, valuesFrom=[{"kind": "Secret", "name": "more"}])}


@pytest.mark.parametrize("flags", [
    ["--fail-on", "warning,not-judged"], ["--fail-on=not-judged,error,warning"], ["--fail-on=warning", "--fail-on=not-judged"]])
@pytest.mark.parametrize("files, code", [(CLEAN, 0), (WARNED, 1), (PARTIAL, 1)])
def test_a_list_fails_for_each_of_its_words(tmp_path, flags, files, code):
    assert run(tmp_path, files, *flags, ".").returncode == code


@pytest.mark.parametrize("files, words, found", [(WARNED, "error,not-judged", "1 warning"), (PARTIAL, "error,warning", "1 not judged")])
def test_a_list_does_not_fail_for_a_word_that_it_lacks(tmp_path, files, words, found):
    done = run(tmp_path, files, "--fail-on", words, ".")
    assert done.returncode == 0 and found in done.stdout


def test_the_variable_takes_a_list(tmp_path):
    write(tmp_path, PARTIAL)
    environment = clean_environment() | {"TEMPO_ADMISSION_FAIL_ON": "warning,not-judged"}
    assert subprocess.run([BINARY, "check", tmp_path], env=environment, capture_output=True, check=False).returncode == 1


@pytest.mark.parametrize("words, said", [("never,warning", "cannot be combined"), ("warning,notjudged", "notjudged"), (",", "--fail-on")])
def test_a_list_that_makes_no_sense_is_refused(tmp_path, words, said):
    done = run(tmp_path, CLEAN, "--fail-on", words, ".")
    assert done.returncode == 2 and said in done.stderr


def test_junit_has_a_failure_for_each_word(tmp_path):
    files = {"a/release.yaml": WARNED["release.yaml"], "b/release.yaml": PARTIAL["release.yaml"]}
    report = ET.fromstring(run(tmp_path, files, "--fail-on", "warning,not-judged", "--format", "junit", ".").stdout)
    assert {suite.get("name") for suite in report if suite.get("failures") != "0"} == set(files)


def test_bash_completes_the_last_word_of_a_list():
    script = f"""source <("{BINARY}" completion bash)
        COMP_WORDS=(tempo-admission check --fail-on warning,not) COMP_CWORD=3; _tempo_admission; echo "${{COMPREPLY[@]}}" """
    assert subprocess.check_output(["bash", "-c", script], text=True) == "warning,not-judged\n"
