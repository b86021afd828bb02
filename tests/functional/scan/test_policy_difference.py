"""A preview of a policy ends with its difference from the installed one."""

import json
import random
import re

import pytest
from audited_cluster import entry, overrides_text, tempo
from fake_api_server import Scanner, status
from stored_objects import GOOD, MISSPELT, manifest, overrides, querier, report_of, webhook

RATE, TRACE = "ingestion.rate_limit_bytes", "global.max_bytes_per_trace"
MODES = ["audit", "warn", "enforce"]
TENANTS = {"ledger": entry(70), "maps": entry(45), "quiet": entry(5)}


def limits(*items, **keys):
    return f"tenants: {json.dumps([{'name': 'overrides', 'limits': items, **keys}])}\n"


def cap(megabytes, path=RATE, **keys):
    return {"path": path, "max": f"{megabytes}MB", **keys}


def owner(value, **keys):
    rule = {"name": "owner", "selector": {"matchLabels": {"app.kubernetes.io/name": "tempo"}}, "annotations": {"owner": value}, **keys}
    return f"services: {json.dumps([rule])}\n"


@pytest.fixture
def preview(api, policy):
    """Installs one policy, and returns the arguments of a scan that previews another."""
    def arguments(installed, proposed, mode="enforce"):
        api.store(*webhook("system", installed, [f"--mode={mode}"]))
        return "--policy", policy("extends: recommended\n" + proposed)
    return arguments


def numbers(api, *arguments):
    """Returns the numbers of new, shared and resolved violations, and of changed Services."""
    difference = report_of(api, *arguments)["difference"]
    assert not difference["partial"]
    return tuple(difference[key] for key in ("newViolations", "sharedViolations", "resolvedViolations", "changedServices"))


def test_a_harmless_cap_changes_nothing_but_keeps_the_verdict(api, preview):
    api.store(*tempo("busy", TENANTS), *tempo("calm", {"quiet": entry(5)}))
    arguments = preview(limits(cap(50)), limits(cap(48)))
    done = api.scan(*arguments)
    text = done.stdout.decode()
    assert "0 new violations, 1 shared, 0 resolved" in text.split("\n\n")[-1] and "0 Services" in text.split("\n\n")[-1]
    assert done.returncode == 1 and "ConfigMap busy/tempo" not in text
    assert re.search(r"calm .*  passes the proposed policy\n", text) and re.search(r"busy .*  not ready", text)
    report = report_of(api, *arguments)
    assert (report["verdict"]["answer"], report["summary"]["errors"], len(report["blockedEdits"])) == ("no", 1, 1)
    assert [row["ready"] for row in report["namespaces"]] == [False, False]


@pytest.mark.parametrize("report_format", ["text", "html", "markdown"])
def test_only_the_new_violations_are_listed(api, preview, report_format):
    api.store(*tempo("busy", TENANTS), *tempo("calm", {"quiet": entry(5)}))
    text = api.scan(*preview(limits(cap(50)), limits(cap(40))), "--format", report_format).stdout.decode()
    assert "1 new violation, 1 shared, 0 resolved" in text and "is 45MB" in text and "is 70MB" not in text
    assert "1 tenant violates the policy" not in text
    assert "passes the proposed policy" in text and not re.search("<tr class=bad><td[^>]*>calm", text)


def test_a_shared_error_that_stops_tempo_is_still_listed(api, preview):
    api.store(overrides(MISSPELT))
    text = api.scan(*preview("", limits(cap(50)))).stdout.decode()
    assert "0 new violations, 1 shared" in text and "[overrides/unknown-field]" in text and "Tempo cannot restart" in text


def test_the_objects_are_listed_once(api, preview):
    api.store(*tempo("busy", TENANTS))
    assert numbers(api, *preview(limits(cap(50)), limits(cap(40)))) == (1, 1, 0, 0)
    assert len(api.asked("statefulsets")) == 1
    assert len(api.asked("configmaps")) == 2  # The other request reads the installed policy.


