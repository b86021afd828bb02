"""The pipeline of docs/ci.md under gitlab-ci-local, with the component as it is, on this machine instead of its image."""

import json
import re
import xml.etree.ElementTree as ElementTree

import pytest
from workspace import (
    BAD,
    COMMIT,
    FAILURE_CASES,
    GOOD,
    LONG,
    LOSS,
    ROOT,
    SETTINGS,
    SETTINGS_CASES,
    SHORT,
    config_map,
    git,
    release,
    repository,
    run,
    snippet,
    tamper_with,
    write,
)

COMPONENT = "templates/check.yml"


def commit(origin, overrides):
    write(origin, {"clusters/tempo.yaml": config_map(overrides)})
    git("commit", "--all", "--allow-empty", "--message=Change", cwd=origin)


def pipeline(folder, overrides, base=None, kind="merge request", settings=(), **inputs):
    """The page's pipeline in a shallow clone of a branch with these overrides, two commits after a base with others."""
    text = re.sub(r"component: \S+", f"local: {COMPONENT}", snippet(".gitlab-ci.yml"))
    text = re.sub(r"https://\S+", f"file://{folder}/release", text)
    given = "".join(f"      {name.replace('_', '-')}: {json.dumps(value)}\n" for name, value in inputs.items())
    text = text.replace("\ntempo-admission:", f"\n{given}tempo-admission:")
    before, after = [{SETTINGS: text} for text in settings] or [{}, {}]
    origin = repository(folder / "origin", {
        ".gitlab-ci.yml": text, "clusters/tempo.yaml": config_map(base or overrides), **before,
        COMPONENT: (ROOT / COMPONENT).read_text(encoding="utf-8")})
    start = git("rev-parse", "HEAD", cwd=origin)
    git("config", "uploadpack.allowFilter", "true", cwd=origin)
    commit(origin, overrides)  # the default branch has moved on, so its tip is not the base
    git("switch", "--create", "topic", start, cwd=origin)
    write(origin, after)
    commit(origin, f"# first\n{overrides}")
    commit(origin, overrides)
    workspace = folder / "repository"
    git("clone", "--depth=1", f"file://{origin}", str(workspace), cwd=origin)
    git("remote", "set-url", "origin", "https://gitlab.invalid/a/b.git", cwd=workspace)  # gitlab-ci-local only reads names from it
    variables = {"CI_REPOSITORY_URL": f"file://{origin}", "CI_DEFAULT_BRANCH": "main", **{
        "merge request": {"CI_MERGE_REQUEST_DIFF_BASE_SHA": start},
        "merged results": {"CI_MERGE_REQUEST_DIFF_BASE_SHA": COMMIT, "CI_MERGE_REQUEST_TARGET_BRANCH_SHA": start},
        "branch": {"CI_COMMIT_BRANCH": "topic"},
        "default branch": {"CI_COMMIT_BRANCH": "main", "CI_COMMIT_BEFORE_SHA": start},
        "base is missing": {"CI_MERGE_REQUEST_DIFF_BASE_SHA": COMMIT},
        "forced push": {"CI_COMMIT_BRANCH": "main", "CI_COMMIT_BEFORE_SHA": COMMIT},
        "schedule": {"CI_COMMIT_BRANCH": "main", "CI_COMMIT_BEFORE_SHA": "0" * 40}}[kind]}
    if "CI_MERGE_REQUEST_DIFF_BASE_SHA" in variables:
        variables |= {"CI_PIPELINE_SOURCE": "merge_request_event", "CI_OPEN_MERGE_REQUESTS": "a/b!1"}
    return run("gitlab-ci-local", "--force-shell-executor", *(f"--variable={name}={value}" for name, value in variables.items()),
               cwd=workspace, GIT_DEFAULT_HASH="sha1")


def codes(folder):
    """Of the Code Quality report."""
    return [found["check_name"] for found in json.loads((folder / "repository" / "tempo-admission.json").read_text(encoding="utf-8"))]


@pytest.fixture
def folder(tmp_path):
    release(tmp_path / "release")
    return tmp_path


def test_bad_overrides_fail_the_job_and_are_in_both_reports(folder):
    done = pipeline(folder, BAD)
    assert done.returncode == 1, done.stdout
    tests = ElementTree.parse(folder / "repository" / "tempo-admission.xml").getroot()
    assert tests.get("failures") == "1"
    findings = json.loads((folder / "repository" / "tempo-admission.json").read_text(encoding="utf-8"))
    assert ("overrides/unknown-field", "clusters/tempo.yaml") in [(f["check_name"], f["location"]["path"]) for f in findings]


