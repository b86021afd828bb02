"""Each change of access is in the audit log, in the decision's log line and in `tenants --base`, in the same words."""

import json

import pytest
from generated_values import with_key
from repositories import config_map, text, write
from reviews import review
from support.program import run, wait_until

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


@pytest.mark.parametrize("backend", ["admin-api", "gateway"])
def test_a_removed_token_is_listed_alike_for_both_back_ends(tmp_path, backend):
    old, new = (declared(parts) for parts in (STORED, with_key(STORED, "token.name", "help")))
    for stored in (old, new):
        stored["metadata"]["annotations"] = {"tempo-admission.io/backend": backend}
    write(tmp_path, {"a/teams.yaml": old, "b/teams.yaml": new})
    compared = json.loads(run("tenants", "b", "--base", "a", "--format=json", cwd=tmp_path).stdout)
    added, removed = (change["message"] for change in compared["accessChanges"])
    assert removed == "removed token desk"
    assert answer(review(new, "UPDATE", old))["auditAnnotations"]["tenant-changes"] == f"{added}; {removed}"


def answer(request, *flags):
    return json.loads(run("review", "--phase", "validate", *flags, stdin=request).stdout)["response"]


@pytest.mark.parametrize(("name", "annotations", "is_recorded"), [
    ("teams-preflight", {"helm.sh/hook": "pre-install,pre-upgrade"}, False),
    ("teams-preflight-apps", {"helm.sh/hook": "pre-rollback"}, False),
    ("teams-preflight", {"tempo-admission.io/copy-of": "teams"}, False),
    ("teams-preflight", {}, True), ("teams", {"helm.sh/hook": "pre-upgrade"}, True)])
def test_a_preflight_copy_is_not_on_record(name, annotations, is_recorded):
    copy = declared(STORED)
    copy["metadata"] |= {"name": name, "annotations": annotations}
    assert ("tenant-changes" in answer(review(copy))["auditAnnotations"]) == is_recorded


def test_a_preflight_copy_that_becomes_real_is_on_record():
    real = with_key(declared(STORED), "metadata.name", "teams-preflight")
    copy = with_key(real, "metadata.annotations", {"helm.sh/hook": "pre-upgrade"})
    assert "added token desk" in answer(review(real, "UPDATE", copy))["auditAnnotations"]["tenant-changes"]


@pytest.mark.parametrize(("rule", "can_revoke"), [
    ("declared: {requireExpiration: true}", True), ("tenantIds: {deny: [maps]}", True),
    ("tenantIds: {deny: [maps]}, ratchet: false", False), ("allowedChangers: [bob]", False)])
def test_a_refused_rotation_names_the_revocation_if_that_passes(tmp_path, rule, can_revoke):
    head = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n"
    write(tmp_path, {"policy.yaml": f"{head}tenants: [{{name: declared-tenants, {rule}}}]\n"})

    def edit(path, value):
        return answer(review(declared(with_key(STORED, path, value)), "UPDATE", declared(STORED)), "--policy", tmp_path / "policy.yaml")

    refusal = edit("token.rotation", {"generation": 4, "oldValueUntil": "2021-03-01T00:00:00Z"})["status"]["message"]
    assert ("set only its status to inactive" in refusal) == edit("token.status", "inactive")["allowed"] == can_revoke
