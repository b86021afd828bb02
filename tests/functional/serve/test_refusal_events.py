"""`serve --events`, and the metric that counts the same writes."""

import json
import threading

import pytest
from audited_cluster import RULES, entry, overrides_text
from fake_api_server import FakeApiServer, Getter, status
from guarded_cluster import preflight_copy_of
from reviews import GOOD_TENANT, TYPO, overrides, review
from stored_objects import as_secret
from support.program import wait_until

REFUSALS, WRITES = "tempo_admission_refusals_total", "tempo_admission_api_writes_total"
BY_TENANT = "tempo_admission_refused_writes_total"
UNSEEN = {"overrides.yaml": GOOD_TENANT.replace("team-a", "unseen")}


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        yield server


def write(server, text, name="runtime", **request):
    body = review(overrides(text, name), userInfo={"username": "deployer"}, **request)
    return all(server.post(phase, body).review["allowed"] for phase in ("mutate", "validate"))


@pytest.mark.parametrize(("mode", "reason", "outcome"), [("audit", "WouldRefuse", "would_deny"), ("enforce", "Refused", "denied")])
def test_a_bad_write_gets_one_event_and_a_dry_run_is_only_counted(serve, api, mode, reason, outcome):
    server = serve("--events", "--mode", mode, *api.flags)
    write(server, GOOD_TENANT, "good")
    write(server, TYPO, "tried", dryRun=True)
    for name in ("first", "second"):
        write(server, TYPO, name)
    wait_until(lambda: len(api.events) >= 2, "the Events are written")
    assert [(event["involvedObject"]["name"], event["reason"]) for event in api.events] == [("first", reason), ("second", reason)]
    assert "deployer" in api.events[0]["message"] and "[overrides/unknown-field]" in api.events[0]["message"]
    labels = {"object_namespace": "tempo", "code": "overrides/unknown-field", "outcome": outcome}
    assert [server.metric(REFUSALS, dry_run=dry_run, **labels) for dry_run in ("true", "false")] == [1, 2]
    assert [server.metric(BY_TENANT, object=name, tenant="team-a", **labels) for name in ("tried", "first")] == [0, 1]


@pytest.mark.parametrize(("fault", "result"), [(status(403), "forbidden"), (status(429, Retry_After=60), "throttled")])
def test_an_event_that_is_not_taken_is_logged_and_counted(serve, api, fault, result):
    api.faults["events"] = [fault]
    server = serve("--events", *api.flags)
    assert not write(server, TYPO) and not write(server, TYPO)
    wait_until(lambda: api.events and server.lines("cannot write an Event"), "the second Event is written")
    assert server.metric(WRITES, kind="Event", result=result) == 1


def test_a_flood_beside_a_silent_api_server_is_answered_and_bounded(serve, api):
    ended = threading.Event()
    api.faults["events"] = [lambda _: ended.wait()] * 100
    server = serve("--events", *api.flags)
    connection = server.connect()
    for number in range(1100):
        assert not server.post("validate", review(overrides(TYPO), namespace=f"team-{number}"), connection).review["allowed"]
    ended.set()
    assert server.metric(WRITES, kind="Event", result="dropped") > 700
    for counter in (REFUSALS, BY_TENANT):
        assert sum(name.startswith(counter) for name in server.metrics()) == 1001
        assert server.metric(counter, object_namespace="_other") == 100


def test_a_repeated_refusal_gets_one_event_with_its_tenant_on_one_line(serve, api):
    server = serve("--events", *api.flags)
    for name in ["same"] * 30 + ["last"]:
        write(server, 'overrides: {"web\\nshop": {typo: 1}}', name)
    wait_until(lambda: len(api.events) >= 2, "the Events are written")
    assert [event["involvedObject"]["name"] for event in api.events] == ["same", "last"]
    assert "tenant 'web shop'" in api.events[0]["message"]


def test_the_fields_have_every_violation_and_the_counter_has_each_tenant_once(serve, api, policy):
    server = serve("--events", "--mode=audit", "--policy", policy("extends: recommended\n" + RULES), *api.flags)
    stored = overrides(overrides_text({"cut": entry(), "fine": entry(), "wide": entry()}), "runtime")
    write(server, overrides_text({"cut": entry(days=2), "fine": entry(20), "wide": entry(60, 0)}), operation="UPDATE", old=stored)
    wait_until(lambda: api.events, "the Event is written")
    fields = api.events[0]["metadata"]["annotations"]
    assert fields["tempo-admission.io/user"] == "deployer"
    assert [tuple(violation.values()) for violation in json.loads(fields["tempo-admission.io/violations"])] == [
        ("cut", "change/loses-traces"), ("wide", "tenants/above-maximum"), ("wide", "tenants/unlimited")]
    assert [server.metric(BY_TENANT, tenant=name) for name in ("cut", "fine", "wide")] == [1, 0, 1]
    assert "deployer" not in str(server.metrics())


def test_a_message_names_its_tenant_once(serve, api, policy):
    write(serve("--events", "--policy", policy("extends: recommended\n" + RULES), *api.flags), overrides_text({"logs": entry(days=90)}))
    wait_until(lambda: api.events, "the Event is written")
    assert api.events[0]["message"].count("logs") == 1


def config_with_retention(hours, more_files=None):
    text = ("multitenancy_enabled: true\nstorage: {trace: {backend: local, local: {path: /data}}}\n"
            f"compactor: {{compaction: {{block_retention: {hours}h}}}}\n"
            "overrides: {per_tenant_override_config: /runtime-config/overrides.yaml, defaults: {compaction: {block_retention: 240h}}}\n")
    return overrides("", "tempo-config", "2.9.0") | {"data": {"tempo.yaml": text, **(more_files or {})}}


@pytest.mark.parametrize("body", [
    review(as_secret(config_with_retention(24, UNSEEN)), "UPDATE", as_secret(config_with_retention(336, UNSEEN))),
    review(preflight_copy_of(overrides(overrides_text({"new": entry()}), version="2.9.0"))),
    review(config_with_retention(24), "UPDATE", config_with_retention(336)),
    review(config_with_retention(2400), "UPDATE", config_with_retention(336)),
], ids=["secret", "original of a copy", "loss in the neighbour", "limit in the neighbour"])
def test_no_event_or_label_names_a_tenant_of_a_secret_or_a_fetched_config_map(serve, policy, certs, tmp_path, body):
    rules = ("extends: recommended\ntempo: {neighbours: [{config: tempo-config, overrides: tempo-runtime}]}\n"
             f"configs: [{{name: config, secrets: true}}]\n{RULES}  changes: {{removalAnnotation: example.com/removed}}\n")
    with FakeApiServer(certs, tmp_path, handler=Getter) as api:
        api.objects["tempo-runtime"] = overrides(UNSEEN["overrides.yaml"], version="2.9.0")
        server = serve("--events", "--read-configmaps", "--policy", policy(rules), *api.flags)
        assert not server.post("validate", body).review["allowed"]
        wait_until(lambda: api.events, "the Event is written")
        assert server.metric(BY_TENANT) == 1 and "unseen" not in str([api.events, server.metrics()])
