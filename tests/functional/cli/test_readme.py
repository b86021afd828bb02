"""The output that the README shows is what the program prints."""

import re

from program import ROOT, run


def test_the_readme_shows_what_check_prints_for_the_example():
    command, shown = re.search(r"```\n\$ tempo-admission (check \S+)\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL).groups()
    result = run(*command.split(), cwd=ROOT)
    assert (result.returncode, result.stderr.decode(), result.stdout.decode()) == (1, "", shown)
