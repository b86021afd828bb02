"""Series of upgrades and rollbacks of tempo-tenants: after each, passwords follow all of it, or only what it calls ended."""

import copy
import random
import re

import pytest
import yaml
from harness.provisioning import NAME, Tenants, policy_with_removal
from support.draws import draws

COMMON = {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}
TYPO = {"limits": {"compaction": {"block_retension": "1h"}}}
ENDINGS = [{"status": "inactive"}, {"expiration": "2020-01-01T00:00:00Z"}]
PAST, FUTURE = "2020-01-01T00:00:00Z", "2099-01-01T00:00:00Z"
OPERATIONS = ["onboard", "onboard with a typo", "forget a file", "end", "end beside a typo", "roll back"]


@pytest.fixture
def teams(cluster, folder, install):
    install("enforce", policy=policy_with_removal("example.com/remove"), replicas=1)
    return Tenants(cluster, folder, limits={"configMap": "limits", "common": COMMON}, tenantsByName={name: {} for name in "abcd"})


def edited(entries, operation, draw):
    entries, one = copy.deepcopy(entries), draw.choice(sorted(entries))
    if operation.startswith("end"):
        entries[one] = draw.choice(ENDINGS)
    if operation == "forget a file":
        del entries[one]
    elif operation != "end":
        entries[f"new{draw.randrange(1000)}"] = TYPO if "typo" in operation else {}
    return entries


@pytest.mark.parametrize("seed", range(draws(1, 3)))
def test_a_refused_command_issues_nothing_and_revokes_only_what_it_ends(teams, seed):
    draw, accepted = random.Random(seed), teams.values["tenantsByName"]
    first, refused = accepted, []
    assert teams.upgrade()[0].returncode == 0
    for operation in ["onboard", *draw.sample(OPERATIONS, len(OPERATIONS)), "onboard"]:
        before = teams.writers()
        entries = first if operation == "roll back" else edited(accepted, operation, draw)
        helm, _ = teams.roll_back(1) if operation == "roll back" else teams.upgrade(tenantsByName=entries)
        run, after = teams.run_cron_job(), teams.writers()
        ended = {name for name, entry in entries.items() if entry in ENDINGS}
        assert set(after) == set(before if helm.returncode else entries) - ended, (operation, helm.stderr)
        assert all(after[name] == before[name] for name in after.keys() & before.keys())
        assert ("held back" in run.output) == (set(after) != set(entries) - ended) == bool(run.code)
        if helm.returncode:
            refused.append(operation)
        else:
            accepted = entries
    assert sorted(refused) == sorted(set(OPERATIONS) - {"onboard", "end"})


def rotate(teams, generation, until):
    """Returns the generation that Helm's notes advise instead, if any. Either they do, or the password is replaced."""
    user, password = teams.login("write-a")
    line, = re.findall(rf"(?m)^{re.escape(user)}:.*", teams.secret("tempo-gateway-htpasswd")[".htpasswd"])
    helm, _ = teams.upgrade(tenantsByName={"a": {"write": {"rotation": {"generation": generation, "oldValueUntil": until}}}})
    assert helm.returncode == 0, helm.stderr
    advised = re.search(r"write-a is not rotated.*\n.*generation: (\d+)", helm.stdout)
    assert (teams.login("write-a")[1] == password) == bool(advised)
    if until == PAST and not advised:
        assert line.split(":")[1] not in str(teams.secret("tempo-gateway-htpasswd"))
    return advised and int(advised[1])


@pytest.mark.parametrize("seed", range(draws(1, 2)))
def test_a_command_that_should_end_a_password_ends_it_or_says_how_to(cluster, folder, seed):
    draw, teams = random.Random(seed), Tenants(cluster, folder, tenantsByName={"a": {}})
    teams.upgrade()
    for until in draw.sample([PAST, FUTURE, FUTURE], 3):
        generation = draw.choice([2, 3])
        rotate(teams, generation, until)
        if advised := until == FUTURE and rotate(teams, generation, PAST):
            assert not rotate(teams, advised, PAST)
        login = teams.login("write-a")
        assert (teams.roll_back(1)[0].returncode, teams.login("write-a")) == (0, login)
    assert not rotate(teams, 2, PAST)
    assert teams.run_cron_job().actions() == []


def test_the_hooks_of_an_upgrade_and_a_rollback_are_not_on_record(cluster, teams):
    entries = teams.values["tenantsByName"] | {"e": {"secretNamespace": cluster.create_namespace("apps")}}
    done = [teams.upgrade(), teams.upgrade(tenantsByName=entries), teams.roll_back(2)]
    assert [helm.returncode for helm, _ in done] == [0, 0, 0]
    events = cluster.audit_events(namespace=teams.namespace, resource="configmaps")
    assert {event["objectRef"]["name"] for event in events if "tenant-changes" in str(event.get("annotations"))} == {NAME, "limits"}


def test_a_refused_installation_issues_nothing(teams):
    assert teams.upgrade(tenantsByName={"a": TYPO})[0].returncode == 1
    assert (teams.run_cron_job().code, teams.versions()) == (1, {})


def test_limits_from_a_hand_or_an_earlier_chart_hold_nothing_back(cluster, teams):
    teams.declare()
    limits = cluster.api.get("ConfigMap", teams.namespace, "limits").body
    limits["data"]["overrides.yaml"] = limits["data"]["overrides.yaml"].replace("10000000", "20000000")
    cluster.kubectl("replace", "--filename=-", stdin=yaml.safe_dump(limits))
    assert (teams.run_cron_job().problems(), len(teams.writers())) == ([], 4)
    cluster.kubectl("annotate", "configmap/limits", "--namespace", teams.namespace, "tempo-admission.io/limits-")
    assert teams.run_cron_job().problems() == []
