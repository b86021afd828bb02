"""By default, `check` fails for an outage and for a certain loss of traces."""

import json
import xml.etree.ElementTree as ET

import pytest
from repositories import CONFIG, argo, compose, run, service, text, write
from support import objects
from support.objects import with_spec
from support.without_chart import TENANTS, own_files, own_service, own_workload
from support.writes import Policy

NO_BURST = TENANTS.replace(", burst_size_bytes: 9000000", "")


def installation(tenants, *pod):
    files = own_files()
    files["data"]["teams.yml"] = tenants
    return {"all.yaml": text(files, own_service(), own_workload(*pod))}


def status(folder, files, *flags, base=None):
    if base is not None:
        write(folder / "base", base)
        flags += ("--base=../base",)
    done = run(folder / "head", files, ".", *flags)
    assert " error" in done.stdout, "the report has no count of errors: " + done.stderr
    return done.returncode


@pytest.mark.parametrize(("words", "expected"), [
    (None, 1), ("outage", 1), ("warning", 1), ("not-judged", 1), ("error,not-judged", 1), ("error", 0), ("never", 0)])
def test_only_error_and_never_let_an_outage_pass(tmp_path, words, expected):
    assert status(tmp_path / "flag", installation(NO_BURST), *([f"--fail-on={words}"] if words else [])) == expected
    assert status(tmp_path / "file", installation(NO_BURST) | {".tempo-admission.yaml": {"fail-on": words} if words else {}}) == expected


def test_loss_is_never_weaker_than_the_default(tmp_path):
    assert status(tmp_path / "flag", installation(NO_BURST), "--fail-on=loss", base=installation(TENANTS)) == 1
    assert status(tmp_path / "file", installation(NO_BURST) | {".tempo-admission.yaml": "fail-on: loss"}) == 1


def test_outage_fails_for_an_error_but_not_for_an_ordinary_warning(tmp_path):
    assert status(tmp_path, installation(TENANTS.replace("ingestion", "ingest")), "--fail-on=outage") == 1
    stopped = installation(TENANTS.replace("7000000", "0").replace("9000000", "0"))
    assert (status(tmp_path, stopped, "--fail-on=outage"), status(tmp_path, stopped, "--fail-on=warning")) == (0, 1)


def test_a_suppressed_outage_passes(tmp_path):
    policy = Policy(tmp_path, {"suppressions": [{"code": "overrides/no-rate-limit", "tenants": ["shop"], "reason": "the shop has closed"}]})
    assert status(tmp_path, installation(NO_BURST), f"--policy={policy.file}") == 0


def test_a_run_that_fails_only_for_an_outage_says_so(tmp_path):
    assert "because of an outage: overrides/no-rate-limit" in run(tmp_path, installation(NO_BURST), "all.yaml").stderr
    assert "outage" not in run(tmp_path, installation(NO_BURST), "all.yaml", "--fail-on=error").stderr


@pytest.mark.parametrize(("flags", "failures"), [([], "1"), (["--fail-on=error"], "0")])
def test_junit_agrees_with_the_exit_code(tmp_path, flags, failures):
    assert ET.fromstring(run(tmp_path, installation(NO_BURST), ".", "--format=junit", *flags).stdout).get("failures") == failures


def test_only_a_new_outage_fails_a_change(tmp_path):
    assert status(tmp_path, installation("# edited\n" + NO_BURST), base=installation(NO_BURST)) == 0
    second = NO_BURST + "  mail:\n    read: {max_search_duration: 1h}\n"
    assert status(tmp_path, installation(second), base=installation(NO_BURST)) == 1


def test_an_old_warning_is_new_if_the_change_makes_it_an_outage(tmp_path):
    parked, running = installation(NO_BURST, with_spec(replicas=0)), installation(NO_BURST)
    assert status(tmp_path, running, base=parked) == 1
    assert status(tmp_path, parked, "--fail-on=warning", base=running) == 0


