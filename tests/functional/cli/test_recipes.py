"""Types the tutorials, every recipe and a few other pages in a temporary copy of examples/, and compares their output.

A page in docs/recipes needs nothing but Markdown:

- Each `sh` block runs in `bash -e -o pipefail`, in the directory in which the block before it ended. Variables do not carry over.
- The `text` block that comes next is its whole output, with standard error. Without one, it must print nothing.
- A page that says "in a copy of [`examples/NAME`]" starts in that folder.
- A `diff` block edits the file that its first line names. Its old lines must occur there exactly once.
- `<!-- exit 1 -->` on the line above the block gives its exit code, which is 0 otherwise.
- `<!-- not typed: REASON -->` on that line skips the block, for example because it needs a cluster.

TEMPO_ADMISSION_UPDATE_CASES=1 writes the real output into the `text` blocks instead of comparing it.
"""

import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

import pytest
from support.program import BINARY, ROOT, clean_environment

DOCS = ROOT / "docs"
OTHER_PAGES = ("first-run.md", "fixing.md", "tenants.md", "keeping-traces.md", "team-limits.md", "settings.md",
               "ignoring.md")
TYPED_IN_A_CLUSTER = {DOCS / "recipes/native-policies.md", DOCS / "recipes/remove-what-is-left.md"}
PAGES = [*(DOCS / name for name in OTHER_PAGES), *sorted(set((DOCS / "recipes").glob("*.md")) - TYPED_IN_A_CLUSTER)]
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


def with_real_output(markdown, folder):
    """The page with what its commands print now. Fails for a wrong exit code, and for output that has no block."""
    terminal = Terminal(folder)
    if start := re.search(r"in a copy of \[`(examples/[\w-]+)`]", markdown):
        terminal.directory /= start[1]
    parts, copied = [], 0
    for step in steps(markdown):
        if isinstance(step, Edit):
            step.apply(terminal.directory)
            continue
        exit_code, printed = terminal.type(step.commands)
        assert exit_code == step.exit_code, f"exit code {exit_code} of\n{step.commands}\n{printed}"
        if step.output is None:
            assert not printed, f"the page shows no output of\n{step.commands}\n{printed}"
            continue
        parts += [markdown[copied:step.output.start("body")], trimmed(printed)]
        copied = step.output.end("body")
    return "".join(parts) + markdown[copied:]


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
def test_a_page_prints_what_it_shows(page, tmp_path):
    shown = page.read_text(encoding="utf-8")
    assert any(step.output for step in steps(shown)), "the page shows no output"
    real = with_real_output(shown, tmp_path)
    if os.environ.get("TEMPO_ADMISSION_UPDATE_CASES") == "1":
        page.write_text(real, encoding="utf-8")
    else:
        assert shown.splitlines() == real.splitlines()


def test_wrong_output_is_replaced_and_the_directory_carries_over(tmp_path):
    page = "```sh\ncd examples/typo\n```\n\n```sh\nls\n```\n\n```text\n{}\n```\n"
    assert with_real_output(page.format("wrong"), tmp_path) == page.format("helmfile.yaml\nvalues.yaml")


@pytest.mark.parametrize(("page", "complaint"), [
    ("```sh\nfalse\ntrue\n```\n", "exit code 1"),
    ("<!-- exit 1 -->\n```sh\ntrue\n```\n", "exit code 0"),
    ("```sh\necho hidden\n```\n", "shows no output"),
    ("<!-- not typed: needs a cluster -->\n```sh\nfalse\n```\n\n```text\ninvented\n```\n", "no typed command"),
    ("<!-- exits 1 -->\n```sh\nfalse\n```\n", "unknown note"),
    ("```\nfalse\n```\n", "no language"),
    ("```diff\n# examples/fixed/values.yaml\n-absent: 1\n```\n", "does not apply"),
])
def test_a_planted_mistake_is_found(page, complaint, tmp_path):
    with pytest.raises(AssertionError, match=complaint):
        with_real_output(page, tmp_path)
