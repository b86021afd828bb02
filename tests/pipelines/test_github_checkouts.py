"""The action compares the two sides of a pull request, however the workflow has checked it out."""

import json
import os

import pytest
from github_runner import WORKFLOW, prepare, run_workflow, with_inputs
from workspace import COMMIT, LONG, LOSS, SETTINGS, SHORT, config_map, git, repository, write

TENANTS = "clusters/tempo.yaml"
LONGER = LONG.replace("600h", "2400h")
# The commands that actions/checkout runs. act cannot run that action, and copies its own directory instead.
CHECKOUT = """
check_out() {
  git init --quiet "$1"
  git -C "$1" remote add origin "$GITHUB_SERVER_URL/${4:-$GITHUB_REPOSITORY}"
  git -C "$1" fetch --quiet ${3---depth=1} origin "$2" ${5-}
  GIT_LFS_SKIP_SMUDGE=1 git -C "$1" checkout --quiet --detach FETCH_HEAD
}
"""
MERGE, HEAD = "refs/pull/1/merge", "refs/pull/1/head"
SHALLOW = f"check_out . {MERGE}"
# Without root, Git's own switch for tests stands in for the other user.
OTHER_OWNER = "chown -R 1001 ." if os.geteuid() == 0 else 'echo GIT_TEST_ASSUME_DIFFERENT_OWNER=1 >>"$GITHUB_ENV"'
OFFLINE = 'rm -r "${GITHUB_SERVER_URL#file://}"'


def complete(ref):
    """The same as `fetch-depth: 0`."""
    return f"check_out . {ref} '' '' +refs/heads/main:refs/remotes/origin/main"


# Each is (the workflow's steps before the action, the action's inputs, the pattern of the files in Git LFS).
WORKFLOWS = {
    "container": (f"{SHALLOW}; {OTHER_OWNER}", {}, None),
    "container with the whole history": (f"{complete(MERGE)}; {OTHER_OWNER}; {OFFLINE}", {}, None),
    "LFS": (SHALLOW, {}, "*.png"),
    "LFS with the whole history": (complete(MERGE), {}, "*.png"),
    "tenants in LFS": (f"{SHALLOW}; git lfs pull", {}, "tempo.yaml"),
    "path": (f"check_out gitops {MERGE}", {}, None),
    "path and paths": (f"check_out 'src/gitops' {MERGE}", {"paths": "src/gitops/clusters"}, None),
    "path with a space": (f"check_out 'git ops' {MERGE}", {}, None),
    "path beside another repository": (f"check_out a-tool main --depth=1 a/tool; check_out gitops {MERGE}", {"paths": "."}, None),
    "path inside another repository": (f"check_out . main --depth=1 a/tool; check_out gitops {MERGE}", {}, None),
    "path beside the target branch": (f"check_out base main; check_out change {MERGE}", {}, None),
    "origin over SSH": (f"{SHALLOW}; git remote set-url origin /no/key", {}, None),
    "sparse": (f"{SHALLOW}; git sparse-checkout set clusters", {}, None),
    "head": (f"check_out . {HEAD}", {}, None),
    "head with the whole history": (f"{complete(HEAD)}; {OFFLINE}", {}, None),
    "head below a path in a container": (f"check_out gitops {HEAD}; {OTHER_OWNER}", {}, None),
    "head with a commit of the workflow": (f"check_out . {HEAD}; git commit --allow-empty --message=Format", {}, None),
    "head merged by the workflow": (f"{complete(HEAD)}; git merge --no-edit origin/main", {}, None),
}


def in_namespace(namespace, overrides):
    return config_map(overrides).replace("name: tempo-runtime", f"name: tempo-runtime, namespace: {namespace}")


def commit(server, files):
    write(server, files)
    git("add", "--all", cwd=server)
    git("commit", "--allow-empty", "--message=Change", cwd=server)
    return git("rev-parse", "HEAD", cwd=server)


