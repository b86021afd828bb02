"""`check --values`: which Tempo the values are judged for, and what happens between several files."""

import pytest
from program import check_json

COMPACTOR = "tempo: {structuredConfig: {compactor: {}}}\n"  # Tempo 3.0 has no compactor
RULES = """tenants: [{name: tenants, selector: {}, key: overrides.yaml, format: overrides}]
configs: [{name: config, selector: {}, key: tempo.yaml%s}]
"""


@pytest.mark.parametrize(("settings", "of_rule", "flags", "code"), [
    ("{}", "", [], 0),
    ("{version: '3.0'}", "", [], 1),
    ("{defaultVersion: '3.0'}", "", [], 1),
    ("{versions: ['3.0']}", "", [], 1),
    ("{versions: ['2.10', '3.0']}", "", [], 0),
    ("{version: '2.10'}", ", tempoVersion: '3.0'", [], 1),
    ("{version: '3.0'}", "", ["--chart", "tempo-distributed@2.26.2"], 1),
    ("{version: '2.10'}", "", ["--chart", "tempo-distributed@3.3.0"], 0),
    ("{defaultVersion: '3.0'}", "", ["--chart", "tempo-distributed@2.26.2"], 0),
    ("{version: '3.0'}", "", ["--tempo-version", "2.10"], 0),
])
def test_the_policy_chooses_the_version_for_a_part_of_tempo_yaml(policy, settings, of_rule, flags, code):
    file = policy(f"mode: enforce\ntempo: {settings}\n" + RULES % of_rule)
    assert check_json("--values", "--policy", file, *flags, "-", stdin=COMPACTOR)[0] == code
