"""A scan reports what a load balancer lacks, and says which of that its next update adds."""

import pytest
from stored_objects import querier, report_of, webhook

POOL, OWNER = "metallb.io/address-pool", "example.com/owner"


def scan(api, *flags, keys="", mode="enforce", stored=None):
    """Returns the findings about a load balancer whose rule sets the pool and the owner."""
    annotations = f"{{{POOL}: private, {OWNER}: tracing}}"
    rules = f"services: [{{name: private, selector: {{matchLabels: {{app.kubernetes.io/name: tempo}}}}, annotations: {annotations}{keys}}}]"
    balancer = querier("gateway")
    balancer["metadata"]["annotations"] = stored or {}
    balancer["spec"] = {"type": "LoadBalancer", "ports": [{"name": "http", "port": 80}]}
    api.store(*webhook("system", rules, [f"--mode={mode}"]), balancer)
    return [finding for result in report_of(api, *flags)["results"] if result["name"] == "gateway" for finding in result["findings"]]


def about(key, findings):
    (finding,) = [one for one in findings if key in one["message"]]
    return finding


@pytest.mark.parametrize("operations", ["[CREATE]", "[CREATE, UPDATE]"])
@pytest.mark.parametrize(("demand", "severity"), [("", "warning"), (", exact: true", "error"), (", required: true", "error")])
def test_a_missing_setting_is_an_error_if_the_rule_insists(api, operations, demand, severity):
    finding = about(POOL, scan(api, keys=f", operations: {operations}{demand}"))
    assert (finding["code"], finding["severity"]) == ("service/missing-annotation", severity)
    assert "is not added" in finding["message"] and '"private"' in finding["hint"]


@pytest.mark.parametrize("mode", ["enforce", "audit"])
def test_the_hint_names_what_the_next_update_adds(api, mode):
    hint = about(OWNER, scan(api, mode=mode))["hint"]
    assert f"next update adds {OWNER};" in hint and POOL not in hint and ("once" in hint) == (mode == "audit")


def test_a_rule_for_new_services_promises_no_update(api):
    assert "next update" not in about(OWNER, scan(api, keys=", operations: [CREATE]"))["hint"]


def test_the_hint_says_how_to_keep_the_next_update_from_adding_it(api):
    assert "operations: [CREATE]" in about(OWNER, scan(api))["hint"]
    assert "only for new Services" in about(OWNER, scan(api, keys=", operations: [CREATE]"))["hint"]


@pytest.mark.parametrize(("keys", "has_command"), [("", True), (", operations: [CREATE]", False)])
def test_an_old_value_gets_a_command_unless_it_may_be_a_setting(api, keys, has_command):
    findings = scan(api, keys=keys, stored={POOL: "public", OWNER: "billing"})
    assert "kubectl" not in about(POOL, findings)["hint"] and "may replace" in about(POOL, findings)["hint"]
    assert about(OWNER, findings)["hint"].endswith(f"--overwrite {OWNER}=tracing") == has_command
