"""A scan says how the webhook is set up, whose edits would be refused, and which writes it would have refused."""

import json
import random
import re

import pytest
from audited_cluster import RULES, audited_cluster, entry, overrides_text, refusal_event, tempo
from fake_api_server import Scanner, status
from reviews import review
from stored_objects import codes, manifest, overrides, report_of, webhook
from support.objects import named, service, with_labels, with_metadata, with_spec
from support.program import run

INSTALLED = ("--policy", "installed")
REGISTERED = "tempo_admission_scan_webhook_registered"


def printed(api, *flags):
    return api.scan(*INSTALLED, *flags).stdout.decode()


def test_the_row_names_the_blocked_tenants_and_no_others(api):
    api.store(*audited_cluster())
    text = printed(api)
    assert re.search(r"tempo-prod +audit +2 +tenants mobile, shop +2 Services +none +not ready: edits would be refused\n.* ready\n", text)
    assert re.search(r"Checked \d+ objects: 2 errors", text)


def test_an_object_is_named_once_and_each_violation_starts_with_its_tenant(api):
    api.store(*audited_cluster())
    title, *lines = printed(api).split("\n\n")[0].splitlines()
    assert title == "ConfigMap tempo-prod/tempo: 2 tenants violate the policy (read as Tempo 2.9)"
    assert [line.split(": ")[1] for line in lines if line.startswith("  error")] == ["tenant 'mobile'", "tenant 'shop'"]
    assert "tempo-prod" not in str(lines)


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


def test_an_audited_limit_names_its_tenants_beside_the_blocked_ones(api):
    rules = RULES + "  - {path: ingestion.rate_limit_bytes, max: 30MB, mode: audit}\n"
    api.store(*webhook("system", rules, []), *tempo("tempo", {"calm": entry(), "busy": entry(40), "loud": entry(60)}))
    assert "tenant loud; audited: tenant busy " in printed(api) and "| tenant busy (audited) |" in printed(api, "--format=markdown")
    report = report_of(api, *INSTALLED)
    assert report["namespaces"][0]["blockedTenants"] == ["loud"] and "busy" in report["namespaces"][0]["auditedTenants"]
    assert report["verdict"]["question"] == "May I enforce?"


def test_enforcing_only_the_annotations_gets_one_warning_and_still_names_the_tenants(api):
    rules = RULES + "  mode: audit\nconfigs: [{name: config, mode: audit}]\nlossMode: audit\nworkloadMode: audit\n"
    api.store(*webhook("system", rules, []), *tempo("tempo", {"loud": entry(60)}))
    done = api.scan(*INSTALLED)
    assert done.stderr.count(b"only audit") == 1
    assert b"audited: tenant loud" in done.stdout and b"these rules only audit: overrides, config" in done.stdout


def test_one_event_adds_little_to_the_report(api):
    event = refusal_event("u" * 20_000, "", "")
    event["metadata"]["annotations"]["tempo-admission.io/violations"] = json.dumps([{"tenant": str(number)} for number in range(900)])
    api.store(*webhook("system", ""), event)
    assert len(printed(api, "--format=html")) < 60_000 and "can be forged" in printed(api)


@pytest.mark.parametrize("has_sub_path", [True, False])
def test_overrides_that_are_mounted_with_a_sub_path_get_a_warning(api, has_sub_path):
    config_map, pods, *_ = tempo("tempo", {"shop": entry()})
    key = "overrides.yaml" if has_sub_path else "tempo.yaml"
    pods["spec"]["template"]["spec"]["containers"][0]["volumeMounts"] += [{"name": "config", "mountPath": f"/conf/{key}", "subPath": key}]
    api.store(config_map, pods)
    assert codes(report_of(api)).count("configmap/overrides-not-read") == has_sub_path
    assert (b"keeps the limits that it started with" in api.scan("--format=html").stdout) == has_sub_path


def test_blocked_tenants_are_named_beyond_the_cap_on_findings(api):
    api.store(*audited_cluster({f"team-{number}": entry(60) for number in range(300)}))
    assert len(report_of(api, *INSTALLED)["namespaces"][0]["blockedTenants"]) == 302


