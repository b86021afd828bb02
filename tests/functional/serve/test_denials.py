"""No denial makes a client delete the stored object: neither its status nor its words."""

import json
import random
import re

import pytest
from reviews import GOOD_TENANT, TYPO, overrides, review, service
from support.program import run

# What Flux looks for in an error, whatever its status (fluxcd/pkg/ssa).
DELETING = re.compile(r"is\simmutable|immutable\sfield")
RULE = "mode: enforce\ntenants:\n- {name: r, selector: {}, key: overrides.yaml, format: overrides, %s}\n"


def status(body, *arguments, phase="validate"):
    response = json.loads(run("review", "--phase", phase, *arguments, stdin=body).stdout)["response"]
    assert not response["allowed"]
    return response["status"]


def words_of(refusal):
    causes = refusal["details"]["causes"]
    return [refusal["message"], refusal["details"]["name"], *(f"{cause['field']}: {cause['message']}" for cause in causes)]


@pytest.mark.parametrize("phase", ["mutate", "validate"])
def test_an_update_is_forbidden_in_the_words_in_which_a_creation_is_invalid(phase):
    created = status(review(overrides(TYPO)), phase=phase)
    updated = status(review(overrides(TYPO), "UPDATE", overrides(GOOD_TENANT)), phase=phase)
    assert (created["code"], created["reason"]) == (422, "Invalid")
    assert updated == {**created, "code": 403, "reason": "Forbidden"}


def test_so_is_the_update_of_a_service_and_a_deletion(policy):
    required = policy("mode: enforce\nservices: [{name: s, selector: {}, required: true, annotations: {a: b}}]\n")
    assert status(review(service(), "UPDATE", service(annotations={"a": "b"})), "--policy", required)["code"] == 403
    protected = policy(RULE % "deleteProtection: true")
    assert status(review(None, "DELETE", overrides(GOOD_TENANT)), "--policy", protected)["code"] == 403


def test_no_name_value_or_reason_brings_the_phrases_of_flux(policy):
    chance = random.Random(1)
    for _ in range(20):
        gaps = [chance.choice([" ", " ", "\t", "\n", "\r", "\f"]) for _ in range(3)]
        phrase = json.dumps(f"th{'is' + gaps[0]}immutable{gaps[1]}field is{gaps[2]}immutable")
        rule = policy(RULE % f"limits: [{{path: ingestion.rate_limit_bytes, max: 1, reason: {phrase}}}]")
        text = GOOD_TENANT.replace("team-a", phrase) + f"    {phrase}: 1\n    read: {{max_search_duration: {phrase}}}\n"
        name = json.loads(phrase)
        said = words_of(status(review(overrides(text, name), "UPDATE", overrides(GOOD_TENANT, name)), "--policy", rule))
        assert all("immutable" in words and not DELETING.search(words) for words in said), said
