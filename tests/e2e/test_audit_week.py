"""A drawn week of writes under audit, and the same week under enforce: the report, the counters and the log predict it."""

import collections
import json
import random
import re
import subprocess
from dataclasses import dataclass
from types import SimpleNamespace

import pytest
from harness import dashboard
from harness.documented import sections, shell_blocks
from harness.installation import CONFIGURATIONS, NAME
from harness.monitoring import Monitoring
from harness.objects import tenants
from harness.processes import wait_until
from harness.release import Release
from harness.scanner import Scanner, access_flags, installed_arguments, scan

_, SEARCH_LOG = shell_blocks(sections("operations.md")["See what was refused"])
COUNTER = "tempo_admission_refused_writes_total"
TEAMS = [f"team-{number}" for number in range(12)]
USERS = ["deployer", "on-call", "pipeline"]
GOOD = {"rate": 10_000_000, "burst": 20_000_000, "traces": 10_000, "days": 14}
POLICY = {"retention": [{"max": "30d"}],
          "tenants": [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": "30MB"}]}]}
FAULTS = [{"rate": 60_000_000}, {"days": 90}, {"days": 2}, {"rate": 45_000_000, "days": 60}]


@dataclass
class Write:
    user: str
    team: str
    change: dict
    is_dry_run: bool = False


def drawn_week():
    """A team writes nothing after a stored fault, because the counts of the two modes differ from then on.

    In audit mode, a repeated violation counts only once, and its revert can count too. So can later edits of an invalid ConfigMap, and
    the workloads that mount it. An immediate rollback counts as a loss, because audit mode writes no `last-change` annotation.

    The week also avoids three other differences. In audit mode, the metrics and the log count a write once for each webhook that
    selects it, and they count both a preflight copy and its original. When enforcing, a tool such as Flux stops at its dry run, which
    only `tempo_admission_refusals_total` counts.
    """
    draw, teams = random.Random(7), list(TEAMS)
    for number in range(42):
        is_faulty = len(teams) > 3 and draw.random() < 0.3
        change = draw.choice(FAULTS) if is_faulty else {"rate": 11_000_000 + number}
        write = Write(draw.choice(USERS), draw.choice(teams), change, is_dry_run=draw.random() < 0.25)
        if is_faulty and not write.is_dry_run:
            teams.remove(write.team)
        yield write


class Tempo:
    """A namespace with the tenants' ConfigMap, which the users may edit."""

    def __init__(self, cluster):
        self.api, self.namespace = cluster.api, cluster.create_namespace("week")
        self.stored = dict.fromkeys(TEAMS, GOOD)
        cluster.kubectl("create", "rolebinding", "users", "--clusterrole=cluster-admin", "--namespace", self.namespace,
                        *(f"--user={user}" for user in USERS))
        assert self.api.create(self._config_map(self.stored)).ok

    def admits(self, write):
        entries = self.stored | {write.team: self.stored[write.team] | write.change}
        path = f"/api/v1/namespaces/{self.namespace}/configmaps/runtime" + ("?dryRun=All" if write.is_dry_run else "")
        answer = self.api.request("PUT", path, self._config_map(entries), user=write.user)
        assert answer.ok or "denied the request" in answer.message, answer.message
        if answer.ok and not write.is_dry_run:
            self.stored = entries
            # The API server first admits an update against its cached object, and again if that was stale. This waits for the cache.
            assert self.api.request("GET", f"{path}?resourceVersion={answer.body['metadata']['resourceVersion']}").ok
        return answer.ok

    def _config_map(self, entries):
        overrides = {team: {"ingestion": {"rate_limit_bytes": entry["rate"], "burst_size_bytes": entry["burst"],
                                          "max_traces_per_user": entry["traces"]},
                            "compaction": {"block_retention": f"{entry['days']}d"}} for team, entry in entries.items()}
        return tenants(self.namespace, json.dumps({"overrides": overrides}), "runtime")


def raw_counts(release, **labels):
    return +collections.Counter({team: sum(pod.metric(COUNTER, tenant=team, **labels) for pod in release.replicas) for team in TEAMS})


def by_tenant(series):
    return {found["metric"]["tenant"]: float(found["value"][1]) for found in series}


@pytest.fixture(scope="module")
def week(cluster, folder):
    def report():
        flags = access_flags(cluster, folder / "week" / "token")
        return json.loads(scan("--policy=installed", "--format=json", "-n", audited.namespace, *flags).stdout)

    audited, enforced = Tempo(cluster), Tempo(cluster)
    values = ("--set", "events.enabled=true,scan.enabled=true,policyCheck.enabled=false", "--set-json", f"policy={json.dumps(POLICY)}")
    with (Release(cluster, folder / "week", *values) as release,
          Scanner(release.folder / "scan.log", *installed_arguments(release), "--every=1s", "-n", audited.namespace) as scanner,
          Monitoring(cluster, release, scanner, release.folder / "monitoring") as prometheus):
        assert all(audited.admits(write) for write in drawn_week())
        predicted = raw_counts(release, outcome="would_deny")
        wait_until(lambda: by_tenant(prometheus.query(f"sum by (tenant) ({COUNTER})")) == predicted, "a scrape of the last write")
        wait_until(lambda: {group["tenant"] for group in report()["recentWrites"]["groups"]} == set(predicted), "the last Event")
        in_audit, log = report(), [record for pod in release.replicas for record in pod.log_records()]

        release.upgrade("--set", "mode=enforce,failurePolicy=Fail")
        release.roll_out()
        release.wait_until_called()
        refused = [write for write in drawn_week() if not enforced.admits(write) and not write.is_dry_run]
        blocked = [team for team in sorted(TEAMS) if not audited.admits(Write(USERS[0], team, {"traces": 11_000}))]
        yield SimpleNamespace(
            release=release, prometheus=prometheus, namespace=audited.namespace, report=in_audit, log=log, predicted=predicted,
            refused=refused, blocked=blocked, denied=raw_counts(release, outcome="denied", object_namespace=enforced.namespace))


def test_the_report_names_exactly_the_tenants_whose_next_edit_is_refused(week):
    assert week.report["namespaces"][0]["blockedTenants"] == week.blocked
    assert 0 < len(week.blocked) < len(week.refused)


def test_the_counters_equal_the_writes_that_enforcing_refuses(week):
    assert week.predicted == week.denied == collections.Counter(write.team for write in week.refused)


def test_the_recent_writes_have_their_tenants_and_users(week):
    groups = week.report["recentWrites"]["groups"]
    assert {(group["tenant"], group["user"]) for group in groups} == {(write.team, write.user) for write in week.refused}


def test_prometheus_has_the_answer_after_the_pods_are_gone(week):
    def first_panel(namespace):
        query = dashboard.PANELS[0]["targets"][0]["expr"].replace("$namespace", ".*").replace("$tempo_namespace", namespace)
        return by_tenant(week.prometheus.query(query))

    of_the_page = re.search(r"(?s)```promql\n(.*?)```", sections("metrics.md")["Counting rare events"])[1]
    assert by_tenant(week.prometheus.query(of_the_page)) == first_panel(week.namespace) == week.predicted
    assert first_panel("another") == {}


def test_the_line_of_the_page_gets_the_users_from_the_log(week):
    after_kubectl = SEARCH_LOG.partition("|\n")[2]
    lines = "\n".join(["a line that is not JSON", *map(json.dumps, week.log)])
    printed = subprocess.run(["bash", "-c", after_kubectl], input=lines, text=True, capture_output=True, check=True).stdout
    counts = {user: int(count) for count, user, _ in map(str.split, printed.splitlines())}
    assert counts == collections.Counter(write.user for write in week.refused)


def test_a_webhook_that_is_turned_off_raises_the_alert_until_an_upgrade_restores_it(cluster, week):
    def state():
        return week.prometheus.alerts()["TempoAdmissionNotRegistered"]["state"]

    assert state() == "inactive"
    cluster.kubectl("delete", ",".join(CONFIGURATIONS), NAME)
    wait_until(lambda: state() == "pending", "the alert to be pending")
    week.release.upgrade()
    wait_until(lambda: state() == "inactive", "the alert to end")
