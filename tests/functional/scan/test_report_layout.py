"""The text report of a scan begins with the errors and ends with the verdict. The records have its whole text."""

import os
import re
from pathlib import Path

import pytest
from audited_cluster import RULES, audited_cluster, entry, refusal_event, tempo
from fake_api_server import admitted_by
from stored_objects import GOOD, codes, manifest, overrides, report_of, webhook
from support.program import ROOT, run

INSTALLED = ("--policy", "installed")
RECORDS = ROOT / "tests" / "messages"
ONE_CAP = "tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 50MB}]}]\n"


def printed(api, *flags):
    return api.scan(*INSTALLED, *flags).stdout.decode()


@pytest.mark.parametrize("mode", ["audit", "enforce"])
@pytest.mark.parametrize("state", ["healthy", "typical"])
def test_the_whole_text_is_on_record(api, serve, policy, state, mode):
    rules = ONE_CAP if state == "healthy" else RULES
    api.store(*(audited_cluster() if state == "typical" else tempo("tempo-prod", {"shop": entry()})))
    api.store(*webhook("tempo-admission", rules, [f"--mode={mode}", "--events"]))
    api.on_dry_run = admitted_by(serve("--policy", policy("extends: recommended\n" + rules), "--mode", mode))
    text, record = re.sub(r" --kube-\S+", "", printed(api)), Path(RECORDS, f"scan-{state}-{mode}.out")
    if os.environ.get("TEMPO_ADMISSION_UPDATE_CASES"):
        record.write_text(text)
    assert text == record.read_text()


def test_errors_come_before_the_warnings_of_every_object(api):
    api.store(*webhook("system", RULES), *tempo("a-lab", {"shop": entry(0)}), *tempo("b-prod", {"ads": entry(0), "shop": entry(60)}))
    severities = re.findall(r"(?m)^  (error|warning): ", printed(api))
    assert severities == sorted(severities) and set(severities) == {"error", "warning"}


def test_every_flag_that_the_report_advises_is_one_of_scan(api):
    api.store(*audited_cluster(), manifest("ConfigMap", "stray", {}, data={"overrides.yaml": GOOD}), overrides("overrides: {a: {}}"))
    report = printed(api)
    advice = "\n".join(line for line in report.splitlines() if not re.search(r"kubectl|check --", line))
    assert "not judged" in report
    assert set(re.findall(r"--[a-z-]+", advice)) <= set(re.findall(r"--[a-z-]+", run("scan", "--help").stdout.decode()))


@pytest.mark.parametrize(("change", "advises_restart"), [("", True), ("typo: 1\n", False)])
def test_a_restart_is_advised_only_if_tempo_can_restart(api, change, advises_restart):
    def written(time, fields):
        return {"creationTimestamp": "2026-01-01T00:00:00Z", "managedFields": [{"manager": "helm", "time": time, "fieldsV1": fields}]}

    config_map, pods, *_ = tempo("tempo", {"shop": entry()})
    config_map["data"]["tempo.yaml"] += change
    config_map["metadata"] |= written("2026-03-01T00:00:00Z", {"f:data": {"f:tempo.yaml": {}}})
    pods["metadata"] |= written("2026-02-01T00:00:00Z", {"f:spec": {"f:template": {}}})
    pods["spec"]["template"].setdefault("metadata", {})["annotations"] = {"checksum/config": "0"}
    api.store(config_map, pods, overrides("overrides: {other: {typo: 1}}", "of-another-tempo"))
    assert ("scan/not-restarted" in codes(report_of(api))) == advises_restart


def test_html_highlights_the_namespace_that_is_not_ready(api):
    api.store(*audited_cluster())
    assert re.findall(r'<tr class=bad><td data-heading="namespace">([\w-]+)', printed(api, "--format=html")) == ["tempo-prod"]


@pytest.mark.parametrize(("writers", "are_tenants_first"), [(1, False), (11, True)])
def test_html_shows_the_tenants_before_a_long_list_of_writes(api, writers, are_tenants_first):
    api.store(*audited_cluster(), *(refusal_event(f"user-{number}", "shop", "tenants/removed") for number in range(writers)))
    page = printed(api, "--format=html")
    assert (page.index("id=limits") < page.index("id=writes")) == are_tenants_first
