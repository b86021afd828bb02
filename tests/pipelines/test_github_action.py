"""The workflow of docs/ci.md under act, with our action as it is; others' actions are not run, only what they are given."""

import json
import re

import pytest
from github_runner import ACTION, WORKFLOW, prepare, run_workflow, with_inputs
from workspace import (
    BAD,
    BINARY,
    FAILURE_CASES,
    GOOD,
    LONG,
    LOSS,
    ROOT,
    SETTINGS,
    SETTINGS_CASES,
    SHORT,
    config_map,
    repository,
    run,
    snippet,
    tamper_with,
    write,
)


@pytest.fixture
def folder(tmp_path):
    return prepare(tmp_path)


EVENTS = {
    "pull_request": lambda commit: {"pull_request": {"base": {"sha": commit}}},
    "merge_group": lambda commit: {"merge_group": {"base_sha": commit}},
    "push": lambda commit: {"before": commit, "ref": "refs/heads/main", "repository": {"default_branch": "main"}},
}


def change(folder, workspace, event, base, base_is_in, files):
    """The flags of act for an event whose base has these overrides. Its commit is in "checkout", "origin" or nowhere."""
    other = repository(folder / "base", {"clusters/tempo.yaml": config_map(base), **files})
    commit = run("git", "rev-parse", "HEAD", cwd=other).stdout.strip()
    run("git", "remote", "set-url", "origin", str(other if base_is_in == "origin" else folder / "gone"), cwd=workspace)
    if base_is_in in ("checkout", "merge"):
        run("git", "fetch", str(other), "main:base", cwd=workspace)
    payload = EVENTS[event](commit)
    if base_is_in == "merge":  # The target branch has gone on since the event, and has the checked files too.
        head = run("git", "rev-parse", "HEAD", cwd=workspace).stdout.strip()
        commit_tree = ["git", "-c", "user.name=a", "-c", "user.email=a@example.com", "commit-tree", "HEAD^{tree}", "-m", "Merge"]
        tip = run(*commit_tree, cwd=workspace).stdout.strip()
        run("git", "reset", run(*commit_tree, "-p", tip, "-p", head, cwd=workspace).stdout.strip(), cwd=workspace)
        payload["pull_request"]["head"] = {"sha": head}
    write(folder, {"event.json": json.dumps(payload)})
    return ["--eventpath", str(folder / "event.json")]


def act(folder, overrides, base=None, base_is_in="origin", event="pull_request", settings=(), **inputs):
    """Runs the page's workflow on a repository with these overrides, perhaps with other inputs."""
    workflow = with_inputs(snippet(WORKFLOW).replace("[pull_request, merge_group]", event), inputs)
    before, after = [{SETTINGS: text} for text in settings] or [{}, {}]
    workspace = repository(folder / "repository", {WORKFLOW: workflow, "clusters/tempo.yaml": config_map(overrides), **after})
    flags = change(folder, workspace, event, base, base_is_in, before) if base else []
    return run_workflow(folder, workspace, event, *flags)


def uploaded(folder):
    """[(rule, file)] of what went to code scanning, None if nothing did."""
    file = folder / "uploaded.sarif"
    if not file.exists():
        return None
    results = json.loads(file.read_text(encoding="utf-8"))["runs"][0]["results"]
    return [(result["ruleId"], result["locations"][0]["physicalLocation"]["artifactLocation"]["uri"]) for result in results]


def test_bad_overrides_fail_the_job_and_are_reported(folder):
    done = act(folder, BAD)
    assert done.returncode == 1, done.stdout
    summary = done.stdout.partition("Summary - ")[2]
    assert summary.startswith("**Tempo cannot restart") and "| overrides/unknown-field |" in summary
    assert ("overrides/unknown-field", "clusters/tempo.yaml") in uploaded(folder)


def test_good_overrides_pass(folder):
    done = act(folder, GOOD)
    assert done.returncode == 0, done.stdout
    assert uploaded(folder) == []