def pull_request(folder, change, files=None, in_lfs=None):
    """Returns the event of a pull request with two commits. Since it started, the target branch has raised another retention."""
    server = repository(folder / "server/a/b", {"README.md": "Start\n"})
    git("config", "uploadpack.allowFilter", "true", cwd=server)
    if in_lfs:
        for directory in (server, folder / "workflow"):  # Each has a home of its own.
            git("lfs", "install", "--skip-repo", cwd=write(directory, {"README.md": "Start\n"}))
        git("lfs", "track", in_lfs, cwd=server)
    commit(server, {TENANTS: config_map(LONG), "clusters/other.yaml": in_namespace("other", LONG),
                    "staging/tempo.yaml": in_namespace("staging", LONGER), "logo.png": "A picture\n", **(files or {})})
    git("switch", "--create", "topic", cwd=server)
    commit(server, change)
    head = commit(server, {"README.md": "Changed\n"})
    git("switch", "main", cwd=server)
    base = commit(server, {"clusters/other.yaml": in_namespace("other", LONGER)})
    git("switch", "--detach", cwd=server)
    git("merge", "--no-edit", "topic", cwd=server)
    git("update-ref", MERGE, "HEAD", cwd=server)
    git("update-ref", HEAD, head, cwd=server)
    return {"pull_request": {"base": {"sha": base}, "head": {"sha": head}}}


def job(folder, event, steps, **inputs):
    repository(folder / "server/a/tool", {"tool.yaml": "name: tool\n"})
    workflow = ("on: pull_request\njobs:\n  check:\n    runs-on: ubuntu-24.04\n    steps:\n"
                f"      - run: {json.dumps(CHECKOUT + steps)}\n      - uses: OWNER/tempo-admission/.github/actions/check@{COMMIT}")
    workspace = repository(folder / "workflow", {WORKFLOW: with_inputs(workflow, inputs)})
    write(folder, {"event.json": json.dumps(event)})
    return run_workflow(prepare(folder), workspace, "pull_request", "--eventpath", str(folder / "event.json"))


@pytest.mark.parametrize("workflow", WORKFLOWS)
def test_a_loss_fails(tmp_path, workflow):
    steps, inputs, in_lfs = WORKFLOWS[workflow]
    done = job(tmp_path, pull_request(tmp_path, {TENANTS: config_map(SHORT)}, in_lfs=in_lfs), steps, **inputs)
    assert done.returncode == 1 and LOSS in done.stdout and "from 100d" not in done.stdout, done.stdout


@pytest.mark.parametrize("workflow", WORKFLOWS)
def test_a_harmless_change_passes(tmp_path, workflow):
    steps, inputs, in_lfs = WORKFLOWS[workflow]
    done = job(tmp_path, pull_request(tmp_path, {TENANTS: config_map(LONGER)}, in_lfs=in_lfs), steps, fail_on="loss", **inputs)
    assert done.returncode == 0 and "team-a" in done.stdout.split("### What changes for tenants")[1], done.stdout


@pytest.mark.parametrize("ref", [MERGE, HEAD])
@pytest.mark.parametrize(("used", "default"), [("sha256", "sha1"), ("sha1", "sha256")])
def test_the_base_is_found_whichever_hash_function_git_uses(tmp_path, monkeypatch, ref, used, default):
    with monkeypatch.context() as patched:
        patched.setenv("GIT_DEFAULT_HASH", used)
        event = pull_request(tmp_path, {TENANTS: config_map(SHORT)})
    done = job(tmp_path, event, f'GIT_DEFAULT_HASH={used} check_out . {ref}; echo GIT_DEFAULT_HASH={default} >>"$GITHUB_ENV"')
    assert done.returncode == 1 and LOSS in done.stdout, done.stdout


def test_the_settings_file_of_a_checkout_below_a_path_applies(tmp_path):
    policy = "policy: {tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 15MB}]}]}\n"
    event = pull_request(tmp_path, {TENANTS: config_map(LONG.replace("15000000", "16000000"))},
                         {SETTINGS: "policy: policy.yaml\n", "policy.yaml": policy})
    done = job(tmp_path, event, f"check_out gitops {MERGE}")
    assert done.returncode == 1 and "tenants/above-maximum" in done.stdout, done.stdout


@pytest.mark.parametrize(("steps", "remedy"), [
    (f"{SHALLOW}; rm -r .git", "install Git"),  # Without Git, actions/checkout downloads an archive.
    (f"{SHALLOW}; {OFFLINE}", "fetch-depth: 0"), (f"check_out . {HEAD}; {OFFLINE}", "fetch-depth: 0")], ids=["archive", "merge", "head"])
def test_without_a_base_the_job_fails_with_the_remedy(tmp_path, steps, remedy):
    done = job(tmp_path, pull_request(tmp_path, {TENANTS: config_map(LONGER)}), steps)
    assert done.returncode == 1 and "could not be fetched" in done.stdout and remedy in done.stdout, done.stdout
