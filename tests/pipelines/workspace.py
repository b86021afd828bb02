"""What a pipeline finds when it starts: a snippet of docs/ci.md, a repository with manifests, a release to download."""

import hashlib
import os
import re
import subprocess
import tarfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs" / "ci.md"
BINARY = Path(os.environ["TEMPO_ADMISSION_BINARY"])
VERSION = subprocess.run([BINARY, "version"], capture_output=True, text=True, check=True).stdout.split()[1]
COMMIT = "0123456789abcdef0123456789abcdef01234567"  # for the page's COMMIT

LIMITS = "{rate_limit_bytes: 15000000, burst_size_bytes: 20000000}"
GOOD = f"overrides:\n  team-a:\n    ingestion: {LIMITS}\n"
BAD = GOOD.replace("rate_limit_bytes", "rate_limit_byte")
OUTAGE = GOOD.replace(", burst_size_bytes: 20000000", "")
LONG, SHORT = (f"{GOOD}    compaction: {{block_retention: {hours}h}}\n" for hours in (600, 120))
# Without a retention of its own, the tenant gets that of a tempo.yaml that the repository does not have.
MAY_LOSE = GOOD
LOSS = "would fall from 25d to 5d"
SETTINGS = ".tempo-admission.yaml"
# (the base's settings, the change's, the base's overrides, the change's, inputs, exit code)
SETTINGS_CASES = {
    "the file's fail-on is used": ("fail-on: never", "fail-on: never", GOOD, BAD, {}, 0),
    "an input wins": ("fail-on: never", "fail-on: never", GOOD, BAD, {"fail_on": "error"}, 1),
    "a change cannot let itself pass": ("", "{fail-on: never, exclude: clusters}", GOOD, BAD, {}, 1),
    "the base asks for losses": ("fail-on: loss", "", LONG, MAY_LOSE, {}, 1),
}
# (the base's overrides, the change's, inputs, exit code)
FAILURE_CASES = {
    "an old outage fails": (OUTAGE, OUTAGE, {}, 1),
    "an old outage fails with loss too": (OUTAGE, OUTAGE, {"fail_on": "loss"}, 1),
    "an old outage passes with only-new": (OUTAGE, OUTAGE, {"only_new": True}, 0),
    "an old outage passes with error": (OUTAGE, OUTAGE, {"fail_on": "error"}, 0),
    "a possible loss passes": (LONG, MAY_LOSE, {}, 0),
    "a loss passes with never": (LONG, SHORT, {"fail_on": "never"}, 0),
    "a flag that rules out a comparison passes": (GOOD, GOOD, {"args": "--fix --diff"}, 0),
}


def snippets():
    """{file name: text} of the page's YAML; the first line of each is a comment that names the file."""
    blocks = re.findall(r"^```yaml\n# (\S+)\n(.*?)^```$", PAGE.read_text(encoding="utf-8"), re.DOTALL | re.MULTILINE)
    return dict(blocks)


def snippet(name):
    return snippets()[name].replace("@COMMIT", f"@{COMMIT}")


def config_map(overrides):
    indented = "".join(f"    {line}\n" for line in overrides.splitlines())
    return ("apiVersion: v1\nkind: ConfigMap\n"
            "metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo}}\n"
            f"data:\n  overrides.yaml: |\n{indented}")


def run(*command, cwd, **environment):
    """Ends within a minute, reads nothing, and has a home of its own."""
    home = cwd.parent / "home"
    home.mkdir(exist_ok=True)
    identity = {f"GIT_{role}_{field}": "a@example.com" for role in ("AUTHOR", "COMMITTER") for field in ("NAME", "EMAIL")}
    own_home = {"HOME": str(home), "GIT_CONFIG_GLOBAL": str(home / ".gitconfig")}
    return subprocess.run(command, cwd=cwd, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, timeout=60, check=False,
                          env={**os.environ, **identity, **own_home, "NO_COLOR": "1", **environment})


def git(*arguments, cwd):
    done = run("git", *arguments, cwd=cwd)
    assert done.returncode == 0, done.stdout
    return done.stdout.strip()


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    return folder


def repository(folder, files):
    """A git repository with one commit."""
    write(folder, files)
    for command in (["init", "--quiet", "--initial-branch=main"], ["remote", "add", "origin", "https://github.com/a/b"],
                    ["add", "--all"], ["commit", "--quiet", "--message=Start"]):
        done = run("git", *command, cwd=folder)
        assert done.returncode == 0, done.stdout
    return folder


def release(folder):
    """The files of a release as scripts/package.sh and release.yml name them, as far as a pipeline needs them."""
    folder.mkdir()
    architecture = subprocess.run(["dpkg", "--print-architecture"], capture_output=True, text=True, check=True).stdout.strip()
    name = f"tempo-admission-{VERSION}-linux-{architecture}-glibc2.36"
    archive = folder / f"{name}.tar.gz"
    with tarfile.open(archive, "w:gz", compresslevel=1) as tar:
        tar.add(BINARY, f"{name}/tempo-admission")
    sums = f"{hashlib.sha256(archive.read_bytes()).hexdigest()}  {archive.name}\n{'0' * 64}  tempo-admission_other.deb\n"
    (folder / "SHA256SUMS").write_text(sums, encoding="ascii")
    return folder


def tamper_with(folder):
    """Another program under the name of the released one."""
    archive = next(folder.glob("*.tar.gz"))
    with tarfile.open(archive, "w:gz") as tar:
        tar.add("/bin/true", f"{archive.name.removesuffix('.tar.gz')}/tempo-admission")
