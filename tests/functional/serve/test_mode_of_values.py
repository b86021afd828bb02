"""`serve`, `review` and `policy validate` take the same mode from the chart's values."""

import json
import signal

import pytest
from reviews import overrides, review
from support.program import run, wait_until

TYPO = review(overrides("overrides: {mill: {ingestoin: {}}}"))


def write_values(folder, mode, **policy):
    draft = folder / "draft.json"
    draft.write_text(json.dumps({"policy": {"preset": "recommended"} | policy} | ({"mode": mode} if mode else {})))
    return draft.rename(folder / "values.json")


@pytest.mark.parametrize(("mode", "flags", "is_allowed"), [
    ("audit", [], True), ("warn", [], True), ("enforce", [], False), (None, [], False), ("audit", ["--mode=enforce"], False)])
def test_the_values_decide_unless_the_flag_is_given(serve, tmp_path, mode, flags, is_allowed):
    flags = ["--policy", write_values(tmp_path, mode), *flags]
    server = serve(*flags)
    assert server.post("validate", TYPO).review["allowed"] == is_allowed
    assert ("--mode" in str(server.lines("policy warning"))) == is_allowed
    assert json.loads(run("review", "--phase=validate", *flags, stdin=TYPO).stdout)["response"]["allowed"] == is_allowed


def test_a_reload_applies_the_new_mode(serve, tmp_path):
    server = serve("--policy", write_values(tmp_path, "enforce"))
    write_values(tmp_path, "audit")
    server.signal(signal.SIGHUP)
    wait_until(lambda: server.post("validate", TYPO).review["allowed"], "the typo passes")


def test_validate_says_that_the_policy_lowers_the_mode(tmp_path):
    values = write_values(tmp_path, "enforce", namespaceModes=[{"namespaces": ["*"], "mode": "audit"}])
    assert b"lowers their mode to audit" in run("policy", "validate", values).stdout
