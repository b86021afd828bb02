"""A refusal gives the `reason` of its own rule or limit, once and whole."""

import json

import pytest
from policy_cases import IN_MAPS, RATE, TENANTS, capped, verdict, with_rule
from reviews import review
from support.program import run
from support.writes import tenants


def test_a_refusal_names_the_policy_and_its_reason_once(tmp_path):
    limits = [{"path": RATE, "max": "8MB", "namespaces": ["maps"]},
              {"path": RATE, "max": "20MB", "tenants": ["mail"], "until": "2020-01-31"}]
    policy = with_rule(tmp_path, reason="ask at the north desk", limits=limits)
    done = run("review", "--phase=validate", "--policy", policy.file, "-", stdin=review(tenants({"mail": 9, "maps": 12}, IN_MAPS)))
    refusal = json.loads(done.stdout)["response"]["status"]["message"]
    assert [refusal.count(words) for words in ("north desk", "is 12MB, but the policy", "ended on 2020-01-31")] == [1] * 3
    assert "in this namespace" in refusal and len(refusal.splitlines()) == 5


@pytest.mark.parametrize("is_copy", [False, True])
def test_a_refusal_does_not_give_the_reason_of_the_default_policy(policy, is_copy):
    file = policy("extends: default\ntenants: [{name: overrides, deleteProtection: true}]\n")
    if is_copy:
        file.write_bytes(run("policy", "validate", file, "--print").stdout)
    message = verdict(file, None, "DELETE", TENANTS)["status"]["message"]
    assert "Turn off deleteProtection" in message and "crashes" not in message


def test_a_reason_of_several_lines_is_shown_whole(tmp_path):
    policy = capped(tmp_path, reason="storage is finite:\n\n  ask the desk\n")
    answer = run("review", "--phase", "validate", "--policy", policy, "-", stdin=review(tenants({"mill": 1}))).stdout
    assert b"The policy says: storage is finite: ask the desk" in answer
