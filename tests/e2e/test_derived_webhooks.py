"""The chart derives the webhooks of any policy: the API server sends what it selects, and an outage refuses nothing else."""

import concurrent.futures
import json
import socket
import subprocess

import pytest
import yaml
from harness.chart_output import AS_PRINTED, GIVEN, NAME, printed, rendered, webhooks
from harness.drawn_rules import PLACES, TEMPO, drawn_policy, handwritten
from harness.objects import BAD_OVERRIDES, service, tenants
from harness.processes import wait_until
from harness.random_writes import RandomWrites
from harness.reach import EVERYTHING, KINDS, Reach, judged
from harness.release import Release
from harness.tools import binary
from support.draws import draws

CLOSED = ("--set", "mode=enforce,failurePolicy=Fail,policyCheck.enabled=false")
INSTALLED_SEEDS = range(draws(8, 20))
WRITERS, WRITES = 4, 80


def as_values(policy):
    return "--set-json", f"policy={json.dumps(policy)}"


def merged(policy, file, change=lambda whole: whole):
    """Writes the whole policy that the program makes of the values."""
    done = subprocess.run([binary(), "policy", "validate", "--print", "-"], input=json.dumps({"policy": policy}), text=True,
                          capture_output=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    file.write_text(json.dumps(change(yaml.safe_load(done.stdout))))
    return file


def by_name(lists):
    return [sorted(each, key=lambda webhook: webhook["name"]) for each in lists]


@pytest.mark.parametrize("seed", range(draws(20, 80)))
def test_the_chart_and_the_program_derive_the_same_webhooks(tmp_path, seed):
    policy, file = drawn_policy(seed), tmp_path / "policy.yaml"
    if seed % 2:
        file.write_bytes(handwritten(policy, seed).encode())
        objects = rendered(*GIVEN, *AS_PRINTED, *CLOSED, "--set-file", f"policy.inline={file}")
    else:
        merged(policy, file)
        objects = rendered(*GIVEN, *AS_PRINTED, *CLOSED, *as_values(policy))
    assert by_name(webhooks(objects)) == by_name(printed("--policy", file, "--fail-closed"))
    if registered := objects["ConfigMap", NAME]["data"].get("webhooks.yaml"):
        hook = subprocess.run([binary(), "policy", "validate", file, "--webhooks=-"], input=registered, text=True, capture_output=True,
                              check=False)
        assert hook.returncode == 0, hook.stdout


AUDITED = {"mode": "audit"}


@pytest.mark.parametrize(("policy", "sends"), [
    ({"tempo": {"releases": ["eu.tempo", "t?mpo-*"]}}, True), ({"tempo": {"releases": []}}, False),
    ({"configs": [{"name": "config", "secrets": False}]}, False), (AUDITED, False),
    (AUDITED | {"services": [{"name": "gateway", "mode": "enforce"}]}, False),
    (AUDITED | {"tenants": [{"name": "overrides", "mode": "enforce"}], "lossMode": "warn"}, True),
    (AUDITED | {"lossMode": "enforce"}, True), (AUDITED | {"workloadMode": "enforce"}, True),
    (AUDITED | {"retention": [{"min": "7d", "mode": "enforce"}]}, True), (AUDITED | {"retention": [{"min": "7d"}]}, False),
    ({"namespaceModes": [{"namespaces": ["*"], "mode": "audit"}]}, False),
    ({"namespaceModes": [{"namespaces": ["staging"], "mode": "enforce"}, {"namespaces": ["*"], "mode": "audit"}]}, True)], ids=str)
def test_the_chart_and_the_program_send_releases_only_where_files_are_enforced(tmp_path, policy, sends):
    file = tmp_path / "policy.yaml"
    file.write_text(yaml.safe_dump({"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy", "extends": "default"} | policy))
    of_chart = webhooks(rendered(*GIVEN, *AS_PRINTED, *CLOSED, "--set-file", f"policy.inline={file}"))
    assert by_name(of_chart) == by_name(printed("--policy", file, "--fail-closed"))
    assert ("releases.tempo-admission.io" in [webhook["name"] for webhook in of_chart[1]]) == sends


@pytest.mark.parametrize("seed", range(draws(2, 6)))
def test_mode_and_failure_policy_change_no_name(seed):
    def names(modes):
        objects = rendered(*GIVEN, *as_values(drawn_policy(seed)), "--set", modes)
        return [[webhook["name"] for webhook in objects[kind, NAME]["webhooks"]] for kind in KINDS.values()]

    assert names("mode=enforce") == names("mode=enforce,failurePolicy=Fail") == names("mode=audit") == names("mode=off,failurePolicy=Fail")


def installed_webhooks(cluster, folder):
    """{name: webhooks of each phase}, as Helm has stored them for each policy. An outage refuses what NAME-closed sends."""
    release = Release(cluster, folder / "derived", *CLOSED)
    sets = {}
    try:
        release.install()
        for seed in INSTALLED_SEEDS:
            release.upgrade(*as_values(drawn_policy(seed)))
            stored = {phase: cluster.api.get(kind, None, NAME).body["webhooks"] for phase, kind in KINDS.items()}
            sets[f"drawn-{seed}"] = stored
            sets[f"drawn-{seed}-closed"] = {phase: [one for one in stored[phase] if one["failurePolicy"] == "Fail"] for phase in KINDS}
    finally:
        release.stop()
    return sets


@pytest.fixture(scope="module")
def sent(cluster, folder, local_certificate):
    """{(name, phase): the requests that these webhooks were sent of the same random writes}"""
    def write(seed):
        writes = RandomWrites(cluster, PLACES, seed)
        return [writes.write() for _ in range(WRITES)]

    sets = installed_webhooks(cluster, folder)
    for name in PLACES:
        cluster.kubectl("create", "namespace", name)
    with Reach(cluster, local_certificate, sets, PLACES[0]) as reach, concurrent.futures.ThreadPoolExecutor(WRITERS) as pool:
        answers = [answer for answers in pool.map(write, range(WRITERS)) for answer in answers]
        assert not [answer.message for answer in answers if not answer.ok and answer.code not in (404, 409, 422)]
        recorded = {(name, phase): reach.sent(name, phase) for name in (*sets, EVERYTHING) for phase in KINDS}
    wait_until(lambda: cluster.api.create(tenants(PLACES[0], ""), dry_run=True).ok, "the API server to forget the recorder")
    return recorded


def without_unlabelled(whole):
    return whole | {"recognize": whole["recognize"] | {"unlabelled": False}}


def may_be_patched(request):
    """A ConfigMap gets a patch only to record a change, and one without a name is new."""
    return request["operation"] != "DELETE" and (request["kind"]["kind"] == "Service" or "name" in request["object"]["metadata"])


def only_what_refuses_config_maps(whole):
    def enforcing(section):
        return [rule for rule in whole[section] if rule.get("mode", whole["mode"]) == "enforce"]

    return without_unlabelled(whole) | {"services": [], "tenants": enforcing("tenants"), "configs": enforcing("configs")}


@pytest.mark.parametrize("seed", INSTALLED_SEEDS)
def test_every_object_that_a_policy_selects_is_reviewed(sent, tmp_path, seed):
    policy, everything = drawn_policy(seed), sent[EVERYTHING, "validate"]
    validated = judged(merged(policy, tmp_path / "policy.yaml"), everything, tmp_path)
    assert len(validated) > 10
    assert not [everything[one] for one in validated - sent[f"drawn-{seed}", "validate"].keys()][:1]

    everything = {one: review for one, review in sent[EVERYTHING, "mutate"].items() if may_be_patched(review["request"])}
    mutated = judged(merged(policy, tmp_path / "policy.yaml", without_unlabelled), everything, tmp_path)
    assert not [everything[one] for one in mutated - sent[f"drawn-{seed}", "mutate"].keys()][:1]


@pytest.mark.parametrize("seed", INSTALLED_SEEDS)
def test_an_outage_refuses_only_what_an_enforcing_rule_selects(sent, tmp_path, seed):
    """An update is left out: it is sent if one of its two objects has the labels, and the other one has the key."""
    refused = {one: review for one, review in sent[f"drawn-{seed}-closed", "validate"].items()
               if review["request"]["operation"] != "UPDATE"}
    refusing = merged(drawn_policy(seed), tmp_path / "policy.yaml", only_what_refuses_config_maps)
    selected = judged(refusing, refused, tmp_path) if refused else set()
    assert not [refused[one] for one in refused.keys() - selected][:1]
    assert not sent[f"drawn-{seed}-closed", "mutate"]


def test_the_drawn_policies_differ_in_what_an_outage_refuses(sent):
    assert len({frozenset(sent[f"drawn-{seed}-closed", "validate"]) for seed in INSTALLED_SEEDS}) > len(INSTALLED_SEEDS) / 2


OVERLAPPING = {
    "services": [{"name": f"team-{number}", "selector": {}, "annotations": {"example.com/team": "a"}} for number in range(6)],
    "tenants": [{"name": f"gold-{number}", "selector": {"matchLabels": {"tier": "gold"}}, "key": "overrides.yaml", "format": "overrides",
                 "limits": [{"path": "ingestion.rate_limit_bytes", "max": 5, "mode": "warn"}]} for number in range(6)]}
GOLD = {**TEMPO, "tier": "gold"}


@pytest.fixture(scope="module")
def overlapping(cluster, folder):
    values = "mode=enforce,failurePolicy=Ignore,events.enabled=true,policyCheck.enabled=false,timeoutSeconds=5"
    with Release(cluster, folder / "overlapping", "--set", values, *as_values(OVERLAPPING)) as release:
        yield release


def test_a_write_that_several_webhooks_send_is_answered_once(cluster, overlapping):
    def events():
        return json.loads(cluster.kubectl("get", "events", "--namespace", namespace, "--field-selector=reason=Refused",
                                          "--output=json").stdout)["items"]

    namespace = cluster.create_namespace("once")
    warned = cluster.api.create(tenants(namespace, "overrides: {a: {ingestion: {rate_limit_bytes: 9, burst_size_bytes: 9}}}", labels=GOLD))
    assert warned.ok and len([line for line in warned.warnings if "tenants/above-maximum" in line]) == 1, warned.warnings
    probe = tenants(namespace, BAD_OVERRIDES, "probe", labels=GOLD)
    for replica in overlapping.replicas:
        overlapping.route_to(replica.address)
        # The API server may first try a connection that was just cut, and these webhooks fail open. A dry run writes no Event.
        wait_until(lambda: cluster.api.create(probe, dry_run=True).code == 422, "a refusal")
        assert cluster.api.create(tenants(namespace, BAD_OVERRIDES, "bad", labels=GOLD)).code == 422
        assert cluster.api.create(tenants(namespace, BAD_OVERRIDES, f"after-{replica.name}", labels=GOLD)).code == 422
    wait_until(lambda: len(events()) >= 3, "the Events")
    assert sorted(event["involvedObject"]["name"] for event in events()) == ["after-pod-0", "after-pod-1", "bad"]


def test_a_webhook_that_hangs_blocks_no_write(cluster, overlapping):
    namespace = cluster.create_namespace("hanging")
    with socket.create_server(("127.0.0.1", 0)) as silent, concurrent.futures.ThreadPoolExecutor() as pool:
        overlapping.route_to(silent.getsockname())
        answers = list(pool.map(cluster.api.create, [tenants(namespace, BAD_OVERRIDES, labels=GOLD), service(namespace)]))
    assert [answer.code for answer in answers] == [201, 201]