def test_an_error_in_a_declaration_blocks_all_of_it(api):
    api.store(manifest("ConfigMap", "teams", {"tempo-admission.io/tenants": "true"}, data={"tenants.yaml": "tenants: [{nme: a}]"}))
    assert report_of(api)["namespaces"][0]["wouldRefuse"] == ["ConfigMap/teams"]


def test_an_error_that_blocks_nobody_is_the_reason_beside_none(api):
    api.store(*webhook("system", RULES), *tempo("tempo", {"archive": entry(days=90)}))
    assert re.search(r" 1 +none .* not ready: 1 stored error to fix\n", printed(api))


@pytest.mark.parametrize("ready", [0, 1])
def test_the_ready_pods_are_counted(api, ready):
    api.store(*webhook("system", "", ready=ready))
    text = printed(api)
    assert ("NO READY POD" in text) == (ready == 0)
    assert f"{ready} of 2 replicas are ready, and its failure policy is Ignore." in text
    assert report_of(api, *INSTALLED)["webhook"].items() >= {
        "name": "system/guard", "mode": "warn", "failurePolicy": "Ignore", "registered": True, "replicas": 2,
        "readyReplicas": ready}.items()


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
    assert "since 2027-01-01 08:30 UTC" in printed(api)


@pytest.mark.parametrize(("flags", "faults", "note"), [
    (["--events"], [], "No Event records"), ([], [], "the webhook records no Events"), (["--events"], [status(403)], "cannot list events")])
def test_no_recent_writes_come_with_a_reason_and_fail_nothing(api, flags, faults, note):
    api.store(*webhook("system", "", flags))
    api.faults["events"] = list(faults)
    done = api.scan(*INSTALLED)
    assert done.returncode == 0 and note in done.stdout.decode()


@pytest.mark.parametrize("has_cause", [True, False])
def test_a_refused_upgrade_is_one_row_for_each_writer(api, has_cause):
    waiting = [refusal_event(user, "", "manifest/config-not-stored", f"2027-01-01T09:12:1{number}Z")
               | {"involvedObject": {"kind": "Deployment", "name": f"part-{number}"}} for user in ("ci", "dana") for number in range(4)]
    api.store(*webhook("system", ""), *waiting, *[refusal_event("ci", "shop", "tenants/removed")] * has_cause)
    assert dict(re.findall(r"(?m)^(\w+) tempo-prod/\S+ and (\d) workloads", printed(api))) == (
        {"Deployment": "3", "ConfigMap": "4"} if has_cause else {"Deployment": "3"})
    assert printed(api).count("would refuse") == 2
    assert len(report_of(api, *INSTALLED)["recentWrites"]["groups"]) == 8 + has_cause


@pytest.mark.parametrize("form", ["text", "markdown", "html"])
def test_the_leftovers_of_a_release_share_one_command(api, form):
    api.store(*webhook("system", ""), *(
        service(named(release + part), with_labels({"app.kubernetes.io/instance": release}), with_spec(ports=[]),
                with_metadata(annotations={"prometheus.io/scrape": "true"}, managedFields=[{"fieldsV1": {"f:spec": {}}}]))
        for release in ("east", "west") for part in "123"))
    assert re.findall(r"annotate service ([\w ]+) prometheus", printed(api, "--format", form)) == ["east1 east2 east3", "west1 west2 west3"]
    assert printed(api, "--format=json").count("annotate service") == 6


@pytest.mark.parametrize("mode", ["audit", "enforce"])
def test_only_a_webhook_that_does_not_enforce_has_would_in_its_headings(api, mode):
    api.store(*webhook("system", RULES, [f"--mode={mode}"]), *tempo("tempo-prod", {"shop": entry(60)}))
    headings = re.findall(r"<(?:h\d|th)\b.*?</(?:h\d|th)>", printed(api, "--format=html"))
    assert any("would" in heading for heading in headings) == (mode == "audit")


def test_markdown_begins_with_its_context_and_groups_the_services(api):
    api.store(*audited_cluster())
    page = printed(api, "--format=markdown")
    assert re.match(r"# .+\n\nCluster .*127\.0\.0\.1.* \d{4}-\d\d-\d\d .*\n\n\*\*May I enforce\? No.\*\*\n\n- Not ready ", page)
    assert page.count("--annotate") == 1 and "0 patched" not in page and "0 refused" not in page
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
