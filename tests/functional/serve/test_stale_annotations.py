"""A value that a template gave follows its Service; a value that somebody wrote stays."""

import json
import shlex

import pytest
from reviews import annotations_added, patch_of, review, service
from support.program import check_json, run

PORT = "prometheus.io/port"
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
REMOVAL = f"kubectl annotate service tempo-querier -n tempo {PORT}-"
BY_LABEL = "services: [{name: s, mode: %s, selector: {}, annotations: {team: '{{ label \"team\" }}'}}]\n"


def managers(*owned):
    fields = {"f:metadata": {"f:annotations": {".": {}, **{f"f:{key}": {} for key in owned}}}}
    return [{"manager": "other", "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {}}},
            {"manager": "helm", "fieldsType": "FieldsV1", "fieldsV1": fields}]


def querier(port, scraped="3100", more=(), **metadata):
    annotations = {"prometheus.io/scrape": "true", "prometheus.io/path": "/metrics", PORT: scraped, **dict(more)}
    made = service(annotations=annotations, port=("http-metrics", port))
    made["metadata"].update({"managedFields": managers("other"), **metadata})
    return made


def of_team(label, annotation):
    return querier(3100, more={"team": annotation}, labels={"team": label} if label else {})


def answer(new, old, *arguments, phase="mutate"):
    done = run("review", "--phase", phase, *arguments, stdin=review(new, "UPDATE" if old else "CREATE", old))
    return json.loads(done.stdout)["response"]


def test_the_value_follows_the_port_without_a_warning():
    response = answer(querier(3200), querier(3100))
    assert annotations_added(response) == {PORT: "3200"} and "warnings" not in response


@pytest.mark.parametrize("phase", ["mutate", "validate"])
def test_the_patched_service_needs_nothing_more(phase):
    response = answer(querier(3200, "3200"), querier(3100), phase=phase)
    assert "patch" not in response and "warnings" not in response


WRITTEN = {
    "owned": (querier(3200, managedFields=managers(PORT)), querier(3100, managedFields=managers(PORT))),
    "owned from now on": (querier(3200, managedFields=managers(PORT)), querier(3100)),
    "owned until now": (querier(3200), querier(3100, managedFields=managers(PORT))),
    "applied, but not owned": (querier(3200, more={LAST_APPLIED: json.dumps({"metadata": {"annotations": {PORT: "3100"}}})}),
                               querier(3100)),
    "created": (querier(3200), None),
}
UNSURE = {
    "no managers": (querier(3200, managedFields=[]), querier(3100)),
    "managers in another form": (querier(3200, managedFields=[{"fieldsType": "FieldsV2"}]), querier(3100)),
    "stale already": (querier(3200), querier(3200)),
    "never the rule's": (querier(3200, "9090"), querier(3100, "9090")),
    "changed by another webhook": (querier(3200), querier(3100, "9090")),
    "not selected before": (querier(3200), querier(3100, labels={})),
}


@pytest.mark.parametrize("case", [*WRITTEN, *UNSURE])
def test_any_other_value_stays_and_the_warning_names_the_service(case):
    response = answer(*{**WRITTEN, **UNSURE}[case])
    warning = f'Service tempo-querier: {PORT} is not "3200", the value of the rule (rule component-metrics).'
    assert patch_of(response) == []
    by_owner = f"{warning} Fix it where the Service is written. If it is not written there, run: {REMOVAL}"
    assert response["warnings"] == ([warning, f"run: {REMOVAL}"] if case in UNSURE else [by_owner])


def test_a_literal_does_not_follow_another_rule():
    twin = querier(3100)
    twin["metadata"]["labels"]["prometheus.io/service-monitor"] = "false"
    assert patch_of(answer(twin, querier(3100))) == []


def test_warn_says_the_same_in_both_phases_with_a_command_that_needs_no_webhook():
    mutated, validated = (answer(querier(3200), querier(3100), "--mode", "warn", phase=phase) for phase in ("mutate", "validate"))
    assert "patch" not in mutated
    assert mutated["warnings"] == validated["warnings"] == [
        f'[warn] Service tempo-querier: {PORT} is stale and would become "3200" (rule component-metrics).',
        f"[warn] run: kubectl annotate service tempo-querier -n tempo --overwrite {PORT}=3200"]


def test_audit_records_the_patch_that_enforce_sends():
    audited = answer(querier(3200), querier(3100), "--mode", "audit")
    assert "patch" not in audited and "warnings" not in audited
    assert json.loads(audited["auditAnnotations"]["would-patch"]) == patch_of(answer(querier(3200), querier(3100)))


def test_validation_reports_a_value_that_mutation_has_missed():
    response = answer(querier(3200), querier(3100), phase="validate")
    assert response["allowed"] and "is stale" in response["warnings"][0] and response["warnings"][1] == f"run: {REMOVAL}"


def test_check_gives_the_command_for_a_service_from_the_cluster():
    _, report = check_json("-", stdin=json.dumps(querier(3200)))
    assert [finding["hint"].endswith(REMOVAL) for finding in report["results"][0]["findings"]] == [True]


def test_a_label_is_followed_too_and_its_loss_is_a_warning(policy):
    enforced = ("--policy", policy(BY_LABEL % "enforce"))
    assert annotations_added(answer(of_team("blue", "red"), of_team("red", "red"), *enforced))["team"] == "blue"
    lost = answer(of_team(None, "red"), of_team("red", "red"), *enforced)
    assert "patch" not in lost and "tempo-querier: team may be stale" in lost["warnings"][0]


def test_a_value_in_the_command_is_one_word_for_a_shell(policy):
    odd = "it's $(x); y"
    warnings = answer(of_team(odd, "red"), of_team("red", "red"), "--policy", policy(BY_LABEL % "warn"))["warnings"]
    assert shlex.split(warnings[1])[-1] == f"team={odd}"


def test_a_named_target_port_gives_the_port_of_the_service_to_all_but_prometheus(policy):
    rule = policy("mode: enforce\nservices: [{name: s, selector: {}, annotations: "
                  "{example.com/port: '{{ port \"grpc\" }}', prometheus.io/port: '{{ port \"grpc\" }}'}}]\n")
    named = service(port=("grpc", 9095))
    named["spec"]["ports"][0]["targetPort"] = "grpc"
    response = answer(named, None, "--policy", rule)
    assert annotations_added(response) == {"example.com/port": "9095"}
    assert f"{PORT} cannot be added" in response["warnings"][0]


@pytest.mark.parametrize("mode", ["audit", "warn"])
def test_no_audit_key_has_two_values_in_one_request(policy, mode):
    rule = policy(f"mode: {mode}\nseverity: {{service/different-value: error}}\n"
                  "services: [{name: s, selector: {}, required: true, annotations: {a: b, prometheus.io/path: /m}}]\n")
    first, second = (answer(querier(3100), None, "--policy", rule, phase=phase)["auditAnnotations"] for phase in ("mutate", "validate"))
    assert {**first, **second} == {**second, **first}
    assert "service/missing-annotation" in second["findings"] and "service/would-patch" in first["mutate-findings"]


@pytest.mark.parametrize("mode", ["audit", "warn"])
def test_a_rule_on_trial_does_not_keep_an_enforced_value_out_of_the_record(policy, mode):
    def added(*rules):
        return annotations_added(answer(querier(3100), None, "--policy", policy(f"services: {json.dumps(rules)}\n")))

    enforced = {"name": "kept", "mode": "enforce", "selector": {}, "annotations": {"team": "shop"}}
    alone = added(enforced)
    assert "tempo-admission.io/added" in alone
    assert added({"name": "tried", "mode": mode, "selector": {}, "annotations": {"team": "mail"}}, enforced) == alone
