"""The promises of docs/enforcing.md, on drawn series of ordinary operations against the real server.

SEQUENCES=N draws that many series. SEQUENCES_POLICY replaces the preset, to see what another policy lets through.
"""

import json
import os
import tempfile
from dataclasses import replace
from pathlib import Path

import pytest
from changed_installations import PullRequest, printed_suppressions
from guarded_cluster import RECOMMENDED, GuardedCluster, Written, preflight_copy_of
from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, precondition, rule, run_state_machine_as_test
from support.sequences import oracle
from support.sequences.releases import CHARTS, SERIES, Values, config_maps_of, objects_of

DAYS = st.sampled_from([2, 30, 31, 90])
OPTIONAL_DAYS = st.none() | DAYS
TENANTS = st.dictionaries(st.sampled_from(["billing", "shop", "*"]), OPTIONAL_DAYS, max_size=2)
LABELS = st.sampled_from(["", "blue", "green"])
OF_FILES = {"retention": DAYS, "defaults": OPTIONAL_DAYS, "tenants": TENANTS, "major": st.sampled_from([2, 3])}
OF_ALL = OF_FILES | {"bucket": st.sampled_from(["spans", "other"]), "flag": OPTIONAL_DAYS,
                     "typo": st.sampled_from(["config", "tenants", "flags"]), "label_of_values": LABELS}
TOOLS = st.sampled_from(["helm", "helm with the preflight", "kubectl", "both ConfigMaps at once"])


def edits_of(fields):
    one = st.one_of([st.tuples(st.just(name), values) for name, values in fields.items()])
    return st.lists(one, min_size=1, max_size=3).map(dict)


def lowest(*kept):
    return {tenant: min(days[tenant] for days in kept if days) for tenant in oracle.TENANTS if any(kept)}


def checksum_in(workload):
    return workload and workload["spec"]["template"]["metadata"]["annotations"]


def confirmations_of_check(before, after):
    with tempfile.TemporaryDirectory() as folder:
        sides = ({"all.yaml": "\n---\n".join(map(json.dumps, objects_of(values)))} for values in (before, after))
        return printed_suppressions(PullRequest(Path(folder), *sides).run("check", ".", "--namespace", "tempo").stdout.decode())


