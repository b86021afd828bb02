"""Types the pages that show commands with their output in a temporary copy of examples/, and compares that output.

A page in PAGES needs nothing but Markdown:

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

import pytest
from typed_pages import DOCS, Edit, Terminal, steps, trimmed

PAGES = [DOCS / name for name in ("first-run.md", "tenants.md", "keeping-traces.md", "team-limits.md", "upgrading-tempo.md",
                                  "recipes/test-your-policy.md", "recipes/a-configmap-for-each-team.md")]


def with_real_output(markdown, folder):
    """The page with what its commands print now. Fails for a wrong exit code, and for output that has no block."""
    terminal = Terminal(folder)
    if start := re.search(r"in\s+a\s+copy\s+of\s+\[`(examples/[\w-]+)`]", markdown):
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
