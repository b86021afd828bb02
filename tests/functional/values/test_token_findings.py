"""A finding about a token names it and its tenants, and neither that nor a preflight declaration holds up a revocation."""

import json
import re

import pytest
from fake_api_server import FakeApiServer
from generated_values import with_key
from repositories import config_map, text
from reviews import review
from support.program import ROOT, run

FEDERAL = ROOT / "docs/policies/federal.yaml"
PROVISIONER = "system:serviceaccount:tempo-provisioning:provisioner"
NOW = "2031-05-01T00:00:00Z"
HOOK = {"helm.sh/hook": "pre-install,pre-upgrade"}


def declaration(*tokens, realms=("maps", "mail"), status="active", name="teams", annotations=None):
    lists = {"tenants": [{"name": "maps", "status": status}, {"name": "mail", "status": status}],
             "access_policies": [{"name": "both", "realms": [{"tenant": tenant} for tenant in realms], "scopes": ["traces:read"]}],
             "tokens": [{"name": "desk", "access_policy": "both"} | token for token in tokens]}
    stored = config_map({"tenants.yaml": text(lists)}, name, "tempo")
    stored["metadata"] |= {"labels": {"tempo-admission.io/tenants": "true"}, "annotations": annotations or {}}
    return stored


def answer(old, new, user=PROVISIONER, policy=FEDERAL):
    """Returns whether the write is allowed, and what the user is told."""
    request = review(new, "DELETE" if new is None else "UPDATE" if old else "CREATE", old, userInfo={"username": user})
    response = json.loads(run("review", "--phase", "validate", "--policy", policy, "--now", NOW, stdin=request).stdout)["response"]
    return response["allowed"], "\n".join([response.get("status", {}).get("message", ""), *response.get("warnings", [])]).strip()


@pytest.mark.parametrize(("token", "words"), [
    ({}, "never expires"),
    ({"expiration": "2031-04-01T00:00:00Z"}, "expired at '2031-04-01T00:00:00Z'"),
    ({"expiration": "2031-05-09T00:00:00Z"}, "expires soon, at '2031-05-09T00:00:00Z'"),
    ({"expiration": "2040-01-01T00:00:00Z"}, "expires at '2040-01-01T00:00:00Z', later than allowed"),
    ({"expiration": "2031-06-01T00:00:00Z", "secretNamespace": "kube-public"}, "asks for it")])
@pytest.mark.parametrize("is_generated", [False, True])
def test_a_finding_names_the_token_and_only_a_line_that_somebody_wrote(token, words, is_generated):
    declared = declaration(token)
    if is_generated:
        declared["metadata"]["labels"]["app.kubernetes.io/name"] = "tempo-tenants"
    _, told = answer(None, declared)
    assert f"'desk' {words} (tenants 'mail', 'maps')" in told
    assert ("tokens[0]" in told) == ("tenants.yaml:1" in told or "(line 1" in told) == (not is_generated)


@pytest.mark.parametrize("expiration", ["2031-04-01T00:00:00Z", "2031-05-09T00:00:00Z"])
def test_the_expiry_of_a_revoked_token_is_not_announced(expiration):
    assert answer(None, declaration({"expiration": expiration, "status": "inactive"})) == (True, "")
    assert answer(None, declaration({"expiration": expiration}, status="inactive")) == (True, "")


def test_other_warnings_do_not_crowd_out_an_expiry():
    declared = declaration(*({"name": f"old-{number}"} for number in range(300)), {"expiration": "2031-05-09T00:00:00Z"})
    response = json.loads(run("review", "--phase", "validate", "--now", NOW, stdin=review(declared)).stdout)["response"]
    assert "declared/expires-soon=1" in response["auditAnnotations"]["findings"]


@pytest.mark.parametrize("token", [{}, {"expiration": "2040-01-01T00:00:00Z"}])
@pytest.mark.parametrize("less", [{"realms": ["maps"]}, {"status": "inactive"}])
def test_a_token_with_an_old_error_may_lose_tenants_but_not_gain_them(token, less):
    assert answer(declaration(token), declaration(token, **less))[0]
    assert not answer(declaration(token, **less), declaration(token))[0]


@pytest.mark.parametrize(("name", "annotations", "user", "refusal"), [
    ("teams-preflight", HOOK, PROVISIONER, ""),
    ("teams-preflight-apps", {"helm.sh/hook": "pre-rollback"}, PROVISIONER, ""),
    ("teams-preflight", HOOK, "alice", "tenants/changer-not-allowed"),
    ("teams-preflight", {}, PROVISIONER, "tenants/delete-protected"),
    ("teams", HOOK, PROVISIONER, "tenants/delete-protected")])
def test_only_a_preflight_declaration_may_be_deleted(name, annotations, user, refusal):
    is_allowed, told = answer(declaration(name=name, annotations=annotations), None, user)
    assert is_allowed == (not refusal) and refusal in told


def test_a_declaration_that_becomes_a_preflight_loses_all_its_tenants():
    real = declaration(name="teams-preflight")
    is_allowed, told = answer(real, with_key(real, "metadata.annotations", HOOK))
    assert not is_allowed and "tenants/delete-protected" in told and "Tenant 'mail' would be removed" in told
    announced = with_key(real, "metadata.annotations", HOOK | {"example.com/remove-tenants": "maps,mail"})
    assert answer(real, announced)[0]
    assert "tenants/changer-not-allowed" in answer(real, announced, "alice")[1]


@pytest.mark.parametrize("declared", [declaration({}, realms=["mailx"]), declaration({"access_policy": "bothx"})])
def test_no_fix_grants_access_on_a_guess(declared, tmp_path):
    file = tmp_path / "tenants.yaml"
    file.write_text(declared["data"]["tenants.yaml"])
    done = run("check", "--fix", file)
    assert done.returncode == 1 and b"is not declared" in done.stdout
    assert file.read_text() == declared["data"]["tenants.yaml"]


@pytest.mark.parametrize("report_format", ["text", "markdown", "html"])
def test_a_scan_points_to_no_line_of_a_generated_file(report_format, certs, tmp_path):
    declared = declaration({})
    declared["metadata"]["labels"]["app.kubernetes.io/name"] = "tempo-tenants"
    with FakeApiServer(certs, tmp_path) as api:
        api.store(declared)
        report = api.scan(f"--format={report_format}").stdout.decode().replace("\\", "")
    assert "never expires" in report and "tenants.yaml" in report and not re.search(r"tenants\.yaml:\d", report)