class Release:
    """Applies values as a tool does, going on after a refusal, and holds every state to the promises."""

    def __init__(self, cluster, values):
        self.cluster, self.stored = cluster, cluster.stored
        self.stored.clear()
        self.pods = {}
        self.replaced = {}  # by ConfigMap: its data before its last change, and the floor and the buckets at that time
        self.floor, self.buckets = {}, set()  # what no write of this command may go below, or leave
        self.is_confirmed = False
        self.answers = []
        self.is_told_to_restart = False
        self.outage = ()  # the numbers of the writes of this command for which no pod answers
        assert self.apply(values, "helm")
        self.revisions = [values]

    def apply(self, values, tool):
        objects = objects_of(values)
        if tool == "kubectl":
            objects.sort(key=lambda one: (one["kind"], one["metadata"]["name"]))
        self.answers = [self.cluster.write(preflight_copy_of(one)) for one in config_maps_of(values) if "preflight" in tool]
        if not self.has_passed():
            return False
        pods = [*self.pods.values(), *self.restarted_on_their_files()]
        self.floor, self.buckets = oracle.kept_by(pods, self.stored), {pod.bucket for pod in pods}
        was_half_upgraded = self.is_half_upgraded()
        self.write_all(objects, tool)
        if self.has_passed():
            for name in self.pods.keys() - {one["metadata"]["name"] for one in objects}:
                del self.pods[name], self.stored[name]
            self.assert_pods_run_the_release()
        self.assert_nothing_is_lost(self.restarted_on_their_files())
        if self.is_half_upgraded() and not was_half_upgraded and not self.outage:
            self.assert_is_announced()
        return self.has_passed()

    def write_all(self, objects, tool):
        waiting = list(objects)
        if "at once" in tool and objects[1]["kind"] == "ConfigMap":
            self.write(waiting.pop(0), between=lambda _: self.write(waiting.pop(0)))
        for one in waiting:
            self.write(one)

    def assert_pods_run_the_release(self):
        """Whatever was refused on the way, the pods end where one admitted run would have left them."""
        expected = oracle.restarted(self.stored)
        if self.is_told_to_restart:
            self.pods, self.is_told_to_restart = dict(expected), False
        assert self.pods == expected, "a pod is left on an old file"

    def write_in_outage(self, new, old):
        """As the chart registers its webhooks with rolloutsFailClosed."""
        if new["kind"] == "ConfigMap" or checksum_in(new) != checksum_in(old):
            return Written(False, "failed calling webhook", [])
        return self.cluster.write(new, phases=())

    def has_passed(self):
        return all(answer.is_allowed for answer in self.answers)

    def restarted_on_their_files(self):
        return [pod for pod in oracle.restarted(self.stored).values() if not pod.is_on_file_of_other_major]

    def is_half_upgraded(self):
        return any(pod.is_on_file_of_other_major for pod in oracle.restarted(self.stored).values())

    def assert_is_announced(self):
        """The 3.x file beside the old compactor cannot be prevented, so somebody is told if it costs traces."""
        pod = oracle.restarted(self.stored)["pier-compactor"]
        as_meant = replace(pod, flags=pod.flags | {"-target": "backend-worker"})
        if any(pod.keeps(tenant, self.stored) < as_meant.keeps(tenant, self.stored) for tenant in oracle.TENANTS):
            assert "compactor keeps 14 days" in str(self.answers)

    def write(self, new, between=None):
        name = new["metadata"]["name"]
        old = self.stored.get(name)
        is_down = len(self.answers) in self.outage
        self.answers.append(self.write_in_outage(new, old) if is_down else self.cluster.write(new, between=between))
        self.is_told_to_restart |= self.answers[-1].says_to_restart
        if not self.answers[-1].is_allowed:
            return
        is_unseen = self.is_beyond_any_review(new, old)
        if new["kind"] == "ConfigMap":
            self.note_change(name, old, new)
        elif old is None or old["spec"] != new["spec"]:
            self.roll_out(name, old, new)
        if is_unseen:
            pods = [*self.pods.values(), *self.restarted_on_their_files()]
            self.floor = lowest(self.floor, oracle.kept_by(pods, self.stored))
            self.buckets |= {pod.bucket for pod in pods if old is None}
        self.assert_nothing_is_lost(self.pods.values())

    def note_change(self, name, old, new):
        if old is None or old["data"] == new["data"]:
            return
        earlier_data, floor, buckets = self.replaced.get(name, (None, {}, set()))
        self.replaced[name] = (old["data"], self.floor, set(self.buckets))
        if new["data"] == earlier_data:
            self.floor = lowest(self.floor, floor)
            self.buckets |= buckets

    def roll_out(self, name, old, new):
        pod = oracle.started(new, self.stored)
        if pod:
            self.pods[name] = pod
        elif old:
            assert not oracle.started(old, self.stored), "a workload was moved onto a file that does not load"
        else:
            del self.stored[name]  # it has no pod, and waits for a ConfigMap that was refused

    def is_beyond_any_review(self, new, old):
        """The list in docs/keeping-traces.md."""
        deleters = {name: pod for name, pod in self.pods.items() if pod.deletes}
        has_flag = any(pod.days_of_flag for pod in deleters.values())
        if new["kind"] != "ConfigMap":
            pod = oracle.started(new, self.stored)
            return old is None and pod and (has_flag or pod.days_of_flag or pod.runtime_name.startswith("pier-runtime-"))
        restarted = oracle.restarted(self.stored | {new["metadata"]["name"]: old or new})
        has_stale_pod = any(restarted.get(name) != pod for name, pod in deleters.items())
        return has_flag or (has_stale_pod and "overrides.yaml" in new["data"])

    def assert_nothing_is_lost(self, pods):
        if self.is_confirmed or not self.floor:
            return
        kept = oracle.kept_by(pods, self.stored)
        assert all(days >= self.floor[tenant] for tenant, days in kept.items()), f"traces are lost: {self.floor} → {kept}"
        assert {pod.bucket for pod in pods} <= self.buckets, "the storage has moved"


