"""`policy test` lists a part of the policy exactly if the tests stay green without it."""

import json
import random

import pytest
from support.objects import TEMPO, named, service, tempo_stack, with_labels, with_spec, workload
from support.program import run
from support.writes import tenants

RATE = "ingestion.rate_limit_bytes"
# For the name of each part, a test that holds it.
HOLDING = {
    "below 2MB": {"object": tenants({"mail": 1}), "denied": ["tenants/below-minimum"]},
    "above 8MB": {"object": tenants({"mail": 9}), "denied": ["tenants/above-maximum"]},
    "above 12MB": {"object": tenants({"maps": 12})},
    "example.com/desk": {"object": service(), "annotations": {"example.com/desk": "north"}},
    "example.com/floor": {"object": service(), "annotations": {"example.com/floor": "third"}},
    "prometheus.io/path": {"object": service(), "annotations": {"prometheus.io/path": "/stats"}},
    "overrides/glob-tenant": {"object": tenants({"mail-*": 5}), "denied": ["overrides/glob-tenant"]},
}
# These meet the parts, and expect nothing of them.
IDLE = [{"object": service()}, {"oldObject": tenants({"mail": 9}), "object": tenants({"mail": 9, "news": 5})}]
POLICY = {
    "severity": {"overrides/glob-tenant": "error"},
    "services": [{"name": "component-metrics", "annotations": {"prometheus.io/path": "/stats"}},
                 {"name": "seat", "selector": {"matchLabels": TEMPO},
                  "annotations": {"example.com/desk": "north", "example.com/floor": "third"}}],
    "tenants": [{"name": "overrides", "limits": [{"path": RATE, "min": "2MB", "max": "8MB"},
                                                 {"path": RATE, "max": "12MB", "tenants": ["maps"], "exception": True}]}],
}


def unexercised(folder, policy, tests):
    (folder / "values.json").write_text(json.dumps({"policy": {"preset": "recommended"} | policy}))
    done = run("policy", "test", "--policy", folder / "values.json", "-",
               stdin=json.dumps({"tests": [{"name": "it"} | test for test in tests]}))
    assert done.returncode == 0 and f"{len(tests)} passed".encode() in done.stdout, (done.stdout + done.stderr).decode()
    return [line for line in done.stdout.decode().splitlines() if line.startswith("not exercised: ")]


@pytest.mark.parametrize("seed", range(16))
def test_the_parts_without_their_test_are_listed(tmp_path, seed):
    held = random.Random(seed).sample(sorted(HOLDING), seed % (len(HOLDING) + 1))
    listed = unexercised(tmp_path, POLICY, IDLE + [HOLDING[part] for part in held])
    assert sorted(part for line in listed for part in HOLDING if part in line) == sorted(set(HOLDING) - set(held))
    assert len(listed) == len(HOLDING) - len(held)


@pytest.mark.parametrize(("limit", "beside"), [({"mode": "audit"}, {}), ({}, {"severity": {"tenants/above-maximum": "warning"}}),
                                               ({}, {"namespaceModes": [{"namespaces": ["*"], "mode": "warn"}]})], ids=str)
def test_a_limit_that_refuses_nothing_only_has_to_be_broken(tmp_path, limit, beside):
    policy = beside | {"tenants": [{"name": "overrides", "limits": [{"path": RATE, "max": "8MB"} | limit]}]}
    assert [len(unexercised(tmp_path, policy, [{"object": tenants({"mail": megabytes})}])) for megabytes in (8, 9)] == [1, 0]


@pytest.mark.parametrize("code", ["scan/not-restarted", "values/lost-value", "manifest/client-port", "config/unkept-path",
                                  "configmap/defaults-above-limit", "change/loses-traces", "tenants/above-maximum"])
def test_a_severity_that_changes_no_answer_of_the_webhook_is_not_counted(tmp_path, code):
    assert unexercised(tmp_path, {"severity": {code: "error"}}, IDLE) == []


REFUSED_IF_RAISED = {
    "manifest/version-differs": {"object": workload(with_labels({"app.kubernetes.io/version": "2.9.0"}))},
    "manifest/tenant-name": {"object": tempo_stack(with_spec(
        tenants={"mode": "static", "authentication": [{"tenantName": "mail", "tenantId": "17"}]},
        template={"gateway": {"enabled": True}}, retention={"perTenant": {"mail": {"traces": "72h"}}}))},
    "configmap/not-read": {"oldObject": tenants({"mail": 5, "maps": 5}, named("a-runtime")), "configMaps": [],
                           "object": tenants({"mail": 5}, named("a-runtime"))},
}


@pytest.mark.parametrize("code", REFUSED_IF_RAISED)
def test_a_severity_that_can_refuse_needs_its_test(tmp_path, code):
    policy = {"severity": {code: "error"}}
    assert [code in line for line in unexercised(tmp_path, policy, IDLE)] == [True]
    assert unexercised(tmp_path, policy, [REFUSED_IF_RAISED[code] | {"denied": [code]}]) == []


@pytest.mark.parametrize(("keys", "part", "idle", "active"), [
    ({"limits": [{"path": RATE, "min": "2MB"}]}, "below 2MB", "DELETE", "CREATE"),
    ({"limits": [{"path": RATE, "max": "2MB"}]}, "above 2MB", "DELETE", "CREATE"),
    ({"maxTenants": 3}, "maxTenants", "DELETE", "UPDATE"),
    ({"changes": {"immutable": ["ingestion"]}}, "changes.immutable", "CREATE", "UPDATE"),
    ({"deleteProtection": True}, "deleteProtection", "UPDATE", "DELETE")])
def test_a_part_that_the_operations_turn_off_needs_no_test(tmp_path, keys, part, idle, active):
    def is_listed(operation):
        policy = {"tenants": [{"name": "overrides", "operations": [operation]} | keys]}
        return any(part in line for line in unexercised(tmp_path, policy, [{"object": service()}]))

    assert is_listed(active)
    assert not is_listed(idle)
