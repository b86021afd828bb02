"""However large a change is, the log and `tenants --base` have all of it, and the audit annotation has what widens access."""

import json
import re

import pytest
from generated_values import with_key
from repositories import config_map, text, write
from reviews import review
from support.program import run, wait_until

TEAMS = [f"team{number:03}" for number in range(500)]
BEFORE, AFTER = "2098-01-01T00:00:00Z", "2099-01-01T00:00:00Z"


def declaration(expiration, vendor_reads, teams=TEAMS, /, **vendor):
    pairs = [(scope, team) for team in teams for scope in ("read", "write")]
    policies = [{"name": f"{scope}-{team}", "realms": [{"tenant": team}], "scopes": [f"traces:{scope}"]} for scope, team in pairs]
    tokens = [{"name": policy["name"], "access_policy": policy["name"], "expiration": expiration} for policy in policies]
    policies.append({"name": "zeta", "realms": [{"tenant": team} for team in vendor_reads], "scopes": ["traces:read"]})
    tokens.append({"name": "zeta", "access_policy": "zeta", "expiration": BEFORE} | vendor)
    lists = {"tenants": [{"name": team} for team in teams], "access_policies": policies, "tokens": tokens}
    return with_key(config_map({"tenants.yaml": text(lists)}, namespace="tempo"), "metadata.labels", {"tempo-admission.io/tenants": "true"})


def recorded(server, old, new):
    """Returns the items of the audit annotation and of the log."""
    response = server.post("validate", review(new, "UPDATE", old)).json["response"]
    assert response["allowed"], response["status"]
    logged, = wait_until(lambda: re.findall(r"(?m)^.*admission decision.*\n", server.log_file.read_text()), "the log")
    return response["auditAnnotations"]["tenant-changes"].split("; "), json.loads(logged)["accessChanges"]


def granted(lines):
    return re.findall(r"\+tenant=(\w+)", " ".join(lines))


@pytest.mark.parametrize("more", [TEAMS[-1:], TEAMS[-100:]], ids=len)
def test_a_grant_beside_500_renewed_teams_comes_first_and_the_log_has_the_rest(serve, more):
    (*annotated, rest), logged = recorded(serve(), declaration(BEFORE, TEAMS[:1]), declaration(AFTER, TEAMS[:1] + more))
    assert granted(annotated) == more
    assert annotated == logged[:len(annotated)] and rest == f"... and {len(logged) - len(annotated)} more"
    assert len({line for line in logged if line.endswith(f"+expiration={AFTER}")}) == 1000


@pytest.mark.parametrize(("before", "after"), [(TEAMS[:2], TEAMS), (TEAMS, TEAMS[:2])], ids=["added", "removed"])
def test_many_tenants_do_not_crowd_out_a_grant(serve, before, after):
    annotated, _ = recorded(serve(), declaration(BEFORE, [TEAMS[0], *before[2:]], before), declaration(BEFORE, TEAMS[:2], after))
    assert granted(annotated[:1]) == [TEAMS[1]]


@pytest.mark.parametrize("change", [{"expiration": None}, {"expiration": "2097-01-01T00:00:00Z"}, {"status": "inactive"},
                                    {"secretNamespace": "apps"}, {"rotation": {"generation": 2, "oldValueUntil": BEFORE}}], ids=str)
def test_every_other_change_of_a_token_comes_before_the_renewals(serve, change):
    few = TEAMS[:2]
    annotated, _ = recorded(serve(), declaration(BEFORE, few, few), declaration(AFTER, few, few, **change))
    assert annotated[0].startswith("changed token zeta:")


def test_a_flood_of_changes_cannot_make_the_log_drop_its_line(serve):
    old, new = (declaration(BEFORE, TEAMS[:count], TEAMS[:2]) for count in (1, 2))
    flood = "".join(f"- name: idle{number}\n" for number in range(16_000))
    new["data"]["tenants.yaml"] = new["data"]["tenants.yaml"].replace("tenants:\n", "tenants:\n" + flood)
    server = serve()
    _, logged = recorded(server, old, new)
    assert [line["accessChangeCount"] for line in server.lines("summary of a long line")] == [len(logged)]
    assert (granted(logged[:1]), logged[-1]) == ([TEAMS[1]], "and 1001 more changes of access")


def compared(folder, form):
    return run("tenants", "new", "--base", "old", "--format", form, cwd=folder).stdout.decode().replace("\\", "")


@pytest.mark.parametrize("form", ["text", "markdown", "json"])
def test_a_comparison_has_every_grant_and_renewal(tmp_path, form):
    write(tmp_path, {"old/teams.yaml": declaration(BEFORE, TEAMS[:1]), "new/teams.yaml": declaration(AFTER, TEAMS)})
    printed = compared(tmp_path, form)
    assert (granted([printed]), printed.count("+expiration=")) == (TEAMS[1:], 1000)


@pytest.mark.parametrize("form", ["text", "markdown", "json"])
def test_a_comparison_names_every_tenant_that_loses_traces(tmp_path, form):
    for side, hours in (("old", 720), ("new", 48)):
        entries = {team: {"compaction": {"block_retention": f"{hours}h"}} for team in TEAMS[:9]}
        write(tmp_path, {f"{side}/overrides.yaml": {"overrides": entries}})
    assert set(re.findall(r"team\d+", compared(tmp_path, form))) == set(TEAMS[:9])


def test_a_comparison_names_the_reader_that_a_leaving_team_locks_out(tmp_path):
    reader = {"access_policies": [{"name": "both", "realms": [{"tenant": "maps"}, {"tenant": "mail"}], "scopes": ["traces:read"]}],
              "tokens": [{"name": "desk", "access_policy": "both"}]}
    for side, status in (("old", "active"), ("new", "inactive")):
        write(tmp_path, {f"{side}/teams.yaml": {"tenantsByName": {"maps": {}, "mail": {"status": status}}} | reader})
    restart, = json.loads(compared(tmp_path, "json"))["restarts"]
    assert restart["token"] == "desk" and restart["message"].endswith("get 401")
    assert compared(tmp_path, "text").splitlines()[-1] == restart["message"]
