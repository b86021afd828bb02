"""A rule under `services`: what `types` and `headless` select, and what `required` and `exact` refuse."""

import json

import pytest
import reviews
from policy_cases import OF_TEMPO, OWNER, hint_of, messages
from policy_cases import answer as answer
from reviews import review
from support.objects import modified, service, with_annotations, with_labels, with_metadata, with_spec
from support.program import run
from support.writes import Policy

SCHEME = "service.beta.kubernetes.io/aws-load-balancer-scheme"


def typed(scheme=None, **spec):
    one = reviews.service(annotations=scheme and {SCHEME: scheme})
    return one | {"spec": one["spec"] | spec}


def internal(**keys):
    return {"name": "internal", "selector": {}, "annotations": {SCHEME: "internal"}} | keys


@pytest.mark.parametrize(("keys", "patched"), [
    ({"types": ["LoadBalancer"]}, [False, False, True]), ({"types": ["ClusterIP"]}, [True, True, False]),
    ({"headless": False}, [True, False, True]), ({"headless": True}, [False, True, False])])
def test_a_rule_selects_services_by_their_type(answer, keys, patched):
    services = (typed(), typed(clusterIP="None"), typed(type="LoadBalancer"))
    assert ["patch" in answer({"services": [internal(**keys)]}, one) for one in services] == patched


@pytest.mark.parametrize("wrong", ["internet-facing", "no such scheme"])
def test_an_exact_rule_refuses_a_new_value_whatever_an_earlier_rule_says(answer, wrong):
    rules = {"services": [internal(name="first", annotations={SCHEME: "internet-facing"}), internal(exact=True, types=["LoadBalancer"])]}
    bad, good = typed(wrong, type="LoadBalancer"), typed("internal", type="LoadBalancer")
    assert [answer(rules, bad, old)["allowed"] for old in (None, good, typed(wrong), bad)] == [False, False, False, True]
    assert answer(rules, good)["allowed"] and answer({"services": [internal(required=True)]}, bad)["allowed"]


def test_a_required_value_that_cannot_be_filled_in_is_one_error_with_its_cause(tmp_path):
    result = Policy(tmp_path, OWNER).result(service())
    (message,) = messages(result)
    assert not result["allowed"] and "owner is missing and cannot be added" in message and "team" in message


@pytest.mark.parametrize("mode", ["audit", "warn", "enforce"])
@pytest.mark.parametrize("demands", ["required: false", "required: true", "exact: true", "exact: true, required: true"])
@pytest.mark.parametrize("written", [{}, {"team": "other"}])
def test_an_annotation_is_reported_once_and_never_if_the_webhook_would_add_it(mode, demands, written, tmp_path):
    policy = Policy(tmp_path, f"services: [{{name: own, {OF_TEMPO}, mode: {mode}, {demands}, annotations: {{team: a, tier: b}}}}]")
    paths = [finding["path"] for finding in policy.result(service(with_annotations(written)))["findings"]]
    assert len(paths) == len(set(paths))
    assert ("metadata.annotations[tier]" in paths) == (mode != "enforce")
    assert not any("prometheus.io" in path for path in paths)


def test_a_required_annotation_stays_an_error_under_a_rule_that_warns(tmp_path):
    policy = Policy(tmp_path, f"services: [{{name: own, {OF_TEMPO}, mode: warn, required: true, annotations: {{team: a}}}}]")
    assert [(one["code"], one["severity"]) for one in policy.result(service())["findings"]] == [("service/missing-annotation", "error")]


def test_large_annotations_do_not_get_around_required(tmp_path):
    padded = service(with_labels({"team": "a"}), with_annotations({"notes": "x" * 262130}))
    assert Policy(tmp_path, OWNER).refusals(padded) == {"service/missing-annotation"}


def test_the_record_causes_a_patch_but_excuses_nothing_and_changes_no_load_balancer(tmp_path):
    rule = {"name": "zone", "selector": {}, "exact": True, "operations": ["CREATE"], "annotations": {"zone": '{{ label "zone" }}'}}
    policy = Policy(tmp_path, {"services": [rule]})
    new = service(with_labels({"zone": "east"}), with_spec(type="LoadBalancer"), with_metadata(managedFields=[{"fieldsV1": {}}]))
    stored = modified(new, with_annotations(policy.result(new)["patch"][0]["value"]))
    moved = modified(stored, with_labels({"zone": "west"}))
    assert not policy.refusals(moved)
    assert not json.loads(run("review", "--phase=validate", "--policy", policy.file, stdin=review(moved)).stdout)["response"]["allowed"]
    assert hint_of(policy.result(moved, stored), "service/different-value") == "set the annotation to that value"
    assert not policy.refusals(modified(moved, with_annotations({"zone": "west"})), stored)
