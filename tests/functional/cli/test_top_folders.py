"""`certs/`, `manifests/` and a plain CMake build work as their names suggest."""

import os
import re
import subprocess

import pytest
import yaml
from support.program import ROOT


def make_certs(folder, *arguments):
    return subprocess.run([ROOT / "certs/make-certs.sh", *arguments], cwd=folder, capture_output=True, text=True, check=False)


def files_in(folder):
    return {path: path.is_file() and path.read_bytes() for path in folder.rglob("*")}


@pytest.mark.parametrize("arguments", [["issue", "new/deep", "--ca-days", "ten"], ["client", "new/deep", "--name", "n" * 70],
                                       ["issue", "notes", "--service", "a,b"], ["issue", "good"], ["renew", "good", "--days", "x"]],
                         ids=str)
def test_a_failed_run_removes_only_what_it_made(tmp_path, arguments):
    assert make_certs(tmp_path, "issue", "good", "--namespace", "n" * 63).returncode == 0
    (tmp_path / "notes").mkdir()
    (tmp_path / "notes/names").write_text("mine")
    before = files_in(tmp_path)
    failed = make_certs(tmp_path, *arguments)
    assert failed.returncode != 0 and failed.stderr and files_in(tmp_path) == before


@pytest.mark.parametrize("command", ["dev", "issue", "renew", "rotate", "client", "status"])
def test_each_subcommand_has_help(tmp_path, command):
    assert f"make-certs.sh {command}" in make_certs(tmp_path, command, "--help").stdout and not files_in(tmp_path)


def test_git_ignores_every_key_below_certs(tmp_path):
    (tmp_path / ".gitignore").write_text((ROOT / ".gitignore").read_text())
    assert make_certs(tmp_path, "issue", "certs/site").returncode == 0
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    assert subprocess.check_output(["git", "status", "--short"], cwd=tmp_path) == b"?? .gitignore\n"


def test_the_readme_of_the_manifests_has_each_mode():
    def mode_of(folder):
        while not (folder / "policy.yaml").exists():
            folder /= yaml.safe_load((folder / "kustomization.yaml").read_text())["resources"][0]
        return yaml.safe_load((folder / "policy.yaml").read_text())["mode"]

    top = ROOT / "manifests"
    rows = re.findall(r"(?m)^\| `(\S+)` \| (\w+) \|", (top / "README.md").read_text())
    assert rows == [(str(folder.relative_to(top)), mode_of(folder)) for folder in [top / "base", *sorted(top.glob("overlays/*"))]]


def test_plain_cmake_configures_an_optimized_and_hardened_server(tmp_path):
    environment = {name: value for name, value in os.environ.items() if name != "CMAKE_BUILD_TYPE"}
    subprocess.run(["cmake", "-S", ROOT, "-B", tmp_path, "-DTEMPO_ADMISSION_TESTS=OFF"], env=environment, capture_output=True, check=True)
    command = re.search(r'"command".*src/server.*', (tmp_path / "compile_commands.json").read_text())[0]
    assert re.search(" -O[23] ", command) and "-fstack-protector-strong" in command
