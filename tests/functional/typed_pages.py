"""Reads the commands of a page of the manual, and types them in a shell. test_recipes.py describes the blocks of such a page."""

import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from support.program import BINARY, ROOT, clean_environment

DOCS = ROOT / "docs"
NOW = "2026-12-27T00:00:00Z"  # the hint that confirms a loss has a date
BLOCK = re.compile(r"^(?:<!-- (?P<note>[^\n]*) -->\n)?```(?P<language>\w*)\n(?P<body>.*?)^```$", re.DOTALL | re.MULTILINE)


@dataclass
class Step:
    commands: str
    exit_code: int
    output: re.Match | None = None  # the `text` block


@dataclass
class Edit:
    diff: str
    output = None

    def apply(self, directory):
        name, *lines = self.diff.splitlines(keepends=True)
        file = directory / name.removeprefix("# ").strip()
        old, new = ("".join(line[1:] for line in lines if line[0] != other) for other in "+-")
        assert file.read_text().count(old) == 1, f"this diff does not apply:\n{self.diff}"
        file.write_text(file.read_text().replace(old, new))


def steps(markdown):
    found = []
    awaits_output = False
    for block in BLOCK.finditer(markdown):
        language, note = block["language"], block["note"] or "exit 0"
        assert language, f"a block has no language:\n{block[0]}"
        if language == "text":
            assert awaits_output, f"no typed command prints this:\n{block[0]}"
            found[-1].output = block
        if language == "diff":
            found.append(Edit(block["body"]))
        awaits_output = language == "sh" and not note.startswith("not typed: ")
        if awaits_output:
            exit_code = re.fullmatch(r"exit (\d+)", note)
            assert exit_code, f"unknown note: {note}"
            found.append(Step(block["body"], int(exit_code[1])))
    return found


class Terminal:
    """A shell in a clone of this repository, with the program on the PATH and a Git identity."""

    def __init__(self, folder):
        self.directory = folder / "clone"
        self.last_directory = folder / "last-directory"
        for name in ("examples", "charts/tempo-tenants"):
            shutil.copytree(ROOT / name, self.directory / name)
        (folder / "bin").mkdir()
        (folder / "bin" / "tempo-admission").symlink_to(Path(BINARY).resolve())
        (folder / ".gitconfig").write_text("[user]\nname = Example\nemail = example@example.com\n")
        inherited = {name: value for name, value in clean_environment().items() if not name.startswith(("GIT_", "GITHUB_", "XDG_"))}
        self.environment = inherited | {"PATH": f"{folder / 'bin'}:{os.environ['PATH']}", "HOME": str(folder), "TMPDIR": str(folder),
                                        "LC_ALL": "C.UTF-8", "GIT_CONFIG_NOSYSTEM": "1", "LAST_DIRECTORY": str(self.last_directory),
                                        "TEMPO_ADMISSION_NOW": NOW}

    def type(self, commands):
        script = f"trap 'pwd > \"$LAST_DIRECTORY\"' EXIT\n{commands}"
        done = subprocess.run(["bash", "-e", "-o", "pipefail", "-c", script], cwd=self.directory, env=self.environment, encoding="utf-8",
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=120, check=False)
        self.directory = Path(self.last_directory.read_text().strip())
        return done.returncode, done.stdout


def trimmed(output):
    """Without the blanks at the ends of lines and of the output, which a page cannot show."""
    return "".join(f"{line.rstrip()}\n" for line in output.rstrip().splitlines())