def test_good_overrides_pass(folder):
    done = pipeline(folder, GOOD)
    assert done.returncode == 0, done.stdout
    assert json.loads((folder / "repository" / "tempo-admission.json").read_text(encoding="utf-8")) == []


def test_an_archive_that_is_not_the_released_one_is_not_run(folder):
    tamper_with(folder / "release")
    done = pipeline(folder, GOOD)
    assert done.returncode == 1 and "FAILED" in done.stdout, done.stdout
    assert not (folder / "repository" / "tempo-admission.xml").exists()


@pytest.mark.parametrize("kind", ["merge request", "merged results", "branch", "default branch"])
def test_a_loss_fails(folder, kind):
    done = pipeline(folder, SHORT, base=LONG, kind=kind)
    assert done.returncode == 1 and LOSS in done.stdout, done.stdout


@pytest.mark.parametrize("kind", ["merge request", "branch"])
def test_a_loss_fails_in_a_repository_that_uses_sha_256(folder, monkeypatch, kind):
    monkeypatch.setenv("GIT_DEFAULT_HASH", "sha256")
    done = pipeline(folder, SHORT, base=LONG, kind=kind)
    assert done.returncode == 1 and LOSS in done.stdout, done.stdout


def test_a_loss_comes_first(folder):
    doubtful = "    metrics_generator: {remote_write_headers: {X-Scope-OrgID: all}}\n"
    done = pipeline(folder, SHORT + doubtful, base=LONG + doubtful)
    assert done.returncode == 1 and re.search(rf"What changes for tenants:\n.*{LOSS}", done.stdout), done.stdout
    assert codes(folder) == ["change/loses-traces", "overrides/foreign-org-id"]


@pytest.mark.parametrize(("kind", "status", "said"), [
    ("merge request", 0, "New findings:"), ("base is missing", 1, "could not be fetched"), ("schedule", 0, "has no base")])
def test_failing_on_losses_where_none_is_found(folder, kind, status, said):
    done = pipeline(folder, LONG, base=SHORT, kind=kind, fail_on="loss")
    assert done.returncode == status and said in done.stdout and codes(folder) == [], done.stdout


@pytest.mark.parametrize(("kind", "inputs", "status"), [
    ("base is missing", {}, 1), ("base is missing", {"fail_on": "error"}, 0), ("base is missing", {"fail_on": "never"}, 0),
    ("forced push", {}, 0)], ids=str)
def test_a_merge_request_without_its_base_fails_unless_the_user_accepts_that(folder, kind, inputs, status):
    done = pipeline(folder, GOOD, kind=kind, **inputs)
    assert done.returncode == status and "could not be fetched" in done.stdout, done.stdout


@pytest.mark.parametrize(("base", "status"), [(BAD, 0), (GOOD, 1)], ids=["old", "new"])
def test_only_new_findings_fail_on_request(folder, base, status):
    done = pipeline(folder, BAD, base=base, only_new=True)
    assert done.returncode == status and ("overrides/unknown-field" in codes(folder)) == bool(status), done.stdout


@pytest.mark.parametrize("case", FAILURE_CASES)
def test_what_fails_the_job(folder, case):
    base, overrides, inputs, status = FAILURE_CASES[case]
    done = pipeline(folder, overrides, base=base, **inputs)
    assert done.returncode == status and "New findings:" in done.stdout, done.stdout


@pytest.mark.parametrize("case", SETTINGS_CASES)
def test_the_settings_of_the_repository(folder, case):
    *settings, base, overrides, inputs, status = SETTINGS_CASES[case]
    done = pipeline(folder, overrides, base=base, settings=settings, **inputs)
    assert done.returncode == status and f"using the settings of {SETTINGS}" in done.stdout, done.stdout
    assert "could not be compared" not in done.stdout, done.stdout


def test_a_base_in_args_is_used_instead(folder):
    own = write(folder / "own", {"clusters/tempo.yaml": config_map(BAD)})
    done = pipeline(folder, BAD, base=GOOD, args=f"--base {own}")
    assert done.returncode == 0 and re.search(r"\d old findings? left out", done.stdout), done.stdout
