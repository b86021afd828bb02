"""An exempt user's change of a tenant is recorded, and nothing else happens to it."""

import pytest
from fake_api_server import FakeApiServer, Getter
from reviews import GOOD_TENANT, overrides, review
from support.program import wait_until

RULES = """extends: recommended
ownersConfirm: true
exempt: {users: [{group: on-call}], namespaces: [sandbox]}
tenants: [{name: overrides, deleteProtection: true, limits: [{path: ingestion.rate_limit_bytes, max: 20MB}]}]
"""
RAISED = GOOD_TENANT.replace("15000000", "70000000")
TOO_DEEP = "overrides: " + "[" * 500 + "]" * 500


@pytest.fixture
def write(serve, policy, certs, tmp_path):
    """Returns the audit annotations and the log line of a write, which must pass untouched and fetch nothing."""
    def by_exempt_user(old, new, **request):
        body = review(new and overrides(new), "UPDATE" if new else "DELETE", overrides(old),
                      userInfo={"username": "responder", "groups": ["on-call"]}, **request)
        for phase in ("mutate", "validate"):
            answer = server.post(phase, body).review
            assert answer["allowed"] and answer.keys() <= {"uid", "allowed", "auditAnnotations"}
        assert api.requests == []
        wait_until(lambda: len(server.lines("admission decision")) == 2, "both phases are logged")
        return answer.get("auditAnnotations"), server.lines("admission decision")[-1]

    with FakeApiServer(certs, tmp_path, handler=Getter) as api:
        server = serve("--policy", policy(RULES), "--read-configmaps", *api.flags)
        yield by_exempt_user


@pytest.mark.parametrize(("new", "change"), [(RAISED, "changed team-a ingestion.rate_limit_bytes: 15000000 -> 70000000"),
                                             (None, "removed team-a")])
def test_the_change_is_in_the_log_and_the_audit_annotation(write, new, change):
    annotations, line = write(GOOD_TENANT, new)
    excused = "exempt-user: ingestion.rate_limit_bytes=70000000 for team-a" if new else "exempt-user"
    assert annotations == {"mode": "exempt", "tenant-changes": change, "excused": excused}
    assert (line["user"], line["exemptUser"], line["tenantsCompared"]) == ("responder", True, True)
    assert [logged["tenant"] for logged in line["tenantChanges"]] == ["team-a"] and "findings" not in line


@pytest.mark.parametrize(("old", "new"), [(GOOD_TENANT, "overrides: ["), ("overrides: [", RAISED), (GOOD_TENANT, TOO_DEEP),
                                          (TOO_DEEP, RAISED), ("overrides: [", None)], ids=range(5))
def test_a_file_that_cannot_be_compared_passes_and_is_logged_as_such(write, old, new):
    assert write(old, new)[1]["tenantsCompared"] is False


def test_an_exempt_namespace_stays_unread(write):
    annotations, line = write(GOOD_TENANT, RAISED, namespace="sandbox")
    assert annotations is None and not line.keys() & {"tenantChanges", "exemptUser"}
