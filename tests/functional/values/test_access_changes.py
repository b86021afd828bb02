"""Each change of access is in the audit log, in the decision's log line and in `tenants --base`, in the same words."""

import json

import pytest
from generated_values import with_key
from program import run, wait_until
from repositories import config_map, text, write
from reviews import review

SECRET = "glsa_" + "Qx7Lm2Vr9Tz4Bn6Wk1Hs8Dc3Fy5Jp0Ae"
STORED = {"tenant": {"name": "shop"}, "token": {"name": "desk", "access_policy": "some"},
          "policy": {"name": "some", "realms": [{"tenant": "shop"}], "scopes": ["traces:read"]}}


def declared(parts):
    lists = {"tenants": [parts["tenant"], {"name": "maps"}], "access_policies": [parts["policy"]], "tokens": [parts["token"]]}
    return with_key(config_map({"tenants.yaml": text(lists)}, namespace="tempo"), "metadata.labels", {"tempo-admission.io/tenants": "true"})


@pytest.mark.parametrize(("path", "value", "lines"), [
    ("token.display_name", "Help desk", []),
    ("tenant.status", "inactive", ["changed tenant shop: -status=active +status=inactive"]),
    ("policy.realms", [{"tenant": "maps"}, {"tenant": "shop"}], ["changed access policy some: +tenant=maps"]),
    ("policy.scopes", ["traces:write"], ["changed access policy some: -scope=traces:read +scope=traces:write"]),
    ("token.expiration", "2098-07-16T12:34:50Z", ["changed token desk: +expiration=2098-07-16T12:34:50Z"]),
    ("token.access_policy", SECRET, ["changed token desk: -access_policy=some +access_policy=<redacted>"]),
    ("token.name", SECRET, ["added token <redacted>: access_policy=some status=active", "removed token desk"])])
def test_a_change_is_named_everywhere(serve, tmp_path, path, value, lines):
    old, new = declared(STORED), declared(with_key(STORED, path, value))
    server = serve()
    response = server.post("validate", review(new, "UPDATE", old)).json["response"]
    assert response["auditAnnotations"].get("tenant-changes", "") == "; ".join(lines)
    logged, = wait_until(lambda: [line for line in server.log_file.read_text().splitlines() if "admission decision" in line], "the log")
    assert json.loads(logged).get("accessChanges", []) == lines
    write(tmp_path, {"a/teams.yaml": old, "b/teams.yaml": new})
    printed = run("tenants", ".", "--base", "../a", cwd=tmp_path / "b").stdout.decode()
    assert printed.splitlines() == ["no known limit changes", *lines]
