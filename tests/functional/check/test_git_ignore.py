"""`--fix` in a search leaves the files that Git ignores."""

import itertools
import os
import random
import subprocess

import pytest
from support.program import run

TYPO = "overrides:\n  a:\n    ingestion:\n      rate_limit_byte: 1\n      burst_size_bytes: 900\n"
DIRECTORIES = ["/".join(names) for depth in range(4) for names in itertools.product(["a", "b c"], repeat=depth)]
FILES = [os.path.join(directory, name) for directory in DIRECTORIES for name in ("x.yaml", "#y.yaml")]
NAMES = ["a", "a", "b c", "b\\ c", "*", "**", "**", "x.yaml", "*.yaml", "?", "[a-b]*", "[!a]*", "\\#y.yaml", "#y.yaml", "a**", "A"]


def git(folder, *arguments, stdin=""):
    return subprocess.run(["git", *arguments], cwd=folder, input=stdin, capture_output=True, text=True, check=False,
                          env={"PATH": os.environ["PATH"], "HOME": str(folder), "GIT_CONFIG_NOSYSTEM": "1"})


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def pattern(rng):
    names = "/".join(rng.choices(NAMES, k=rng.choice([1, 1, 2, 3])))
    return rng.choice(["", "", "!"]) + rng.choice(["", "", "/"]) + names + rng.choice(["", "", "/", "  ", "\\ ", "\r"])


@pytest.mark.parametrize("seed", range(40))
def test_the_files_that_are_left_are_those_that_git_ignores(tmp_path, seed):
    rng = random.Random(seed)
    root = tmp_path / "repository"
    write(tmp_path, {".gitignore": "*\n"})
    write(root, dict.fromkeys(FILES, TYPO))
    assert git(root, "init").returncode == 0
    lists = [".git/info/exclude", ".gitignore", "a/.gitignore", "a/b c/.gitignore"]
    write(root, {name: "\n".join(pattern(rng) for _ in range(rng.randrange(4))) for name in lists})
    start = rng.choice(["", "", "a/"])
    found = [name for name in FILES if name.startswith(start)]
    ignored = git(root, "check-ignore", "--stdin", stdin="\n".join(found)).stdout.splitlines()
    done = run("check", "--fix", ".", cwd=root / start)
    assert [name for name in found if (root / name).read_text() == TYPO] == ignored
    assert done.returncode == int(bool(ignored))
    assert done.stderr.decode().count("not fixed: Git ignores it") == len(ignored)


def test_a_file_that_is_named_is_fixed(tmp_path):
    write(tmp_path, {".gitignore": "vendor/\n", "vendor/a.yaml": TYPO, "vendor/b.yaml": TYPO})
    run("check", "--fix", ".", "./vendor/a.yaml", cwd=tmp_path)
    assert [(tmp_path / "vendor" / name).read_text() == TYPO for name in ("a.yaml", "b.yaml")] == [False, True]


@pytest.mark.parametrize("flags", [[], ["--diff"]])
def test_an_ignored_file_keeps_its_findings_beside_one_that_is_fixed(tmp_path, flags):
    release = "releases:\n- {name: t, chart: grafana/tempo, version: 1.24.4, values: [own.yaml, local.yaml]}\n"
    local = "tempo:\n  server:\n    http_server_read_timeout: 1d\n"
    write(tmp_path, {".gitignore": "local.yaml\n", "helmfile.yaml": release, "own.yaml": "tempo:\n  retention: 2d\n", "local.yaml": local})
    done = run("check", "--fix", ".", *flags, cwd=tmp_path)
    text = (done.stdout + done.stderr).decode()
    assert done.returncode == 1 and "local.yaml:3:" in text and "own.yaml:2:" not in text
    assert "48h" in (text if flags else (tmp_path / "own.yaml").read_text())
    assert (tmp_path / "local.yaml").read_text() == local and "+++ local.yaml" not in text
