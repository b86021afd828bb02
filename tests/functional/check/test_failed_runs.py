"""Every format shows that a run failed, and names the file, without the help of standard error."""

import json
import xml.etree.ElementTree as ET

import pytest
from fake_api_server import FakeApiServer, status
from repositories import CONFIG, config_map, deployment, run, text

FORMATS = ["text", "json", "sarif", "junit", "code-quality", "markdown"]
WHOLE = {"whole.yaml": text(deployment(), config_map({"main.yaml": CONFIG}))}
FILES = WHOLE | {"cut.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tempo, labels: [\n"}


def failures_in(report, form):
    """What a reader of the format takes for the failures of the run."""
    if form == "json":
        return [one["message"] for one in json.loads(report)["failures"]]
    if form == "sarif":
        invocation, = json.loads(report)["runs"][0]["invocations"]
        notifications = invocation["toolExecutionNotifications"]
        assert invocation["executionSuccessful"] == (not notifications)
        return [one["message"]["text"] for one in notifications]
    if form == "junit":
        suites = ET.fromstring(report)
        errors = [one.get("message") for one in suites.iter("error")]
        assert suites.get("errors") == str(len(errors))
        return errors
    if form == "code-quality":
        return [one["description"] for one in json.loads(report) if one["check_name"] == "run-failed"]
    return report.split("the run failed")[1:]


@pytest.mark.parametrize("form", FORMATS)
@pytest.mark.parametrize("paths", [["whole.yaml", "cut.yaml"], ["cut.yaml", "."], ["whole.yaml", "lost/cut.yaml"]])
def test_the_report_names_the_file_that_could_not_be_checked(tmp_path, form, paths):
    done = run(tmp_path, FILES, *paths, "--format", form, "--fail-on", "never")
    failure, = failures_in(done.stdout, form)
    assert done.returncode == 2 and "cut.yaml" in failure


@pytest.mark.parametrize("form", FORMATS)
def test_a_run_that_did_not_fail_shows_no_failure(tmp_path, form):
    done = run(tmp_path, WHOLE, ".", "--format", form)
    assert (done.returncode, failures_in(done.stdout, form)) == (0, [])


@pytest.mark.parametrize("form", ["text", "json", "markdown"])
def test_the_plan_of_an_upgrade_names_the_file(tmp_path, form):
    failure, = failures_in(run(tmp_path, FILES, *FILES, "--upgrade", "3.0", "--format", form).stdout, form)
    assert "cut.yaml" in failure


@pytest.mark.parametrize("form", FORMATS[1:])
def test_a_policy_that_cannot_be_read_is_in_the_report(tmp_path, form):
    failure, = failures_in(run(tmp_path, WHOLE, ".", "--policy", "lost.yaml", "--format", form).stdout, form)
    assert "lost.yaml" in failure


def test_programs_get_the_file_as_a_field(tmp_path):
    assert json.loads(run(tmp_path, FILES, *FILES, "--format", "json").stdout)["failures"][0]["file"] == "cut.yaml"
    issue, = json.loads(run(tmp_path, FILES, "cut.yaml", "--format", "code-quality").stdout)
    assert issue["location"]["path"] == "cut.yaml"


@pytest.mark.parametrize("form", FORMATS[1:])
def test_an_incomplete_scan_says_what_it_could_not_list(certs, tmp_path, form):
    with FakeApiServer(certs, tmp_path) as api:
        api.faults["configmaps"] = [status(403)]
        done = api.scan("--format", form)
    assert done.returncode == 2 and "cannot list configmaps" in failures_in(done.stdout.decode(), form)[0]
