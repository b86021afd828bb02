"""`serve --events`, and the metric that counts the same writes."""

import threading

import pytest
from fake_api_server import FakeApiServer, status
from reviews import GOOD_TENANT, TYPO, overrides, review
from support.program import wait_until

REFUSALS, WRITES = "tempo_admission_refusals_total", "tempo_admission_api_writes_total"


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
    assert sum(name.startswith(REFUSALS) for name in server.metrics()) == 1001
    assert server.metric(REFUSALS, object_namespace="_other") == 100


def test_a_repeated_refusal_gets_one_event_with_its_tenant_on_one_line(serve, api):
    server = serve("--events", *api.flags)
    for name in ["same"] * 30 + ["last"]:
        write(server, 'overrides: {"web\\nshop": {typo: 1}}', name)
    wait_until(lambda: len(api.events) >= 2, "the Events are written")
    assert [event["involvedObject"]["name"] for event in api.events] == ["same", "last"]
    assert "tenant 'web shop'" in api.events[0]["message"]
