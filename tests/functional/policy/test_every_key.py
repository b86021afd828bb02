"""Each key of a rule for tenants is in the loader and in the schema, and one that demands something refuses and is summed up."""

import json
import re

import pytest
from program import run
from reviews import overrides, review
from support.objects import service

RATE = "ingestion.rate_limit_bytes"
ENTRY = "{ingestion: {rate_limit_bytes: 100, burst_size_bytes: 100, rate_strategy: local}}"
STORED = f"overrides:\n  shop: {ENTRY}\n  search: {ENTRY}\n"
FASTER = STORED.replace("100,", "900,", 1)
UPDATE, DELETE = (FASTER, STORED), (None, STORED)


def limit(path=RATE, **keys):
    return {"limits": [{"path": path, **keys}]}


# A new key belongs in one of these two. Here it has a rule that uses nothing else, the code with which that refuses, and for a change
# the new and the stored file.
DEMANDS = {
    "limits.min": (limit(min=200), "below-minimum"),
    "limits.max": (limit(max=50), "above-maximum"),
    "limits.allowed": (limit(allowed=[50]), "value-not-allowed"),
    "limits.pattern": (limit(pattern="5.*"), "pattern-mismatch"),
    "limits.required": (limit("compaction.block_retention", required=True), "required-field"),
    "limits.forbidden": (limit(forbidden=True), "forbidden-field"),
    "tenantIds.charset": ({"tenantIds": {"charset": "dns-label"}}, "name-charset", (STORED.replace("shop", "Shop"), None)),
    "tenantIds.minLength": ({"tenantIds": {"minLength": 5}}, "name-length"),
    "tenantIds.maxLength": ({"tenantIds": {"maxLength": 5}}, "name-length"),
    "tenantIds.pattern": ({"tenantIds": {"pattern": "team-.*"}}, "name-pattern"),
    "tenantIds.reserved": ({"tenantIds": {"reserved": ["shop"]}}, "name-reserved"),
    "tenantIds.allow": ({"tenantIds": {"allow": ["shop"]}}, "name-not-allowed"),
    "tenantIds.deny": ({"tenantIds": {"deny": ["shop"]}}, "name-denied"),
    "tenantIds.wildcard": ({"tenantIds": {"wildcard": "required"}}, "wildcard-required"),
    "allowedFields": ({"allowedFields": [RATE, "ingestion.burst_size_bytes"]}, "forbidden-field"),
    "maxTenants": ({"maxTenants": 1}, "too-many"),
    "allowedChangers": ({"allowedChangers": ["nobody"]}, "changer-not-allowed", UPDATE),
    "changes.immutable": ({"changes": {"immutable": [RATE]}}, "immutable-field", UPDATE),
    "changes.maxChange": ({"changes": {"maxChange": [{"path": RATE, "percent": 10}]}}, "change-too-large", UPDATE),
    "changes.removalAnnotation": ({"changes": {"removalAnnotation": "example.com/remove"}}, "removed",
                                  (f"overrides:\n  shop: {ENTRY}\n", STORED)),
    "deleteProtection": ({"deleteProtection": True}, "delete-protected", DELETE),
}
DEMAND_NOTHING_OF_OVERRIDES = {
    "name", "reason", "mode", "selector", "namespaces", "names", "chart", "skipWhenLabel", "operations", "key", "keys", "format",
    "tempoVersion", "forwarders", "ratchet", "declared", "limits", "tenantIds", "changes",
    *(f"limits.{key}" for key in ("path", "tenants", "except", "namespaces", "mode", "placeholders", "reason", "exception", "until"))}
NONSENSE = {"qqqqqqqqqqqq": 1}
WITH_NONSENSE = {"": NONSENSE, "limits.": limit(max=1, **NONSENSE),
                 "tenantIds.": {"tenantIds": NONSENSE}, "changes.": {"changes": NONSENSE}}


def values_file(folder, rule):
    (folder / "values.json").write_text(json.dumps({"policy": {"tenants": [{"name": "overrides", **rule}]}}))
    return folder / "values.json"


def test_the_loader_the_schema_and_this_file_have_the_same_keys(tmp_path):
    def of_loader(rule):
        said = run("policy", "validate", values_file(tmp_path, rule)).stdout.decode()
        return re.search(r"supported keys: ([\w, ]+)", said)[1].split(", ")

    rule = json.loads(run("policy", "schema").stdout)["$defs"]["tenantRule"]["properties"]
    sections = {"": rule, "limits.": rule["limits"]["items"]["properties"], "tenantIds.": rule["tenantIds"]["properties"],
                "changes.": rule["changes"]["properties"]}
    loaded = {prefix + key for prefix, broken in WITH_NONSENSE.items() for key in of_loader(broken)}
    assert loaded == {prefix + key for prefix, keys in sections.items() for key in keys}
    assert loaded == DEMANDS.keys() | DEMAND_NOTHING_OF_OVERRIDES


@pytest.mark.parametrize("key", DEMANDS)
def test_a_demand_refuses(tmp_path, key):
    rule, code, *change = DEMANDS[key]
    new, old = (text and overrides(text) for text in (change[0] if change else (STORED, None)))
    body = review(new, "DELETE" if new is None else "UPDATE" if old else "CREATE", old)
    answer = json.loads(run("review", "--phase=validate", "--policy", values_file(tmp_path, rule), "-", stdin=body).stdout)["response"]
    assert not answer["allowed"] and f"[tenants/{code}]" in answer["status"]["message"]


@pytest.mark.parametrize("key", DEMANDS)
def test_the_summary_shows_a_demand_and_that_its_code_is_lowered(key):
    def summary(rule, **more):
        values = {"policy": {"tenants": [{"name": "overrides", **rule}], **more}}
        return [line for line in run("policy", "validate", "-", stdin=json.dumps(values)).stdout.decode().splitlines()
                if line.startswith("  tenants/overrides")]

    rule, code, *_ = DEMANDS[key]
    assert len(summary(rule)) > len(summary({}))
    assert any(f"tenants/{code}" in line for line in summary(rule, severity={f"tenants/{code}": "warning"}))


@pytest.mark.parametrize("key", DEMANDS)
def test_a_demand_that_no_test_meets_is_listed(tmp_path, key):
    tests = {"tests": [{"name": "a Service passes", "object": service()}]}
    done = run("policy", "test", "--policy", values_file(tmp_path, DEMANDS[key][0]), "-", stdin=json.dumps(tests))
    assert done.stdout.decode().count("not exercised: tenants/overrides: ") == 1