def test_an_upgrade_fails_only_for_an_outage_that_it_brings(tmp_path):
    def project(tag):
        return {"compose.yaml": compose(tempo=service(f"grafana/tempo:{tag}", ports=["4317:4317"])),
                "main.yaml": CONFIG.replace('{endpoint: "0.0.0.0:4317"}', "{}")}

    # Receivers listen on localhost by default from Tempo 2.7 on.
    assert (status(tmp_path, project("2.6.1")), status(tmp_path, project("2.6.1"), "--upgrade=2.9")) == (0, 1)
    assert (status(tmp_path, project("2.8.2")), status(tmp_path, project("2.8.2"), "--upgrade=2.9")) == (1, 0)


@pytest.mark.parametrize("version", ["2.10.99", "7.0.0"])
def test_an_outage_fails_for_an_unknown_release_too(tmp_path, version):
    assert status(tmp_path, {"overrides.yaml": NO_BURST}, f"--tempo-version={version}") == 1


def crowded(last_entry):
    stopped = {f"team-{number}": {"ingestion": {"rate_limit_bytes": 0, "burst_size_bytes": 0}} for number in range(150)}
    return {"runtime.yaml": objects.config_map({"overrides.yaml": text({"overrides": stopped | {"zoo": last_entry}})})}


def test_an_outage_behind_many_warnings_is_listed_and_fails(tmp_path):
    done = run(tmp_path, crowded({"ingestion": {"rate_limit_bytes": 4000000}}), ".", "--format=json")
    report = json.loads(done.stdout)
    findings = report["results"][0]["findings"]
    assert (done.returncode, len(findings), report["summary"]["warnings"]) == (1, 101, 151)
    assert [finding["path"] for finding in findings if finding["impact"] == "outage"] == ["zoo"]
    assert status(tmp_path, crowded({"ingestion": {"rate_limit_bytes": 0, "burst_size_bytes": 0}})) == 0


def test_many_entries_that_tempo_does_not_read_are_no_outage(tmp_path):
    files = installation(text({"overrides": {f"team-{number}": {"ingestion": {"rate_limit_bytes": 4000000}} for number in range(150)}}))
    assert status(tmp_path, files) == 1
    assert status(tmp_path, {"all.yaml": files["all.yaml"].replace("enabled: true", "enabled: false")}) == 0


def release(hours, version="1.24.4"):
    return {"app.yaml": argo("tempo", version, valuesObject={"tempo": {"retention": f"{hours}h"}})}


CONFIRMATION = {"suppressions": [{"code": "change/loses-traces", "newValue": "4d", "until": "2031-03-08", "reason": "cheaper"}]}


@pytest.mark.parametrize(("rules", "words", "expected"), [
    ({}, None, 1), ({}, "error", 1), ({}, "never", 0),
    ({"lossMode": "warn"}, None, 1), ({"lossMode": "off"}, "loss", 0),
    ({"severity": {"change/loses-traces": "warning"}}, None, 0), ({"severity": {"change/loses-traces": "warning"}}, "loss", 1),
    (CONFIRMATION, None, 0), (CONFIRMATION, "loss", 0)], ids=str)
def test_a_certain_loss_is_an_error(tmp_path, rules, words, expected):
    flags = [f"--policy={Policy(tmp_path, rules).file}"] if rules else []
    flags += [f"--fail-on={words}"] if words else []
    assert status(tmp_path, release(96), "--now=2031-03-04T00:00:00Z", *flags, base=release(480)) == expected


def test_a_longer_retention_passes(tmp_path):
    assert status(tmp_path, release(480), base=release(96)) == 0


def test_an_unknown_chart_fails_only_with_loss(tmp_path):
    assert status(tmp_path, release(96, "3.99.0"), base=release(96)) == 0
    assert status(tmp_path, release(96, "3.99.0"), "--fail-on=loss", base=release(96)) == 1


@pytest.mark.parametrize(("hours", "expected"), [(900, 1), (96, 0)])
def test_an_upgrade_fails_if_it_loses_traces(tmp_path, hours, expected):
    done = run(tmp_path, release(hours, "2.2.3"), ".", "--upgrade=3.0")
    assert (done.returncode, "Lost traces" in done.stdout) == (expected, bool(expected)) and "0 errors for Tempo 3.0" in done.stdout
