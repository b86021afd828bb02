"""A release of a chart that has no record is judged by the nearest one, and only its new keys are doubted."""

import json

import pytest
import yaml
from changed_installations import LOSS, NOT_KNOWN, PullRequest, about_losses, codes
from planted_changes import CHANGES, SCHEDULER, releases_of, values_with
from repositories import Report, flux, helmfile, write
from support.program import check_json, run

DISTRIBUTED = "tempo-distributed"
NEWEST = {chart: releases_of(chart)[-1] for chart in CHANGES}
MAJOR = NEWEST[DISTRIBUTED].split(".")[0]
LATER, LATER_MAJOR = f"{MAJOR}.99.0", "99.0.0"


def release(version, edits=None, chart=DISTRIBUTED):
    return {"release.yaml": flux(version, chart=chart, values=values_with(chart, edits or {}))}


def harms(pull_request):
    """The exit code, and the codes of the losses, errors and outages."""
    done = pull_request.run("check", ".", "--format", "json")
    found = [one for result in json.loads(done.stdout)["results"] for one in result["findings"]]
    return done.returncode, sorted(one["code"] for one in found if one["severity"] == "error" or one.get("impact") == "outage")


@pytest.mark.parametrize(("chart", "change"), [(chart, change) for chart in CHANGES for change in CHANGES[chart]])
def test_the_newest_charts_values_have_the_same_losses_and_outages_in_a_later_release(tmp_path, chart, change):
    def harms_with(version):
        return harms(PullRequest(tmp_path / version, release(version, {}, chart), release(version, CHANGES[chart][change], chart)))

    major = NEWEST[chart].split(".")[0]
    expected = harms_with(NEWEST[chart])
    assert bool(expected[1]) == (change not in ("a longer retention", "Kafka's credentials"))
    if change == "a removed flag" and chart == "tempo":
        expected = (0, [])  # No Tempo has had this flag, so a later one may.
    for version in (f"{major}.99.0", f"{major}.x", LATER_MAJOR, f"{LATER_MAJOR}-rc.1", f">{NEWEST[chart]}"):
        assert harms_with(version) == expected, version


@pytest.mark.parametrize("version", [LATER, f"{MAJOR}.x", LATER_MAJOR])
def test_the_report_says_once_which_release_was_assumed(tmp_path, version):
    write(tmp_path, release(version, {"liveStore.nextYear": 1}))
    for command in ("check", "tenants"):
        done = run(command, ".", cwd=tmp_path)
        assert done.returncode == 0 and (done.stdout + done.stderr).decode().count(f"{DISTRIBUTED}-{NEWEST[DISTRIBUTED]}") == 1
    assert Report(tmp_path, {}).code == 1


@pytest.mark.parametrize(("edits", "errors"), [({}, []), ({"tempo.image.tag": "3.1.2"}, ["release.yaml config/unknown-field"])])
def test_its_tempo_may_have_new_fields_unless_the_image_is_pinned(tmp_path, edits, errors):
    assert Report(tmp_path, release(LATER, {"tempo.structuredConfig.server.quic_enabled": True} | edits)).errors == errors


@pytest.mark.parametrize("version", [LATER, f"{MAJOR}.x", ">=3.0.0", ""])
@pytest.mark.parametrize("source", ["https://grafana-community.github.io/helm-charts", "https://mirror.example.com"])
def test_only_a_key_that_no_newer_chart_will_read_is_called_ignored(tmp_path, version, source):
    edits = {"ingest.kafka.tls.enabled": True, "querier.nextYear": 1, "nextYear.enabled": True, "querier.replicsa": 2}
    files = {"helmfile.yaml": {"repositories": [{"name": "grafana", "url": source}]} | helmfile(version=version, values=["values.yaml"]),
             "values.yaml": values_with(DISTRIBUTED, edits)}
    assert [one["path"] for one in Report(tmp_path, files).findings if one["code"] == "values/ignored-key"] == ["querier.replicsa"]


def test_a_removed_key_is_reported_and_fixed(tmp_path):
    write(tmp_path, release(LATER, CHANGES[DISTRIBUTED]["the compactor's retention"]))
    assert b"does not read 'spec.values.compactor" in run("check", ".", cwd=tmp_path).stdout
    run("check", ".", "--fix", cwd=tmp_path)
    values = yaml.safe_load((tmp_path / "release.yaml").read_text())["spec"]["values"]
    assert values["backendScheduler"] == values_with(DISTRIBUTED, {})["backendScheduler"]


MIGRATED = {SCHEDULER: None, "blocks.keepFor": "600h"}


def test_a_loss_beside_a_new_key_fails_names_the_key_and_does_not_restore_the_old_one(tmp_path):
    change = PullRequest(tmp_path, release(NEWEST[DISTRIBUTED]), release(LATER, MIGRATED))
    [found] = [one for one in change.findings() if one["code"].startswith("change/")]
    assert (found["code"], found["severity"]) == (NOT_KNOWN, "error")
    assert "'spec.values.blocks'" in found["message"] and "25d to 2d" in found["message"]
    assert "backendScheduler" not in found["hint"] and "--render" in found["hint"]