@pytest.mark.parametrize("base_is_in", ["checkout", "origin"])
def test_old_findings_pass_on_request_and_keep_their_alerts(folder, base_is_in):
    done = act(folder, BAD, base=BAD, base_is_in=base_is_in, only_new=True)
    assert done.returncode == 0 and re.search(r"\d old findings? left out", done.stdout), done.stdout
    assert ("overrides/unknown-field", "clusters/tempo.yaml") in uploaded(folder)


def test_old_findings_fail_unless_that_is_requested(folder):
    done = act(folder, BAD, base=BAD)
    assert done.returncode == 1 and "### New findings" in done.stdout and "### All findings" in done.stdout, done.stdout


def test_old_findings_pass_in_a_merge_queue_too(folder):
    assert act(folder, BAD, base=BAD, event="merge_group", only_new=True).returncode == 0


def test_a_loss_on_the_target_branch_is_not_that_of_the_pull_request(folder):
    done = act(folder, SHORT, base=LONG, base_is_in="merge", fail_on="loss")
    assert done.returncode == 0, done.stdout


def test_new_findings_fail(folder):
    assert act(folder, BAD, base=GOOD, only_new=True).returncode == 1


def test_the_summary_says_what_changes_for_tenants(folder):
    done = act(folder, GOOD.replace("15000000", "10000000"), base=GOOD)
    assert done.returncode == 0 and "team-a" in done.stdout.split("### What changes for tenants")[1], done.stdout


@pytest.mark.parametrize(("overrides", "status"), [(GOOD, 0), (BAD, 1)])
def test_without_the_base_all_findings_count(folder, overrides, status):
    done = act(folder, overrides, base=overrides, base_is_in=None, only_new=True, fail_on="error")
    assert done.returncode == status and "could not be fetched" in done.stdout, done.stdout


@pytest.mark.parametrize(("options", "status"), [
    ({}, 1), ({"event": "merge_group"}, 1), ({"fail_on": "warning"}, 1), ({"event": "push", "fail_on": "loss"}, 1),
    ({"event": "push"}, 0), ({"fail_on": "never"}, 0), ({"settings": ["fail-on: error"] * 2}, 0),
    ({"args": "--fail-on error"}, 0)], ids=str)
def test_a_pull_request_without_its_base_fails_unless_the_user_accepts_that(folder, options, status):
    done = act(folder, GOOD, base=GOOD, base_is_in=None, **options)
    assert done.returncode == status and "could not be fetched" in done.stdout and "fetch-depth: 0" in done.stdout, done.stdout


@pytest.mark.parametrize("inputs", [
    {}, {"fail_on": "loss"}, {"fail_on": "not-judged, loss", "only_new": True}, {"event": "push"}, {"event": "merge_group"}], ids=str)
def test_a_loss_starts_the_summary_and_fails(folder, inputs):
    done = act(folder, SHORT, base=LONG, **inputs)
    assert done.returncode == 1 and (uploaded(folder) is None) == (inputs.get("event") == "merge_group"), done.stdout
    assert re.search(rf"Summary - ### New findings\s+\*\*This change may lose stored traces[^#]*{LOSS}", done.stdout), done.stdout


@pytest.mark.parametrize(("overrides", "base", "base_is_in", "status", "said"), [
    (LONG, SHORT, "origin", 0, "### New findings"), (BAD, BAD, "origin", 1, "### All findings"),
    (LONG, LONG, None, 1, "a loss cannot be ruled out"), (LONG, None, None, 0, "this event has no base")],
    ids=["longer", "old error", "base is missing", "no change"])
def test_failing_on_losses_where_none_is_found(folder, overrides, base, base_is_in, status, said):
    done = act(folder, overrides, base=base, base_is_in=base_is_in, fail_on="loss")
    assert done.returncode == status and said in done.stdout, done.stdout


