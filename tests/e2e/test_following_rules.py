"""What the webhook has added follows its rule, by the field ownership of a real API server."""

import json
import os
import re
import shlex
import subprocess

import pytest
from harness.release import Release
from harness.tools import binary, tool
from support.scrapes import TEMPO, service

SCHEME = "service.beta.kubernetes.io/aws-load-balancer-scheme"
RECORD = "tempo-admission.io/added"


def rules(team, zone):
    selector = {"matchLabels": TEMPO}
    return [{"name": "team", "selector": selector, "annotations": {"team": team}},
            {"name": "internal", "selector": selector, "types": ["LoadBalancer"], "operations": ["CREATE"], "exact": True,
             "annotations": {SCHEME: "internal", "zone": zone}}]


class Services:
    def __init__(self, cluster, release, folder):
        self.cluster, self.release, self.policy = cluster, release, folder / "policy.yaml"
        self.namespace = cluster.create_namespace("follow")

    def enforce(self, services):
        head = {"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy", "extends": "default"}
        self.policy.write_text(json.dumps(head | {"services": services}))
        self.release.upgrade("--set-json", f"policy.services={json.dumps(services)}")
        self.release.roll_out()
        self.release.wait_until_called()

    def write(self, verb, name, kind="ClusterIP", **annotations):
        one = service(name, TEMPO, 3200, 3200)
        one["metadata"] |= {"namespace": self.namespace, "annotations": annotations}
        one["spec"]["type"] = kind
        return self.cluster.kubectl(*verb.split(), "-f", "-", stdin=json.dumps(one), check=False)

    def annotations(self, name):
        return self.cluster.api.get("Service", self.namespace, name).body["metadata"]["annotations"]

    def scan(self, *flags):
        environment = self.cluster.environment() | {"PATH": f"{os.path.dirname(tool('kubectl'))}:{os.environ['PATH']}"}
        done = subprocess.run([binary(), "scan", "-n", self.namespace, "--policy", self.policy, *flags],
                              env=environment, text=True, capture_output=True, check=False)
        assert done.returncode != 2, done.stderr
        return done.stdout


@pytest.fixture
def services(cluster, tmp_path):
    with Release(cluster, tmp_path / "webhook", "--set", "mode=enforce,policyCheck.enabled=false", replicas=1) as release:
        made = Services(cluster, release, tmp_path)
        made.enforce(rules("red", "north"))
        yield made


def test_a_changed_rule_arrives_and_a_removed_one_is_reported(cluster, services):
    for name, annotations in (("written", {}), ("scanned", {}), ("own", {"team": "red"})):
        services.write("apply --server-side", name, **annotations)
    services.enforce(rules("blue", "north"))
    assert services.write("apply --server-side", "written").stderr == ""
    assert [services.annotations(name)["team"] for name in ("written", "scanned")] == ["blue", "red"]
    assert services.scan().count("team=blue (new value)") == 1
    services.scan("--annotate")
    assert [services.annotations(name)["team"] for name in ("scanned", "own")] == ["blue", "red"]
    assert services.write("diff --server-side", "scanned").stdout == ""

    services.enforce([])
    for command in re.findall(r"kubectl (.* annotate service .*)", services.scan()):
        cluster.kubectl(*shlex.split(command))
    assert not {"team", RECORD} & services.annotations("written").keys() and services.annotations("own")["team"] == "red"
    assert "leftover" not in services.scan()


def test_the_value_of_another_policy_is_reported_and_kept(services):
    services.write("create", "shared")
    services.enforce([rules("blue", "")[0] | {"name": "another"}])
    assert 'is not "blue"' in services.write("apply --server-side", "shared").stderr
    assert services.annotations("shared")["team"] == "red"


def test_an_upgrade_neither_adds_nor_drops_a_setting_of_a_live_load_balancer(services):
    pool = "metallb.io/address-pool"
    services.write("apply", "public", "LoadBalancer")
    services.write("apply", "private", "LoadBalancer", **{pool: "private"})
    selector = {"matchLabels": TEMPO}
    services.enforce([{"name": "pool", "selector": selector, "annotations": {pool: "private", "owner": "tracing"}}])
    assert "next update adds owner;" in services.scan("--annotate") and "owner" not in services.annotations("public")
    for verb in ("apply", "apply --server-side --force-conflicts", "replace"):
        public, private = (services.write(verb, name, "LoadBalancer", release=verb) for name in ("public", "private"))
        assert (public.returncode, public.stderr.count(pool), private.returncode, private.stderr.count(pool)) == (0, 1, 0, 0)
        assert [services.annotations(name).get(pool) for name in ("public", "private")] == [None, "private"]
        assert services.annotations("public")["owner"] == "tracing"


def test_a_load_balancer_is_new_once_and_then_keeps_its_values(services):
    services.write("create", "edge")
    assert "denied" in services.write("replace", "edge", "LoadBalancer", **{SCHEME: "internet-facing"}).stderr
    services.write("replace", "edge", "LoadBalancer")
    live = services.annotations("edge")
    assert (live[SCHEME], live["zone"]) == ("internal", "north")
    services.enforce(rules("blue", "south"))
    for verb in ("apply --server-side", "replace"):
        assert "live load balancer" in services.write(verb, "edge", "LoadBalancer").stderr
        assert services.annotations("edge") == live
    assert "zone=south" not in services.scan("--annotate") and services.annotations("edge") == live


def test_the_command_in_the_warning_updates_the_owner_of_a_load_balancer(cluster, services):
    services.write("create", "edge", "LoadBalancer")
    services.enforce(rules("blue", "north"))
    warnings = services.write("apply --server-side", "edge", "LoadBalancer").stderr
    assert "team keeps its old value on a live load balancer" in warnings and services.annotations("edge")["team"] == "red"
    cluster.kubectl(*shlex.split(re.search(r"kubectl (annotate .*)", warnings)[1]))
    assert services.write("apply --server-side", "edge", "LoadBalancer").stderr == "" and services.annotations("edge")["team"] == "blue"


def test_a_preview_counts_the_services_that_the_new_policy_then_changes(services):
    for name, kind, annotations in (("follows", "ClusterIP", {}), ("own", "ClusterIP", {"team": "red"}), ("edge", "LoadBalancer", {})):
        services.write("apply --server-side", name, kind, **annotations)
    before = {name: services.annotations(name) for name in ("follows", "own", "edge")}
    proposed = [rules("blue", "")[0], rules("", "south")[1]]
    services.policy.write_text(json.dumps(json.loads(services.policy.read_text()) | {"services": proposed}))
    assert "team keeps its old value" in services.scan()
    difference = json.loads(services.scan("--format", "json"))["difference"]
    assert (difference["newViolations"], difference["changedServices"]) == (1, 1)
    services.enforce(proposed)
    services.scan("--annotate")
    assert [name for name in before if services.annotations(name) != before[name]] == ["follows"]
