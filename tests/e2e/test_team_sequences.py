"""Series of upgrades and rollbacks of tempo-tenants: after each, passwords follow all of it, or only what it calls ended."""

import copy
import random

import pytest
import yaml
from harness.provisioning import Tenants, policy_with_removal

COMMON = {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}
TYPO = {"limits": {"compaction": {"block_retension": "1h"}}}
ENDINGS = [{"status": "inactive"}, {"expiration": "2020-01-01T00:00:00Z"}]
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


@pytest.mark.parametrize("seed", range(3))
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