def machine_for(cluster):
    class Operations(RuleBasedStateMachine):
        @initialize(fields=st.fixed_dictionaries(OF_FILES), chart=st.sampled_from(["tempo-distributed", *CHARTS, ""]),
                    hashes_data=st.booleans(), label=LABELS)
        def install(self, fields, chart, hashes_data, label):
            self.values = Values(**fields, chart=chart, is_hashed=not chart, label_of_tool=label,
                                 hashes_data=hashes_data and chart == "tempo-distributed")
            self.release = Release(cluster, self.values)
            self.has_passed = True

        def deploy(self, values, tool):
            self.values = replace(values, typo="")
            self.has_passed = self.release.apply(values, tool)
            if self.has_passed:
                self.release.revisions.append(values)
            return self.has_passed

        @rule(edits=edits_of(OF_ALL), tool=TOOLS, keeps_refused_edits=st.booleans())
        def upgrade(self, edits, tool, keeps_refused_edits):
            self.deploy(replace(self.values if keeps_refused_edits else self.release.revisions[-1], **edits), tool)

        @rule(tool=TOOLS)
        def forget_the_values_file(self, tool):
            self.deploy(replace(self.values, retention=2, defaults=None, tenants={}, bucket="spans", flag=None, label_of_values=""), tool)

        @precondition(lambda self: self.has_passed)
        @rule()
        def restore_a_backup(self):
            for one in self.release.stored.values():
                one["metadata"]["labels"]["velero.io/restore-name"] = "monday"
                one["metadata"]["managedFields"][0]["manager"] = "velero"

        @precondition(lambda self: self.has_passed and self.values.major == 3)
        @rule(days=DAYS, tool=TOOLS)
        def go_back_to_tempo_2(self, days, tool):
            self.deploy(replace(self.values, major=2, retention=days), tool)

        @precondition(lambda self: self.has_passed and not self.values.is_hashed)
        @rule(edits=edits_of(OF_FILES), first=st.integers(0, 3), count=st.integers(1, 4))
        def upgrade_in_an_outage(self, edits, first, count):
            self.release.outage = range(first, first + count)
            self.deploy(replace(self.values, **edits), "helm")
            self.release.outage = ()

        @rule(steps=st.integers(1, 3))
        def roll_back(self, steps):
            self.deploy(self.release.revisions[-steps:][0], "helm")

        @precondition(lambda self: self.has_passed and not self.values.is_hashed)
        @rule(more=DAYS, major=OF_FILES["major"])
        def raise_retentions_atomically(self, more, major):
            before = self.values
            tenants = {name: days and days + more + 100 for name, days in before.tenants.items()}
            assert self.release.apply(replace(before, retention=before.retention + more + 100, tenants=tenants, major=major), "helm")
            assert self.release.apply(before, "helm"), self.release.answers

        @precondition(lambda self: not self.has_passed)
        @rule(tool=TOOLS, asks_check=st.booleans())
        def correct_typos_and_paste_confirmations(self, tool, asks_check):
            pasted = confirmations_of_check(self.release.revisions[-1], self.values) if asks_check else []
            try:
                cluster.confirm(pasted)
                self.release.is_confirmed = bool(pasted)
                while not self.deploy(self.values, tool):
                    printed = [entry for answer in self.release.answers for entry in answer.confirmations if entry not in pasted]
                    assert printed, f"there is no way on: {self.release.answers}"
                    pasted += printed
                    cluster.confirm(pasted)
                    self.release.is_confirmed = True
            finally:
                self.release.is_confirmed = False
                cluster.confirm([])

    return Operations


@pytest.fixture(scope="module")
def cluster(certs, tmp_path_factory):
    with GuardedCluster(certs, tmp_path_factory.mktemp("cluster"), os.environ.get("SEQUENCES_POLICY", RECOMMENDED)) as guarded:
        yield guarded


def test_drawn_series_keep_the_promises(cluster):
    seeded = settings(max_examples=int(os.environ.get("SEQUENCES", "40")), stateful_step_count=8, derandomize=True, deadline=None,
                      suppress_health_check=list(HealthCheck))
    run_state_machine_as_test(machine_for(cluster), settings=seeded)


@pytest.mark.parametrize("name", SERIES)
def test_a_known_series_keeps_the_promises(cluster, name):
    start, steps = SERIES[name]
    release = Release(cluster, start)
    assert [release.apply(start if values == 1 else values, "helm") for values, _ in steps] == [passes for _, passes in steps]