def draw_limits(rng, names):
    """Returns limits that Tempo's defaults meet, and the tenants whose violations are suppressed."""
    items = [cap(rng.choice([20, 40, 60]), mode=rng.choice(MODES)), cap(rng.choice([5, 7]), TRACE, mode=rng.choice(MODES))]
    return items, set(rng.sample(names, rng.randrange(len(names) // 2)))


def violations(entries, items, suppressed):
    """A model of the policy: returns the mode of each violation."""
    return {(name, item["path"]): MODES.index(item["mode"]) for name, settings in entries.items() for item in items
            for section, field in [item["path"].split(".")]
            if name not in suppressed and settings[section][field] > int(item["max"][:-2]) * 10**6}


@pytest.mark.parametrize("seed", range(16))
def test_the_numbers_agree_with_a_model_even_beyond_the_cap_on_findings(api, preview, seed):
    rng = random.Random(seed)
    entries = {f"t{number}": entry(rng.randrange(10, 80), rng.randrange(3, 9)) for number in range(rng.choice([8, 300]))}
    api.store(*tempo("busy", entries))
    drawn = [draw_limits(rng, list(entries)) for _ in range(2)]
    texts = [limits(*items) + "suppressions: " + json.dumps(
        [{"code": "tenants/above-maximum", "tenants": ["nobody", *sorted(names)], "reason": "agreed"}]) for items, names in drawn]
    before, after = (violations(entries, *sides) for sides in drawn)
    shared = sum(key in before and mode <= before[key] for key, mode in after.items())
    arguments = preview(*texts, rng.choice(MODES))
    assert numbers(api, *arguments) == (len(after) - shared, shared, len(before.keys() - after.keys()), 0)


@pytest.mark.parametrize(("installed", "proposed", "expected"), [
    (limits(cap(50)), limits(cap(50), cap(90, tenants=["ledger"], exception=True)), (0, 0, 1)),
    (limits(cap(50), cap(90, tenants=["ledger"], exception=True)), limits(cap(50)), (1, 0, 0)),
    (limits(cap(50)), limits(cap(50), cap(48, mode="audit")), (0, 1, 0)),
    (limits(cap(50)) + "namespaceModes: [{namespaces: [busy], mode: warn}]", limits(cap(50)), (1, 0, 0)),
    (limits(cap(50)) + "severity: {tenants/above-maximum: warning}", limits(cap(50)), (1, 0, 0)),
    (limits(cap(50)), limits(cap(50)) + "exempt: {namespaces: [busy]}", (0, 0, 1)),
    (limits(cap(50)) + "exempt: {namespaces: [busy]}", limits(cap(50)), (1, 0, 0))],
    ids=["exception", "no exception", "audited limit", "namespace mode", "severity", "exempt", "not exempt"])
def test_each_way_to_allow_a_violation_is_compared(api, preview, installed, proposed, expected):
    api.store(*tempo("busy", TENANTS))
    assert numbers(api, *preview(installed, proposed))[:3] == expected


def test_a_config_map_that_only_one_policy_selects_counts(api, preview):
    api.store(manifest("ConfigMap", "quotas", {"team": "spans"}, data={"overrides.yaml": overrides_text(TENANTS)}))
    selecting = limits(cap(50), name="quotas", key="overrides.yaml", format="overrides", selector={"matchLabels": {"team": "spans"}})
    assert numbers(api, *preview("", selecting)) == (1, 0, 0, 0)
    assert numbers(api, *preview(selecting, "")) == (0, 0, 1, 0)


@pytest.mark.parametrize(("before", "after", "is_new"), [("audit", "warn", True), ("warn", "enforce", True), ("enforce", "audit", False)])
def test_an_error_in_tempo_yaml_is_new_under_a_stricter_mode(api, preview, before, after, is_new):
    config, *others = tempo("busy", {})
    config["data"]["tempo.yaml"] += "querrier: {}\n"
    api.store(config, *others)
    assert numbers(api, *preview(f"mode: {before}", f"mode: {after}"))[:3] == (is_new, not is_new, 0)


def test_the_mode_of_the_webhook_counts_only_if_it_changes(api, preview, tmp_path):
    api.store(*tempo("busy", TENANTS))
    arguments = preview(limits(cap(50)), limits(cap(48)), "audit")
    assert numbers(api, *arguments) == (0, 1, 0, 0)
    assert numbers(api, *arguments, "--webhook-mode", "enforce") == (1, 0, 0, 2)
    (tmp_path / "values.yaml").write_text("mode: enforce\npolicy:\n  " + limits(cap(48)))
    assert numbers(api, "--policy", tmp_path / "values.yaml") == (1, 0, 0, 2)


@pytest.mark.parametrize("mode", ["audit", "enforce"])
@pytest.mark.parametrize(("installed", "proposed", "count"), [
    ("", owner("maps"), 1), (owner("maps"), "", 1), (owner("maps"), owner("ledger"), 1),
    (owner("maps"), owner("maps") + limits(cap(50)), 0), ("", owner("maps", operations=["CREATE"]), 0),
    ("", owner("maps", mode="audit"), 0)],
    ids=["added", "removed", "changed", "same", "new Services", "audited"])
def test_a_service_counts_if_its_next_update_differs(api, preview, mode, installed, proposed, count):
    owned = querier("owned")
    owned["metadata"]["annotations"] = {"owner": "by hand"}
    api.store(querier(), owned)
    assert numbers(api, *preview(installed, proposed, mode)) == (0, 0, 0, count)


def test_a_flag_that_is_left_out_is_no_change(api, preview):
    api.store(*tempo("system", TENANTS), *tempo("busy", TENANTS))
    arguments = preview(limits(cap(50)), limits(cap(48)))
    for hook in api.objects["validatingwebhookconfigurations"]["ValidatingWebhookConfiguration-system"]["webhooks"]:
        hook.setdefault("objectSelector", {})["matchLabels"] = {"guarded": "yes"}
    assert numbers(api, *arguments) == (0, 2, 0, 0)
    wider = json.dumps({"matchLabels": {"app.kubernetes.io/instance": "tempo"}})
    assert numbers(api, *arguments, "--own-namespace", "system", "--object-selector", wider) == (1, 0, 0, 2)


def test_a_smaller_work_budget_is_a_new_violation(api, preview):
    api.store(*tempo("busy", {f"t{number}": entry() for number in range(2000)}))
    arguments = preview("", "textLimits: {steps: 10000}")
    assert numbers(api, *arguments)[0] > 0 and api.scan(*arguments).returncode == 1


def test_too_many_violations_are_not_claimed_to_be_compared(api, preview):
    shared = json.dumps(entry(70, 9))
    api.store(overrides(f"overrides:\n  first: &entry {shared}\n" + "".join(f"  t{number}: *entry\n" for number in range(5100))))
    assert report_of(api, *preview(limits(cap(50), cap(4, TRACE)), limits(cap(40), cap(4, TRACE))))["difference"]["partial"]


def test_there_is_no_difference_without_a_complete_scan_and_another_policy(api, preview):
    api.store(overrides(GOOD))
    assert report_of(api, *preview(limits(cap(50)), limits(cap(50))))["difference"] is None
    arguments = preview(limits(cap(50)), limits(cap(40)))
    api.faults["validatingwebhookconfigurations"] = [status(403)]
    assert report_of(api, *arguments)["difference"] is None
    api.faults["statefulsets"] = [status(403)]
    assert json.loads(api.scan("--format", "json", *arguments).stdout)["difference"] is None


def test_the_background_scanner_does_not_look_for_the_installed_policy(api, preview, tmp_path):
    api.store(overrides(GOOD))
    with Scanner(api, tmp_path / "log", *preview("", limits(cap(50)))):
        assert not api.asked("validatingwebhookconfigurations")