def test_a_loss_beside_a_new_key_fails_in_values_that_no_release_refers_to(tmp_path):
    def beside(retention, **more):
        return {"helmfile.yaml": helmfile(version=LATER, values=["values.yaml"]), "values.yaml": values_with(DISTRIBUTED, {}),
                "values-spare.yaml": values_with(DISTRIBUTED, {"per_tenant_overrides.shop.compaction.block_retention": retention} | more)}

    change = PullRequest(tmp_path, beside("900h"), beside("90h", nextYear=1))
    assert change.run("check").returncode == 1
    assert [one["code"] for one in change.findings() if one["severity"] == "error"] == [LOSS]


def test_one_confirmation_serves_for_such_a_loss_and_for_the_webhook(tmp_path):
    change = PullRequest(tmp_path, release(LATER), release(LATER, MIGRATED))
    [printed] = [line for line in change.run("check").stdout.decode().splitlines() if "- {code:" in line]
    [entry] = yaml.safe_load(printed)
    write(tmp_path, {"policy.yaml": {"policy": {"suppressions": [entry]}}})
    assert entry["code"] == LOSS and change.run("check", ".", "--policy", tmp_path / "policy.yaml").returncode == 0


def test_a_new_key_that_the_change_does_not_bring_leaves_a_loss_certain(tmp_path):
    edits = {"querier.nextYear": 1}
    assert codes(PullRequest(tmp_path, release(LATER, edits), release(LATER, edits | {SCHEDULER: "60h"})).said()) == [LOSS]


@pytest.mark.parametrize(("key", "expected"), [("querier.nextYear", []), ("backendWorker.retention", [NOT_KNOWN])])
def test_an_edit_of_a_new_key_warns_only_if_its_name_is_about_stored_traces(tmp_path, key, expected):
    change = PullRequest(tmp_path, release(LATER, {key: "600h"}), release(LATER, {key: "60h"}))
    assert codes(change.said()) == expected and change.run("check").returncode == 0


NO_RETENTION = {SCHEDULER: None, "per_tenant_overrides.shop": None}


@pytest.mark.parametrize(("old", "new", "edits", "code"), [
    (NEWEST[DISTRIBUTED], LATER, {}, 0), (NEWEST[DISTRIBUTED], LATER_MAJOR, NO_RETENTION, 0), (LATER_MAJOR, "99.1.0", {}, 0),
    (NEWEST[DISTRIBUTED], LATER_MAJOR, {}, 1), (LATER_MAJOR, "100.0.0", {}, 1), (LATER, "^99", {SCHEDULER: None}, 1),
    (LATER, LATER_MAJOR, NO_RETENTION | {"backendWorker.extraArgs": ["-backend-worker.compaction.block-retention=600h"]}, 1)])
def test_a_bump_is_not_compared_and_fails_if_a_new_major_version_may_drop_a_retention(tmp_path, old, new, edits, code):
    change = PullRequest(tmp_path, release(old, edits), release(new, edits))
    [found] = [one for one in change.findings() if one["code"].startswith("change/")]
    assert found["code"] == NOT_KNOWN and "were not compared" in found["message"] and "--render" in found["hint"]
    assert [change.run("check", ".", *flags).returncode for flags in ([], ["--fail-on", "loss"])] == [code, 1]


def test_a_patch_release_is_no_change(tmp_path):
    assert about_losses(PullRequest(tmp_path, release(LATER), release(f"{MAJOR}.99.1")).findings()) == []


def test_tenants_shows_the_defaults_of_the_nearest_record_and_no_default_of_an_older_chart(tmp_path):
    def printed(version):
        write(tmp_path, release(version, {SCHEDULER: None}))
        return next(line for line in run("tenants", ".", cwd=tmp_path).stdout.decode().splitlines() if line.startswith("  *"))

    assert " 2d" in printed(LATER) and "unknown" not in printed(LATER) and "unknown" in printed("1.8.0")


def test_a_setting_at_the_wrong_level_is_named(tmp_path):
    values = {"persistence": {"enabled": True}, "multitenancyEnabled": True, "somethingNew": True}
    report = Report(tmp_path, {"release.yaml": flux("3.99.0", chart="tempo", values=values)})
    assert [one["path"] for one in report.findings if one["code"] == "values/ignored-key"] == ["spec.values.multitenancyEnabled"]


@pytest.mark.parametrize(("tenants", "is_text"), [("${TENANTS}", False), ("overrides: {a: {}}", True)])
def test_tenants_that_a_tool_fills_in_are_not_called_a_string(tenants, is_text):
    values = {"tempo": {"multitenancyEnabled": True, "per_tenant_overrides": tenants}}
    _, report = check_json("--values", "--chart", "tempo@2.2.4", "-", stdin=json.dumps(values))
    assert ("values/one-string" in json.dumps(report)) == is_text
