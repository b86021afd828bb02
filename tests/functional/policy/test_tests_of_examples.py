"""Each policy in docs/policies passes the tests that it ships with, and fails them once any of its keys is weakened."""

import json
import re

import jsonschema
import pytest
import yaml
from support.program import ROOT, run

FOLDER = ROOT / "docs" / "policies"
EXAMPLES = sorted(file.stem for file in FOLDER.glob("*.yaml"))
BOUNDS = ("max", "percent", "maxLifetimeDays")
# These change no verdict and no patch: they repeat a default, narrow the highest cap, or decide only which warnings there are.
WITHOUT_VERDICT = {
    "federal": {"without tenants.1.declared.adminPolicies", "without tenants.1.declared.wildcardPolicies"},
    "migration-2-to-3": {"without tempo", "without tempo.version"},
}


def exit_code(example, policy):
    return run("policy", "test", "--policy", "-", "--values-dir", FOLDER / "tests/load-balancer", FOLDER / f"tests/{example}.yaml",
               stdin=json.dumps(policy)).returncode


def other_value(key, value, path):
    """A weaker value for the key, or None if it can only be removed."""
    if key in BOUNDS:
        return yaml.safe_load(re.sub(r"\d+", lambda number: str(2 * int(number[0])), str(value)))
    if key in ("adminPolicies", "wildcardPolicies"):
        return ["all"]
    if key == "allowed":
        return [True, False] if isinstance(value[0], bool) else [*value, "local", "entity"]
    return "audit" if value == "enforce" else "other" if path.endswith("annotations.") else None


def weakenings(tree, path=""):
    """Yields what was done and the result, for each key and each item at any depth."""
    if not isinstance(tree, dict | list):
        return
    parts = tree if isinstance(tree, dict) else dict(enumerate(tree))
    shaped = dict if isinstance(tree, dict) else lambda changed: list(changed.values())
    for key, value in parts.items():
        if key != "reason":
            yield f"without {path}{key}", shaped({other: kept for other, kept in parts.items() if other != key})
        if (weaker := other_value(key, value, path)) is not None:
            yield f"another {path}{key}", shaped(parts | {key: weaker})
        for what, inner in weakenings(value, f"{path}{key}."):
            yield what, shaped(parts | {key: inner})


@pytest.mark.parametrize("example", EXAMPLES)
def test_the_command_in_the_first_line_passes_and_exercises_everything(example):
    tests = (FOLDER / f"tests/{example}.yaml").read_text()
    done = run(*tests.splitlines()[0].partition("tempo-admission ")[2].split(), "--require-coverage", cwd=FOLDER)
    assert done.returncode == 0, (done.stdout + done.stderr).decode()
    jsonschema.validate(json.loads(json.dumps(yaml.safe_load(tests), default=str)), json.loads(run("schema", "tests").stdout))


@pytest.mark.parametrize("example", EXAMPLES)
def test_each_weakening_is_noticed(example):
    """Exit code 2 is that of a policy that no longer loads."""
    codes = {what: exit_code(example, weak) for what, weak in weakenings(yaml.safe_load((FOLDER / f"{example}.yaml").read_text()))}
    assert {what for what, code in codes.items() if code == 0} == WITHOUT_VERDICT.get(example, set())
    assert 1 in codes.values() and all(code == 1 for what, code in codes.items() if what.startswith("another"))
