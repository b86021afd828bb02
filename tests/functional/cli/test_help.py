"""`--help` lists each flag with its variable, and a misspelt flag gets a suggestion."""

import re

import pytest
from support.program import run


def helps(*command):
    text = run(*command, "--help").stdout.decode()
    yield text
    for below in re.findall(r"(?m)^  ([a-z-]+)  ", text.partition("\nSubcommands:")[2].partition("\n\n")[0]):
        yield from helps(*command, below)


def test_every_help_fits_100_columns_and_has_each_variable_beside_its_flag():
    lines = [line for text in helps() for line in text.splitlines()]
    assert [line for line in lines if len(line) > 100] == []
    flags = [line for line in lines if line.startswith("  -") and not line.startswith(("  -h,", "  --version"))]
    assert len(flags) > 50
    # A variable that is set for `check` must not fail `tenants`.
    of_tenants = "  --fail-on error|outage|warning|not-judged|loss|never (default never)"
    the_default = "  -A,--all-namespaces"
    assert [line for line in flags if "[TEMPO_ADMISSION_" not in line] == [the_default, of_tenants, the_default]


@pytest.mark.parametrize("written, meant", [("--tempo-verison=3.0", "--tempo-version"), ("--fial-on", "--fail-on"), ("-fix", "--fix")])
def test_a_misspelt_flag_gets_a_suggestion(written, meant):
    done = run("check", written, "a.yaml")
    assert done.returncode == 2
    assert f"did you mean '{meant}'?" in done.stderr.decode()
