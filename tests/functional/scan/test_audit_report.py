"""A scan says whether the webhook is on, who would be blocked, and which writes it would have refused."""

import json
import random
import re

import pytest
from audited_cluster import RULES, audited_cluster, entry, overrides_text, refusal_event, tempo
from fake_api_server import FakeApiServer, Scanner, status
from reviews import review
from stored_objects import manifest, overrides, report_of, webhook
from support.program import run

INSTALLED = ("--policy", "installed")
REGISTERED = "tempo_admission_scan_webhook_registered"


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        yield server


def printed(api, *flags):
    return api.scan(*INSTALLED, *flags).stdout.decode()


def test_the_row_names_the_blocked_tenants_and_no_others(api):
    api.store(*audited_cluster())
    text = printed(api)
    assert re.search(r"tempo-prod +audit +2 +tenants mobile, shop +2 Services +none +not ready: edits would be refused\n.* ready\n$", text)
    assert "except for edits of tenants mobile, shop" in text and "edits of 2 tenants would be denied" in text


@pytest.mark.parametrize("more_rules", ["", "  ratchet: false\n", "  maxTenants: 2\n  tenantIds: {deny: [b]}\n",
                                        "suppressions: [{code: tenants/above-maximum, tenants: [a, b], reason: agreed}]\n",
                                        "  - {path: ingestion.burst_size_bytes, max: 1MB, mode: warn}\n"])
def test_a_tenant_is_reported_as_blocked_if_and_only_if_its_next_edit_is_refused(api, serve, policy, more_rules):
    def is_edit_refused(name):
        edited = entries | {name: entries[name] | {"read": {"max_search_duration": "1h"}}}
        return not server.post("validate", review(overrides(overrides_text(edited)), "UPDATE", stored)).review["allowed"]

    file = policy("extends: recommended\n" + RULES + more_rules)
    server, draw, seen = serve("--policy", file), random.Random(more_rules), set()
    kinds = [entry()] * 6 + [entry(60), entry(70, days=90), entry(days=90), entry(trace_mb=0), entry() | {"typo": 1}]
    for _ in range(12):
        entries = {name: draw.choice(kinds) for name in ("a", "b", "search")}
        api.store(stored := overrides(overrides_text(entries)))
        row, = report_of(api, "--policy", file)["namespaces"]
        refused = [name for name in entries if is_edit_refused(name)]
        assert (list(entries) if row["wouldRefuse"] else row["blockedTenants"]) == refused, entries
        seen.add(len(refused))
    assert len(seen) > 1


def test_blocked_tenants_are_named_beyond_the_cap_on_findings(api):
    api.store(*audited_cluster({f"team-{number}": entry(60) for number in range(300)}))
    assert len(report_of(api, *INSTALLED)["namespaces"][0]["blockedTenants"]) == 302


def test_an_error_in_a_declaration_blocks_all_of_it(api):
    api.store(manifest("ConfigMap", "teams", {"tempo-admission.io/tenants": "true"}, data={"tenants.yaml": "tenants: [{nme: a}]"}))
    assert report_of(api)["namespaces"][0]["wouldRefuse"] == ["ConfigMap/teams"]


def test_an_error_that_blocks_nobody_is_the_reason_beside_none(api):
    api.store(*webhook("system", RULES), *tempo("tempo", {"archive": entry(days=90)}))
    assert re.search(r" 1 +none .* not ready: 1 stored error to fix\n$", printed(api))


@pytest.mark.parametrize("ready", [0, 1])
def test_a_webhook_runs_only_with_a_ready_pod(api, ready):
    api.store(*webhook("system", "", ready=ready))
    text = printed(api)
    assert ("runs" in text, "NO READY POD" in text) == (ready > 0, ready == 0)
    assert f"It is registered, {ready} of 2 replicas are ready, and its failure policy is Ignore." in text
    assert report_of(api, *INSTALLED)["webhook"] == {
        "name": "system/guard", "mode": "warn", "failurePolicy": "Ignore", "registered": True, "replicas": 2, "readyReplicas": ready}


def test_a_missing_mutating_configuration_is_named(api):
    api.store(*(obj for obj in webhook("system", "") if obj["kind"] != "MutatingWebhookConfiguration"))
    assert "MutatingWebhookConfiguration is NOT REGISTERED" in printed(api)


def test_the_mode_of_a_row_is_the_webhooks_with_any_policy(api):
    api.store(*audited_cluster())
    assert {row["mode"] for row in report_of(api)["namespaces"]} == {"audit"}


def test_values_without_a_mode_are_said_to_audit_above_their_rows():
    text = run("policy", "validate", "-", stdin="policy: {preset: recommended}").stdout.decode()
    assert text.index("the chart will only audit") < text.index("rule: mode")


def test_recent_writes_are_grouped_by_their_fields(api):
    without_fields, foreign = refusal_event("old", "", ""), refusal_event("foreign", "a", "b") | {"source": {"component": "other"}}
    del without_fields["metadata"]["annotations"]
    repeats = [refusal_event("ci", "shop", "tenants/removed", f"2027-01-01T08:{minute}:00Z") for minute in (50, 30, 40)]
    api.store(*webhook("system", ""), *repeats, without_fields, foreign)
    writes = report_of(api, *INSTALLED)["recentWrites"]
    assert [(group["tenant"], group["code"], group["user"], group["events"], group["lastSeen"]) for group in writes["groups"]] == [
        (None, None, None, 1, "2027-01-01T09:12:00Z"), ("shop", "tenants/removed", "ci", 3, "2027-01-01T08:50:00Z")]
    assert "reach back to 2027-01-01 08:30 UTC" in printed(api)


@pytest.mark.parametrize(("flags", "faults", "note"), [
    (["--events"], [], "No Event records"), ([], [], "the webhook records no Events"), (["--events"], [status(403)], "cannot list events")])
def test_no_recent_writes_come_with_a_reason_and_fail_nothing(api, flags, faults, note):
    api.store(*webhook("system", "", flags))
    api.faults["events"] = list(faults)
    done = api.scan(*INSTALLED)
    assert done.returncode == 0 and note in done.stdout.decode()


def test_markdown_begins_with_its_context_and_groups_the_services(api):
    api.store(*audited_cluster())
    page = printed(api, "--format=markdown")
    assert re.match(r"# .+\n\nCluster .*127\.0\.0\.1.* \d{4}-\d\d-\d\d .*\n\nThe webhook .*\n\n\| namespace ", page)
    assert page.count("kubectl") == 2 and "0 patched" not in page and "0 denied" not in page
    warnings = json.loads(printed(api, "--format=json"))["summary"]["warnings"]
    assert f"{warnings} warnings in all, including 4 warnings" in page and page.count("| warning |") == warnings - 4


@pytest.mark.parametrize(("answers", "gauges"), [((200, 200), [1, 1]), ((200, 404), [1, 0]), ((403, 403), [])])
def test_the_scanner_says_whether_the_webhook_is_registered_and_lists_no_events(api, tmp_path, answers, gauges):
    api.store(*audited_cluster())
    api.faults["guard"] = [status(code) for code in answers]
    with Scanner(api, tmp_path / "log", "--webhook-name=guard") as scanner:
        assert [value for name, value in scanner.metrics().items() if name.startswith(REGISTERED)] == gauges
        assert scanner.metric("tempo_admission_scan_complete") == 1
    assert not api.asked("events")
