"""Runs a workflow under act, with our action as it is. Other actions are not run, and the server is a folder."""

import json
import os
import re

from workspace import COMMIT, ROOT, VERSION, release, run, write

WORKFLOW = ".github/workflows/tempo.yml"
ACTION = ".github/actions/check/action.yml"
# Takes the place of github/codeql-action/upload-sarif, and keeps the uploaded file.
UPLOAD = """
inputs: {sarif_file: {required: true}, category: {required: true}}
runs:
  using: composite
  steps:
    - {shell: bash, env: {FILE: "${{ inputs.sarif_file }}"}, run: cp "$FILE" FOLDER/uploaded.sarif}
"""
# Takes the place of the GitHub CLI, and has one release of one repository.
GH = """#!/usr/bin/env bash
[[ "$*" == "release download vVERSION --repo OWNER/tempo-admission "* ]] && cp FOLDER/release/* .
"""


def prepare(folder):
    """Creates everything that a workflow reaches outside its repository."""
    release(folder / "release")
    write(folder, {
        "codeql/upload-sarif/action.yml": UPLOAD.replace("FOLDER", str(folder)),
        "bin/gh": GH.replace("VERSION", VERSION).replace("FOLDER", str(folder)),
        f"ours/{ACTION}": (ROOT / ACTION).read_text(encoding="utf-8"),
        "ours/CMakeLists.txt": (ROOT / "CMakeLists.txt").read_text(encoding="utf-8")})
    (folder / "bin" / "gh").chmod(0o755)
    return folder


def with_inputs(step, inputs):
    """Adds inputs to the last step of a workflow."""
    given = "".join(f"\n          {name.replace('_', '-')}: {json.dumps(value)}" for name, value in inputs.items())
    return step.rstrip("\n") + (f"\n        with:{given}\n" if given else "\n")


def run_workflow(folder, workspace, event, *flags):
    """On the server, the repository of the event is `folder`/server/a/b."""
    codeql = re.search(r"github/codeql-action/upload-sarif@(\w+)", (ROOT / ACTION).read_text(encoding="utf-8"))[1]
    server = f"file://{folder}/server"
    return run("act", event, *flags, "--platform", "ubuntu-24.04=-self-hosted", "--no-cache-server",
               "--secret", "GITHUB_TOKEN=token", "--action-cache-path", f"{folder}/cache",
               "--env", f"GITHUB_SERVER_URL={server}", "--env", "GITHUB_REPOSITORY=a/b",
               "--local-repository", f"{server}/OWNER/tempo-admission@{COMMIT}={folder}/ours",
               "--local-repository", f"{server}/github/codeql-action@{codeql}={folder}/codeql",
               cwd=workspace, PATH=f"{folder}/bin:{os.environ['PATH']}")