@pytest.mark.parametrize("case", FAILURE_CASES)
def test_what_fails_the_job(folder, case):
    base, overrides, inputs, status = FAILURE_CASES[case]
    done = act(folder, overrides, base=base, **inputs)
    assert done.returncode == status and "New findings:" in done.stdout, done.stdout


@pytest.mark.parametrize("case", SETTINGS_CASES)
def test_the_settings_of_the_repository(folder, case):
    *settings, base, overrides, inputs, status = SETTINGS_CASES[case]
    done = act(folder, overrides, base=base, settings=settings, **inputs)
    assert done.returncode == status and f"using the settings of {SETTINGS}" in done.stdout, done.stdout
    assert uploaded(folder) is not None and "could not be compared" not in done.stdout.split("Summary - ")[1], done.stdout


def test_a_push_fails_for_old_findings_even_with_only_new(folder):
    assert act(folder, BAD, base=BAD, event="push", only_new=True).returncode == 1


def test_an_archive_that_is_not_the_released_one_is_not_run(folder):
    tamper_with(folder / "release")
    done = act(folder, GOOD)
    assert done.returncode == 1 and "FAILED" in done.stdout and "Main Check" not in done.stdout, done.stdout


def test_no_alert_is_closed_if_a_file_could_not_be_read(folder):
    done = act(folder, GOOD, paths="clusters\nmissing.yaml")
    assert done.returncode == 1 and "missing.yaml: No such file" in done.stdout, done.stdout
    assert uploaded(folder) is None


def test_the_other_inputs_reach_the_program(folder):
    done = act(folder, GOOD, program=str(BINARY), policy="preset:scrape-gossip-ring", tempo_version="2.9",
               fail_on="warning", args="--namespace observability --format json", upload=False)
    assert done.returncode == 0, done.stdout
    assert '"tempoVersion": "2.9"' in done.stdout and '"namespace": "observability"' in done.stdout, done.stdout
    assert "Main Download" not in done.stdout and uploaded(folder) is None


@pytest.mark.parametrize("number", [2.1, 3])  # what the runner makes of an unquoted 2.10 and 3.0
def test_an_unquoted_version_is_refused(folder, number):
    done = act(folder, GOOD, tempo_version=number)
    assert done.returncode == 1 and f"tempo-version is {number}: quote it" in done.stdout, done.stdout
    assert "Main Check" not in done.stdout


def test_a_runner_whose_glibc_is_too_old_is_told_so(folder):
    write(folder, {"bin/getconf": "#!/bin/sh\necho glibc 2.35\n"})
    (folder / "bin" / "getconf").chmod(0o755)
    done = act(folder, GOOD)
    assert done.returncode == 1 and "this runner has glibc 2.35: use ubuntu-24.04" in done.stdout, done.stdout


def test_inputs_are_data_for_the_shell(folder):
    mark = folder / "mark"
    command = f"$(touch {mark})"
    done = act(folder, GOOD, paths=command, args=command, policy=command)
    assert "Main Check" in done.stdout and not mark.exists()


def test_actionlint_accepts_every_workflow(folder):
    # Ours as a local action: then actionlint compares the inputs with those of action.yml.
    local = re.sub(r"OWNER/tempo-admission/(\S+)@\w+", r"./\1", snippet(WORKFLOW))
    workspace = repository(folder / "repository", {WORKFLOW: local, ACTION: (ROOT / ACTION).read_text(encoding="utf-8")})
    for checked in (workspace, ROOT):
        done = run("actionlint", *sorted(map(str, (checked / ".github/workflows").glob("*.yml"))), cwd=workspace)
        assert done.returncode == 0, done.stdout


def test_zizmor_finds_nothing(folder):
    workspace = write(folder / "repository", {WORKFLOW: snippet(WORKFLOW)})
    done = run("zizmor", "--offline", "--quiet", "--no-progress", str(ROOT / ".github"), WORKFLOW, cwd=workspace)
    assert done.returncode == 0, done.stdout
